/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import io.sluice.sql.Settings;
import io.sluice.sql.aggregate.Accumulator;
import io.sluice.sql.aggregate.InputKind;
import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.evaluation.Evaluator;
import io.sluice.sql.expression.ExpressionCompiler;
import io.sluice.sql.expression.Projection;
import io.sluice.sql.format.binary.BinaryRows;
import io.sluice.sql.plan.Step;
import io.sluice.sql.source.Key;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Values;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.StoreBuilder;

/** {@code OVER}. A row goes to the partition of its {@code PARTITION BY} with its own key in a last column, and gets that key back. */
final class OverWindows implements ProcessorSupplier<Key, Object[], Key, Object[]> {
    private final Step.Over step;
    private final Environment environment;
    private final Accumulator[] accumulators;
    private final List<UnaryOperator<Object>> results;
    private final Evaluation evaluation;
    private final BinaryRows states;
    private final Serde<Key> ownKeys;
    private final Serde<Key> groups;
    private final Evaluator time;
    private final int width;

    OverWindows(Step.Over step, Settings settings, Environment environment) {
        this.step = step;
        this.environment = environment;
        ExpressionCompiler compiler = environment.compiler(step.input().shape());
        accumulators = step.calls().stream()
                .map(call -> compiler.aggregate(call, InputKind.STREAM, settings))
                .toArray(Accumulator[]::new);
        results = Aggregation.results(accumulators, step.shape());
        evaluation = environment.evaluation();
        time = compiler.compile(step.time()).evaluator();
        states = new BinaryRows(
                Arrays.stream(accumulators).map(Accumulator::stateType).toList());
        ownKeys = InternalSerdes.keys(step.shape());
        groups = InternalSerdes.keys(step.keyTypes(), Optional.empty());
        width = step.input().shape().columns().size();
    }

    /** @param move gets the rows under the keys of their groups */
    KStream<Key, Object[]> applyTo(
            KStream<Key, Object[]> input,
            BiFunction<KStream<Key, Object[]>, Repartitioned<Key, Object[]>, KStream<Key, Object[]>> move) {
        Projection group = environment.compiler(step.input().shape()).projection(step.keys());
        KStream<Key, Object[]> grouped = input.map((key, row) -> {
            Object[] carried = Arrays.copyOf(row, width + 1);
            carried[width] =
                    key == null ? null : ByteBuffer.wrap(ownKeys.serializer().serialize("", key));
            return KeyValue.pair(Key.of(group.apply(evaluation.start(row))), carried);
        });
        Serde<Object[]> rows =
                InternalSerdes.rows(Stream.concat(step.input().shape().types().stream(), Stream.of(SqlType.BYTES))
                        .toList());
        return (step.repartition() ? move.apply(grouped, Repartitioned.with(groups, rows)) : grouped).process(this);
    }

    @Override
    public Set<StoreBuilder<?>> stores() {
        return Set.of(environment.byteStore(step.name()));
    }

    @Override
    public Processor<Key, Object[], Key, Object[]> get() {
        return new ContextualProcessor<>() {
            @Override
            public void process(Record<Key, Object[]> record) {
                Object[] carried = record.value();
                Frames frames = new Frames(
                        context().getStateStore(step.name()),
                        groups.serializer().serialize("", record.key()),
                        step.frame(),
                        OverWindows.this::merge);
                long at = time.evaluate(evaluation.start(carried)) instanceof Long own ? own : record.timestamp();
                Optional<byte[]> state =
                        frames.add(state(i -> accumulators[i].add(accumulators[i].initial(), evaluation)), at);
                Object[] row = Arrays.copyOf(Arrays.copyOf(carried, width), width + accumulators.length);
                state.map(states::read)
                        .ifPresentOrElse(
                                merged -> IntStream.range(0, merged.length)
                                        .forEach(i ->
                                                row[width + i] = results.get(i).apply(merged[i])),
                                () -> environment
                                        .problems()
                                        .error(
                                                step.calls().get(0).brief(),
                                                "The row at " + at
                                                        + " is so late that a part of its RANGE is no longer kept"));
                Key key = carried[width] == null
                        ? null
                        : ownKeys.deserializer().deserialize("", Values.bytes(carried[width]));
                context().forward(new Record<>(key, row, record.timestamp(), record.headers()));
            }
        };
    }

    private byte[] merge(byte[] earlier, byte[] later) {
        Object[] first = states.read(earlier);
        Object[] second = states.read(later);
        return state(i -> accumulators[i].merge(first[i], second[i], evaluation));
    }

    private byte[] state(IntFunction<Object> part) {
        Object[] state = new Object[accumulators.length];
        Arrays.setAll(state, part);
        return states.write(state);
    }
}
