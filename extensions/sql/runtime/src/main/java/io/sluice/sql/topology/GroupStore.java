/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import io.sluice.sql.source.Key;
import io.sluice.sql.syntax.Window;
import java.time.Duration;
import java.util.function.Function;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.streams.processor.api.ProcessingContext;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.TimestampedKeyValueStore;
import org.apache.kafka.streams.state.TimestampedWindowStore;
import org.apache.kafka.streams.state.ValueAndTimestamp;

/** Where {@link StreamGroups} keeps the state of each group. */
interface GroupStore {
    /** Null if there is none. */
    ValueAndTimestamp<Object[]> get(Key key);

    void put(Key key, ValueAndTimestamp<Object[]> state);

    /** Whether a restart can reopen a closed window, which then needs its state. */
    default boolean canReopen() {
        return false;
    }

    /** Deletes the windows that have ended by this time. */
    default void expire(long end, Clock clock) {
        // Most stores have no windows, or delete them by themselves.
    }

    /** A store, and how a task opens it. */
    record Factory(StoreBuilder<?> builder, Function<ProcessingContext, GroupStore> open) {}

    static Factory withoutWindows(String name, Aggregation aggregation, Environment environment) {
        return new Factory(
                environment.table(name, aggregation.keys(), aggregation.states()),
                task -> new Table(task.getStateStore(name)));
    }

    static Factory byWindowEnd(String name, Aggregation aggregation, Environment environment) {
        return new Factory(
                environment.byteStore(name),
                task -> new ByWindowEnd(
                        new TimeOrderedStore(task.getStateStore(name)),
                        aggregation.keys().serializer(),
                        aggregation.states()));
    }

    /** For a partitioned plan. */
    static Factory inSegments(String name, Window window, Aggregation aggregation, Environment environment) {
        return new Factory(
                environment.windows(
                        name,
                        aggregation.keys(),
                        aggregation.states(),
                        Duration.ofMillis(window.size()),
                        Aggregation.retention(window)),
                task -> new Segments(task.getStateStore(name)));
    }

    record Table(TimestampedKeyValueStore<Key, Object[]> store) implements GroupStore {
        @Override
        public ValueAndTimestamp<Object[]> get(Key key) {
            return store.get(key);
        }

        @Override
        public void put(Key key, ValueAndTimestamp<Object[]> state) {
            store.put(key, state);
        }
    }

    record Segments(TimestampedWindowStore<Key, Object[]> store) implements GroupStore {
        @Override
        public ValueAndTimestamp<Object[]> get(Key key) {
            return store.fetch(key, key.start());
        }

        @Override
        public void put(Key key, ValueAndTimestamp<Object[]> state) {
            store.put(key, state, key.start());
        }

        @Override
        public boolean canReopen() {
            return true;
        }
    }

    /** {@code end of the window (8 bytes), key -> timestamp (8 bytes), state} */
    record ByWindowEnd(TimeOrderedStore store, Serializer<Key> keys, Serde<Object[]> states) implements GroupStore {
        @Override
        public ValueAndTimestamp<Object[]> get(Key key) {
            byte[] stored = store.get(key.end(), keys.serialize("", key));
            return stored == null
                    ? null
                    : ValueAndTimestamp.make(
                            states.deserializer().deserialize("", TimeOrderedStore.rest(stored)),
                            TimeOrderedStore.prefix(stored));
        }

        @Override
        public void put(Key key, ValueAndTimestamp<Object[]> state) {
            store.put(
                    key.end(),
                    keys.serialize("", key),
                    TimeOrderedStore.prefixed(
                            state.timestamp(), states.serializer().serialize("", state.value())));
        }

        @Override
        public void expire(long end, Clock clock) {
            store.removeUpTo(end, clock::mayContinue);
        }
    }
}
