/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.avro;

import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import org.apache.avro.Schema;

/** A logical type for dates or times: a number in Avro, and ISO 8601 text in JSON. */
record TimeType(Kind kind, long perSecond) {
    private static final long NANOS = 1_000_000_000;
    private static final long SECONDS_PER_DAY = 86_400;

    enum Kind {
        DATE,
        TIME,
        TIMESTAMP,
        LOCAL_TIMESTAMP
    }

    /** Null for other types. */
    static TimeType of(Schema type) {
        return switch (type.getLogicalType() == null
                ? ""
                : type.getLogicalType().getName()) {
            case "date" -> new TimeType(Kind.DATE, 1);
            case "time-millis" -> new TimeType(Kind.TIME, 1_000);
            case "time-micros" -> new TimeType(Kind.TIME, 1_000_000);
            case "timestamp-millis" -> new TimeType(Kind.TIMESTAMP, 1_000);
            case "timestamp-micros" -> new TimeType(Kind.TIMESTAMP, 1_000_000);
            case "timestamp-nanos" -> new TimeType(Kind.TIMESTAMP, NANOS);
            case "local-timestamp-millis" -> new TimeType(Kind.LOCAL_TIMESTAMP, 1_000);
            case "local-timestamp-micros" -> new TimeType(Kind.LOCAL_TIMESTAMP, 1_000_000);
            case "local-timestamp-nanos" -> new TimeType(Kind.LOCAL_TIMESTAMP, NANOS);
            default -> null;
        };
    }

    /** Databases have times outside a day. */
    boolean canFormat(long number) {
        return kind != Kind.TIME || (number >= 0 && number < SECONDS_PER_DAY * perSecond);
    }

    /** Writes what {@link Instant#toString} would, without the cost of a formatter. */
    String format(long number) {
        if (kind == Kind.DATE) {
            return LocalDate.ofEpochDay(number).toString();
        }
        int nanos = (int) (Math.floorMod(number, perSecond) * (NANOS / perSecond));
        LocalDateTime at = LocalDateTime.ofEpochSecond(Math.floorDiv(number, perSecond), nanos, ZoneOffset.UTC);
        StringBuilder text = new StringBuilder(32);
        if (kind != Kind.TIME) {
            text.append(at.toLocalDate()).append('T');
        }
        twoDigits(text, at.getHour()).append(':');
        twoDigits(text, at.getMinute()).append(':');
        twoDigits(text, at.getSecond()).append(nanos == 0 ? "" : ".");
        for (int rest = nanos; rest > 0; rest = rest % 1_000_000 * 1_000) {
            twoDigits(text, rest / 10_000_000).append((char) ('0' + rest / 1_000_000 % 10));
        }
        return (kind == Kind.TIMESTAMP ? text.append('Z') : text).toString();
    }

    private static StringBuilder twoDigits(StringBuilder text, int number) {
        return text.append((char) ('0' + number / 10)).append((char) ('0' + number % 10));
    }

    /** Cuts off what is finer than the type. */
    long parse(String text) {
        return switch (kind) {
            case DATE -> LocalDate.parse(text).toEpochDay();
            case TIME -> LocalTime.parse(text).toNanoOfDay() / (NANOS / perSecond);
            case TIMESTAMP -> number(OffsetDateTime.parse(text).toInstant());
            case LOCAL_TIMESTAMP -> number(LocalDateTime.parse(text).toInstant(ZoneOffset.UTC));
        };
    }

    private long number(Instant at) {
        return BigInteger.valueOf(at.getEpochSecond())
                .multiply(BigInteger.valueOf(perSecond))
                .add(BigInteger.valueOf(at.getNano() / (NANOS / perSecond)))
                .longValueExact();
    }
}
