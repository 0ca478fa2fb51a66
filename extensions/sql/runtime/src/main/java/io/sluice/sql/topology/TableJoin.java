/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import io.sluice.sql.format.binary.BinaryRows;
import io.sluice.sql.plan.Step;
import io.sluice.sql.source.Key;
import io.sluice.sql.source.Source;
import io.sluice.sql.syntax.Query.JoinType;
import io.sluice.sql.topology.IntervalStore.Interval;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.kstream.ValueJoiner;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.StoreBuilder;

/** Joins each row of a stream with the version of the table's row that held at its time. */
final class TableJoin implements ProcessorSupplier<Key, Object[], Key, Object[]> {
    /** Such a join has no grace period, so a replaced version is kept for rows that are this late. */
    private static final long VERSIONS_KEPT_MS = 300_000;

    private static final Bytes DELETED = Bytes.wrap(new byte[0]);

    private final Step.Join step;
    private final MergedSources sources;
    private final Clock clock;
    private final Environment environment;
    private final Source table;
    private final Serializer<Key> keys;
    private final BinaryRows rows;
    private final ValueJoiner<Object[], Object[], Object[]> joiner;

    TableJoin(Step.Join step, MergedSources sources, Clock clock, Environment environment) {
        this.step = step;
        this.sources = sources;
        this.clock = clock;
        this.environment = environment;
        table = Joins.rightSource(step);
        keys = InternalSerdes.keys(step.shape()).serializer();
        rows = new BinaryRows(step.right().shape().types());
        joiner = Joins.joiner(step);
    }

    @Override
    public Set<StoreBuilder<?>> stores() {
        return Set.copyOf(IntervalStore.stores(step.name(), environment));
    }

    @Override
    public Processor<Key, Object[], Key, Object[]> get() {
        return new Versions();
    }

    private final class Versions extends ContextualProcessor<Key, Object[], Key, Object[]> {
        private IntervalStore store;
        private boolean isEmpty;
        private long streamTime;

        /** Whether a version has come before a row that is older. The times of the two sides may then not be comparable. */
        private boolean wasAhead;

        @Override
        public void init(ProcessorContext<Key, Object[]> context) {
            super.init(context);
            store = new IntervalStore(step.name(), context);
            isEmpty = store.isEmpty();
            streamTime = -1;
        }

        @Override
        public void process(Record<Key, Object[]> record) {
            if (record.value() == Clock.ADVANCED) {
                streamTime = Math.max(streamTime, record.timestamp());
                store.expire(clock.watermark().versions() - VERSIONS_KEPT_MS - 1, clock);
            } else if (sources.isReading(table.topic())) {
                update(
                        keys.serialize("", record.key()),
                        record.value(),
                        sources.isReadingFuture() ? Math.max(0, clock.partitionTime(record)) : record.timestamp());
            } else {
                streamTime = Math.max(
                        streamTime,
                        sources.isReadingFuture() ? -1 : Math.max(record.timestamp(), clock.partitionTime(record)));
                Bytes match = !Joins.canMatch(record.key())
                        ? DELETED
                        : version(keys.serialize("", record.key()), record.timestamp());
                if (!match.equals(DELETED) || step.type() == JoinType.LEFT) {
                    context()
                            .forward(record.withValue(joiner.apply(
                                    record.value(), match.equals(DELETED) ? null : rows.read(match.get()))));
                }
            }
        }

        /** The later record wins even if its time is earlier, so a version begins no sooner than the one before it. */
        private void update(byte[] key, Object[] row, long time) {
            Interval last = store.latest(key);
            boolean exists = last != null && last.end() == IntervalStore.OPEN;
            long start = last == null ? time : Math.max(time, last.start());
            if (row != null) {
                if (last != null) {
                    long end = Math.min(last.end(), start - 1);
                    store.putEarlier(key, new Interval(last.start(), end, last.value()));
                    store.putEarlier(key, new Interval(end + 1, start - 1, DELETED));
                }
                store.putLatest(key, new Interval(start, IntervalStore.OPEN, Bytes.wrap(rows.write(row))), last);
                isEmpty = false;
            } else if (exists) {
                store.putLatest(key, new Interval(last.start(), start - 1, last.value()), last);
            }
        }

        private Bytes version(byte[] key, long time) {
            Interval last = store.latest(key);
            if (last == null) {
                if (isEmpty) {
                    warn("has no rows yet", time, "");
                }
                return DELETED;
            } else if (time >= last.start()) {
                return time <= last.end() ? last.value() : DELETED;
            }
            List<Interval> earlier = store.earlier(key, time, time);
            if (!earlier.isEmpty()) {
                return earlier.get(0).value();
            }
            wasAhead |= last.start() > streamTime && sources.isReading();
            if (!wasAhead && time >= clock.watermark().versions() - VERSIONS_KEPT_MS) {
                return DELETED;
            }
            // Compaction, a cache or another clock may hide the version, and no match at all would surprise more.
            warn("has no version of this key", time, ", so the row is joined with the current one");
            return last.end() == IntervalStore.OPEN ? last.value() : DELETED;
        }

        private void warn(String what, long time, String effect) {
            environment
                    .problems()
                    .warning(
                            clock.place(),
                            "The table " + table.name() + " " + what + " at the row's time, "
                                    + Instant.ofEpochMilli(time) + effect);
        }
    }
}
