/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas;

import java.util.Optional;

/** The names by which Connect and Debezium give a number its unit, in Avro's {@code connect.name} and JSON Schema's {@code title}. */
public final class ConnectTypes {
    public static final String DECIMAL = "org.apache.kafka.connect.data.Decimal";

    private ConnectTypes() {}

    /** What the number counts, named like a logical type of Avro. */
    public static Optional<String> unit(String name) {
        return Optional.ofNullable(
                switch (name) {
                    case "org.apache.kafka.connect.data.Date", "io.debezium.time.Date" -> "date";
                    case "org.apache.kafka.connect.data.Time", "io.debezium.time.Time" -> "time-millis";
                    case "io.debezium.time.MicroTime" -> "time-micros";
                    case "io.debezium.time.NanoTime" -> "time-nanos";
                    case "org.apache.kafka.connect.data.Timestamp", "io.debezium.time.Timestamp" -> "timestamp-millis";
                    case "io.debezium.time.MicroTimestamp" -> "timestamp-micros";
                    case "io.debezium.time.NanoTimestamp" -> "timestamp-nanos";
                    case "io.debezium.time.MicroDuration" -> "duration-micros";
                    case "io.debezium.time.NanoDuration" -> "duration-nanos";
                    case "io.debezium.time.Year" -> "year";
                    case null, default -> null;
                });
    }
}
