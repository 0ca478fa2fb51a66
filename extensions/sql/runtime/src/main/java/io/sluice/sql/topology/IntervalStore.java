/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.StoreBuilder;

/**
 * For each key, periods that do not overlap: its sessions, or the versions of its row. Most rows need only the latest, which
 * is found without a scan.
 *
 * <pre>
 * NAME           key                                       ->  start (8 bytes), end (8 bytes), value
 * NAME-earlier   key, end (8 bytes)                        ->  the same
 * NAME-timers    time (8 bytes), 1 if latest (8 bytes), key  ->  nothing
 * </pre>
 */
final class IntervalStore {
    /** The end of a period that lasts until the next one begins. */
    static final long OPEN = Long.MAX_VALUE;

    private final KeyValueStore<Bytes, byte[]> latest;
    private final CommitCache<CacheKey, Latest> cache;
    private final KeyValueStore<Bytes, byte[]> earlier;
    private final TimeOrderedStore timers;
    private long expired = -1;

    /** Both ends are included. */
    record Interval(long start, long end, Bytes value) {
        private static Interval of(byte[] stored) {
            ByteBuffer data = ByteBuffer.wrap(stored);
            return new Interval(
                    data.getLong(), data.getLong(), Bytes.wrap(Arrays.copyOfRange(stored, 16, stored.length)));
        }

        private byte[] stored() {
            return ByteBuffer.allocate(16 + value.get().length)
                    .putLong(start)
                    .putLong(end)
                    .put(value.get())
                    .array();
        }
    }

    private static final class Latest extends CommitCache.Change {
        final CacheKey key;
        /** Null if the key has none. */
        Interval interval;

        Latest(CacheKey key, Interval interval) {
            this.key = key;
            this.interval = interval;
        }

        long bytes() {
            return CommitCache.bytes(
                    key.bytes.length + (interval == null ? 0L : interval.value().get().length));
        }
    }

    static List<StoreBuilder<?>> stores(String name, Environment environment) {
        return List.of(
                environment.byteStore(name),
                new CommitCache.Builder<>(name + "-latest"),
                environment.byteStore(name + "-earlier"),
                environment.byteStore(name + "-timers"));
    }

    IntervalStore(String name, ProcessorContext<?, ?> context) {
        latest = context.getStateStore(name);
        cache = context.getStateStore(name + "-latest");
        cache.open(
                context,
                change -> latest.put(
                        Bytes.wrap(change.key.bytes), change.interval == null ? null : change.interval.stored()));
        earlier = context.getStateStore(name + "-earlier");
        timers = new TimeOrderedStore(context.getStateStore(name + "-timers"));
    }

    private static Bytes ending(byte[] key, long end) {
        return Bytes.wrap(ByteBuffer.allocate(key.length + 8)
                .put(key)
                .putLong(Math.max(0, end))
                .array());
    }

    /** Whether it had no key at the last commit. */
    boolean isEmpty() {
        try (KeyValueIterator<Bytes, byte[]> all = latest.all()) {
            return !all.hasNext();
        }
    }

    /** Null if the key has none. */
    Interval latest(byte[] key) {
        CacheKey wrapped = new CacheKey(key);
        Latest known = cache.get(wrapped);
        if (known == null) {
            byte[] stored = latest.get(Bytes.wrap(key));
            known = new Latest(wrapped, stored == null ? null : Interval.of(stored));
            cache.keep(wrapped, known, known.bytes());
        }
        return known.interval;
    }

    private void setLatest(byte[] key, Interval interval) {
        CacheKey wrapped = new CacheKey(key);
        Latest known = cache.get(wrapped);
        Latest change = known == null ? new Latest(wrapped, null) : known;
        change.interval = interval;
        cache.put(change.key, change, change.bytes());
    }

    /** Those before the latest that overlap this period, the oldest first. */
    List<Interval> earlier(byte[] key, long from, long to) {
        List<Interval> found = new ArrayList<>();
        try (KeyValueIterator<Bytes, byte[]> entries = earlier.range(ending(key, from), ending(key, OPEN))) {
            for (long reached = -1; reached < to && entries.hasNext(); ) {
                Interval next = Interval.of(entries.next().value);
                reached = next.end();
                if (next.start() <= to) {
                    found.add(next);
                }
            }
        }
        return found;
    }

    /** @param replaced what {@link #latest} gave */
    void putLatest(byte[] key, Interval interval, Interval replaced) {
        setLatest(key, interval);
        if (interval.end() != OPEN && (replaced == null || replaced.end() == OPEN)) {
            setTimer(key, interval, true);
        }
    }

    void putEarlier(byte[] key, Interval interval) {
        if (interval.end() > expired && interval.end() >= interval.start()) {
            earlier.put(ending(key, interval.end()), interval.stored());
            setTimer(key, interval, false);
        }
    }

    void removeEarlier(byte[] key, Interval interval) {
        earlier.put(ending(key, interval.end()), null);
    }

    private void setTimer(byte[] key, Interval interval, boolean isLatest) {
        timers.put(Math.max(0, interval.end()), TimeOrderedStore.prefixed(isLatest ? 1 : 0, key), new byte[0]);
    }

    /** Deletes those that have ended by this time. */
    void expire(long time, Clock clock) {
        expired = time;
        timers.removeUpTo(time, clock::mayContinue, (at, timer, nothing) -> {
            byte[] key = TimeOrderedStore.rest(timer);
            if (TimeOrderedStore.prefix(timer) == 0) {
                earlier.put(ending(key, at), null);
                return;
            }
            Interval last = latest(key);
            if (last != null && last.end() <= time) {
                setLatest(key, null);
            } else if (last != null && last.end() != OPEN) {
                setTimer(key, last, true);
            }
        });
    }
}
