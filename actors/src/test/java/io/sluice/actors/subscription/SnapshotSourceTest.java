/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.Limits;
import io.sluice.actors.subscription.SubscriptionEvent.Records;
import io.sluice.actors.subscription.SubscriptionException.Code;
import io.sluice.actors.subscription.snapshot.SnapshotContext;
import io.sluice.actors.subscription.snapshot.SnapshotMeters;
import io.sluice.actors.subscription.snapshot.SnapshotSubscriptions;
import io.sluice.log.LogConfig;
import io.sluice.log.TierConfig;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.batch.Record;
import io.sluice.testing.Seed;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Snapshots of real partitions. A record is written as {@code key=value}, a tombstone or removal as its key. */
class SnapshotSourceTest {
    private static final String LARGE = "x".repeat(3_000);
    private static final RecordField VALUE = Record::value;

    /** Small segments, and no time for tombstones. */
    private static final LogConfig COMPACTED = new LogConfig(
            4_096,
            604_800_000L,
            4_096,
            -1,
            -1,
            4_096,
            LogConfig.DEFAULTS.maxRecordBytes(),
            true,
            false,
            null,
            Integer.MIN_VALUE,
            false,
            Long.MAX_VALUE,
            3_600_000L,
            0,
            0,
            Long.MAX_VALUE,
            0.01,
            Long.MAX_VALUE,
            Long.MAX_VALUE,
            1,
            TierConfig.NEVER);

    private record ValueIs(String value) implements IndexedFilter {
        @Override
        public boolean matches(String topic, int partition, Record record) {
            return StandardCharsets.UTF_8.encode(value).equals(record.value());
        }

        @Override
        public Optional<RequiredValues> required(String topic) {
            return Optional.of(new RequiredValues(VALUE, Set.of(StandardCharsets.UTF_8.encode(value))));
        }
    }

    @RegisterExtension
    final LogRigs rigs = new LogRigs();

    private final SnapshotMeters meters = new SnapshotMeters();
    private final AtomicLong nowMs = new AtomicLong();
    private volatile CompletableFuture<Void> tablesMayWork = CompletableFuture.completedFuture(null);
    private LogRig rig;
    private Subscriptions snapshots;

    private void open(long maxBytes, LogConfig config) throws Exception {
        rig = rigs.open(1, LogRig.settings(4_096, 1_000, Duration.ofSeconds(90)), Limits.DEFAULTS, config);
        snapshots = new SnapshotSubscriptions(
                rig.engine,
                new SnapshotContext(
                        rig.kit.system(),
                        task -> tablesMayWork.minimalCompletionStage().thenRunAsync(task, rig.reads),
                        () -> Instant.ofEpochMilli(nowMs.get()),
                        topic -> config.deleteRetentionMs(),
                        maxBytes,
                        meters));
    }

    private void open() throws Exception {
        open(1 << 20, LogConfig.DEFAULTS);
    }

    @Test
    void theLatestRecordsAreFollowedByTheChangesAlsoOfAddedPartitions() throws Exception {
        // Given
        open();
        write("a=1", "b=1", "c=1", "a=2", "b");
        rig.append(0, "without a key");

        // When
        Subscriber reader = subscribe(RecordFilter.ALL);

        // Then
        assertThat(readOn(reader)).containsExactly("c=1", "a=2");
        assertThat(ends(reader)).isEqualTo(LogRig.positions(6));
        write("c", "d=1");
        assertThat(readOn(reader)).containsExactly("c", "d=1");
        rig.grow();
        rig.append(1, batch("e=added"));
        assertThat(reader.values(1)).containsExactly("added");
        assertThat(subscribe(RecordFilter.ALL).values(3)).containsExactly("2", "1", "added");
    }

    @Test
    void aKeyThatLeavesTheFilterIsReportedOnlyToItsReader() throws Exception {
        // Given
        open();
        write("a=ann", "b=bob", "c=ann");
        Subscriber ann = caughtUp(new ValueIs("ann"));
        Awaitility.await().until(() -> rig.meters.indexed.get() == 1);

        // When
        write("a=bob", "b", "c", "a", "d=ann", "d=bob");

        // Then
        assertThat(readOn(ann)).containsExactly("a", "c", "d=ann", "d");
    }

