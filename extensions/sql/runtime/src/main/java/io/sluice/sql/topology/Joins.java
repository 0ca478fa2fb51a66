/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.expression.Projection;
import io.sluice.sql.plan.Step;
import io.sluice.sql.source.Key;
import io.sluice.sql.source.Source;
import io.sluice.sql.syntax.Query;
import io.sluice.sql.syntax.Query.JoinType;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.Joined;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.StreamJoined;
import org.apache.kafka.streams.kstream.TableJoined;
import org.apache.kafka.streams.kstream.ValueJoiner;
import org.apache.kafka.streams.state.KeyValueStore;

/** The joins, as the operators of Streams. Those of a stream serve only partitioned plans. */
final class Joins {
    private Joins() {}

    static Rows ofTables(Step.Join join, Rows left, Rows right) {
        KTable<Key, Object[]> joined = tables(join, left.table(), right.table());
        if (join.type() != JoinType.FULL && rightSource(join).key().holdsNull()) {
            joined = joined.mapValues((key, row) -> key.hasNull() ? unmatched(join, row) : row);
        }
        return Rows.of(
                join.addedKeyParts().isEmpty() ? joined : joined.mapValues((key, row) -> withKey(join, key, row)));
    }

    /** Null equals nothing, not even null. */
    static boolean canMatch(Key key) {
        return key != null && !key.hasNull();
    }

    /** Streams compares the bytes of keys, so it has matched two nulls. */
    private static Object[] unmatched(Step.Join join, Object[] row) {
        int leftWidth = join.left().shape().columns().size();
        Object[] alone = row.clone();
        boolean isLeft = join.type() == JoinType.LEFT;
        Arrays.fill(alone, isLeft ? leftWidth : 0, isLeft ? row.length : leftWidth, null);
        return join.type() == JoinType.INNER ? null : alone;
    }

    static KStream<Key, Object[]> withKey(Step.Join join, KStream<Key, Object[]> joined) {
        return join.addedKeyParts().isEmpty() ? joined : joined.mapValues((key, row) -> withKey(join, key, row));
    }

    /** The right side has one source, and a query reads each topic only once. */
    static Source rightSource(Step.Join join) {
        return ((Step.Scan) join.right().all().get(0)).source();
    }

    /** Whether a row of this side is a result even without a match. */
    static boolean isOuter(Step.Join join, JoinType side) {
        return join.type() == side || join.type() == JoinType.FULL;
    }

    static ValueJoiner<Object[], Object[], Object[]> joiner(Step join) {
        int width = join.shape().columns().size();
        int leftWidth = join.inputs().get(0).shape().columns().size();
        return (left, right) -> {
            Object[] row = left == null ? new Object[width] : Arrays.copyOf(left, width);
            if (right != null) {
                System.arraycopy(right, 0, row, leftWidth, right.length);
            }
            return row;
        };
    }

    private static ValueJoiner<Object[], Object[], Object[]> swapped(ValueJoiner<Object[], Object[], Object[]> joiner) {
        return (right, left) -> joiner.apply(left, right);
    }

    private static Object[] withKey(Step.Join join, Key key, Object[] row) {
        List<Integer> parts = join.addedKeyParts();
        for (int i = 0; key != null && i < parts.size(); i++) {
            row[row.length - parts.size() + i] = key.part(parts.get(i));
        }
        return row;
    }

    private static KTable<Key, Object[]> tables(
            Step.Join join, KTable<Key, Object[]> left, KTable<Key, Object[]> right) {
        return switch (join.type()) {
            case INNER -> left.join(right, joiner(join));
            case LEFT -> left.leftJoin(right, joiner(join));
            case RIGHT -> right.leftJoin(left, swapped(joiner(join)));
            case FULL -> left.outerJoin(right, joiner(join));
        };
    }

