/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import io.sluice.sql.plan.Step;
import io.sluice.sql.source.Key;
import io.sluice.sql.syntax.Window;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.StoreBuilder;

/**
 * {@code EMIT FINAL}: keeps the newest row of each window until the window closes, however far time jumps. The store is
 * ordered by that moment:
 *
 * <pre>
 * closing time (8 bytes), key  ->  timestamp (8 bytes), row
 * 0 (8 bytes)                  ->  the time up to which windows have been emitted (8 bytes)
 * </pre>
 */
final class FinalWindows implements ProcessorSupplier<Key, Object[], Key, Object[]> {
    private static final Bytes EMITTED = moment(0);

    private final Step.FinalWindows step;
    private final Environment environment;
    private final Serde<Key> keys;
    private final Serde<Object[]> rows;
    private final long delay;

    FinalWindows(Step.FinalWindows step, Environment environment) {
        this.step = step;
        this.environment = environment;
        keys = InternalSerdes.keys(step.shape());
        rows = InternalSerdes.rows(step.shape().types());
        // a record exactly one gap after a session still belongs to it
        delay = step.window().grace().orElseThrow()
                + (step.window().type() == Window.Type.SESSION ? step.window().size() + 1 : 0);
    }

    @Override
    public Set<StoreBuilder<?>> stores() {
        return Set.of(environment.byteStore(step.name()));
    }

    @Override
    public Processor<Key, Object[], Key, Object[]> get() {
        return new Buffer();
    }

    private static Bytes moment(long time) {
        return Bytes.wrap(prefixed(time, new byte[0]));
    }

    private static byte[] prefixed(long number, byte[] rest) {
        return ByteBuffer.allocate(8 + rest.length).putLong(number).put(rest).array();
    }

    private static byte[] rest(byte[] prefixed) {
        return Arrays.copyOfRange(prefixed, 8, prefixed.length);
    }

    private final class Buffer extends ContextualProcessor<Key, Object[], Key, Object[]> {
        private KeyValueStore<Bytes, byte[]> store;
        private long emitted;
        private long newest;
        private long lastArrival;
        /** No window closes before this, so most records need no look into the store. */
        private long nextClosing;

        @Override
        public void init(ProcessorContext<Key, Object[]> context) {
            super.init(context);
            store = context.getStateStore(step.name());
            emitted = Optional.ofNullable(store.get(EMITTED))
                    .map(data -> ByteBuffer.wrap(data).getLong())
                    .orElse(0L);
            newest = Math.max(emitted, context.currentStreamTimeMs());
            lastArrival = context.currentSystemTimeMs();
            step.idleTimeout()
                    .ifPresent(timeout -> context.schedule(
                            Duration.ofMillis(Math.max(100, Math.min(timeout, 1_000))),
                            PunctuationType.WALL_CLOCK_TIME,
                            now -> {
                                if (now - lastArrival >= timeout) {
                                    emitUpTo(Math.max(newest, context.currentStreamTimeMs()) + now - lastArrival);
                                }
                            }));
        }

        @Override
        public void process(Record<Key, Object[]> record) {
            lastArrival = context().currentSystemTimeMs();
            long closing = record.key().end() + delay;
            if (closing > emitted) {
                byte[] row = record.value() == null
                        ? null
                        : prefixed(record.timestamp(), rows.serializer().serialize("", record.value()));
                store.put(Bytes.wrap(prefixed(closing, keys.serializer().serialize("", record.key()))), row);
                nextClosing = Math.min(nextClosing, closing);
            }
            newest = Math.max(newest, record.timestamp());
            emitUpTo(newest);
        }

        private void emitUpTo(long time) {
            if (time < nextClosing) {
                return;
            }
            nextClosing = Long.MAX_VALUE;
            long before = emitted;
            try (KeyValueIterator<Bytes, byte[]> waiting = store.range(moment(emitted + 1), null)) {
                while (nextClosing == Long.MAX_VALUE && waiting.hasNext()) {
                    KeyValue<Bytes, byte[]> window = waiting.next();
                    long closing = ByteBuffer.wrap(window.key.get()).getLong();
                    if (closing > time) {
                        nextClosing = closing;
                    } else {
                        emit(window);
                        emitted = closing;
                    }
                }
            }
            if (emitted > before) {
                store.put(EMITTED, moment(emitted).get());
            }
        }

        private void emit(KeyValue<Bytes, byte[]> window) {
            context()
                    .forward(new Record<>(
                            keys.deserializer().deserialize("", rest(window.key.get())),
                            rows.deserializer().deserialize("", rest(window.value)),
                            ByteBuffer.wrap(window.value).getLong()));
            store.put(window.key, null);
        }
    }
}
