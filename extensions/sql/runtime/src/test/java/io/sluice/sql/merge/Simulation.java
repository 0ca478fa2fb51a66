/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.merge;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.sql.source.SourceRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Producers, an earlier query, slow fetches, slow answers and restarts around a {@link Merge}. It knows all rows in advance,
 * so it can tell when one is overtaken, or a watermark passes it.
 */
final class Simulation {
    private static final long START = 1_000_000_000;
    private static final int WAIT_MS = 1_000;
    private static final int GRACE = 50;
    private static final int WRITER_DELAY_MS = 4_000;

    enum Mistake {
        NONE,
        NO_WAIT,
        IGNORES_WRITERS,
        END_DATED_BY_ITS_ANSWER,
        EMPTY_QUEUE_IS_AT_ITS_END,
        RESTART_FORGETS_TIMES,
        CLOSES_BY_THE_FASTEST,
        EXPIRES_WHAT_IS_CLOSED,
        IDLE_PARTITION_HOLDS_BACK
    }

    private enum Kind {
        STREAM,
        TABLE,
        DERIVED,
        UNORDERED,
        /** Its producer is half a minute behind, so only its state is safe. */
        SLOW
    }

    private record Written(long time, long at) {}

    private static final class Partition {
        final List<Written> log = new ArrayList<>();
        Kind kind;
        PartitionQueue queue;
        int fetched;
        int taken;

        int endAt(long moment) {
            return (int) log.stream().takeWhile(row -> row.at() <= moment).count();
        }

        long newestBefore(int offset) {
            return log.stream().limit(offset).mapToLong(Written::time).max().orElse(-1);
        }

        long oldestLeft() {
            return log.stream().skip(taken).mapToLong(Written::time).min().orElse(Long.MAX_VALUE / 2);
        }
    }

    private final Random random;
    private final Mistake mistake;
    private final List<Partition> partitions = new ArrayList<>();
    private final NavigableMap<Long, Long> streamTimes = new TreeMap<>(Map.of(0L, -1L));
    private long now = START;
    private long lastWrite = START - 1_000;
    private long askedAt = START;
    private Merge merge;
    private Watermarks watermarks;
    private Watermark watermark = Watermark.NONE;

    Simulation(long seed, Mistake mistake) {
        random = new Random(seed);
        this.mistake = mistake;
        for (int left = 1 + random.nextInt(7); left > 0; left--) {
            Partition partition = new Partition();
            partition.kind = partitions.isEmpty() || random.nextBoolean()
                    ? Kind.STREAM
                    : Kind.values()[random.nextInt(Kind.values().length)];
            partitions.add(partition);
        }
        long time = GRACE;
        for (int i = 0; i < 60; i++) {
            time += random.nextInt(5_000);
            lastWrite += random.nextInt(10) == 0 ? random.nextInt(5_000) : 0;
            // The last partitions get few rows or none.
            write(partitions.get(random.nextInt(1 + random.nextInt(partitions.size()))), time - random.nextInt(GRACE));
        }
    }

    private void write(Partition partition, long time) {
        long at = lastWrite
                + switch (partition.kind) {
                    case STREAM, TABLE -> random.nextInt(WAIT_MS);
                    case DERIVED, UNORDERED -> WRITER_DELAY_MS;
                    case SLOW -> 30_000;
                };
        int last = partition.log.size() - 1;
        boolean overtakes = partition.kind == Kind.UNORDERED
                && last >= 0
                && partition.log.get(last).at() == at;
        partition.log.add(overtakes ? last : last + 1, new Written(time, at));
    }

    void run() {
        restart();
        while (now < lastWrite + 40_000) {
            now += random.nextInt(now < lastWrite + 6_000 ? 100 : 2_000);
            int choice = random.nextInt(100);
            if (choice == 0) {
                restart();
            } else if (choice < 10) {
                answer();
            } else {
                fetch(partitions.get(random.nextInt(partitions.size())), 1 + random.nextInt(10));
            }
            take(random.nextInt(10));
        }
        for (int i = 0; i < 20; i++) {
            now += 10_000;
            partitions.forEach(partition -> fetch(partition, 100));
            answer();
            take(100);
        }
        long newest = partitions.stream()
                .filter(partition -> partition.kind != Kind.TABLE)
                .mapToLong(partition -> partition.newestBefore(100))
                .max()
                .orElseThrow();
        assertThat(partitions)
                .as("all rows have passed")
                .allMatch(partition -> partition.taken == partition.log.size());
        assertThat(List.of(watermark.closed(), watermark.expired()))
                .as("the last watermark")
                .containsOnly(newest);
    }

