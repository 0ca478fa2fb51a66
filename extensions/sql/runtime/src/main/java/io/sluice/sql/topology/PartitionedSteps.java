/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import io.sluice.sql.plan.Partitioning;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.plan.Step;
import io.sluice.sql.plan.Topics;
import io.sluice.sql.source.Key;
import io.sluice.sql.source.SourceReader;
import io.sluice.sql.syntax.Window;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.processor.api.ContextualFixedKeyProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyProcessorContext;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.processor.api.Record;

/**
 * A stored plan whose state is divided among a task for each partition. Its stores and internal topics must keep their names
 * and formats, so it can count wrong partitions and late rows, but not prevent them.
 */
final class PartitionedSteps extends Steps {
    private final Topics internal;
    private final Clock.Factory clocks;

    /** @param internal the topics of the application, by their names without its prefix */
    PartitionedSteps(Plan plan, Topics internal, Environment environment) {
        super(plan, environment, false);
        this.internal = internal;
        clocks = task -> new PartitionedClock(task, plan, environment.limits());
    }

    @Override
    KStream<Key, Object[]> scan(Step.Scan scan, SourceReader reader, Admission admission) {
        return new PartitionedScan(scan, reader, admission, assumed(scan), environment).addTo(builder);
    }

    /** Where a join sends the rows of its other side, if this one stays in place. */
    private Optional<Partitioning> assumed(Step.Scan scan) {
        for (Step step : plan.root().all()) {
            int side = step.inputs().indexOf(scan);
            if (side >= 0 && step instanceof Step.ForeignKeyJoin join) {
                return Optional.of(side == 0 ? join.leftPartitioning() : join.rightPartitioning());
            } else if (side >= 0
                    && step instanceof Step.Join
                    && step.inputs().get(1 - side) instanceof Step.Repartition moved) {
                return Optional.of(moved.partitioning());
            }
        }
        return Optional.empty();
    }

    /** The state keeps its number of partitions when a source gets more. */
    @Override
    KStream<Key, Object[]> move(KStream<Key, Object[]> rows, String store, Repartitioned<Key, Object[]> serdes) {
        OptionalInt count = internal.partitions(store + "-changelog");
        Repartitioned<Key, Object[]> named = serdes.withName(store);
        return rows.repartition(count.isPresent() ? named.withNumberOfPartitions(count.getAsInt()) : named);
    }

    @Override
    KStream<Key, Object[]> joinStreams(Step.Join join, KStream<Key, Object[]> left, KStream<Key, Object[]> right) {
        JoinWindows windows = Joins.windows(join.within().orElseThrow());
        long kept = windows.size() + windows.gracePeriodMs();
        return Joins.streams(join, warnOfLate(left, kept), warnOfLate(right, kept), environment);
    }

    @Override
    KStream<Key, Object[]> joinTable(Step.Join join, KStream<Key, Object[]> left, Rows right) {
        return Joins.streamAndTable(join, left, right.table());
    }

    @Override
    KStream<Key, Object[]> windows(Step.Aggregate step, Aggregation aggregation, KStream<Key, Object[]> rows) {
        Window window = step.window().orElseThrow();
        return Aggregation.hasSessions(step)
                ? new PartitionedSessions(aggregation, window, clocks, environment.problems()).applyTo(rows)
                : rows.process(new StreamGroups(
                        step,
                        aggregation,
                        GroupStore.inSegments(step.name(), window, aggregation, environment),
                        clocks,
                        environment.problems()));
    }

    /** Each row advances the time. */
    @Override
    KStream<Key, Object[]> finalWindows(Step.FinalWindows step, KStream<Key, Object[]> windows) {
        return windows.flatMapValues(row -> Arrays.asList(row, Clock.ADVANCED))
                .process(new FinalWindows(step, clocks, environment));
    }

    /** Streams still looks for the matches of such a row, but silently does not store it. */
    private KStream<Key, Object[]> warnOfLate(KStream<Key, Object[]> rows, long kept) {
        return rows.processValues(() -> new ContextualFixedKeyProcessor<Key, Object[], Object[]>() {
            private Clock clock;

            @Override
            public void init(FixedKeyProcessorContext<Key, Object[]> context) {
                super.init(context);
                clock = clocks.of(context);
            }

            @Override
            public void process(FixedKeyRecord<Key, Object[]> record) {
                Record<Key, Object[]> row = new Record<>(record.key(), record.value(), record.timestamp());
                if (record.key() != null && record.timestamp() + kept < clock.partitionTime(row)) {
                    environment
                            .problems()
                            .warning(
                                    clock.place(),
                                    "The row with the time " + Instant.ofEpochMilli(record.timestamp())
                                            + " is late, and may miss matches. Create the query again, or raise GRACE PERIOD");
                }
                context().forward(record);
            }
        });
    }

    @Override
    boolean hasWatermarks() {
        return false;
    }

    @Override
    String place() {
        return "a row";
    }
}
