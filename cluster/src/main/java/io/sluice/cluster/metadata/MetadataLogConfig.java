/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.metadata;

import io.sluice.log.LogConfig;
import io.sluice.log.TierConfig;
import io.sluice.log.batch.Compression;

/** The fixed settings of the metadata log. */
public final class MetadataLogConfig {
    /** What snapshots make superfluous goes by whole segments; the largest request is one batch, which must fit one. */
    private static final int METADATA_SEGMENT_BYTES = 64 << 20;

    private MetadataLogConfig() {}

    /**
     * Metadata is never thrown away by time or size but by snapshots alone, one request is one batch, however many topics it makes, and every write is forced: there is little
     * of it, and everything else rests on it.
     */
    public static LogConfig create() {
        LogConfig defaults = LogConfig.DEFAULTS;
        Compression none = null;
        return new LogConfig(
                METADATA_SEGMENT_BYTES,
                Long.MAX_VALUE,
                defaults.indexIntervalBytes(),
                -1,
                -1,
                METADATA_SEGMENT_BYTES,
                LogConfig.DEFAULTS.maxRecordBytes(),
                false,
                false,
                none,
                Integer.MIN_VALUE,
                false,
                Long.MAX_VALUE,
                Long.MAX_VALUE,
                defaults.deleteRetentionMs(),
                0,
                Long.MAX_VALUE,
                defaults.minCleanableDirtyRatio(),
                1,
                Long.MAX_VALUE,
                1,
                TierConfig.NEVER);
    }
}
