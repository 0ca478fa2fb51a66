/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log;

import io.sluice.log.batch.Compression;

/**
 * The settings of one topic that its logs act on. Units are in the names; the keys of Kafka's topic configuration that they
 * come from are named beside them.
 *
 * @param segmentBytes {@code segment.bytes}
 * @param segmentMs {@code segment.ms}
 * @param indexIntervalBytes {@code index.interval.bytes}
 * @param retentionMs {@code retention.ms}; -1 is for ever. See {@link #RETENTION_UNSET}
 * @param retentionBytes {@code retention.bytes}; -1 is no limit
 * @param maxMessageBytes {@code max.message.bytes}: the largest batch
 * @param maxRecordBytes {@code max.decompressed.message.bytes}: the largest record in a compressed batch
 * @param compact {@code cleanup.policy} contains {@code compact}
 * @param delete {@code cleanup.policy} contains {@code delete}
 * @param compression {@code compression.type}; null is {@code producer}
 * @param compressionLevel level of that codec, {@link Integer#MIN_VALUE} for its default
 * @param logAppendTime {@code message.timestamp.type} is {@code LogAppendTime}
 * @param timestampBeforeMaxMs {@code message.timestamp.before.max.ms}
 * @param timestampAfterMaxMs {@code message.timestamp.after.max.ms}
 * @param deleteRetentionMs {@code delete.retention.ms}
 * @param minCompactionLagMs {@code min.compaction.lag.ms}
 * @param maxCompactionLagMs {@code max.compaction.lag.ms}
 * @param minCleanableDirtyRatio {@code min.cleanable.dirty.ratio}
 * @param flushMessages {@code flush.messages}; 1 for {@code log.flush=always}
 * @param flushMs {@code flush.ms}
 * @param minInsyncReplicas {@code min.insync.replicas}, or {@link #MIN_INSYNC_UNSET}
 */
public record LogConfig(
        int segmentBytes,
        long segmentMs,
        int indexIntervalBytes,
        long retentionMs,
        long retentionBytes,
        int maxMessageBytes,
        int maxRecordBytes,
        boolean compact,
        boolean delete,
        Compression compression,
        int compressionLevel,
        boolean logAppendTime,
        long timestampBeforeMaxMs,
        long timestampAfterMaxMs,
        long deleteRetentionMs,
        long minCompactionLagMs,
        long maxCompactionLagMs,
        double minCleanableDirtyRatio,
        long flushMessages,
        long flushMs,
        int minInsyncReplicas,
        TierConfig tier) {

    /** Stands for {@code min.insync.replicas} where nobody has set it. The number of replicas then decides. */
    public static final int MIN_INSYNC_UNSET = 0;

    /** Stands for {@code retention.ms} where nobody has set it. The log then leaves the decision to its node, which knows the readers. */
    public static final long RETENTION_UNSET = Long.MIN_VALUE;

    /** {@code retention.ms} as users see it. */
    public long nominalRetentionMs() {
        return retentionMs == RETENTION_UNSET ? DEFAULTS.retentionMs : Math.max(-1, retentionMs);
    }

    /** Whether records count only when they are on disk, as with {@code log.flush=always}. */
    public boolean forcesEveryWrite() {
        return flushMessages == 1;
    }

    public LogConfig withTier(TierConfig other) {
        return new LogConfig(
                segmentBytes,
                segmentMs,
                indexIntervalBytes,
                retentionMs,
                retentionBytes,
                maxMessageBytes,
                maxRecordBytes,
                compact,
                delete,
                compression,
                compressionLevel,
                logAppendTime,
                timestampBeforeMaxMs,
                timestampAfterMaxMs,
                deleteRetentionMs,
                minCompactionLagMs,
                maxCompactionLagMs,
                minCleanableDirtyRatio,
                flushMessages,
                flushMs,
                minInsyncReplicas,
                other);
    }

    /** Kafka's defaults. */
    public static final LogConfig DEFAULTS = new LogConfig(
            1 << 30,
            604_800_000L,
            4096,
            604_800_000L,
            -1,
            1_048_588,
            Integer.MAX_VALUE - 8,
            false,
            true,
            null,
            Integer.MIN_VALUE,
            false,
            Long.MAX_VALUE,
            3_600_000L,
            86_400_000L,
            0,
            Long.MAX_VALUE,
            0.5,
            Long.MAX_VALUE,
            Long.MAX_VALUE,
            MIN_INSYNC_UNSET,
            TierConfig.NEVER);
}
