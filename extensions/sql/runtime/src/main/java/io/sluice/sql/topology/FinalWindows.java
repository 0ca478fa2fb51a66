/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import io.sluice.sql.plan.Step;
import io.sluice.sql.source.Key;
import io.sluice.sql.syntax.Window;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.processor.api.Record;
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
    /** The clock closes no more at once, so that a commit has bounded work. */
    private static final int IDLE_WINDOWS_MAX = 50_000;

    private final Step.FinalWindows step;
    private final Clock.Factory clocks;
    private final Environment environment;
    private final Serde<Key> keys;
    private final Serde<Object[]> rows;
    private final long delay;

    FinalWindows(Step.FinalWindows step, Clock.Factory clocks, Environment environment) {
        this.clocks = clocks;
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

    private final class Buffer extends ContextualProcessor<Key, Object[], Key, Object[]> {
        private TimeOrderedStore store;
        private Clock clock;
        private long emitted;
        private long closed;
        private long lastArrival;

        @Override
        public void init(ProcessorContext<Key, Object[]> context) {
            super.init(context);
            store = new TimeOrderedStore(context.getStateStore(step.name()));
            clock = clocks.of(context);
            emitted = store.number();
            lastArrival = context.currentSystemTimeMs();
            step.idleTimeout()
                    .ifPresent(timeout -> context.schedule(
                            Duration.ofMillis(Math.max(100, Math.min(timeout, 1_000))),
                            PunctuationType.WALL_CLOCK_TIME,
                            now -> {
                                if (now - lastArrival >= timeout && clock.isIdle()) {
                                    AtomicInteger left = new AtomicInteger(IDLE_WINDOWS_MAX);
                                    emitUpTo(
                                            Math.max(emitted, clock.watermark().closed() + now - lastArrival),
                                            () -> left.getAndDecrement() > 0);
                                }
                            }));
        }

        @Override
        public void process(Record<Key, Object[]> record) {
            if (record.value() == Clock.ADVANCED) {
                if (clock.watermark().closed() > closed) {
                    // Rows that WHERE removes advance the time too, and the clock must not add that time again.
                    closed = clock.watermark().closed();
                    lastArrival = context().currentSystemTimeMs();
                }
                emitUpTo(Math.max(clock.partitionTime(record), clock.watermark().closed()), clock::mayContinue);
                return;
            }
            lastArrival = context().currentSystemTimeMs();
            long closing = record.key().end() + delay;
            if (closing > emitted) {
                byte[] row = record.value() == null
                        ? null
                        : TimeOrderedStore.prefixed(
                                record.timestamp(), rows.serializer().serialize("", record.value()));
                store.put(closing, keys.serializer().serialize("", record.key()), row);
            } else if (record.value() != null) {
                clock.dropLate(record, false, environment.problems());
            }
        }

        private void emitUpTo(long time, BooleanSupplier mayContinue) {
            long before = emitted;
            store.removeUpTo(time, mayContinue, (closing, key, row) -> {
                context()
                        .forward(new Record<>(
                                keys.deserializer().deserialize("", key),
                                rows.deserializer().deserialize("", TimeOrderedStore.rest(row)),
                                TimeOrderedStore.prefix(row)));
                emitted = closing;
            });
            if (emitted > before) {
                store.keepNumber(emitted);
            }
        }
    }
}
