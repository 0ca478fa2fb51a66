/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server;

import io.sluice.cluster.StartupException;
import io.sluice.node.Buckets;
import io.sluice.s3.S3Settings;
import io.sluice.s3.S3Store;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.TierLocation;
import java.time.Duration;
import java.util.Objects;

/** Gives a node its bucket. The settings are checked at the start, but the SDK is loaded only when the node first uses the store. */
final class S3Buckets {
    private static final String S3 = "sluice.tier.s3.";

    private S3Buckets() {}

    /** @throws StartupException if the settings name a bucket that they could never reach */
    static Buckets of(BrokerSettings settings) {
        if (!(settings.tierLocation() instanceof TierLocation.Bucket bucket)) {
            return Buckets.NONE;
        }
        try {
            S3Settings checked = new S3Settings(
                    bucket.name(),
                    bucket.prefix(),
                    text(settings, "endpoint"),
                    text(settings, "region"),
                    settings.booleanValue(S3 + "path.style"),
                    text(settings, "access.key"),
                    text(settings, "secret.key"),
                    settings.booleanValue(S3 + "credentials.chain"),
                    Duration.ofMillis(Math.min(settings.longValue(S3 + "timeout.ms"), Integer.MAX_VALUE)));
            return same -> new S3Store(checked);
        } catch (IllegalArgumentException wrong) {
            throw new StartupException(wrong.getMessage(), wrong);
        } catch (NoClassDefFoundError embedded) {
            throw new StartupException(
                    TierLocation.KEY + "=" + bucket
                            + ": a bucket needs the library io.sluice:sluice-s3 on the class path",
                    embedded);
        }
    }

    private static String text(BrokerSettings settings, String name) {
        return Objects.requireNonNullElse(settings.string(S3 + name), "").strip();
    }
}
