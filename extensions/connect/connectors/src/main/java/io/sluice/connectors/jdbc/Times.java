/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import io.sluice.connectors.Json;
import io.sluice.connectors.Values;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.regex.Pattern;

/** Writes dates and times as both databases read them, in UTC. A number without a schema is Debezium's encoding. */
final class Times {
    static final long MILLIS_OF_YEAR_10000 = 253_402_300_800_000L;
    static final long MILLIS_OF_YEAR_2286 = 10_000_000_000_000L;

    private static final long MILLIS_OF_DAY = 86_400_000;
    private static final Pattern WITH_OFFSET =
            Pattern.compile("[+-]?\\d{4,}-\\d\\d-\\d\\dT[\\d:.]+(Z|[+-]\\d\\d:\\d\\d)");
    private static final Pattern ISO_DATE = Pattern.compile("[+-]?\\d{4,}-\\d\\d-\\d\\dZ?");

    private Times() {}

    static String date(Object value) {
        Object date = value;
        if (isWhole(value)) {
            date = Values.date(((Number) value).longValue());
        } else if (value instanceof String text && ISO_DATE.matcher(text).matches() && !text.startsWith("0000-00")) {
            date = Values.date(LocalDate.parse(text, DateTimeFormatter.ISO_DATE).toEpochDay());
        }
        return text(date);
    }

    /** Without a unit (null), a number is milliseconds below the limit, and else what stays below the year 10000. */
    static String timestamp(Object value, ChronoUnit unit, long millisBelow) {
        Object timestamp = value;
        if (isWhole(value) && unit != null) {
            timestamp = Values.timestamp(((Number) value).longValue(), unit);
        } else if (isWhole(value)) {
            long number = ((Number) value).longValue();
            double size = Math.abs((double) number);
            ChronoUnit fine = size < 1000.0 * MILLIS_OF_YEAR_10000 ? ChronoUnit.MICROS : ChronoUnit.NANOS;
            timestamp = Values.timestamp(number, size < (double) millisBelow ? ChronoUnit.MILLIS : fine);
        } else if (value instanceof String text && WITH_OFFSET.matcher(text).matches()) {
            Instant instant = OffsetDateTime.parse(text).toInstant();
            // Only the coarser unit tells whether this is Debezium's number for infinity.
            timestamp = Values.timestamp(instant.toEpochMilli(), ChronoUnit.MILLIS) instanceof String infinite
                    ? infinite
                    : instant;
        }
        return text(timestamp);
    }

    static String time(Object value, ChronoUnit unit, boolean mayBeMillis) {
        if (isWhole(value) && unit != null) {
            return Values.timeText(Duration.of(((Number) value).longValue(), unit));
        } else if (isWhole(value)) {
            long number = ((Number) value).longValue();
            boolean millis = mayBeMillis && number <= MILLIS_OF_DAY;
            return Values.timeText(Duration.of(number, millis ? ChronoUnit.MILLIS : ChronoUnit.MICROS));
        }
        // MySQL accepts no zone, and UTC is that of the session.
        return value instanceof String text && text.endsWith("Z")
                ? text.substring(0, text.length() - 1)
                : Json.text(value);
    }

    static String interval(Object value) {
        return Json.text(isWhole(value) ? Duration.of(((Number) value).longValue(), ChronoUnit.MICROS) : value);
    }

    private static boolean isWhole(Object value) {
        return value instanceof Long || value instanceof Integer;
    }

    private static String text(Object value) {
        if (value instanceof Instant instant) {
            LocalDateTime utc = LocalDateTime.ofInstant(instant, ZoneOffset.UTC);
            return text(utc.toLocalDate(), " " + utc.toLocalTime());
        }
        return value instanceof LocalDate date ? text(date, "") : Json.text(value);
    }

    /** PostgreSQL has no year 0, and no sign before a year. */
    private static String text(LocalDate date, String time) {
        String iso = date.toString();
        String year = Integer.toString(date.getYear() > 0 ? date.getYear() : 1 - date.getYear());
        return "0".repeat(Math.max(0, 4 - year.length()))
                + year
                + iso.substring(iso.length() - "-MM-DD".length())
                + time
                + (date.getYear() > 0 ? "" : " BC");
    }
}
