/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.testing;

import io.sluice.testing.NodeSettings;
import java.time.InstantSource;

/** Gives a broker the default retention, and a clock with which its days can pass. */
public final class DefaultRetentionAt {
    private DefaultRetentionAt() {}

    public static SluiceBroker.Builder of(SluiceBroker.Builder builder, InstantSource clock) {
        builder.clock = clock;
        NodeSettings.DEFAULT_RETENTION.forEach(builder::config);
        builder.settings.remove("log.retention.hours");
        return builder;
    }
}