    static KStream<Key, Object[]> streamAndTable(
            Step.Join join, KStream<Key, Object[]> left, KTable<Key, Object[]> right) {
        Joined<Key, Object[], Object[]> named =
                Joined.with(InternalSerdes.keys(join.shape()), rows(join.left()), rows(join.right()), join.name());
        return join.type() == JoinType.INNER
                ? left.join(right, joiner(join), named)
                : left.leftJoin(right, joiner(join), named);
    }

    static KStream<Key, Object[]> streams(
            Step.Join join, KStream<Key, Object[]> left, KStream<Key, Object[]> right, Environment environment) {
        boolean swaps = join.type() == JoinType.RIGHT;
        JoinWindows windows = windows(join.within().orElseThrow());
        StreamJoined<Key, Object[], Object[]> stores = StreamJoined.with(
                        InternalSerdes.keys(join.shape()),
                        rows(swaps ? join.right() : join.left()),
                        rows(swaps ? join.left() : join.right()))
                .withName(join.name())
                .withStoreName(join.name());
        stores = environment.logged() ? stores : stores.withLoggingDisabled();
        return switch (join.type()) {
            case INNER -> left.join(right, joiner(join), windows, stores);
            case LEFT -> left.leftJoin(right, joiner(join), windows, stores);
            case RIGHT -> right.leftJoin(left, swapped(joiner(join)), windows, stores);
            case FULL -> left.outerJoin(right, joiner(join), windows, stores);
        };
    }

    @SuppressWarnings("deprecation") // Partitioned plans have the stores of the old windows.
    static JoinWindows windows(Query.Within within) {
        OptionalLong grace = within.grace();
        JoinWindows windows = grace.isPresent()
                ? JoinWindows.ofTimeDifferenceAndGrace(
                        Duration.ofMillis(within.before()), Duration.ofMillis(grace.getAsLong()))
                : JoinWindows.of(Duration.ofMillis(within.before()));
        return windows.after(Duration.ofMillis(within.after()));
    }

    static Rows of(
            Step.ForeignKeyJoin join,
            Rows left,
            Rows right,
            Materialized<Key, Object[], KeyValueStore<Bytes, byte[]>> store,
            Environment environment) {
        Projection foreignKey = environment.compiler(join.left().shape()).projection(join.expressions());
        Evaluation evaluation = environment.evaluation();
        Function<Object[], Key> extractor = row -> {
            Key key = Key.of(foreignKey.apply(evaluation.start(row)));
            return key.hasNull() ? null : key;
        };
        TableJoined<Key, Key> partitions = TableJoined.<Key, Key>with(
                        Partitioners.of(
                                join.leftPartitioning(), join.left().shape().key(), environment),
                        Partitioners.of(
                                join.rightPartitioning(), join.right().shape().key(), environment))
                .withName(join.name());
        // The inner join of Streams keeps a result if its row loses the match and then changes again at once.
        KTable<Key, Object[]> all = left.table().leftJoin(right.table(), extractor, joiner(join), partitions, store);
        int rightTime = join.left().shape().columns().size();
        Supplier<KTable<Key, Object[]>> matched = () -> all.filter((key, row) -> row[rightTime] != null);
        return join.type() == JoinType.LEFT ? Rows.of(all) : new Rows(() -> withAllDeletions(all, matched), matched);
    }

    /** As in ksqlDB, the deletion of a row without a match is written too. Each change passes the two branches in order. */
    private static KStream<Key, Object[]> withAllDeletions(
            KTable<Key, Object[]> all, Supplier<KTable<Key, Object[]>> matched) {
        AtomicBoolean isDeletion = new AtomicBoolean();
        return all.toStream()
                .peek((key, row) -> isDeletion.set(row == null))
                .filter((key, row) -> row == null)
                .merge(matched.get().toStream().filter((key, row) -> !isDeletion.get()));
    }

    private static Serde<Object[]> rows(Step step) {
        return InternalSerdes.rows(step.shape().types());
    }
}
