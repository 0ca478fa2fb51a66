/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import io.sluice.sql.plan.Step;
import io.sluice.sql.source.Key;
import io.sluice.sql.topology.IntervalStore.Interval;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.StoreBuilder;

/** Aggregates a stream in sessions. A row deletes the sessions that it touches, and makes one of them all. */
final class Sessions implements ProcessorSupplier<Key, Object[], Key, Object[]> {
    private final String name;
    private final Aggregation aggregation;
    private final Clock clock;
    private final Environment environment;
    private final Serde<Object[]> states;
    private final long gap;

    /** A session is open until this long after its end. */
    private final long openFor;

    private static final class Result extends CommitCache.Change {
        Record<Key, Object[]> record;

        /** Only a session that has been written is deleted. */
        boolean wasWritten;
    }

    Sessions(Step.Aggregate step, Aggregation aggregation, Clock clock, Environment environment) {
        this.aggregation = aggregation;
        this.clock = clock;
        this.environment = environment;
        name = step.name();
        states = aggregation.states();
        gap = step.window().orElseThrow().size();
        openFor = gap + step.window().orElseThrow().grace().orElseThrow();
    }

    @Override
    public Set<StoreBuilder<?>> stores() {
        Set<StoreBuilder<?>> stores = new HashSet<>(IntervalStore.stores(name, environment));
        stores.add(new CommitCache.Builder<>(name + "-changes"));
        return stores;
    }

    @Override
    public Processor<Key, Object[], Key, Object[]> get() {
        return new Merging();
    }

    private final class Merging extends ContextualProcessor<Key, Object[], Key, Object[]> {
        private IntervalStore store;
        private CommitCache<Key, Result> cache;

        /** No session in the cache ends before this. */
        private long firstEnd;

        @Override
        public void init(ProcessorContext<Key, Object[]> context) {
            super.init(context);
            store = new IntervalStore(name, context);
            cache = context.getStateStore(name + "-changes");
            cache.open(context, this::write);
        }

        @Override
        public void process(Record<Key, Object[]> record) {
            if (record.value() == Clock.ADVANCED) {
                if (aggregation.isFinal() && firstEnd < clock.watermark().closed() - openFor) {
                    cache.flushCache();
                    firstEnd = Long.MAX_VALUE;
                }
                // A closed session stays for one more gap, so that no late row begins another that touches it.
                store.expire(clock.watermark().expired() - openFor - gap - 1, clock);
                return;
            }
            long time = record.timestamp();
            byte[] key = aggregation.keys().serializer().serialize("", record.key());
            Interval last = store.latest(key);
            List<Interval> touched = last != null && time < last.start()
                    ? store.earlier(key, time - gap, time + gap)
                    : new ArrayList<>();
            if (last != null && time >= last.start() - gap && time <= last.end() + gap) {
                touched.add(last);
            }
            long openUntil = (touched.isEmpty() ? time : touched.get(0).end()) + openFor;
            if (openUntil < Math.max(clock.partitionTime(record), aggregation.closedAt(clock))) {
                clock.dropLate(record, openUntil < clock.partitionTime(record), environment.problems());
            } else {
                replace(key, touched, merge(record, touched), last);
            }
        }

        private Interval merge(Record<Key, Object[]> record, List<Interval> touched) {
            long time = record.timestamp();
            Key merged = touched.isEmpty()
                    ? new Key(record.key().values(), time, time)
                    : new Key(
                            record.key().values(),
                            Math.min(time, touched.get(0).start()),
                            Math.max(time, touched.get(touched.size() - 1).end()));
            Object[] state = aggregation.initial();
            boolean wasWritten = false;
            for (Interval session : touched) {
                Key old = new Key(merged.values(), session.start(), session.end());
                Object[] own =
                        states.deserializer().deserialize("", session.value().get());
                if (merged.start() == merged.end()) {
                    wasWritten = aggregation.matches(old, own);
                } else {
                    change(new Record<>(old, null, old.end()), aggregation.matches(old, own));
                }
                state = aggregation.merge(state, own);
            }
            state = aggregation.add(merged, record.value(), state);
            change(new Record<>(merged, aggregation.matching(merged, state), merged.end()), wasWritten);
            return new Interval(
                    merged.start(), merged.end(), Bytes.wrap(states.serializer().serialize("", state)));
        }

        private void replace(byte[] key, List<Interval> touched, Interval merged, Interval last) {
            for (Interval session : touched) {
                if (session.end() != last.end()) {
                    store.removeEarlier(key, session);
                }
            }
            if (last != null && merged.end() < last.start()) {
                store.putEarlier(key, merged);
                return;
            } else if (last != null && merged.start() > last.end()) {
                store.putEarlier(key, last);
            }
            store.putLatest(key, merged, last);
        }

        private void change(Record<Key, Object[]> record, boolean wasWritten) {
            Result result = cache.get(record.key());
            if (result == null) {
                result = new Result();
                result.wasWritten = wasWritten;
            }
            result.record = record;
            if (record.value() == null && !result.wasWritten) {
                // Nearly each row replaces a session, and these would push the open ones out of the cache.
                cache.remove(record.key());
            } else if (aggregation.isCached()) {
                firstEnd = Math.min(firstEnd, record.key().end());
                cache.put(record.key(), result, CommitCache.bytes(record.key(), record.value()));
            } else {
                write(result);
            }
        }

        private void write(Result result) {
            context().forward(result.record);
        }
    }
}