    @Test
    void readersThatJoinDuringWritesEndWithTheFold() throws Exception {
        // Given
        open(16 << 20, LogConfig.DEFAULTS);
        Random random = new Random(Seed.get());
        List<String> written = new ArrayList<>();
        List<Subscriber> readers = new ArrayList<>();

        // When
        for (int i = 0; i < 500; i++) {
            written.add(random.nextInt(30) + List.of("", "=ann", "=bob").get(random.nextInt(3)));
            write(written.get(i));
            if (i % 10 == 0) {
                StartPosition from = new StartPosition.Snapshot(random.nextBoolean());
                SubscriptionRequest request = LogRig.with(SlowReaderPolicy.PAUSE, new ValueIs("ann"), from);
                readers.add(new Subscriber(snapshots.subscribe(request), rig.kit.system()));
            }
        }

        // Then
        for (Subscriber reader : readers) {
            List<String> changes = readOn(reader);
            assertThat(changes).noneMatch(change -> change.endsWith("=bob"));
            assertThat(foldOfAnn(changes)).isEqualTo(foldOfAnn(written));
        }
    }

    private static Map<String, String> foldOfAnn(List<String> records) {
        Map<String, String> latest = new HashMap<>();
        records.forEach(record -> latest.put(record.split("=", 2)[0], record));
        latest.values().removeIf(record -> !record.endsWith("=ann"));
        return latest;
    }

    @Test
    void readersShareOnePassAndGiveTheirMemoryBack() throws Exception {
        // Given
        open();
        write(IntStream.range(0, 200).mapToObj(i -> i + "=" + i).toArray(String[]::new));

        // When
        List<Subscriber> readers = IntStream.range(0, 200)
                .mapToObj(i -> subscribe(new ValueIs("" + i)))
                .toList();

        // Then
        for (int i = 0; i < readers.size(); i++) {
            assertThat(readOn(readers.get(i))).containsExactly(i + "=" + i);
        }
        assertThat(meters.recordsRead.sum()).isEqualTo(200);
        readers.forEach(Subscriber::cancel);
        rig.deleted = true;
        rig.stop(0);
        Awaitility.await().untilAsserted(() -> assertThat(meters.bytes).hasValue(0));
        Awaitility.await().untilAsserted(() -> assertThat(rig.meters.active).hasValue(0));
    }

    @Test
    void abortedAndOpenTransactionsAreLeftOut() throws Exception {
        // Given
        open();
        write("a=1");
        LogRig.appendAsCoordinator(
                rig.handle(0), batch("a", "b=aborted").producer(5, (short) 0, 0).transactional());
        LogRig.appendAsCoordinator(
                rig.handle(0),
                BatchBuilder.create()
                        .producer(5, (short) 0, -1)
                        .control()
                        .transactional()
                        .add(1_000, new byte[4], new byte[6]));
        LogRig.appendAsCoordinator(
                rig.handle(0), batch("a=open").producer(6, (short) 0, 0).transactional());

        // When
        Subscriber reader = subscribe(RecordFilter.ALL);

        // Then
        assertThat(ends(reader)).isEqualTo(LogRig.positions(4));
        assertThat(readOn(reader)).containsExactly("a=1");
    }

    @Test
    void aPausedReaderThatConflatesGetsTheLatestChanges() throws Exception {
        // Given
        open();
        Subscriber reader =
                new Subscriber(snapshots.subscribe(LogRig.all(new StartPosition.Snapshot(true))), rig.kit.system());
        write("a=0");
        readOn(reader);
        reader.control.pause();
        IntStream.range(0, 20).forEach(i -> write("a=" + LARGE));
        write("a=2", "b");
        Awaitility.await("the table and the reader have read all").until(() -> rig.meters.records.sum() >= 23 + 22);

        // When
        reader.control.resume();

        // Then
        assertThat(readOn(reader)).endsWith("a=2", "b").hasSizeLessThan(6);
    }

