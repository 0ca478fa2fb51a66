/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log;

/**
 * A topic's settings for tiered storage.
 *
 * @param generation how often tiering was enabled for the topic. It stays when tiering is turned off, so that a replica
 *     can tell "turned off" from metadata that is older than its log
 * @param enabled {@code remote.storage.enable}
 * @param copyDisabled {@code remote.log.copy.disable}
 * @param localRetentionMs {@code local.retention.ms}, with -2 resolved; -1 is for ever
 * @param localRetentionBytes {@code local.retention.bytes}, with -2 resolved; -1 is no limit
 * @param uploadMs {@code sluice.tier.upload.ms}
 */
public record TierConfig(
        int generation,
        boolean enabled,
        boolean copyDisabled,
        long localRetentionMs,
        long localRetentionBytes,
        long uploadMs) {

    /** A topic that was never tiered. */
    public static final TierConfig NEVER = new TierConfig(0, false, false, -1, -1, Long.MAX_VALUE);

    public boolean uploads() {
        return enabled && !copyDisabled;
    }

    /** Whether the objects of a generation are given up. */
    public boolean hasEnded(int other) {
        return other < generation || (other == generation && !enabled);
    }
}
