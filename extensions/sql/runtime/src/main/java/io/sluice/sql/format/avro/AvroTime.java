/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.avro;

import io.sluice.sql.type.SqlType;
import java.util.Objects;
import org.apache.avro.Schema;

/**
 * What an {@code int} or {@code long} means as a time.
 *
 * @param factor how many of its units make one of the type, which counts days or milliseconds
 */
record AvroTime(SqlType type, long factor) {
    /** Debezium names its units only in a property. A number without a unit has that of its column. */
    static AvroTime of(Schema schema, SqlType column) {
        String name = schema.getLogicalType() == null
                ? Objects.requireNonNullElse(schema.getProp("connect.name"), "")
                : schema.getLogicalType().getName();
        return switch (name) {
            case "date", "io.debezium.time.Date" -> new AvroTime(SqlType.DATE, 1);
            case "time-millis", "io.debezium.time.Time" -> new AvroTime(SqlType.TIME, 1);
            case "time-micros", "io.debezium.time.MicroTime" -> new AvroTime(SqlType.TIME, 1_000);
            case "io.debezium.time.NanoTime" -> new AvroTime(SqlType.TIME, 1_000_000);
            case "timestamp-millis", "local-timestamp-millis", "io.debezium.time.Timestamp" ->
                new AvroTime(SqlType.TIMESTAMP, 1);
            case "timestamp-micros", "local-timestamp-micros", "io.debezium.time.MicroTimestamp" ->
                new AvroTime(SqlType.TIMESTAMP, 1_000);
            case "timestamp-nanos", "local-timestamp-nanos", "io.debezium.time.NanoTimestamp" ->
                new AvroTime(SqlType.TIMESTAMP, 1_000_000);
            default -> new AvroTime(column, 1);
        };
    }
}
