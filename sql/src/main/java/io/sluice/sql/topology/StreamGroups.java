/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import io.sluice.sql.plan.Step;
import io.sluice.sql.source.Key;
import io.sluice.sql.syntax.Window;
import io.sluice.sql.type.HeapSize;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.TimestampedKeyValueStore;
import org.apache.kafka.streams.state.TimestampedWindowStore;
import org.apache.kafka.streams.state.ValueAndTimestamp;

/**
 * Aggregates a stream without windows, or in windows of a fixed size. Results and stores are those of Streams' own
 * operators. But a group stays an object between two commits, where their cache reads and writes its bytes for each row.
 */
final class StreamGroups implements ProcessorSupplier<Key, Object[], Key, Object[]> {
    /** The objects around the values of a group. */
    private static final int GROUP_BYTES = 256;

    private final Aggregation aggregation;
    private final Window window;
    private final Predicate<Object[]> having;
    private final boolean cached;
    private final StoreBuilder<?> states;
    private final StoreBuilder<?> changes;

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

    /** @param cached false if every change must pass at once */
    StreamGroups(
            Step.Aggregate step,
            Aggregation aggregation,
            Optional<Predicate<Object[]>> having,
            boolean cached,
            Environment environment) {
        this.aggregation = aggregation;
        this.having = having.orElse(null);
        this.cached = cached;
        window = step.window().orElse(null);
        states = window == null
                ? environment.table(step.name(), aggregation.keys(), aggregation.states())
                : environment.windows(
                        step.name(),
                        aggregation.keys(),
                        aggregation.states(),
                        Duration.ofMillis(window.size()),
                        Aggregation.retention(window));
        changes = new CommitCache.Builder<>(step.name() + "-changes");
    }

    @Override
    public Set<StoreBuilder<?>> stores() {
        return Set.of(states, changes);
    }

    @Override
    public Processor<Key, Object[], Key, Object[]> get() {
        return new Groups();
    }

    private final class Groups extends ContextualProcessor<Key, Object[], Key, Object[]> {
        private TimestampedKeyValueStore<Key, Object[]> table;
        private TimestampedWindowStore<Key, Object[]> windows;
        private CommitCache<Slot, Group> cache;
        private long newest = -1;

        @Override
        public void init(ProcessorContext<Key, Object[]> context) {
            super.init(context);
            if (window == null) {
                table = context.getStateStore(states.name());
            } else {
                windows = context.getStateStore(states.name());
            }
            cache = context.getStateStore(changes.name());
            cache.open(context, this::write);
        }

        @Override
        public void process(Record<Key, Object[]> record) {
            if (record.value() == null || record.key() == null || record.key().hasNull()) {
                return;
            }
            Bytes key = Bytes.wrap(aggregation.keys().serializer().serialize("", record.key()));
            if (window == null) {
                add(new Slot(key, 0), record);
                return;
            }
            long time = record.timestamp();
            newest = Math.max(newest, time);
            long first = Math.max(0, time - window.size() + window.advance()) / window.advance() * window.advance();
            for (long start = first; start <= time && start >= first; start += window.advance()) {
                if (start + window.size() > newest - window.grace().orElseThrow()) {
                    add(new Slot(key, start), record);
                }
            }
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
            if (cached) {
                cache.put(slot, group, bytes(group));
            } else {
                write(group);
            }
        }

        private Group read(Key key) {
            ValueAndTimestamp<Object[]> stored = window == null ? table.get(key) : windows.fetch(key, key.start());
            Group group = new Group();
            group.key = key;
            group.state = stored == null ? aggregation.initial() : stored.value();
            group.timestamp = stored == null ? 0 : stored.timestamp();
            group.matched = stored != null && having != null && having.test(aggregation.result(key, group.state));
            return group;
        }

        private void write(Group group) {
            ValueAndTimestamp<Object[]> stored = ValueAndTimestamp.make(group.state, group.timestamp);
            if (window == null) {
                table.put(group.key, stored);
            } else {
                windows.put(group.key, stored, group.key.start());
            }
            Object[] row = aggregation.result(group.key, group.state);
            boolean matches = having == null || having.test(row);
            if (matches || group.matched) {
                context().forward(new Record<>(group.key, matches ? row : null, group.timestamp, group.headers));
            }
        }
    }

    private static long bytes(Group group) {
        long bytes = GROUP_BYTES + 2 * HeapSize.of(group.key.values()) + HeapSize.of(Arrays.asList(group.state));
        for (Header header : group.headers) {
            bytes += HeapSize.of(header.key()) + (header.value() == null ? 0 : header.value().length);
        }
        return bytes;
    }
}