    @Test
    void aPurgeEndsAReaderThatIsBehindAndShrinksTheNextSnapshot() throws Exception {
        // Given
        open();
        write("a=1");
        Subscriber behind = caughtUp(RecordFilter.ALL);
        // However small its buffer is, the reader may hold two gathered batches: one there, and one in the stream.
        IntStream.range(0, 3 * SubscriptionSettings.GATHERED_BYTES / LARGE.length())
                .forEach(i -> write("b=" + LARGE));
        long last = write("c=1");

        // When
        rig.deleteRecords(0, last);

        // Then
        assertThat(behind.failure().code()).isEqualTo(Code.SNAPSHOT_EXPIRED);
        assertThat(readOn(subscribe(RecordFilter.ALL))).containsExactly("c=1");
    }

    @Test
    void aPurgeEndsOnlyTheReadersThatHaveADeletedRow() throws Exception {
        open();
        write("a=ann");
        long kept = write("b=bob");
        Subscriber ofAnn = caughtUp(new ValueIs("ann"));
        Subscriber ofBob = caughtUp(new ValueIs("bob"));

        rig.deleteRecords(0, kept);

        assertThat(ofAnn.failure().code()).isEqualTo(Code.SNAPSHOT_EXPIRED);
        write("c=bob");
        assertThat(readOn(ofBob)).containsExactly("c=bob");
    }

    @Test
    void aTombstoneThatCompactionRemovesUnreadLeavesNoKeyBehind() throws Exception {
        // Given
        open(1 << 20, COMPACTED);
        write("deleted=ann", "kept=ann");
        Subscriber behind = caughtUp(RecordFilter.ALL);
        tablesMayWork = new CompletableFuture<>();
        IntStream.range(0, 10).forEach(i -> write("filler=" + LARGE));
        long tombstone = write("deleted");

        // When
        Awaitility.await().until(() -> {
            write("filler=" + LARGE);
            rig.compact(0);
            return rig
                    .engine
                    .reader(LogRig.TOPIC_ID, new PartitionName(LogRig.TOPIC, 0))
                    .batchAt(tombstone)
                    .get()
                    .records()
                    .stream()
                    .noneMatch(record -> record.offset() == tombstone);
        });
        tablesMayWork.complete(null);

        // Then
        assertThat(behind.failure()).hasMessageContaining("delete.retention.ms");
        assertThat(subscribe(new ValueIs("ann")).failure().code()).isEqualTo(Code.SNAPSHOT_EXPIRED);
        assertThat(readOn(subscribe(new ValueIs("ann")))).containsExactly("kept=ann");
    }

    @Test
    void aTopicThatIsTooLargeIsRefusedWithoutAnotherPassUntilItMayFit() throws Exception {
        // Given
        open(5_000, LogConfig.DEFAULTS);
        write("a=" + LARGE, "b=" + LARGE, "c=1");

        // When
        SubscriptionException refusal = subscribe(RecordFilter.ALL).failure();

        // Then
        assertThat(refusal).hasMessageContainingAll("'orders'", "5000 bytes", "sluice.snapshot.max.bytes");
        assertThat(subscribe(RecordFilter.ALL).failure().code()).isEqualTo(Code.SNAPSHOT_TOO_LARGE);
        assertThat(meters.recordsRead.sum()).isEqualTo(3);
        assertThat(meters.bytes).hasValue(0);
        rig.deleteRecords(0, 2);
        nowMs.addAndGet(30_000);
        assertThat(readOn(subscribe(RecordFilter.ALL))).containsExactly("c=1");
    }

