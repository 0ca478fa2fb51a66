/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import io.sluice.sql.evaluation.Drop;
import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.expression.ExpressionCompiler;
import io.sluice.sql.expression.Projection;
import io.sluice.sql.format.RowFormat;
import io.sluice.sql.input.Input;
import io.sluice.sql.plan.Output;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.plan.Shape;
import io.sluice.sql.plan.Topics;
import io.sluice.sql.source.Key;
import io.sluice.sql.source.Source;
import io.sluice.sql.source.SourceWriter;
import io.sluice.sql.source.Windowing;
import io.sluice.sql.syntax.Expression;
import io.sluice.sql.syntax.Node;
import io.sluice.sql.type.RowException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;

/** Builds the topology of a query. Each run needs a new one. */
public final class Topologies {
    private Topologies() {}

    public static Topology persistent(Plan plan, Source sink, Input input, Environment environment) {
        return persistent(new MergedSteps(plan, input, environment, sink.key().holdsNull()), sink);
    }

    /** @param internal the topics that the query has, by their names without its prefix */
    public static Topology partitioned(Plan plan, Source sink, Topics internal, Environment environment) {
        return persistent(new PartitionedSteps(plan, internal, environment), sink);
    }

    private static Topology persistent(Steps steps, Source sink) {
        Plan plan = steps.plan;
        Environment environment = steps.environment;
        SourceWriter writer = new SourceWriter(sink, environment.formats(), RowFormat::writer, environment.limits());
        Projection values = projection(plan, output -> output.keyPart().isEmpty(), environment);
        Evaluation evaluation = environment.evaluation();
        return build(steps, sink.topic(), sink.window(), record -> {
            Object[] row = record.value() == null ? null : values.apply(evaluation.start(record.value()));
            return new Record<>(
                    writer.key(record.key()),
                    writer.value(row),
                    writer.time(record.key(), row, record.timestamp()),
                    record.headers());
        });
    }

    /** @param encoder gives the value of a record in the topic; it may throw {@link RowException} */
    public static Topology live(
            Plan plan, String topic, Function<LiveRow, byte[]> encoder, Input input, Environment environment) {
        Shape shape = plan.root().shape();
        Serializer<Key> keys = InternalSerdes.keys(shape).serializer();
        Projection values = projection(plan, output -> true, environment);
        Evaluation evaluation = environment.evaluation();
        return build(new MergedSteps(plan, input, environment, true), topic, Optional.empty(), record -> {
            boolean deleted = record.value() == null;
            if (deleted && !shape.isTable()) {
                return null;
            }
            Object[] row = deleted ? keyOnly(plan, record.key()) : values.apply(evaluation.start(record.value()));
            byte[] key = shape.isTable() ? keys.serialize(topic, record.key()) : null;
            return new Record<>(key, encoder.apply(new LiveRow(key, row, deleted)), record.timestamp());
        });
    }

    private static Object[] keyOnly(Plan plan, Key key) {
        return plan.outputs().stream()
                .map(output ->
                        output.keyPart().isPresent() ? key.part(output.keyPart().getAsInt()) : null)
                .toArray();
    }

    private static Projection projection(Plan plan, Predicate<Output> wanted, Environment environment) {
        ExpressionCompiler compiler = environment.compiler(plan.root().shape());
        return compiler.projection(plan.outputs().stream()
                .filter(wanted)
                .map(output -> typed(output, compiler))
                .toList());
    }

    /** A stored plan keeps the type of a column, also if its expression has a wider one by now. */
    private static Expression typed(Output output, ExpressionCompiler compiler) {
        Expression expression = output.expression();
        return compiler.compile(expression).type().equals(output.field().type())
                ? expression
                : new Expression(new Node.Cast(output.field().type()), List.of(expression), expression.position());
    }

    /** @param encode returns null to write nothing */
    private static Topology build(
            Steps steps,
            String topic,
            Optional<Windowing> window,
            Function<Record<Key, Object[]>, Record<byte[], byte[]>> encode) {
        steps.build(steps.plan.root()).stream()
                .process(() -> new ContextualProcessor<Key, Object[], byte[], byte[]>() {
                    @Override
                    public void process(Record<Key, Object[]> record) {
                        Record<byte[], byte[]> encoded;
                        try {
                            encoded = encode.apply(record);
                        } catch (RowException unfit) {
                            steps.environment
                                    .problems()
                                    .dropped(Drop.UNWRITABLE, 1, "a row for " + topic, unfit.getMessage());
                            return;
                        }
                        if (encoded != null) {
                            context().forward(encoded);
                        }
                    }
                })
                .to(
                        topic,
                        Produced.with(
                                Serdes.ByteArray(),
                                Serdes.ByteArray(),
                                (name, key, value, partitions) -> Partitioners.partition(key, window, partitions)));
        return steps.builder.build();
    }
}
