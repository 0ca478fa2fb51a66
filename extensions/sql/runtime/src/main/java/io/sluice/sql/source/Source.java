/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.source;

import io.sluice.sql.Name;
import io.sluice.sql.Spelling;
import io.sluice.sql.SqlException;
import io.sluice.sql.format.Encoding;
import io.sluice.sql.format.Layout;
import io.sluice.sql.syntax.ColumnDefinition;
import io.sluice.sql.syntax.ColumnDefinition.Role;
import io.sluice.sql.type.Field;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A stream or a table.
 *
 * @param readOnly whether it was created as a {@code SOURCE}
 * @param columns the key columns first
 * @param asWritten whether records spell their fields as the definition did
 */
public record Source(
        Name name,
        boolean isTable,
        boolean readOnly,
        String topic,
        List<ColumnDefinition> columns,
        Encoding key,
        Encoding value,
        Optional<Windowing> window,
        Optional<EventTime> eventTime,
        boolean asWritten) {

    public static SqlException unknown(Name name, Collection<Name> known) {
        return new SqlException("There is no stream or table " + name + "."
                + Spelling.hint(name.text(), known.stream().map(Name::text).toList()));
    }

    /** The word for messages. */
    public String kind() {
        return isTable ? "table" : "stream";
    }

    public List<Field> fields() {
        return columns.stream().map(ColumnDefinition::field).toList();
    }

    public List<Field> fields(Role role) {
        return columns.stream()
                .filter(column -> column.role() == role)
                .map(ColumnDefinition::field)
                .toList();
    }

    /** Whether the bare {@code null} of JSON is the key of a row, as that of a group. */
    boolean hasNullKey() {
        return isTable && key.bare() && key.holdsNull();
    }

    public Layout keyLayout() {
        return layout(true, key, Role.KEY);
    }

    public Layout valueLayout() {
        return layout(false, value, Role.VALUE);
    }

    private Layout layout(boolean isKey, Encoding encoding, Role role) {
        return new Layout(
                name.text(),
                topic,
                isKey,
                encoding,
                fields(role).stream()
                        .map(field -> asWritten ? field.asWritten() : field)
                        .toList());
    }

    /** The columns of a row as it is read. Stores hold such rows, so a column that is added comes last. */
    public List<Field> row() {
        return Stream.of(
                        Arrays.stream(PseudoColumn.values())
                                .filter(column -> window.isPresent() || !column.isWindowBound())
                                .map(column -> unlessHidden(column.field()))
                                .toList(),
                        fields(Role.KEY),
                        fields(Role.HEADERS),
                        fields(Role.VALUE))
                .flatMap(List::stream)
                .toList();
    }

    /** After {@code PARTITION BY ROWTIME}, the key has that name. */
    private Field unlessHidden(Field pseudo) {
        return Field.indexOf(fields(), pseudo.name()) < 0 ? pseudo : Field.of("hidden " + pseudo.name(), pseudo.type());
    }

    public Source withColumns(List<ColumnDefinition> others) {
        return new Source(name, isTable, readOnly, topic, others, key, value, window, eventTime, asWritten);
    }

    public Source withEventTime(Optional<EventTime> other) {
        return new Source(name, isTable, readOnly, topic, columns, key, value, window, other, asWritten);
    }
}