    private void restart() {
        int wait = mistake == Mistake.NO_WAIT ? 0 : WAIT_MS;
        merge = new Merge(new Waits(wait, wait, mistake != Mistake.IGNORES_WRITERS));
        watermarks = new Watermarks(merge, watermark.closed(), watermark.expired());
        for (Partition partition : partitions) {
            PartitionQueue old = partition.queue;
            partition.fetched = old == null ? 0 : (int) old.offset();
            partition.queue = new PartitionQueue(
                    new TopicPartition("t", partitions.indexOf(partition)),
                    new PartitionQueue.Reader(
                            0,
                            partition.kind == Kind.TABLE,
                            record -> row(
                                    record,
                                    partition.log.get((int) record.offset()).time())),
                    partition.fetched,
                    old == null || mistake == Mistake.RESTART_FORGETS_TIMES ? -1 : old.newest(),
                    now);
            merge.add(partition.queue);
        }
        askedAt = now;
    }

    static SourceRow row(ConsumerRecord<byte[], byte[]> record, long time) {
        return new SourceRow(record, null, null, time, null, false, time);
    }

    private void fetch(Partition partition, int most) {
        int end = Math.min(partition.endAt(now), partition.fetched + most);
        partition.queue.add(
                IntStream.range(partition.fetched, end)
                        .mapToObj(offset -> new ConsumerRecord<byte[], byte[]>(
                                "t", partitions.indexOf(partition), offset, null, null))
                        .toList(),
                end,
                now);
        partition.fetched = end;
    }

    private void answer() {
        long caughtUp = askedAt - WRITER_DELAY_MS;
        for (Partition partition : partitions) {
            End.Writers writers = switch (partition.kind) {
                case DERIVED, UNORDERED ->
                    new End.Writers(
                            Order.valueOf(partition.kind.name()),
                            caughtUp,
                            streamTimes.floorEntry(caughtUp).getValue());
                default -> End.Writers.NONE;
            };
            int end = mistake == Mistake.EMPTY_QUEUE_IS_AT_ITS_END ? partition.fetched : partition.endAt(askedAt);
            if (mistake != Mistake.IDLE_PARTITION_HOLDS_BACK || end > 0) {
                partition.queue.endsAt(
                        new End(end, mistake == Mistake.END_DATED_BY_ITS_ANSWER ? now : askedAt, writers), now);
            }
        }
        askedAt = now;
    }

    private void take(int most) {
        merge.refresh();
        for (int i = 0; i < most && merge.peek() != null; i++) {
            SourceRow row = merge.peek();
            Partition own = partitions.get(row.record().partition());
            require(row.record().offset() == own.taken++, "a row is lost or repeated");
            require(
                    own.kind != Kind.STREAM || merge.partitionTime() == own.newestBefore(own.taken),
                    "lateness does not follow from the partition");
            for (Partition other : partitions) {
                require(
                        (own.kind == Kind.TABLE && other.kind != Kind.TABLE)
                                || other.kind == Kind.SLOW
                                || other.kind == Kind.UNORDERED
                                || other.oldestLeft() + GRACE >= row.time(),
                        "a row is overtaken");
            }
            merge.remove();
        }
        streamTimes.put(now, merge.streamTime());
        Watermark next = watermarks.advance(now);
        require(next.closed() >= watermark.closed() && next.expired() >= watermark.expired(), "a watermark goes back");
        watermark = next;
        long closed = mistake == Mistake.CLOSES_BY_THE_FASTEST ? merge.streamTime() : next.closed();
        long expired = mistake == Mistake.EXPIRES_WHAT_IS_CLOSED ? next.closed() : next.expired();
        for (Partition partition : partitions) {
            require(
                    partition.kind == Kind.TABLE
                            || partition.oldestLeft() + GRACE >= (partition.kind == Kind.SLOW ? expired : closed),
                    "a watermark passes a row");
        }
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new AssertionError(otherwise);
        }
    }
}
