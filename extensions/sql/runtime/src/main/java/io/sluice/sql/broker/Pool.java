/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.broker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Keeps things that are dear to open, and closes each when nobody has used it for a while. Thread-safe. */
public final class Pool<K, V> {
    private final Map<K, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);
    private final Duration idle;
    private final int kept;
    private final Consumer<V> close;

    private final class Entry {
        private final V value;
        private int users;
        private Deadline expiry = Deadline.after(idle);

        private Entry(V value) {
            this.value = value;
        }
    }

    /** @param kept beyond this number, those that were not used for the longest time are closed early */
    public Pool(Duration idle, int kept, Consumer<V> close) {
        this.idle = idle;
        this.kept = kept;
        this.close = close;
    }

    public <T> T use(K key, Supplier<V> open, Function<V, T> work) {
        Entry entry = take(key, open);
        try {
            return work.apply(entry.value);
        } finally {
            release(entry);
        }
    }

    private synchronized Entry take(K key, Supplier<V> open) {
        Entry entry = entries.computeIfAbsent(key, missing -> new Entry(open.get()));
        entry.users++;
        return entry;
    }

    private synchronized void release(Entry entry) {
        entry.users--;
        entry.expiry = Deadline.after(idle);
    }

    /** This does not count as a use. */
    public void forEach(Consumer<V> work) {
        List<Entry> all = takeAll();
        try {
            all.forEach(entry -> work.accept(entry.value));
        } finally {
            releaseAll(all);
        }
    }

    private synchronized List<Entry> takeAll() {
        entries.values().forEach(entry -> entry.users++);
        return List.copyOf(entries.values());
    }

    private synchronized void releaseAll(List<Entry> all) {
        all.forEach(entry -> entry.users--);
    }

    /** The one that was used last comes last. */
    public synchronized List<V> values() {
        return entries.values().stream().map(entry -> entry.value).toList();
    }

    public synchronized int size() {
        return entries.size();
    }

    /** @param broken these are closed as soon as they have no user */
    public void closeIdle(Predicate<V> broken) {
        removeIdle(broken).forEach(close);
    }

    private synchronized List<V> removeIdle(Predicate<V> broken) {
        List<V> removed = new ArrayList<>();
        for (Iterator<Entry> all = entries.values().iterator(); all.hasNext(); ) {
            Entry entry = all.next();
            if (entry.users == 0 && (entries.size() > kept || entry.expiry.hasPassed() || broken.test(entry.value))) {
                all.remove();
                removed.add(entry.value);
            }
        }
        return removed;
    }
}