    @Test
    void aGreedyReaderGivesWayToTheTableAndTheOthers() throws Exception {
        // Given
        open(20_000, LogConfig.DEFAULTS);
        write(IntStream.range(0, 100).mapToObj(i -> i + "=" + i).toArray(String[]::new));
        Subscriber modest = caughtUp(new ValueIs("7"));

        // When
        Subscriber greedy = subscribe((topic, partition, record) -> true);

        // Then
        assertThat(greedy.failure().code()).isEqualTo(Code.SNAPSHOT_TOO_LARGE);
        write("7");
        assertThat(readOn(modest)).containsExactly("7");
        assertThat(readOn(subscribe(new ValueIs("8")))).containsExactly("8=8");
        assertThat(meters.recordsRead.sum()).isEqualTo(101);
    }

    @Test
    void aStalledReaderGivesUpTheOldRecordsThatItHolds() throws Exception {
        // Given
        open(500_000, LogConfig.DEFAULTS);
        String[] records =
                IntStream.range(0, 100).mapToObj(i -> i + "=" + LARGE).toArray(String[]::new);
        write(records);
        Subscriber stalled = subscribe(RecordFilter.ALL);
        ends(stalled);

        // When
        write(records);

        // Then
        assertThat(readOn(subscribe(RecordFilter.ALL))).containsExactly(records);
        assertThat(stalled.failure().code()).isEqualTo(Code.SNAPSHOT_EXPIRED);
        assertThat(meters.recordsRead.sum()).isEqualTo(200);
    }

    @Test
    void anUnusedTableMakesRoomForAnother() throws Exception {
        // Given
        open(5_000, LogConfig.DEFAULTS);
        write("a=" + LARGE);
        caughtUp(RecordFilter.ALL);

        // When
        decodeWith(RecordDecoder.Decoded.FINAL);

        // Then
        assertThat(readOn(subscribe(RecordFilter.ALL))).containsExactly("a=" + LARGE);
        assertThat(meters.evicted.sum()).isOne();
    }

    @Test
    void aTableIsBuiltAgainWhenItsDecoderMayDoBetter() throws Exception {
        // Given
        open();
        AtomicBoolean current = new AtomicBoolean(true);
        decodeWith(current::get);
        write("a=1");
        caughtUp(RecordFilter.ALL);
        caughtUp(RecordFilter.ALL);

        // When
        current.set(false);
        caughtUp(RecordFilter.ALL);

        // Then
        assertThat(meters.recordsRead.sum()).isEqualTo(2);
        assertThat(meters.tables).hasValue(1);
    }

    private void decodeWith(BooleanSupplier isCurrent) {
        snapshots = snapshots.decoding((topic, records, maxBytes, executor) ->
                CompletableFuture.completedFuture(new RecordDecoder.Decoded(records, 0, isCurrent)));
    }

    private Subscriber subscribe(RecordFilter filter) {
        return new Subscriber(
                snapshots.subscribe(LogRig.with(SlowReaderPolicy.PAUSE, filter, StartPosition.snapshot())),
                rig.kit.system());
    }

    private Subscriber caughtUp(RecordFilter filter) throws Exception {
        Subscriber reader = subscribe(filter);
        readOn(reader);
        return reader;
    }

    private static Positions ends(Subscriber reader) throws Exception {
        return reader.control.ends().toCompletableFuture().get(90, TimeUnit.SECONDS);
    }

    /** Reads up to the end of the first partition. */
    private List<String> readOn(Subscriber reader) throws Exception {
        List<String> texts = new ArrayList<>();
        SubscriptionEvent event;
        do {
            event = reader.next();
            if (event instanceof Records read) {
                read.records()
                        .forEach(record -> texts.add(
                                StandardCharsets.UTF_8.decode(record.key().duplicate())
                                        + (record.value() == null ? "" : "=" + Subscriber.value(record))));
            }
        } while (event.nextOffset() < rig.handle(0).view().lastStableOffset());
        return texts;
    }

    private long write(String... records) {
        return rig.append(0, batch(records));
    }

    private static BatchBuilder batch(String... records) {
        BatchBuilder batch = BatchBuilder.create();
        for (String record : records) {
            String[] parts = record.split("=", 2);
            batch.add(
                    InstantSource.system().millis(),
                    LogRig.bytes(parts[0]),
                    parts.length == 1 ? null : LogRig.bytes(parts[1]));
        }
        return batch;
    }
}
