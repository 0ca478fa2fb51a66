/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.s3;

import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;

/**
 * The settings {@code sluice.tier.store} and {@code sluice.tier.s3.*}. An empty text is not set. Checking them loads no class of the SDK.
 *
 * @param prefix a path without a slash at either end
 * @param endpoint empty for Amazon's
 * @param credentialsChain whether the SDK may look for credentials, if there are no keys
 * @param timeout how long a request may make no progress
 */
public record S3Settings(
        String bucket,
        String prefix,
        String endpoint,
        String region,
        boolean pathStyle,
        String accessKey,
        String secretKey,
        boolean credentialsChain,
        Duration timeout) {
    static final String STORE = "sluice.tier.store";
    static final String ENDPOINT = "sluice.tier.s3.endpoint";
    static final String REGION = "sluice.tier.s3.region";
    static final String PATH_STYLE = "sluice.tier.s3.path.style";
    static final String KEYS = "sluice.tier.s3.access.key and sluice.tier.s3.secret.key";
    static final String CHAIN = "sluice.tier.s3.credentials.chain";
    static final String TIMEOUT = "sluice.tier.s3.timeout.ms";

    /** @throws IllegalArgumentException with one line that names the setting */
    public S3Settings {
        // It is not quoted, because people write keys into it.
        if (!endpoint.isEmpty() && !isHttpAddress(endpoint)) {
            throw new IllegalArgumentException(
                    ENDPOINT + ": must have the form https://HOST[:PORT] or http://HOST[:PORT]");
        }
        if (!region.matches("[\\w-]+")) {
            throw new IllegalArgumentException(REGION + ": must be a name such as eu-west-1");
        }
        if (accessKey.isEmpty() != secretKey.isEmpty()) {
            throw new IllegalArgumentException(KEYS + ": set both or neither");
        }
        if (accessKey.isEmpty() && !credentialsChain) {
            throw new IllegalArgumentException(
                    STORE + ": a bucket needs credentials. Set " + KEYS + ", or " + CHAIN + "=true");
        }
    }

    private static boolean isHttpAddress(String text) {
        try {
            URI uri = new URI(text);
            return text.matches("https?://[^@?#]+") && uri.getHost() != null;
        } catch (URISyntaxException e) {
            return false;
        }
    }

    /** Without the keys. */
    @Override
    public String toString() {
        return "s3://" + bucket + (prefix.isEmpty() ? "" : "/" + prefix)
                + (endpoint.isEmpty() ? "" : " at " + endpoint);
    }
}
