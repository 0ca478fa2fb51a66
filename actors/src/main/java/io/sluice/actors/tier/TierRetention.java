/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.tier;

import io.sluice.log.LogConfig;
import io.sluice.log.LogView;
import io.sluice.log.retention.RetentionPolicy;
import io.sluice.log.tier.Manifest;
import java.util.List;

/** Applies {@code retention.ms} and {@code retention.bytes} to the objects in the store, by the rules of {@link RetentionPolicy}. */
final class TierRetention {
    private TierRetention() {}

    /** Where the log should start. Only listed objects count, and the local bytes behind them. */
    static long start(Manifest manifest, LogView log, LogConfig config, long nowMs) {
        long start = manifest.startOffset();
        long bytes = manifest.bytes() + log.pendingBytes();
        for (Manifest.Entry entry : config.delete() ? manifest.entries() : List.<Manifest.Entry>of()) {
            bytes -= entry.bytes();
            boolean tooOld = config.retentionMs() >= 0 && nowMs - entry.maxTimestampMs() > config.retentionMs();
            if (!tooOld && (config.retentionBytes() < 0 || bytes < config.retentionBytes())) {
                break;
            }
            start = entry.endOffset();
        }
        return start;
    }
}
