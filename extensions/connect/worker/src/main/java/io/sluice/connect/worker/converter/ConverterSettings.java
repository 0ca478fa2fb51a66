/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.kafka.common.config.ConfigDef.Importance.HIGH;
import static org.apache.kafka.common.config.ConfigDef.Importance.LOW;

import io.sluice.schemas.client.RegistryClient;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.errors.DataException;

/** The settings below {@code key.converter.} or {@code value.converter.}. All are optional. */
final class ConverterSettings {
    static final String RETRY_TIMEOUT = "retry.timeout.ms";

    private static final String FORMAT = "format";
    private static final String STRATEGY = "subject.name.strategy";
    private static final String CACHE_SIZE = "schemas.cache.size";
    private static final String URL = "schema.registry.url";
    private static final String LOGIN = "basic.auth.user.info";

    private final AbstractConfig config;
    private final boolean key;

    ConverterSettings(Map<String, ?> given, boolean key) {
        this.config = new AbstractConfig(definition(), given, false);
        this.key = key;
    }

    static ConfigDef definition() {
        var text = ConfigDef.Type.STRING;
        var formats = ConfigDef.ValidString.in("avro", "json-schema");
        var strategies = ConfigDef.ValidString.in("topic", "record", "topic-record");
        return new ConfigDef()
                .define(FORMAT, text, "avro", formats, HIGH, "What a source writes. A sink reads all types.")
                .define(STRATEGY, text, "topic", strategies, LOW, "What a source names its subjects after.")
                .define(
                        RETRY_TIMEOUT,
                        ConfigDef.Type.INT,
                        60_000,
                        ConfigDef.Range.atLeast(0),
                        LOW,
                        "How long a task waits for the registry before it fails.")
                .define(
                        CACHE_SIZE,
                        ConfigDef.Type.INT,
                        1000,
                        ConfigDef.Range.atLeast(1),
                        LOW,
                        "How many schemas a source task remembers.")
                .define(URL, text, "", ConverterSettings::requireUrl, LOW, "A registry other than this cluster's.")
                .define(LOGIN, ConfigDef.Type.PASSWORD, null, LOW, "USER:PASSWORD for that other registry.");
    }

    private static void requireUrl(String name, Object value) {
        if (!String.valueOf(value)
                .matches("|https?://([a-zA-Z\\d.-]+|\\[[\\p{XDigit}:.]+])(:\\d{1,5})?(/[\\w./~-]*)?")) {
            throw new ConfigException(name + " must be one address such as https://HOST:PORT, without a login");
        }
    }

    boolean isKey() {
        return key;
    }

    String part() {
        return key ? "key" : "value";
    }

    boolean writesAvro() {
        return config.getString(FORMAT).equals("avro");
    }

    int cacheSize() {
        return config.getInt(CACHE_SIZE);
    }

    Duration retryTimeout() {
        return Duration.ofMillis(config.getInt(RETRY_TIMEOUT));
    }

    /** @param record null if the schema has no name */
    String subject(String topic, String record) {
        String strategy = config.getString(STRATEGY);
        if (strategy.equals("topic")) {
            return topic + "-" + part();
        } else if (record == null) {
            throw new DataException("It is no struct with a name, so it needs " + STRATEGY + "=topic");
        }
        return strategy.equals("record") ? record : topic + "-" + record;
    }

    Optional<RegistryClient> otherRegistry() {
        Optional<String> login = Optional.ofNullable(config.getPassword(LOGIN))
                .map(given -> "Basic "
                        + Base64.getEncoder().encodeToString(given.value().getBytes(UTF_8)));
        return Optional.of(config.getString(URL))
                .filter(url -> !url.isEmpty())
                .map(url -> new RegistryClient(
                        HttpClient.newBuilder()
                                .version(HttpClient.Version.HTTP_1_1)
                                .build(),
                        URI.create(url),
                        login));
    }
}
