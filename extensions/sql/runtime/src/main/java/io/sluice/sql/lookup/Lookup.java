/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.lookup;

import io.sluice.sql.Limits;
import io.sluice.sql.Name;
import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.evaluation.Problems;
import io.sluice.sql.expression.ExpressionCompiler;
import io.sluice.sql.expression.Projection;
import io.sluice.sql.format.all.Formats;
import io.sluice.sql.plan.Output;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.plan.Purpose;
import io.sluice.sql.plan.Step;
import io.sluice.sql.source.Key;
import io.sluice.sql.source.SourceReader;
import io.sluice.sql.syntax.Expression;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.RowException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Turns the records of one stream or table into the rows of a lookup. The caller knows where they are kept. One thread uses it. */
public final class Lookup {
    private final Step.Scan scan;
    private final SourceReader reader;
    private final Evaluation evaluation;
    private final Predicate<Evaluation> test;
    private final Projection projection;

    /** @param plan for {@link Purpose#LOOKUP} */
    public Lookup(Plan plan, Formats formats, Limits limits, Problems problems) {
        scan = (Step.Scan) plan.root().all().get(0);
        Optional<Expression> condition =
                plan.root() instanceof Step.Filter filter ? Optional.of(filter.condition()) : Optional.empty();
        List<Field> columns = scan.shape().columns();
        Set<Name> read = plan.columnsRead();
        // as in a query, a record that does not fit all columns leaves the row of a table alone
        reader = new SourceReader(
                scan.source(),
                formats,
                i -> scan.source().isTable() || read.contains(columns.get(i).name()));
        ExpressionCompiler compiler = new ExpressionCompiler(columns, limits, warning -> {});
        evaluation = new Evaluation(limits, problems);
        test = condition.map(compiler::condition).orElse(row -> true);
        projection = compiler.projection(
                plan.outputs().stream().map(Output::expression).toList());
    }

    /** @param row empty if the record is deleted */
    public record Entry(Key key, Optional<Object[]> row) {}

    /** Empty if the record cannot be read, or has no key in a table. An earlier row of its key then stays. */
    public Optional<Entry> read(ConsumerRecord<byte[], byte[]> record) {
        try {
            Key key = reader.key(record.key());
            Object[] row = reader.value(record.value());
            if (key == null && scan.source().isTable()) {
                return Optional.empty();
            } else if (row == null) {
                return Optional.of(new Entry(key, Optional.empty()));
            }
            reader.complete(
                    row,
                    key,
                    reader.time(key, row, record.timestamp()),
                    record.partition(),
                    record.offset(),
                    record.headers());
            return Optional.of(new Entry(key, Optional.of(row)));
        } catch (RowException unreadable) {
            evaluation
                    .problems()
                    .error(
                            SourceReader.place(record.topic(), record.partition(), record.offset()),
                            unreadable.getMessage());
            return Optional.empty();
        }
    }

    /** The selected columns of a row that was read. Empty if it does not match. */
    public Optional<Object[]> select(Object[] row) {
        return test.test(evaluation.start(row)) ? Optional.of(projection.apply(evaluation)) : Optional.empty();
    }
}
