/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.AbortedBatches;
import io.sluice.log.AppendResult;
import io.sluice.log.LogConfig;
import io.sluice.log.LogSlice;
import io.sluice.log.LogView;
import io.sluice.log.NotCachedException;
import io.sluice.log.TestConfig;
import io.sluice.log.TierConfig;
import io.sluice.log.TierMark;
import io.sluice.log.batch.Batch;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.compaction.MemoryFiles;
import io.sluice.log.file.FaultyLogFiles;
import io.sluice.log.partition.PartitionLog;
import io.sluice.log.partition.TieredLog;
import io.sluice.log.segment.LogContext;
import io.sluice.log.segment.LogLimits;
import io.sluice.testing.store.MemoryStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executor;

/** A tiered log in memory, with the least that a leader does. Downloads run only when a test lets them. */
final class TieredRig {
    static final long START_MS = 1_700_000_000_000L;
    private static final Path FOLDER = Path.of("/data/t/0");
    private static final int PAGE_ENTRIES = 3;

    final MemoryStore store = new MemoryStore();
    final Deque<Runnable> downloads = new ArrayDeque<>();
    MemoryFiles files = new MemoryFiles();
    FaultyLogFiles faults;
    Executor background = Runnable::run;
    int generation = 1;
    long freeBytesAtOpening = Long.MAX_VALUE;
    long nowMs = START_MS;
    LogContext context;
    PartitionLog log;
    TieredLog tiered;
    Tier tier;

    private final LogConfig config;
    private final long cacheBytes;

    TieredRig(TestConfig config, long cacheBytes) throws IOException {
        this.config =
                config.segmentBytes(1_500).build().withTier(new TierConfig(1, true, false, -1, -1, Long.MAX_VALUE));
        this.cacheBytes = cacheBytes;
        open(files);
    }

    TieredRig() throws IOException {
        this(new TestConfig(), 1 << 20);
    }

    /** Starts with empty caches. */
    void open(MemoryFiles left) throws IOException {
        open(left, store);
    }

    void open(MemoryFiles left, ObjectStore used) throws IOException {
        files = left;
        faults = new FaultyLogFiles(files, 1);
        faults.freeBytes(freeBytesAtOpening);
        context = LogContext.of(
                faults, () -> Instant.ofEpochMilli(nowMs), task -> background.execute(task), LogLimits.DEFAULTS);
        tier = new Tier(
                used,
                context,
                new Tier.Settings(
                        Path.of("/data/cache"),
                        cacheBytes,
                        () -> Long.MAX_VALUE,
                        () -> Long.MAX_VALUE,
                        400,
                        PAGE_ENTRIES),
                new Tier.Threads(Runnable::run, downloads::add, downloads::add));
        log = PartitionLog.open(context, FOLDER, config);
        tiered = log.tiered(tier, new UUID(1, 2), 0);
    }

    PartitionObjects objects() {
        return tiered.objects(generation);
    }

    void append(BatchBuilder batch) throws IOException {
        assertThat(log.prepareEnrolled(batch.build(), 1)).isInstanceOf(AppendResult.Appended.class);
        log.write();
        log.advanceHighWatermark(Long.MAX_VALUE);
    }

    /** Batches of one record, a millisecond apart. */
    void append(int records) throws IOException {
        for (int i = 0; i < records; i++) {
            append(BatchBuilder.create().add(START_MS + log.view().logEndOffset(), null, new byte[60]));
        }
    }

    /** Uploads all that may be uploaded, and evicts nothing. */
    void upload() throws IOException {
        PartitionObjects objects = objects();
        PartitionObjects.Stored stored = objects.load();
        stored = objects.replace(stored, stored.manifest().claimedBy(1));
        for (Upload upload = next(stored); upload != null; upload = next(stored)) {
            Manifest longer = stored.manifest().plus(upload.run(objects, stored.manifest()));
            List<Manifest.Entry> folded = longer.toFold(PAGE_ENTRIES);
            if (!folded.isEmpty()) {
                objects.putPage(longer.pageOf(folded).name(), folded);
                longer = longer.replacing(folded, List.of(longer.pageOf(folded)));
            }
            stored = objects.replace(stored, longer);
        }
        tiered.acknowledge(new TierMark(
                generation, stored.manifest().endOffset(), stored.manifest().bytes()));
    }

    private Upload next(PartitionObjects.Stored stored) {
        return tiered.uploadFrom(stored.manifest().endOffset(), log.view().lastStableOffset());
    }

    void uploadAndEvict() throws IOException {
        upload();
        tiered.evictBefore(Long.MAX_VALUE);
    }

    @FunctionalInterface
    interface Question<T> {
        T ask(LogView view) throws IOException;
    }

    /** Asks as a reader does: again after each download, with a new view. */
    <T> T ask(Question<T> question) throws IOException {
        for (int attempt = 0; attempt < 1_000; attempt++) {
            try {
                return question.ask(log.view());
            } catch (NotCachedException notYet) {
                download();
                assertThat(notYet.ready().toCompletableFuture()).isCompleted();
            }
        }
        throw new AssertionError("the downloads never arrive");
    }

    void download() {
        while (!downloads.isEmpty()) {
            downloads.remove().run();
        }
    }

    List<Batch> batchesAt(long offset) throws IOException {
        LogSlice slice = ask(view -> view.readIntact(offset, 1 << 20, true, LogView.Bound.LAST_STABLE_OFFSET));
        try {
            return Batch.in(slice.copy());
        } finally {
            slice.release();
        }
    }

    /** The base offsets of the batches that {@code read_committed} delivers. */
    List<Long> readCommitted() throws IOException {
        List<Long> seen = new ArrayList<>();
        for (long next = log.view().logStartOffset(); next < log.view().lastStableOffset(); ) {
            long from = next;
            List<Batch> batches = batchesAt(from);
            AbortedBatches aborted = new AbortedBatches(ask(view -> {
                LogSlice slice = view.read(from, 1 << 20, true, LogView.Bound.LAST_STABLE_OFFSET);
                slice.release();
                return view.abortedTransactions(from, slice);
            }));
            batches.stream()
                    .filter(batch -> !batch.isControl() && !aborted.contains(batch))
                    .forEach(batch -> seen.add(batch.baseOffset()));
            next = batches.get(batches.size() - 1).lastOffset() + 1;
        }
        return seen;
    }

    String keyOfSegment(int index) throws IOException {
        return objects().key(objects().load().manifest().entries().get(index).name());
    }
}
