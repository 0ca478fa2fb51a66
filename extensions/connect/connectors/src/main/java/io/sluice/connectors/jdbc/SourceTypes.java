/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.header.Header;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * What a record says about fields whose values do not show their types. Without a schema, the worker of the source
 * says it in headers with the name {@code sluice.TYPE.FIELD}.
 *
 * @param headers the names of the record's headers, in lower case
 * @param schema that of the record's value, or null
 */
record SourceTypes(Set<String> headers, Schema schema) {
    static SourceTypes of(SinkRecord record) {
        Set<String> headers = record.headers().isEmpty() ? Set.of() : new HashSet<>();
        for (Header header : record.headers()) {
            headers.add(header.key().toLowerCase(Locale.ROOT));
        }
        return new SourceTypes(headers, record.valueSchema());
    }

    /** Returns null if the record names none. */
    ChronoUnit unit(Column column) {
        if (has("millis", column)) {
            return ChronoUnit.MILLIS;
        } else if (has("micros", column)) {
            return ChronoUnit.MICROS;
        }
        return has("nanos", column) ? ChronoUnit.NANOS : null;
    }

    boolean isBytes(Column column) {
        return has("bytes", column);
    }

    /** For a row without an envelope. */
    boolean isJson(Column column) {
        Field field = schema != null && schema.type() == Schema.Type.STRUCT ? schema.field(column.name()) : null;
        if (field == null) {
            return has("json", column);
        }
        Schema item =
                field.schema().type() == Schema.Type.ARRAY ? field.schema().valueSchema() : field.schema();
        return "io.debezium.data.Json".equals(item.name());
    }

    private boolean has(String type, Column column) {
        return !headers.isEmpty()
                && headers.contains("sluice." + type + "." + column.name().toLowerCase(Locale.ROOT));
    }
}
