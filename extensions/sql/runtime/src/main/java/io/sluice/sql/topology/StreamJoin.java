/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import io.sluice.sql.format.binary.BinaryRows;
import io.sluice.sql.plan.Step;
import io.sluice.sql.source.Key;
import io.sluice.sql.syntax.Query;
import io.sluice.sql.syntax.Query.JoinType;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.streams.kstream.ValueJoiner;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.StoreBuilder;

/**
 * Joins two streams. Time is divided into periods as long as {@code WITHIN}, so a row looks into two at most, and whole
 * periods expire. The stores are {@link TimeOrderedStore}s:
 *
 * <pre>
 * NAME             end of the period,  1 if left (1 byte), key, time (8 bytes), sequence number (8 bytes)  ->  row
 * NAME-unmatched   time of the last possible match,  the same                                              ->  row
 * </pre>
 */
final class StreamJoin implements ProcessorSupplier<Key, Object[], Key, Object[]> {
    /** So many sequence numbers are reserved with one write. */
    private static final int SEQUENCE_BLOCK = 1 << 16;

    private final Step.Join step;
    private final MergedSources sources;
    private final Clock clock;
    private final Environment environment;
    private final String rightTopic;
    private final Serde<Key> keys;
    private final ValueJoiner<Object[], Object[], Object[]> joiner;
    private final Side left;
    private final Side right;
    private final long span;
    private final long grace;
    private final boolean holdsUnmatched;

    /**
     * @param reach by how much a match can be newer
     * @param isOuter whether a row without a match is a result
     */
    private record Side(boolean isLeft, BinaryRows rows, long reach, boolean isOuter) {
        byte[] entry(byte[] key, long time, long sequence) {
            return ByteBuffer.allocate(key.length + 17)
                    .put((byte) (isLeft ? 1 : 0))
                    .put(key)
                    .putLong(time)
                    .putLong(sequence)
                    .array();
        }
    }

    StreamJoin(Step.Join step, MergedSources sources, Clock clock, Environment environment) {
        this.step = step;
        this.sources = sources;
        this.clock = clock;
        this.environment = environment;
        rightTopic = Joins.rightSource(step).topic();
        keys = InternalSerdes.keys(step.shape());
        joiner = Joins.joiner(step);
        Query.Within within = step.within().orElseThrow();
        span = within.before() + within.after();
        grace = step.outerGrace().orElse(Joins.windows(within).gracePeriodMs());
        long leftReach = step.type() == JoinType.RIGHT ? within.before() : within.after();
        left = new Side(
                true, new BinaryRows(step.left().shape().types()), leftReach, Joins.isOuter(step, JoinType.LEFT));
        right = new Side(
                false,
                new BinaryRows(step.right().shape().types()),
                span - leftReach,
                Joins.isOuter(step, JoinType.RIGHT));
        holdsUnmatched = step.outerGrace().isPresent();
    }

    @Override
    public Set<StoreBuilder<?>> stores() {
        Set<StoreBuilder<?>> stores = new HashSet<>(JoinRows.stores(step.name(), environment));
        if (holdsUnmatched) {
            stores.add(environment.byteStore(step.name() + "-unmatched"));
        }
        return stores;
    }

    @Override
    public Processor<Key, Object[], Key, Object[]> get() {
        return new Matches();
    }

    private long periodEnd(long time) {
        return time - time % (span + 1) + span;
    }

    private static long timeOf(byte[] entry) {
        return ByteBuffer.wrap(entry).getLong(entry.length - 16);
    }

    private Object[] joined(Side side, Object[] own, Object[] other) {
        return side.isLeft() ? joiner.apply(own, other) : joiner.apply(other, own);
    }

    private final class Matches extends ContextualProcessor<Key, Object[], Key, Object[]> {
        private TimeOrderedStore rows;
        private JoinRows cached;
        private TimeOrderedStore unmatched;
        private RecentKeys leftKeys;
        private RecentKeys rightKeys;
        private long sequence;
        private boolean hasMatched;
        private boolean isLate;

