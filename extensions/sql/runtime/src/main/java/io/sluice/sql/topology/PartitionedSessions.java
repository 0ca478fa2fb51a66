/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import io.sluice.sql.evaluation.Problems;
import io.sluice.sql.source.Key;
import io.sluice.sql.syntax.Window;
import java.time.Duration;
import java.util.Arrays;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.processor.api.ContextualFixedKeyProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyProcessorContext;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.SessionStore;

/** The sessions of a partitioned plan, whose state is in a session store of Streams. */
final class PartitionedSessions {
    /** Stands for null while a deletion passes the filter. */
    private static final Object[] DELETED = {};

    private final Aggregation aggregation;
    private final Window window;
    private final Clock.Factory clocks;
    private final Problems problems;
    private boolean wasAdded;

    PartitionedSessions(Aggregation aggregation, Window window, Clock.Factory clocks, Problems problems) {
        this.aggregation = aggregation;
        this.window = window;
        this.clocks = clocks;
        this.problems = problems;
    }

    /** Streams drops a late row without telling us, and forgets at a restart which sessions are closed. */
    private final class LateRows extends ContextualFixedKeyProcessor<Key, Object[], Object[]> {
        private Clock clock;
        private long oldestAtStart;

        @Override
        public void init(FixedKeyProcessorContext<Key, Object[]> context) {
            super.init(context);
            clock = clocks.of(context);
            oldestAtStart =
                    clock.watermark().closed() - window.size() - window.grace().orElseThrow();
        }

        @Override
        public void process(FixedKeyRecord<Key, Object[]> record) {
            wasAdded = false;
            if (record.timestamp() >= oldestAtStart) {
                context().forward(record);
            }
            if (!wasAdded) {
                clock.dropLate(new Record<>(record.key(), record.value(), record.timestamp()), false, problems);
            }
        }
    }

    KStream<Key, Object[]> applyTo(KStream<Key, Object[]> input) {
        Materialized<Key, Object[], SessionStore<Bytes, byte[]>> store = aggregation.store();
        KTable<Windowed<Key>, Object[]> rows = input.processValues(LateRows::new)
                .groupByKey(aggregation.grouped())
                .windowedBy(SessionWindows.ofInactivityGapAndGrace(
                        Duration.ofMillis(window.size()),
                        Duration.ofMillis(window.grace().orElseThrow())))
                .aggregate(
                        aggregation::initial,
                        (key, row, state) -> {
                            wasAdded = true;
                            return aggregation.add(key, row, state);
                        },
                        (key, earlier, later) -> merge(earlier, later),
                        (aggregation.isCached() ? store : store.withCachingDisabled())
                                .withRetention(Aggregation.retention(window)))
                .mapValues((key, state) -> matching(plain(key), state));
        return (aggregation.hasHaving() ? rows.filter((key, row) -> row != null) : rows)
                .toStream((key, row) -> plain(key))
                .mapValues(row -> row == DELETED ? null : row);
    }

    /** The state before the merge follows the columns that are stored. */
    private Object[] merge(Object[] earlier, Object[] later) {
        Object[] merged = Arrays.copyOf(aggregation.merge(earlier, later), later.length + 1);
        merged[later.length] = later;
        return merged;
    }

    /**
     * Streams passes a deletion on only if it knows that the row has matched before. Without a cache, it does not know that of a
     * session whose records all have one time. The state before then comes from {@link #merge}.
     */
    private Object[] matching(Key key, Object[] state) {
        Object[] row = aggregation.matching(key, state);
        return row == null
                        && key.start() == key.end()
                        && state[state.length - 1] instanceof Object[] before
                        && aggregation.matches(key, before)
                ? DELETED
                : row;
    }

    private static Key plain(Windowed<Key> key) {
        return new Key(key.key().values(), key.window().start(), key.window().end());
    }
}
