/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.subscription.RecordField;
import io.sluice.actors.subscription.RequiredValues;
import io.sluice.actors.subscription.SubscriptionEvent.Records;
import io.sluice.log.batch.Record;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Compares the pure parts of snapshots with a fold of random logs. */
class SnapshotPropertyTest {
    private static final String TOPIC = "orders";
    private static final RecordField VALUE = Record::value;

    private record Reader(
            PartitionTable.Cursor cursor, Predicate<Record> wanted, List<Record> expected, List<Record> got) {}

    private final AtomicLong bytes = new AtomicLong();
    private final List<Record> log = new ArrayList<>();

    @Property(tries = 100)
    void eachCursorSeesTheFoldAtItsEndWhileTheTableChanges(@ForAll long seed) {
        // Given
        Random random = new Random(seed);
        log.clear();
        PartitionTable table = new PartitionTable(bytes::addAndGet);
        Deque<Reader> readers = new ArrayDeque<>();
        int start = 0;

        // When
        for (int step = 0; step < 300 || !readers.isEmpty(); step++) {
            int action = random.nextInt(40);
            if (action < 15) {
                table.append(write(random, 3), log.size());
            } else if (action < 18 && step < 300) {
                readers.add(open(table, random, start));
            } else if (action == 18) {
                start = random.nextInt(start, log.size() + 1);
                table.deleteBefore(start);
            } else if (action == 19) {
                table.dropIndexes();
            } else if (!readers.isEmpty()) {
                readOn(readers);
            }
        }

        // Then
        table.deleteBefore(log.size());
        assertThat(bytes).hasValue(0);
    }

    private Reader open(PartitionTable table, Random random, int start) {
        RequiredValues values =
                new RequiredValues(random.nextBoolean() ? VALUE : RecordField.KEY, Set.of(text(0), text(1)));
        boolean all = random.nextInt(3) == 0;
        Predicate<Record> wanted =
                record -> all || values.values().contains(values.field().valueOf(record));
        return new Reader(
                table.open(all ? Optional.empty() : Optional.of(values)),
                wanted,
                fold(log.subList(start, log.size()), wanted),
                new ArrayList<>());
    }

    private static void readOn(Deque<Reader> readers) {
        Reader reader = readers.remove();
        PartitionTable.Chunk chunk = reader.cursor().next(200);
        chunk.rows().stream().map(Row::toRecord).filter(reader.wanted()).forEach(reader.got()::add);
        if (chunk.nextOffset() < reader.cursor().until()) {
            readers.add(reader);
        } else {
            reader.cursor().close();
            assertThat(reader.got()).isEqualTo(reader.expected());
        }
    }

    @Property(tries = 100)
    void aViewRemovesExactlyTheKeysThatItsReaderHasThoughRecordsAreFilteredAheadAndTwice(@ForAll long seed) {
        // Given
        Random random = new Random(seed);
        log.clear();
        write(random, 200);
        Predicate<Record> wanted = record -> text(0).equals(record.value());
        ReaderView view = new ReaderView((topic, partition, record) -> wanted.test(record), more -> {}, topic -> false);
        Deque<Record> buffer = new ArrayDeque<>();
        List<Record> got = new ArrayList<>();

        // When
        int next = 0;
        while (next < log.size() || !buffer.isEmpty()) {
            int action = random.nextInt(30);
            if (action < 22 && next < log.size()) {
                Optional.of(log.get(next++))
                        .filter(record -> view.matches(TOPIC, 0, record))
                        .ifPresent(buffer::add);
            } else if (action == 22 && !buffer.isEmpty()) {
                next = (int) buffer.getFirst().offset();
                buffer.clear();
            } else if (!buffer.isEmpty()
                    && view.changes(new Records(TOPIC, 0, List.of(buffer.remove()), next)) instanceof Records changes) {
                got.addAll(changes.records());
            }
        }

        // Then
        Set<ByteBuffer> held = new HashSet<>();
        List<Record> expected = new ArrayList<>();
        for (Record record : log) {
            if (record.key() != null && wanted.test(record)) {
                held.add(record.key());
                expected.add(record);
            } else if (held.remove(record.key())) {
                expected.add(new Record(record.offset(), -1, record.key(), null, List.of()));
            }
        }
        assertThat(got).isEqualTo(expected);
    }

    @Property(tries = 100)
    void conflationKeepsTheFoldAndTheOrder(@ForAll long seed) {
        // Given
        Random random = new Random(seed);
        log.clear();
        Conflation conflation = new Conflation(bytes::addAndGet);
        List<Record> got = new ArrayList<>();

        // When
        while (log.size() < 300 || !conflation.isEmpty()) {
            if (log.size() < 300 && random.nextBoolean()) {
                List<Record> keyed = write(random, 10).stream()
                        .filter(record -> record.key() != null)
                        .toList();
                conflation.add(new Records(TOPIC, 0, keyed, log.size()));
            } else if (conflation.poll(name -> true, 300).orElse(null) instanceof Records taken) {
                got.addAll(taken.records());
            }
        }

        // Then
        assertThat(fold(got, record -> true)).isEqualTo(fold(log, record -> true));
        assertThat(got).extracting(Record::offset).isSorted().doesNotHaveDuplicates();
        assertThat(bytes).hasValue(0);
    }

    @Example
    void anIndexReadsEachRowOnceForAllReaders() {
        // Given
        PartitionTable table = new PartitionTable(bytes::addAndGet);
        table.append(
                IntStream.range(0, 10_000)
                        .mapToObj(i -> new Record(i, 0, text(i), text(i), List.of()))
                        .toList(),
                10_000);
        AtomicInteger parsed = new AtomicInteger();
        RecordField number = record -> {
            parsed.incrementAndGet();
            return record.offset();
        };
        List<Long> found = new ArrayList<>();

        // When
        for (long wanted : List.of(9_999L, 7L)) {
            PartitionTable.Cursor cursor = table.open(Optional.of(new RequiredValues(number, Set.of(wanted))));
            PartitionTable.Chunk chunk;
            do {
                chunk = cursor.next(1_000);
                chunk.rows().forEach(row -> found.add(row.offset));
            } while (chunk.nextOffset() < cursor.until());
        }

        // Then
        assertThat(found).containsSubsequence(9_999L, 7L).hasSizeLessThan(5);
        assertThat(parsed).hasValue(10_000);
    }

    private List<Record> write(Random random, int count) {
        for (int i = 0; i < count; i++) {
            log.add(new Record(
                    log.size(),
                    random.nextInt(1_000),
                    random.nextInt(20) == 0 ? null : text(random.nextInt(25)),
                    random.nextInt(5) == 0 ? null : text(random.nextInt(3)),
                    random.nextBoolean()
                            ? List.of()
                            : List.of(new Record.Header("ä", text(i)), new Record.Header("", null))));
        }
        return List.copyOf(log.subList(log.size() - count, log.size()));
    }

    private static List<Record> fold(List<Record> records, Predicate<Record> wanted) {
        Map<ByteBuffer, Record> latest = new HashMap<>();
        records.forEach(record -> latest.put(record.key(), record));
        return latest.values().stream()
                .filter(record -> record.key() != null && record.value() != null && wanted.test(record))
                .sorted(Comparator.comparingLong(Record::offset))
                .toList();
    }

    private static ByteBuffer text(int number) {
        return StandardCharsets.UTF_8.encode(Integer.toString(number));
    }
}
