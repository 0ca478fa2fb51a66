/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.definition;

import io.sluice.sql.Limits;
import io.sluice.sql.Name;
import io.sluice.sql.Settings;
import io.sluice.sql.SqlException;
import io.sluice.sql.format.Encoding;
import io.sluice.sql.format.Format;
import io.sluice.sql.format.Layout;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.plan.Shape;
import io.sluice.sql.plan.Step;
import io.sluice.sql.source.PseudoColumn;
import io.sluice.sql.source.Source;
import io.sluice.sql.syntax.ColumnDefinition;
import io.sluice.sql.syntax.ColumnDefinition.Role;
import io.sluice.sql.syntax.Statement;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.SqlType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Makes a checked stream or table of a {@code CREATE}. */
record SourceBuilder(Context context, Statement.Target target, With with) {
    private static final SqlType HEADERS =
            SqlType.array(SqlType.struct(List.of(Field.of("KEY", SqlType.STRING), Field.of("VALUE", SqlType.BYTES))));

    /** Columns that are missing come from the registry. */
    Source declared(List<ColumnDefinition> given, boolean readOnly) {
        String topic = with.text("KAFKA_TOPIC")
                .orElseThrow(() -> new SqlException("WITH needs a KAFKA_TOPIC, which names the topic"));
        Encodings encodings = new Encodings(with, context.settings(), Optional.empty());
        List<ColumnDefinition> columns = new ArrayList<>(given);
        if (count(given, Role.KEY) == 0) {
            infer(topic, true, encodings.key(1)).forEach(field -> columns.add(ColumnDefinition.key(field)));
        }
        if (count(given, Role.VALUE) == 0) {
            infer(topic, false, encodings.value(1)).forEach(field -> columns.add(ColumnDefinition.value(field)));
        }
        columns.sort(Comparator.comparing(column -> column.role() != Role.KEY));
        columns.forEach(column -> requireOwnName(column.field()));
        Encoding value = encodings.value(count(columns, Role.VALUE));
        if (count(columns, Role.VALUE) == 0
                && (columns.isEmpty() || value.format().hasSchemas())) {
            throw new SqlException(
                    value.format().hasSchemas()
                            ? "The subject " + topic + "-value has no schema. Register one, or list the columns"
                            : "List the columns in brackets, because the format " + value.format()
                                    + " has no schema to take them from");
        }
        return check(
                new Source(
                        target.name(),
                        target.isTable(),
                        readOnly,
                        topic,
                        columns,
                        encodings.key(count(columns, Role.KEY)),
                        value,
                        with.window(),
                        with.eventTime(),
                        context.asWritten()),
                context);
    }

    private List<Field> infer(String topic, boolean isKey, Encoding encoding) {
        return context.formats()
                .of(encoding.format())
                .infer(new Layout(target.name().text(), topic, isKey, encoding, List.of()))
                .orElse(List.of());
    }

    Source sink(Plan plan, Optional<Source> replaced) {
        Shape shape = plan.root().shape();
        if (shape.isTable() != target.isTable()) {
            throw new SqlException(
                    "The query gives a " + (shape.isTable() ? "table. Use CREATE TABLE" : "stream. Use CREATE STREAM"));
        }
        List<ColumnDefinition> columns = plan.outputs().stream()
                .map(output -> output.keyPart().isPresent()
                        ? ColumnDefinition.key(output.field())
                        : ColumnDefinition.value(output.field()))
                .toList();
        String topic = with.text("KAFKA_TOPIC")
                .or(() -> replaced.map(Source::topic))
                .orElseGet(() ->
                        context.settings().get(Settings.Setting.TOPIC_PREFIX).orElse("")
                                + (context.asWritten()
                                        ? target.name().spelling()
                                        : target.name().text()));
        Encodings encodings = new Encodings(
                with, context.settings(), Optional.of(plan.sources().get(0)));
        Encoding key = encodings.key(shape.key().size());
        if (shape.key().isEmpty() && plan.root().all().stream().anyMatch(step -> step instanceof Step.Rekey)) {
            if (with.text("KEY_FORMAT").isPresent() && key.format() != Format.NONE) {
                throw new SqlException("PARTITION BY NULL removes the key, so KEY_FORMAT can only be NONE");
            }
            key = new Encoding(Format.NONE, false, Map.of());
        }
        return check(
                new Source(
                        target.name(),
                        target.isTable(),
                        false,
                        topic,
                        columns,
                        key,
                        encodings.value(count(columns, Role.VALUE)),
                        shape.window(),
                        with.eventTime(),
                        context.asWritten()),
                context);
    }

    private static int count(List<ColumnDefinition> columns, Role role) {
        return (int) columns.stream().filter(column -> column.role() == role).count();
    }

    static void requireOwnName(Field column) {
        if (PseudoColumn.named(column.name()).isPresent()) {
            throw new SqlException(
                    "Every stream and table has its own " + column.name() + ". Give this column another name");
        }
    }

    static Source check(Source source, Context context) {
        context.limits().require(Limits.Limit.COLUMNS, source.columns().size(), "The number of columns");
        Set<Name> names = new HashSet<>();
        for (ColumnDefinition column : source.columns()) {
            Name name = column.field().name();
            if (!names.add(name)) {
                throw new SqlException("Two columns are called " + name);
            }
            checkType(column);
        }
        if (source.fields(Role.KEY).isEmpty()
                && (source.isTable() || source.window().isPresent())) {
            throw new SqlException(
                    source.isTable()
                            ? "A table needs a PRIMARY KEY"
                            : "Windows are part of the key, so the stream needs a KEY");
        }
        for (Layout layout : List.of(source.keyLayout(), source.valueLayout())) {
            context.formats().of(layout.encoding().format()).check(layout);
        }
        source.eventTime()
                .ifPresent(time -> time.converter(source.columns().stream()
                        .filter(column -> column.role() != Role.HEADERS)
                        .map(ColumnDefinition::field)
                        .toList()));
        return source;
    }

    private static void checkType(ColumnDefinition column) {
        SqlType type = column.field().type();
        SqlType header = column.header().isPresent() ? SqlType.BYTES : HEADERS;
        if (column.role() == Role.KEY && type.contains(part -> part.is(Kind.MAP))) {
            throw new SqlException(
                    "The key " + column.field().name() + " cannot be or contain a MAP, whose entries have no order");
        } else if (column.role() == Role.HEADERS && !type.equals(header)) {
            throw new SqlException(
                    "The column " + column.field().name() + " holds headers, so its type must be " + header);
        }
    }
}
