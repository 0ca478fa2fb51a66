/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import io.sluice.sql.Limits;
import io.sluice.sql.format.schema.Conversions;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.Times;
import io.sluice.sql.type.Values;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** The built-in messages that stand for one value. */
enum WellKnown {
    NONE,
    WRAPPER,
    TIMESTAMP,
    DATE,
    TIME,
    DECIMAL;

    /** Goes by the file, because a schema cannot replace a built-in one by declaring the same name. */
    static WellKnown of(Descriptor message) {
        return switch (message.getFile().getName()) {
            case "google/protobuf/wrappers.proto" -> WRAPPER;
            case "google/protobuf/timestamp.proto" -> TIMESTAMP;
            case "google/type/date.proto" -> DATE;
            case "google/type/timeofday.proto" -> TIME;
            case "confluent/type/decimal.proto", "confluent/types/decimal.proto" -> DECIMAL;
            default -> NONE;
        };
    }

    /** @param fields of the message, in the order of their declaration */
    Object toValue(List<Object> fields, Limits limits) {
        try {
            return switch (this) {
                case NONE -> fields;
                case WRAPPER -> fields.get(0);
                case TIMESTAMP ->
                    Instant.ofEpochMilli(Instant.ofEpochSecond((Long) fields.get(0), (Integer) fields.get(1))
                            .toEpochMilli());
                case DATE ->
                    Times.dateOfDays(
                            LocalDate.of((Integer) fields.get(0), (Integer) fields.get(1), (Integer) fields.get(2))
                                    .toEpochDay());
                case TIME ->
                    LocalTime.of((Integer) fields.get(0), (Integer) fields.get(1), (Integer) fields.get(2), (Integer)
                                    fields.get(3))
                            .truncatedTo(ChronoUnit.MILLIS);
                case DECIMAL -> Conversions.decimal(Values.bytes(fields.get(0)), (Integer) fields.get(2), limits);
            };
        } catch (DateTimeException | ArithmeticException outOfRange) {
            throw new RowException(fields + " is no " + this);
        }
    }

    List<Object> toFields(Object value) {
        return switch (this) {
            case NONE -> Values.list(value);
            case WRAPPER -> List.of(value);
            case TIMESTAMP -> {
                Instant instant = (Instant) value;
                yield List.of(instant.getEpochSecond(), instant.getNano());
            }
            case DATE -> {
                LocalDate date = (LocalDate) value;
                yield List.of(date.getYear(), date.getMonthValue(), date.getDayOfMonth());
            }
            case TIME -> {
                LocalTime time = (LocalTime) value;
                yield List.of(time.getHour(), time.getMinute(), time.getSecond(), time.getNano());
            }
            case DECIMAL -> {
                BigDecimal number = (BigDecimal) value;
                yield List.of(
                        ByteBuffer.wrap(number.unscaledValue().toByteArray()),
                        (long) number.precision(),
                        number.scale());
            }
        };
    }
}
