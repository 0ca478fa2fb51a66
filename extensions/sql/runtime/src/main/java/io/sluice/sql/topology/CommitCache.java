/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import io.sluice.sql.source.Key;
import io.sluice.sql.type.HeapSize;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.StateStoreContext;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.internals.InternalProcessorContext;
import org.apache.kafka.streams.processor.internals.ProcessorNode;
import org.apache.kafka.streams.processor.internals.ProcessorRecordContext;
import org.apache.kafka.streams.state.internals.AbstractStoreBuilder;
import org.apache.kafka.streams.state.internals.CacheFlushListener;
import org.apache.kafka.streams.state.internals.CachedStateStore;

/**
 * Holds a processor's changes as objects, and gives them back just before each commit, or the oldest when it is full.
 * Room that they leave holds values that were only read. Streams has no public call at that moment, so this class uses its internals. {@code CommitCacheTest}
 * fails if they change.
 */
final class CommitCache<K, V extends CommitCache.Change> implements StateStore, CachedStateStore<K, V> {
    /** The objects around the values of a change. */
    private static final int CHANGE_BYTES = 256;

    private final Builder<K, V> builder;
    private final Map<K, V> changes = new LinkedHashMap<>();
    private final Map<K, V> unchanged = new LinkedHashMap<>();
    private InternalProcessorContext<?, ?> context;
    private ProcessorNode<?, ?, ?, ?> processor;
    private Consumer<V> writer;
    private long bytes;

    /** It knows what the cache has counted for it. */
    static class Change {
        private long bytes;
    }

    /** The partitions of a query share its cache in equal parts. */
    static final class Builder<K, V extends Change> extends AbstractStoreBuilder<K, V, CommitCache<K, V>> {
        private long bytesMax;
        private int open;

        Builder(String name) {
            super(name, null, null, Time.SYSTEM);
            withLoggingDisabled();
        }

        @Override
        public CommitCache<K, V> build() {
            return new CommitCache<>(this);
        }
    }

    private CommitCache(Builder<K, V> builder) {
        this.builder = builder;
    }

    /** A processor calls this in its {@code init}. The writer may use its stores, and forward. */
    void open(ProcessorContext<?, ?> of, Consumer<V> writer) {
        context = (InternalProcessorContext<?, ?>) of;
        processor = context.currentNode();
        builder.bytesMax =
                Long.parseLong(String.valueOf(of.appConfigs().get(StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG)));
        builder.open += this.writer == null ? 1 : 0;
        this.writer = writer;
    }

    /** About what a change with this key and these values takes on the heap. */
    static long bytes(Key key, Object[] values) {
        return CHANGE_BYTES + 2 * HeapSize.of(key.values()) + (values == null ? 0 : HeapSize.of(Arrays.asList(values)));
    }

    /** The same for a key and a value that are this long together. */
    static long bytes(long length) {
        return CHANGE_BYTES + length;
    }

    V get(K key) {
        V change = changes.get(key);
        return change != null || unchanged.isEmpty() ? change : unchanged.get(key);
    }

    /** Adds a value as the store has it, for a key that is not here. It outlasts commits, and is never written. */
    void keep(K key, V value, long size) {
        unchanged.put(key, value);
        count(value, size);
    }

    /** Adds a change, or notes the new size of one that {@link #get} gave. */
    void put(K key, V value, long size) {
        if (((Change) value).bytes == 0 || (!unchanged.isEmpty() && unchanged.remove(key) != null)) {
            changes.put(key, value);
        }
        count(value, size);
    }

    private void count(Change change, long size) {
        bytes += size - change.bytes;
        change.bytes = size;
        if (bytes * builder.open > builder.bytesMax) {
            shrinkTo(builder.bytesMax / builder.open);
        }
    }

    /** Forgets a value without writing it. */
    void remove(K key) {
        Change change = changes.remove(key);
        change = change != null || unchanged.isEmpty() ? change : unchanged.remove(key);
        bytes -= change == null ? 0 : change.bytes;
    }

    /** Writes the changes that are due, and keeps the others. Only the processor itself may call this. */
    void writeIf(Predicate<V> isDue) {
        for (Iterator<V> all = changes.values().iterator(); all.hasNext(); ) {
            V value = all.next();
            if (isDue.test(value)) {
                all.remove();
                write(value);
            }
        }
    }

    private void shrinkTo(long size) {
        for (Iterator<V> oldest = unchanged.values().iterator(); bytes > size && oldest.hasNext(); oldest.remove()) {
            bytes -= ((Change) oldest.next()).bytes;
        }
        for (Iterator<V> oldest = changes.values().iterator(); bytes > size; ) {
            V value = oldest.next();
            oldest.remove();
            write(value);
        }
    }

    private void write(V value) {
        bytes -= ((Change) value).bytes;
        writer.accept(value);
    }

    @Override
    public void flushCache() {
        if (changes.isEmpty()) {
            return;
        }
        ProcessorNode<?, ?, ?, ?> current = context.currentNode();
        ProcessorRecordContext record = context.recordContext();
        context.setCurrentNode(processor);
        context.setRecordContext(new ProcessorRecordContext(0, -1, -1, null, new RecordHeaders()));
        try {
            writeIf(change -> true);
        } finally {
            context.setCurrentNode(current);
            context.setRecordContext(record);
        }
    }

    @Override
    public void clearCache() {
        changes.clear();
        unchanged.clear();
        bytes = 0;
    }

    /** What is still here belongs to a transaction that has failed. */
    @Override
    public void close() {
        clearCache();
        builder.open -= writer == null ? 0 : 1;
        writer = null;
    }

    @Override
    public void init(StateStoreContext stores, StateStore root) {
        stores.register(root, (key, value) -> {});
    }

    @Override
    public String name() {
        return builder.name();
    }

    @Override
    public boolean persistent() {
        return false;
    }

    @Override
    public boolean isOpen() {
        return writer != null;
    }

    @Override
    public boolean setFlushListener(CacheFlushListener<K, V> listener, boolean sendOldValues) {
        return false;
    }
}
