/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.files;

import io.sluice.log.tier.FolderStore;
import io.sluice.log.tier.ObjectStore;
import io.sluice.s3.S3Settings;
import io.sluice.s3.S3Store;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Range;
import org.apache.kafka.common.config.types.Password;

/** The settings of the sink. Those for S3 are the node's {@code sluice.tier.s3.*}, under shorter names. */
final class FilesSettings extends AbstractConfig {
    static final String URL = "connection.url";
    static final String INTERVAL = "flush.interval.ms";
    static final String BUFFER = "buffer.bytes";
    static final String TIMEOUT = "s3.timeout.ms";

    private static final String ENDPOINT = "s3.endpoint";
    private static final String REGION = "s3.region";
    private static final String PATH_STYLE = "s3.path.style";
    private static final String ACCESS_KEY = "s3.access.key";
    private static final String SECRET_KEY = "s3.secret.key";
    private static final String CHAIN = "s3.credentials.chain";
    private static final String FORMS = "s3://BUCKET/PREFIX or file:///FOLDER";
    private static final Pattern BUCKET =
            Pattern.compile("s3://([a-z0-9][a-z0-9.-]{1,61}[a-z0-9])((?:/(?!\\.\\.?(?:/|$))[\\w.=-]+){0,32})/?");

    FilesSettings(Map<String, String> values) {
        super(definition(), values, false);
    }

    static ConfigDef definition() {
        return new ConfigDef()
                .define(URL, ConfigDef.Type.STRING, Importance.HIGH, "Where the files go: " + FORMS)
                .define(
                        INTERVAL,
                        ConfigDef.Type.INT,
                        60_000,
                        Range.atLeast(100),
                        Importance.MEDIUM,
                        "How long a record waits for more records of its file.")
                .define(
                        BUFFER,
                        ConfigDef.Type.INT,
                        16 << 20,
                        Range.between(1, 1 << 30),
                        Importance.MEDIUM,
                        "The memory of a task for the waiting records of all its partitions.")
                .define(ACCESS_KEY, ConfigDef.Type.PASSWORD, null, Importance.HIGH, "The id of the access key.")
                .define(SECRET_KEY, ConfigDef.Type.PASSWORD, null, Importance.HIGH, "The secret of the access key.")
                .define(
                        CHAIN,
                        ConfigDef.Type.BOOLEAN,
                        false,
                        Importance.MEDIUM,
                        "Without keys, let the AWS SDK find some.")
                .define(REGION, ConfigDef.Type.STRING, "us-east-1", Importance.HIGH, "The region of the bucket.")
                .define(
                        ENDPOINT,
                        ConfigDef.Type.STRING,
                        "",
                        Importance.MEDIUM,
                        "The URL of a store other than Amazon S3.")
                .define(
                        PATH_STYLE,
                        ConfigDef.Type.BOOLEAN,
                        false,
                        Importance.MEDIUM,
                        "Name the bucket in the path of URLs.")
                .define(
                        TIMEOUT,
                        ConfigDef.Type.INT,
                        30_000,
                        Range.atLeast(1),
                        Importance.LOW,
                        "How long a request may make no progress.");
    }

    /** @throws IllegalArgumentException without the address, because people write keys into it */
    ObjectStore openStore(int timeoutMs) {
        String url = getString(URL);
        Matcher bucket = BUCKET.matcher(url);
        Optional<Path> folder = folder();
        if (folder.isPresent()) {
            return FolderStore.shared(folder.get());
        } else if (!bucket.matches()) {
            throw new IllegalArgumentException("must be " + FORMS + ". A bucket's name has 3 to 63 lower-case letters,"
                    + " digits, dots or hyphens, and a prefix has letters, digits and / . - _ =."
                    + " The address of a server belongs in " + ENDPOINT);
        }
        return new S3Store(new S3Settings(
                bucket.group(1),
                bucket.group(2).replaceFirst("^/", ""),
                getString(ENDPOINT),
                getString(REGION),
                getBoolean(PATH_STYLE),
                secret(ACCESS_KEY),
                secret(SECRET_KEY),
                getBoolean(CHAIN),
                Duration.ofMillis(timeoutMs)));
    }

    /** Empty for a bucket. */
    Optional<Path> folder() {
        return Optional.of(getString(URL))
                .filter(url -> url.matches("file:///[^?#]+"))
                .map(url -> Path.of(URI.create(url.replace(" ", "%20")).getPath()));
    }

    /** The store's advice names the settings of a node. */
    static String explain(Exception failure) {
        return String.valueOf(failure.getMessage())
                .replace("sluice.tier.store: ", "")
                .replace("sluice.tier.store", URL)
                .replace("sluice.tier.s3.", "s3.");
    }

    private String secret(String name) {
        Password password = getPassword(name);
        return password == null ? "" : password.value();
    }
}