        @Override
        public void init(ProcessorContext<Key, Object[]> context) {
            super.init(context);
            rows = new TimeOrderedStore(context.getStateStore(step.name()));
            cached = new JoinRows(step.name(), rows, span, context);
            unmatched = holdsUnmatched ? new TimeOrderedStore(context.getStateStore(step.name() + "-unmatched")) : null;
            leftKeys = new RecentKeys(rows.lastTime());
            rightKeys = new RecentKeys(rows.lastTime());
            sequence = rows.number();
        }

        @Override
        public void process(Record<Key, Object[]> record) {
            Side side = sources.isReading(rightTopic) ? right : left;
            long lastAccepted = record.timestamp() + span + grace;
            if (record.value() == Clock.ADVANCED) {
                advance();
            } else if (!Joins.canMatch(record.key())) {
                context().forward(record.withValue(joined(side, record.value(), null)));
            } else if (lastAccepted
                    < Math.max(clock.partitionTime(record), clock.watermark().expired())) {
                clock.dropLate(record, lastAccepted < clock.partitionTime(record), environment.problems());
            } else {
                add(side, keys.serializer().serialize("", record.key()), record);
            }
        }

        private void advance() {
            if (holdsUnmatched) {
                unmatched.removeUpTo(clock.watermark().closed() - grace - 1, clock::mayContinue, (last, entry, row) -> {
                    Side side = entry[0] == 1 ? left : right;
                    Key key = keys.deserializer().deserialize("", Arrays.copyOfRange(entry, 1, entry.length - 16));
                    context().forward(new Record<>(key, joined(side, side.rows().read(row), null), timeOf(entry)));
                });
            }
            // The oldest row that is still accepted must find all its matches.
            rows.removeUpTo(
                    clock.watermark().expired() - grace - span - Math.max(left.reach(), right.reach()) - 1,
                    clock::mayContinue);
        }

        private void add(Side side, byte[] key, Record<Key, Object[]> record) {
            Side other = side.isLeft() ? right : left;
            long from = Math.max(0, record.timestamp() - other.reach());
            long to = record.timestamp() + side.reach();
            hasMatched = false;
            isLate = false;
            if (recentKeys(other).mayHaveSince(key, from)) {
                for (long period = periodEnd(from); period <= periodEnd(to); period += span + 1) {
                    cached.forEach(
                            period,
                            other.entry(key, from, 0),
                            other.entry(key, to, Long.MAX_VALUE),
                            (end, entry, row) -> match(record, other, entry, row));
                }
            }
            if (isLate) {
                clock.dropLate(record, false, environment.problems());
            }
            recentKeys(side).add(key, record.timestamp());
            if (sequence % SEQUENCE_BLOCK == 0) {
                rows.keepNumber(sequence + SEQUENCE_BLOCK);
            }
            byte[] entry = side.entry(key, record.timestamp(), sequence++);
            byte[] row = side.rows().write(record.value());
            cached.put(periodEnd(record.timestamp()), entry, row);
            if (side.isOuter() && !hasMatched) {
                if (!isClosed(to)) {
                    unmatched.put(to, entry, row);
                } else {
                    context().forward(record.withValue(joined(side, record.value(), null)));
                }
            }
        }

        private RecentKeys recentKeys(Side side) {
            return side.isLeft() ? leftKeys : rightKeys;
        }

        private boolean isClosed(long lastMatch) {
            return lastMatch + grace < clock.watermark().closed();
        }

        private void match(Record<Key, Object[]> record, Side other, byte[] entry, byte[] row) {
            hasMatched = true;
            long lastMatch = timeOf(entry) + other.reach();
            if (other.isOuter()) {
                if (unmatched.get(lastMatch, entry) != null) {
                    unmatched.put(lastMatch, entry, null);
                } else if (isClosed(lastMatch)) {
                    // The other row may have been written as unmatched, which this match would contradict.
                    isLate = true;
                    return;
                }
            }
            context()
                    .forward(new Record<>(
                            record.key(),
                            joined(other, other.rows().read(row), record.value()),
                            Math.max(record.timestamp(), timeOf(entry)),
                            record.headers()));
        }
    }
}
