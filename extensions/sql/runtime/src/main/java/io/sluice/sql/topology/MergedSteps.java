/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import io.sluice.sql.input.Input;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.plan.Step;
import io.sluice.sql.plan.Timing;
import io.sluice.sql.source.Key;
import io.sluice.sql.source.SourceReader;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Repartitioned;

/** A query as one task, which gets the rows of all partitions in time order. No row needs to move. */
final class MergedSteps extends Steps {
    private final MergedSources sources;

    MergedSteps(Plan plan, Input input, Environment environment, boolean holdsNull) {
        super(plan, environment, holdsNull);
        sources = new MergedSources(builder, plan, input);
    }

    @Override
    KStream<Key, Object[]> scan(Step.Scan scan, SourceReader reader, Admission admission) {
        return sources.scan(scan, reader, admission);
    }

    @Override
    KStream<Key, Object[]> move(KStream<Key, Object[]> rows, String store, Repartitioned<Key, Object[]> serdes) {
        return rows;
    }

    @Override
    KStream<Key, Object[]> joinStreams(Step.Join join, KStream<Key, Object[]> left, KStream<Key, Object[]> right) {
        return sources.process(
                left.merge(right),
                Timing.delay(join.left()),
                clock -> new StreamJoin(join, sources, clock, environment));
    }

    @Override
    KStream<Key, Object[]> joinTable(Step.Join join, KStream<Key, Object[]> left, Rows right) {
        return sources.process(
                left.merge(right.stream()),
                Timing.delay(join.left()),
                clock -> new TableJoin(join, sources, clock, environment));
    }

    @Override
    KStream<Key, Object[]> windows(Step.Aggregate step, Aggregation aggregation, KStream<Key, Object[]> rows) {
        return sources.process(
                rows,
                Timing.delay(step),
                clock -> Aggregation.hasSessions(step)
                        ? new Sessions(step, aggregation, clock, environment)
                        : new StreamGroups(
                                step,
                                aggregation,
                                GroupStore.byWindowEnd(step.name(), aggregation, environment),
                                task -> clock,
                                environment.problems()));
    }

    @Override
    KStream<Key, Object[]> finalWindows(Step.FinalWindows step, KStream<Key, Object[]> windows) {
        return sources.process(
                windows, Timing.delay(step.input()), clock -> new FinalWindows(step, task -> clock, environment));
    }

    @Override
    boolean hasWatermarks() {
        return true;
    }

    @Override
    String place() {
        return sources.place();
    }
}
