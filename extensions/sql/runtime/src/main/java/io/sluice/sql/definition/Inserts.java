/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.definition;

import io.sluice.sql.Limits;
import io.sluice.sql.Name;
import io.sluice.sql.Spelling;
import io.sluice.sql.SqlException;
import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.evaluation.Problems;
import io.sluice.sql.expression.ExpressionCompiler;
import io.sluice.sql.format.all.Formats;
import io.sluice.sql.source.Key;
import io.sluice.sql.source.PseudoColumn;
import io.sluice.sql.source.Source;
import io.sluice.sql.source.SourceWriter;
import io.sluice.sql.syntax.ColumnDefinition.Role;
import io.sluice.sql.syntax.Expression;
import io.sluice.sql.syntax.Node;
import io.sluice.sql.syntax.Statement;
import io.sluice.sql.type.Coercion;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Makes the records of {@code INSERT INTO ... VALUES}. One thread uses it. */
public final class Inserts {
    private static final Field ROWTIME = PseudoColumn.ROWTIME.field();

    private final Source target;
    private final Limits limits;
    private final Formats formats;
    private final SourceWriter writer;
    private final List<Field> columns = new ArrayList<>();

    /** Null until a row has a NULL. A column that a row leaves out may get its default, but a NULL may not. */
    private SourceWriter exactWriter;

    /** @throws SqlException if the stream or table takes no rows */
    public Inserts(Name name, Context context) {
        target = Definitions.writable(context.catalog().source(name));
        if (target.window().isPresent()) {
            throw new SqlException("The keys of " + name + " have windows, which VALUES cannot give");
        }
        limits = context.limits();
        formats = context.formats();
        writer = open(false);
        columns.addAll(target.fields(Role.KEY));
        columns.addAll(target.fields(Role.VALUE));
    }

    private SourceWriter open(boolean isExact) {
        return new SourceWriter(target, formats, (format, layout) -> format.inserter(layout, isExact), limits);
    }

    private SourceWriter writerFor(Map<Name, Object> values) {
        if (!hasNull(values)) {
            return writer;
        } else if (exactWriter == null) {
            exactWriter = open(true);
        }
        return exactWriter;
    }

    private static boolean hasNull(Object value) {
        return switch (value) {
            case null -> true;
            case List<?> parts -> parts.stream().anyMatch(Inserts::hasNull);
            case Map<?, ?> entries -> entries.values().stream().anyMatch(Inserts::hasNull);
            default -> false;
        };
    }

    /** All rows are checked before any is written. A record has no timestamp unless its row gives one. */
    public List<ProducerRecord<byte[], byte[]>> records(Statement.InsertValues statement) {
        List<Name> names = statement.columns().isEmpty()
                ? columns.stream().map(Field::name).toList()
                : statement.columns();
        if (Set.copyOf(names).size() < names.size()) {
            throw new SqlException("The list of columns has a name twice");
        }
        List<ProducerRecord<byte[], byte[]>> records = new ArrayList<>();
        for (List<Expression> row : statement.rows()) {
            if (row.size() != names.size()) {
                throw new SqlException(
                        "Expected " + names.size() + " values for " + names + ", but there are " + row.size());
            }
            Map<Name, Object> values = new HashMap<>();
            for (int i = 0; i < row.size(); i++) {
                values.put(names.get(i), value(row.get(i), column(names.get(i))));
            }
            records.add(record(values));
        }
        return records;
    }

    /** @throws SqlException unless a row can give this column */
    public Field column(Name name) {
        int index = Field.indexOf(columns, name);
        if (index < 0 && !name.equals(ROWTIME.name())) {
            throw new SqlException(target.name() + " has no column " + name + " that takes a value."
                    + Spelling.hint(
                            name.text(),
                            columns.stream().map(field -> field.name().text()).toList()));
        }
        return index < 0 ? ROWTIME : columns.get(index);
    }

    /** @param values in the types of their columns; the others are null */
    public ProducerRecord<byte[], byte[]> record(Map<Name, Object> values) {
        Object[] row = columns.stream().map(column -> values.get(column.name())).toArray();
        int keyCount = target.fields(Role.KEY).size();
        Key key = Key.of(Arrays.copyOf(row, keyCount));
        if (target.isTable() && key.hasNull()) {
            throw new SqlException(
                    "A row of the table " + target.name() + " needs a value for each column of its PRIMARY KEY");
        }
        Long time = (Long) values.get(ROWTIME.name());
        if (time != null && time < 0) {
            throw new SqlException("ROWTIME cannot be negative");
        }
        SourceWriter chosen = writerFor(values);
        try {
            return new ProducerRecord<>(
                    target.topic(),
                    null,
                    time,
                    chosen.key(key),
                    chosen.value(Arrays.copyOfRange(row, keyCount, row.length)));
        } catch (RowException unfit) {
            throw new SqlException(unfit.getMessage());
        }
    }

    private Object value(Expression expression, Field column) {
        ExpressionCompiler compiler = new ExpressionCompiler(List.of(), limits, warning -> {});
        SqlType type = compiler.compile(expression).type();
        if (!isAssignable(type, column.type())) {
            throw expression.mistake("The column " + column.name() + " is " + column.type() + ", but the value is "
                    + type + ". Use CAST");
        }
        Problems refuse = new Problems() {
            @Override
            public void error(String place, String reason) {
                throw expression.mistake(reason);
            }

            @Override
            public void overflow() {
                // An error follows.
            }
        };
        Expression cast = new Expression(new Node.Cast(column.type()), List.of(expression), expression.position());
        return compiler.column(cast).evaluator().evaluate(new Evaluation(limits, refuse).start(new Object[0]));
    }

    private static boolean isAssignable(SqlType from, SqlType to) {
        if (from.kind() != to.kind()) {
            return Coercion.widens(from, to)
                    || (from.kind().isNumber() && to.is(Kind.DECIMAL))
                    || (from.is(Kind.STRING) && to.kind().isTime());
        }
        return IntStream.range(0, to.arguments().size())
                        .allMatch(i -> isAssignable(
                                from.arguments().get(i), to.arguments().get(i)))
                && from.fields().stream().allMatch(field -> {
                    int index = Field.indexOf(to.fields(), field.name());
                    return index < 0
                            || isAssignable(field.type(), to.fields().get(index).type());
                });
    }
}
