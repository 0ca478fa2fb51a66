/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import io.sluice.sql.evaluation.Problems;
import io.sluice.sql.plan.Step;
import io.sluice.sql.source.Key;
import io.sluice.sql.syntax.Window;
import io.sluice.sql.type.HeapSize;
import java.util.Set;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.ValueAndTimestamp;

/**
 * Aggregates a stream without windows, or in windows of a fixed size. Results are those of Streams' own
 * operators. But a group stays an object between two commits, where their cache reads and writes its bytes for each row.
 */
final class StreamGroups implements ProcessorSupplier<Key, Object[], Key, Object[]> {
    private final Aggregation aggregation;
    private final Window window;
    private final long grace;
    private final GroupStore.Factory states;
    private final StoreBuilder<?> changes;
    private final Clock.Factory clocks;
    private final Problems problems;

    /** As in the store, keys are equal if their bytes are. */
    private record Slot(Bytes key, long start) {}

    private static final class Group extends CommitCache.Change {
        Key key;
        Object[] state;
        long timestamp;
        Headers headers;

        /** Only a row that has been written is deleted when it fails {@code HAVING}. */
        boolean matched;
    }

    StreamGroups(
            Step.Aggregate step,
            Aggregation aggregation,
            GroupStore.Factory states,
            Clock.Factory clocks,
            Problems problems) {
        this.aggregation = aggregation;
        this.states = states;
        this.clocks = clocks;
        this.problems = problems;
        window = step.window().orElse(null);
        grace = window == null ? 0 : window.grace().orElseThrow();
        changes = new CommitCache.Builder<>(step.name() + "-changes");
    }

    @Override
    public Set<StoreBuilder<?>> stores() {
        return Set.of(states.builder(), changes);
    }

    @Override
    public Processor<Key, Object[], Key, Object[]> get() {
        return new Groups();
    }

    private final class Groups extends ContextualProcessor<Key, Object[], Key, Object[]> {
        private GroupStore store;
        private CommitCache<Slot, Group> cache;
        private Clock clock;

        /** No window in the cache ends before this. */
        private long firstEnd;

        @Override
        public void init(ProcessorContext<Key, Object[]> context) {
            super.init(context);
            store = states.open().apply(context);
            clock = clocks.of(context);
            cache = context.getStateStore(changes.name());
            cache.open(context, this::write);
        }

        @Override
        public void process(Record<Key, Object[]> record) {
            if (record.value() == Clock.ADVANCED) {
                advance();
                return;
            }
            Bytes key = Bytes.wrap(aggregation.keys().serializer().serialize("", record.key()));
            if (window == null) {
                add(new Slot(key, 0), record);
                return;
            }
            long time = record.timestamp();
            long lateEnd = clock.partitionTime(record) - grace;
            long closedEnd = Math.max(lateEnd, aggregation.closedAt(clock) - grace);
            long first = Math.max(0, time - window.size() + window.advance()) / window.advance() * window.advance();
            if (first + window.size() <= closedEnd) {
                clock.dropLate(record, first + window.size() <= lateEnd, problems);
            }
            for (long start = first; start <= time && start >= first; start += window.advance()) {
                if (start + window.size() > closedEnd) {
                    firstEnd = Math.min(firstEnd, start + window.size());
                    add(new Slot(key, start), record);
                }
            }
        }

        private void advance() {
            long closedEnd = clock.watermark().closed() - grace;
            if (aggregation.isFinal() && firstEnd <= closedEnd) {
                cache.writeIf(group -> group.key.end() <= closedEnd);
                // Windows end one advance after each other.
                firstEnd = closedEnd - Math.floorMod(closedEnd - window.size(), window.advance()) + window.advance();
            }
            store.expire(clock.watermark().expired() - grace, clock);
        }

        private void add(Slot slot, Record<Key, Object[]> record) {
            Group group = cache.get(slot);
            if (group == null) {
                group = read(
                        new Key(record.key().values(), slot.start, window == null ? 0 : slot.start + window.size()));
            }
            group.state = aggregation.add(group.key, record.value(), group.state);
            group.timestamp = Math.max(group.timestamp, record.timestamp());
            group.headers = record.headers();
            if (aggregation.isCached()) {
                cache.put(slot, group, bytes(group));
            } else {
                write(group);
            }
        }

        private Group read(Key key) {
            ValueAndTimestamp<Object[]> stored = store.get(key);
            Group group = new Group();
            group.key = key;
            group.state = stored == null ? aggregation.initial() : stored.value();
            group.timestamp = stored == null ? 0 : stored.timestamp();
            group.matched = stored != null && aggregation.matches(key, group.state);
            return group;
        }

        private void write(Group group) {
            // Over history, most windows have closed before their first commit.
            if (window == null || store.canReopen() || group.key.end() > aggregation.closedAt(clock) - grace) {
                store.put(group.key, ValueAndTimestamp.make(group.state, group.timestamp));
            }
            Object[] row = aggregation.matching(group.key, group.state);
            if (row != null || group.matched) {
                context().forward(new Record<>(group.key, row, group.timestamp, group.headers));
            }
        }
    }

    private static long bytes(Group group) {
        long bytes = CommitCache.bytes(group.key, group.state);
        for (Header header : group.headers) {
            bytes += HeapSize.of(header.key()) + (header.value() == null ? 0 : header.value().length);
        }
        return bytes;
    }
}
