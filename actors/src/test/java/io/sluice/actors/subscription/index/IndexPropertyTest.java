/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.partition.DataWaiter;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.subscription.DecodedBatch;
import io.sluice.actors.subscription.IndexedFilter;
import io.sluice.actors.subscription.PartitionName;
import io.sluice.actors.subscription.PartitionRead;
import io.sluice.actors.subscription.RecordField;
import io.sluice.actors.subscription.RequiredValues;
import io.sluice.actors.subscription.SimulatedLog;
import io.sluice.actors.subscription.SubscriptionMeters;
import io.sluice.log.batch.Record;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Whatever the order of scans, reads and failures, an indexed reader gets what a filter over the whole log gets. */
class IndexPropertyTest {
    private static final PartitionName NAME = new PartitionName("orders", 0);
    private static final int VALUES = 8;
    private static final ByteBuffer UNREADABLE = bytes(-1);
    private static final RecordField FIELD =
            record -> UNREADABLE.equals(record.value()) ? RecordField.UNKNOWN : record.value();

    private static ByteBuffer bytes(int number) {
        return ByteBuffer.wrap(new byte[] {0, (byte) number}).position(1);
    }

    @Property(tries = 200)
    void readersGetWhatThePlainFilterGets(@ForAll long seed) {
        // Given
        Random random = new Random(seed);
        SimulatedLog log = new SimulatedLog(random);
        SubscriptionMeters meters = new SubscriptionMeters();
        long queuedBytes = random.nextInt(4) == 0 ? 2_000 : Long.MAX_VALUE;
        Scanners scanners = new Scanners(random.nextInt(4) == 0 ? 1_000 : 1 << 20, () -> queuedBytes, log, meters);
        boolean decoded = random.nextBoolean();
        int count = random.nextInt(20) == 0 ? 2 * SubscriberIndex.MAX_PROMPT_MEMBERS : 1 + random.nextInt(6);
        List<Page> pages = IntStream.range(0, count)
                .mapToObj(i -> new Page(log, scanners, decoded, random))
                .toList();
        pages.forEach(Page::open);

        // When
        for (int round = 0; round < 80; round++) {
            append(log, random);
            if (random.nextInt(40) == 0) {
                log.changeLeader();
            }
            for (int steps = random.nextInt(8 * count); steps > 0; steps--) {
                log.step();
            }
            pages.get(random.nextInt(count)).checkAdvance();
        }
        log.settle();

        // Then
        for (Page page : pages) {
            assertThat(page.received).isEqualTo(page.expected(log.end()));
            assertThat(page.reader.defersProgress() ? page.reader.advance(page.offset) : page.offset)
                    .isEqualTo(log.end());
        }
        pages.forEach(page -> page.reader.close(page));
        log.settle();
        assertThat(log.openReaders).isZero();
        assertThat(meters.indexed).hasValue(0);
        assertThat(meters.indexBytes).hasValue(0);
    }

    /** Markers and aborted batches have offsets but no records. */
    private static void append(SimulatedLog log, Random random) {
        int offsets = 1 + random.nextInt(4);
        boolean aborted = random.nextInt(6) == 0;
        List<Record> records = new ArrayList<>();
        for (int i = 0; i < offsets && !aborted; i++) {
            ByteBuffer key = random.nextInt(10) == 0 ? null : bytes(random.nextInt(10));
            ByteBuffer value = random.nextInt(10) == 0 ? null : bytes(random.nextInt(VALUES));
            records.add(new Record(
                    log.end() + i,
                    i,
                    key,
                    random.nextInt(100) == 0 ? UNREADABLE : value,
                    List.of(new Record.Header("h", key))));
        }
        log.append(records, offsets);
    }

    /** With {@code follows}, it also matches the record with which a key leaves. */
    private record ValueFilter(RequiredValues wanted, boolean follows, Set<ByteBuffer> keys) implements IndexedFilter {
        @Override
        public boolean matches(String topic, int partition, Record record) {
            if (!UNREADABLE.equals(record.value()) && !wanted.values().contains(record.value())) {
                return keys.remove(record.key());
            }
            if (follows && record.key() != null) {
                keys.add(record.key());
            }
            return true;
        }

        @Override
        public Optional<RequiredValues> required(String topic) {
            return Optional.of(wanted);
        }

        @Override
        public Optional<Collection<ByteBuffer>> followedKeys(String topic, int partition) {
            return follows ? Optional.of(keys) : Optional.empty();
        }
    }

    /** Uses its reader as a subscription does, and sometimes has no room for a batch or seeks back. */
    private static final class Page implements DataWaiter {
        private final SimulatedLog log;
        private final boolean decoded;
        private final Random random;
        private final ValueFilter filter;
        private final IndexedSubscriber subscriber;
        private final List<Record> received = new ArrayList<>();
        private IndexedReader reader;
        private long offset;

        Page(SimulatedLog log, Scanners scanners, boolean decoded, Random random) {
            this.log = log;
            this.decoded = decoded;
            this.random = random;
            Set<Object> values = new HashSet<>();
            random.ints(random.nextInt(3), 0, VALUES / 2).forEach(value -> values.add(bytes(value)));
            this.filter = new ValueFilter(new RequiredValues(FIELD, values), random.nextBoolean(), new HashSet<>());
            this.subscriber = scanners.subscriber(filter, random.nextBoolean() ? 400 : 1 << 20);
        }

        void open() {
            reader = (IndexedReader) subscriber.open(NAME, log.source(decoded));
            log.after(0, this::read);
        }

        @Override
        public void dataAvailable(TopicPartition partition) {
            log.after(0, this::read);
        }

        private void read() {
            if (!filter.follows() && random.nextInt(30) == 0) {
                offset = Math.max(0, offset - random.nextInt(10));
                received.removeIf(record -> record.offset() >= offset);
            }
            reader.read(offset, 1 + random.nextInt(2_000))
                    .whenComplete((read, failure) -> log.after(0, () -> take(read)));
        }

        private void take(PartitionRead read) {
            if (!(read instanceof PartitionRead.Batches found)) {
                reader.close(this);
                open();
                return;
            }
            for (DecodedBatch batch : found.batches()) {
                if (random.nextInt(10) == 0) {
                    read();
                    return;
                }
                assertThat(batch.nextOffset()).isGreaterThan(offset);
                batch.records().stream()
                        .filter(record -> record.offset() >= offset && filter.matches("orders", 0, record))
                        .forEach(received::add);
                offset = batch.nextOffset();
            }
            if (found.endReached()) {
                reader.await(this, offset);
            } else {
                read();
            }
        }

        void checkAdvance() {
            assertThat(received).isEqualTo(expected(reader.advance(offset)));
        }

        List<Record> expected(long end) {
            ValueFilter plain = new ValueFilter(filter.wanted(), filter.follows(), new HashSet<>());
            return log.batches.stream()
                    .flatMap(batch -> batch.records().stream())
                    .filter(record -> record.offset() < end && plain.matches("orders", 0, record))
                    .toList();
        }
    }
}
