/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.leader;

import io.sluice.actors.download.Downloads;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.read.DamagedOffsets;
import io.sluice.actors.share.AcquiredRange;
import io.sluice.actors.share.ShareConfig;
import io.sluice.actors.share.Suspect;
import io.sluice.actors.share.core.Acquisition;
import io.sluice.actors.share.core.DeliveryWindow;
import io.sluice.actors.share.core.Demand;
import io.sluice.log.AbortedBatches;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogSlice;
import io.sluice.log.LogView;
import io.sluice.log.NotCachedException;
import io.sluice.log.OffsetOutOfRangeException;
import io.sluice.log.batch.Batch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Shows the log to an {@link Acquisition} and collects the batches that it takes. */
final class LogScan {
    private static final Logger LOG = LoggerFactory.getLogger(LogScan.class);

    /** Bounds the work for records that are scattered over the log. */
    private static final int MAX_READS = 128;

    /** The records from this offset on are in the object store. None of them is locked before it has arrived. */
    record Missing(long offset, NotCachedException download) {}

    private final PartitionHandle partition;
    private final LogView view;
    private final ShareConfig config;
    private final Demand demand;
    private final Acquisition acquisition;
    private final CheckedRange checked;
    private final List<LogSlice> slices = new ArrayList<>();
    private long bytes;
    private boolean full;
    private boolean begun;
    private Missing missing;

    /** Where the scan is in the log: the next batch holds or follows this offset. */
    private long offset;

    /** The bytes of the current slice that were scanned, and those up to the last batch that was taken. */
    private int scanned;

    private int taken;

    LogScan(PartitionHandle partition, LogView view, DeliveryWindow window, Demand demand, CheckedRange checked) {
        this.partition = partition;
        this.view = view;
        this.config = window.config();
        this.demand = demand;
        this.checked = checked;
        this.acquisition = new Acquisition(window, demand);
    }

    Fetched run(long nowMs) {
        Fetched otherwise = Fetched.NOTHING;
        acquisition.skipTo(view.logStartOffset());
        try {
            for (int reads = 0; reads < MAX_READS && !full && acquisition.next() < config.endOf(view); reads++) {
                read();
            }
        } catch (OffsetOutOfRangeException deleted) {
            LOG.debug("Records of {} were deleted during a share fetch", partition.partition());
        } catch (NotCachedException download) {
            missing = new Missing(acquisition.next(), download);
        } catch (IOException failure) {
            DamagedOffsets damage = DamagedOffsets.report(partition, offset, failure);
            if (damage != null) {
                otherwise = Fetched.damaged(partition.partition(), damage);
            } else if (Downloads.isDamage(failure, view, offset)) {
                otherwise = Fetched.DAMAGED;
            } else {
                LOG.error("Could not read {} for a share group: {}", partition.partition(), failure.toString());
                otherwise = Fetched.failed(ErrorCode.KAFKA_STORAGE_ERROR, null);
            }
        }
        List<AcquiredRange> ranges = acquisition.finish(nowMs);
        return slices.isEmpty() && acquisition.suspect() == Suspect.NONE
                ? otherwise
                : new Fetched(ErrorCode.NONE, null, ranges, slices, acquisition.suspect(), false);
    }

    /** What has ended {@link #run}; null if it was no download. */
    Missing missing() {
        return missing;
    }

    private void read() throws IOException {
        offset = acquisition.next();
        if (stopsAtColdRecords()) {
            return;
        }
        LogSlice slice = view.readIntact(offset, Integer.MAX_VALUE, true, config.bound());
        scanned = 0;
        taken = 0;
        try {
            if (slice.length() == 0) {
                // Compaction has removed everything up to the end.
                acquisition.skipTo(config.endOf(view));
            } else {
                slice.scan(this::visit);
            }
        } finally {
            if (taken == 0) {
                slice.release();
            } else {
                slices.add(slice.prefix(taken));
                bytes += taken;
            }
        }
    }

    /** The caller has had the first batch loaded. The next fetch continues where the page cache may end. */
    private boolean stopsAtColdRecords() {
        full |= begun && !view.isCached(offset, CheckedRange.READ_BYTES);
        return full;
    }

    private boolean visit(Batch batch) throws IOException {
        if (stopsAtColdRecords()) {
            return false;
        }
        begun = true;
        checked.require(view, offset, config.bound());
        offset = batch.lastOffset() + 1;
        acquisition.skipTo(batch.baseOffset());
        if (batch.lastOffset() < acquisition.next()) {
            return false;
        }
        boolean aborted = isAborted(batch);
        if (aborted || batch.isControl() || batch.recordCount() == 0) {
            acquisition.skipTo(batch.lastOffset() + 1);
            scanned += batch.sizeInBytes();
            // Clients skip a marker inside a slice, but aborted records are not sent.
            return !aborted || taken == 0;
        }
        if (scanned > 0 && taken == 0) {
            // The next slice starts here, without the skipped batches.
            return false;
        }
        boolean first = bytes == 0 && taken == 0 && demand.atLeastOneBatch();
        scanned += batch.sizeInBytes();
        full = !first && bytes + scanned > demand.maxBytes();
        if (full || !acquisition.take(batch.baseOffset(), batch.lastOffset())) {
            return false;
        }
        taken = scanned;
        return acquisition.next() == batch.lastOffset() + 1;
    }

    private boolean isAborted(Batch batch) throws IOException {
        return config.readCommitted()
                && batch.isTransactional()
                && new AbortedBatches(view.abortedTransactions(batch.baseOffset(), batch.lastOffset() + 1))
                        .contains(batch);
    }
}
