/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.tier;

import io.sluice.log.LogSlice;
import io.sluice.log.LogView;
import io.sluice.log.batch.Batch;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.tier.Manifest;
import java.io.IOException;

/** Compares the end of a manifest with a replica's log. */
final class ManifestMatch {
    private ManifestMatch() {}

    /** Whether the log reaches the tiered end and has the same batch before it, as far as it can still tell. */
    static boolean continues(LogView log, Manifest manifest) throws IOException {
        long end = manifest.endOffset();
        if (end <= log.logStartOffset() || end > log.logEndOffset()) {
            return end <= log.logStartOffset();
        }
        int epoch = log.epochAt(end - 1);
        if (epoch >= 0 && manifest.lastEpoch() >= 0 && epoch != manifest.lastEpoch()) {
            return false;
        }
        int crc = manifest.lastCrc() == 0 || end <= log.localStartOffset() ? 0 : fingerprint(log, end);
        return crc == 0 || crc == manifest.lastCrc();
    }

    private static int fingerprint(LogView log, long end) throws IOException {
        LogSlice slice = log.read(end - 1, 1, true, LogView.Bound.LOG_END);
        try {
            return slice.length() == 0 ? 0 : Manifest.fingerprint(new Batch(slice.copy(BatchHeader.SIZE), 0), end);
        } finally {
            slice.release();
        }
    }
}
