/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.record;

import io.sluice.actors.download.Downloads;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.read.DamagedOffsets;
import io.sluice.actors.subscription.engine.StoredBatches;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.log.LogView;
import io.sluice.log.NotCachedException;
import io.sluice.log.OffsetOutOfRangeException;
import io.sluice.log.batch.Batch;
import io.sluice.log.batch.CorruptBatchException;
import io.sluice.log.batch.Decompressor;
import io.sluice.log.batch.Decompressors;
import io.sluice.log.batch.Record;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/** Reads records out of a log's view. Reads files: not for a thread that must not block. Thread-safe. */
final class RecordReader {
    /** Slices without a record for anybody that one read goes past; the next one goes on. */
    private static final int SLICES_MAX = 64;

    /** Offset, lengths and punctuation of a record, about. */
    private static final int RECORD_OVERHEAD_BYTES = 64;

    private final Decompressors decompressors;
    private final long storeTimeoutMs;

    RecordReader(ReadLimits limits) {
        this.decompressors = new Decompressors(limits.decompressedBytesMax());
        this.storeTimeoutMs = limits.storeTimeoutMs();
    }

    /** Runs a read on the executor, and again after each download that it needs. Nothing blocks. */
    <T> CompletionStage<T> retrying(Executor executor, Downloads.Read<T> read) {
        return Downloads.retry(executor, storeTimeoutMs, read)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        failure instanceof NotCachedException ? notDownloaded() : failure));
    }

    private ProblemException notDownloaded() {
        return Problem.of(
                        ProblemKind.STORE_UNAVAILABLE,
                        "The records have not arrived from the object store within " + storeTimeoutMs
                                + " ms (sluice.http.request.timeout.ms). Try again.")
                .asException();
    }

    /** What is being gathered. */
    private static final class Page {
        final ReadQuery query;
        final List<Record> records = new ArrayList<>();
        long next;
        long bytes;
        boolean full;

        Page(ReadQuery query, long from) {
            this.query = query;
            this.next = from;
        }

        void add(Record record) {
            if (record.offset() < next) {
                return;
            }
            long size = RECORD_OVERHEAD_BYTES + sizeOf(record);
            full |= records.size() == query.recordsMax() || (!records.isEmpty() && bytes + size > query.bytesMax());
            if (!full) {
                records.add(record);
                bytes += size;
                next = record.offset() + 1;
            }
        }

        private static long sizeOf(Record record) {
            long size = sizeOf(record.key()) + (long) sizeOf(record.value());
            for (Record.Header header : record.headers()) {
                size += header.key().length() + sizeOf(header.value());
            }
            return size;
        }

        private static int sizeOf(ByteBuffer bytes) {
            return bytes == null ? 0 : bytes.remaining();
        }
    }

    /** The first offset at or after the query's timestamp; what comes next if there is none. */
    long offsetOf(PartitionHandle replica, LogView view, ReadQuery query) throws NotCachedException {
        try {
            LogView.TimestampedOffset found = view.offsetForTimestamp(query.timestampMs(), query.bound());
            return found == null ? query.end(view) : found.offset();
        } catch (NotCachedException download) {
            throw download;
        } catch (IOException e) {
            throw unreadable(replica, view.logStartOffset(), e);
        }
    }

    private static ProblemException unreadable(PartitionHandle replica, long offset, IOException e) {
        DamagedOffsets damage = DamagedOffsets.report(replica, offset, e);
        if (damage != null) {
            return Problem.of(
                            damage.lost() ? ProblemKind.INTERNAL : ProblemKind.REPAIRING,
                            "The " + damage.describe(replica.partition()) + ".")
                    .asException();
        }
        return Problem.of(ProblemKind.INTERNAL, "The log can't be read: " + e.getMessage() + ".")
                .asException();
    }

    /** @throws ProblemException if the offset is not in the log, or the log can't be read */
    ReadPage read(PartitionHandle replica, LogView view, ReadQuery query) throws NotCachedException {
        long end = query.end(view);
        long from = query.resolved(view);
        if (from < view.logStartOffset() || from > view.logEndOffset()) {
            throw outOfRange(", and not " + from, view, end);
        }
        Page page = new Page(query, from);
        try {
            for (int slice = 0; slice < SLICES_MAX && page.records.isEmpty() && page.next < end; slice++) {
                gather(page, view);
            }
        } catch (NotCachedException download) {
            throw download;
        } catch (OffsetOutOfRangeException e) {
            throw outOfRange(", and not " + from, view, end);
        } catch (IOException e) {
            throw unreadable(replica, page.next, e);
        }
        return new ReadPage(page.records, page.next, view.logStartOffset(), end);
    }

    /** A page of as many of the decoded records as the query allows. */
    static ReadPage decoded(ReadPage stored, List<Record> records, ReadQuery query) {
        Page page = new Page(query, 0);
        records.forEach(page::add);
        long next = page.records.size() == stored.records().size() ? stored.nextOffset() : page.next;
        return new ReadPage(page.records, next, stored.startOffset(), stored.endOffset());
    }

    /** A page of as many of the allowed records as the query takes. */
    static ReadPage filtered(ReadPage all, Predicate<Record> allowed, ReadQuery query) {
        Page page = new Page(query, 0);
        for (Record record : all.records()) {
            if (!page.full && allowed.test(record)) {
                page.add(record);
            }
        }
        return new ReadPage(page.records, page.full ? page.next : all.nextOffset(), all.startOffset(), all.endOffset());
    }

    private void gather(Page page, LogView view) throws IOException {
        long before = page.next;
        StoredBatches stored = StoredBatches.read(view, page.next, page.query.bytesMax(), page.query.bound());
        if (!stored.bytes().hasRemaining()) {
            // Compaction has removed everything up to the end.
            page.next = page.query.end(view);
        }
        for (Batch batch : Batch.in(stored.bytes())) {
            if (page.full) {
                return;
            }
            gather(page, batch, stored.skips(batch));
        }
        if (page.next == before) {
            throw new IOException("no whole batch at offset " + before);
        }
    }

    private void gather(Page page, Batch batch, boolean skipped) throws CorruptBatchException {
        if (!skipped) {
            Decompressor decompressor = decompressors.borrow();
            try {
                batch.records(decompressor).forEach(page::add);
            } finally {
                decompressors.giveBack(decompressor);
            }
        }
        if (!page.full) {
            page.next = Math.max(page.next, batch.lastOffset() + 1);
        }
    }

    /** @param why behind what the log has */
    static ProblemException outOfRange(String why, LogView view, long end) {
        Map<String, Object> range = new LinkedHashMap<>();
        range.put("start", view.logStartOffset());
        range.put("end", end);
        return new Problem(
                        ProblemKind.OFFSET_OUT_OF_RANGE,
                        "The log has the offsets from " + view.logStartOffset() + " up to " + end + why + ".",
                        range)
                .asException();
    }
}
