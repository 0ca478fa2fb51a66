/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.function;

import static io.sluice.sql.function.Implementation.nullable;
import static io.sluice.sql.function.Implementation.strict;
import static io.sluice.sql.function.Implementation.unary;
import static java.time.ZoneOffset.UTC;

import io.sluice.sql.type.RowException;
import io.sluice.sql.type.Times;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/** Functions on dates, times and timestamps. */
final class TimeFunctions {
    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

    @FunctionalInterface
    private interface Conversion {
        Object apply(Object value, TimePattern pattern, ZoneId zone);
    }

    private TimeFunctions() {}

    static Group group(Clock clock) {
        Group group = new Group("Time");
        epoch(group, clock);
        patterns(group);
        olderPatterns(group);
        shifts(group, "DATE", ". The result is the day of the time that this gives.", (date, millis) -> {
            long days = ((LocalDate) date).toEpochDay() + Math.floorDiv(millis, DAY_MILLIS);
            return Times.dateOfDays(days);
        });
        shifts(
                group,
                "TIME",
                ". The result wraps around at midnight.",
                (time, millis) -> ((LocalTime) time).plus(millis, ChronoUnit.MILLIS));
        shifts(
                group,
                "TIMESTAMP",
                ". A day has 24 hours.",
                (timestamp, millis) ->
                        Instant.ofEpochMilli(Math.addExact(((Instant) timestamp).toEpochMilli(), millis)));
        group.define(
                        "CONVERT_TZ",
                        "Takes a timestamp as the local time of one zone, and returns the local time of another. A"
                                + " zone is a name such as `Europe/Paris`, `UTC` or `PST`, or an offset such as"
                                + " `+02:00`.")
                .overload(
                        "(timestamp TIMESTAMP, from STRING, to STRING) -> TIMESTAMP",
                        call -> call.parse(1, TimePattern::zone)
                                .parse(2, TimePattern::zone)
                                .strict((e, v) -> LocalDateTime.ofInstant((Instant) v[0], UTC)
                                        .atZone((ZoneId) v[1])
                                        .withZoneSameInstant((ZoneId) v[2])
                                        .toLocalDateTime()
                                        .toInstant(UTC)));
        return group;
    }

    private static void epoch(Group group, Clock clock) {
        group.define("FROM_DAYS", "Converts days since 1970 to a date.")
                .overload("(days INTEGER) -> DATE", unary(Integer.class, days -> LocalDate.ofEpochDay(days)));
        group.define("FROM_UNIXTIME", "Converts milliseconds since 1970 to a timestamp.")
                .overload("(milliseconds BIGINT) -> TIMESTAMP", unary(Long.class, Instant::ofEpochMilli));
        group.define("UNIX_DATE", "Returns the days since 1970 of a date, or of today in UTC.")
                .overload("() -> INTEGER", nullable((e, none) ->
                        (int) LocalDate.now(clock).toEpochDay()))
                .overload("(date DATE) -> INTEGER", unary(LocalDate.class, date -> (int) date.toEpochDay()));
        group.define("UNIX_TIMESTAMP", "Returns the milliseconds since 1970 of a timestamp, or of the node's clock.")
                .overload("() -> BIGINT", nullable((e, none) -> clock.millis()))
                .overload("(timestamp TIMESTAMP) -> BIGINT", unary(Instant.class, Instant::toEpochMilli));
    }

    private static void patterns(Group group) {
        group.define("FORMAT_DATE", "Writes a date with a pattern such as `yyyy-MM-dd`.")
                .overload(
                        "(date DATE, pattern STRING) -> STRING",
                        convert((date, pattern, zone) -> pattern.format((LocalDate) date)));
        group.define("FORMAT_TIME", "Writes a time with a pattern such as `HH:mm:ss`.")
                .overload(
                        "(time TIME, pattern STRING) -> STRING",
                        convert((time, pattern, zone) -> pattern.format((LocalTime) time)));
        group.define(
                        "FORMAT_TIMESTAMP",
                        "Writes the local time of a zone with a pattern such as `yyyy-MM-dd HH:mm:ss.SSS`. Such"
                                + " patterns are those of Java's `DateTimeFormatter`, with English names.")
                .overload(
                        "(timestamp TIMESTAMP, pattern STRING, [zone STRING = 'GMT']) -> STRING",
                        convert((timestamp, pattern, zone) -> pattern.format(((Instant) timestamp).atZone(zone))));
        group.define(
                        "PARSE_DATE",
                        "Reads a date with a pattern of Java's `SimpleDateFormat`. It ignores text after the date."
                                + " A time other than midnight is an error.")
                .overload(
                        "(text STRING, pattern STRING) -> DATE",
                        call -> call.parse(1, DatePattern::new)
                                .strict((e, v) -> ((DatePattern) v[1]).parse((String) v[0])));
        group.define("PARSE_TIME", "Reads a time as `PARSE_TIMESTAMP` does. The pattern must not have a date.")
                .overload(
                        "(text STRING, pattern STRING) -> TIME",
                        convert((text, pattern, zone) -> pattern.parseTime((String) text)));
        group.define(
                        "PARSE_TIMESTAMP",
                        "Reads a timestamp with a pattern, in upper or lower case. Missing fields are those of"
                                + " 1970-01-01 00:00. A zone in the text wins over `zone`.")
                .overload(
                        "(text STRING, pattern STRING, [zone STRING = 'UTC']) -> TIMESTAMP",
                        convert((text, pattern, zone) -> pattern.parseTimestamp((String) text, zone)));
    }

    private static void olderPatterns(Group group) {
        group.define("DATETOSTRING", "Writes days since 1970 as `FORMAT_DATE` writes a date.")
                .overload(
                        "(days INTEGER, pattern STRING) -> STRING",
                        convert((days, pattern, zone) -> pattern.format(LocalDate.ofEpochDay((int) days))));
        group.define("STRINGTODATE", "Reads a date with a pattern, and returns the days since 1970.")
                .overload("(text STRING, pattern STRING) -> INTEGER", convert((text, pattern, zone) ->
                        (int) pattern.parseDay((String) text).toEpochDay()));
        group.define("TIMESTAMPTOSTRING", "Writes milliseconds since 1970 as `FORMAT_TIMESTAMP` writes a timestamp.")
                .overload(
                        "(milliseconds BIGINT, pattern STRING, [zone STRING = 'UTC']) -> STRING",
                        convert((millis, pattern, zone) -> pattern.format(
                                Instant.ofEpochMilli((long) millis).atZone(zone))));
        group.define(
                        "STRINGTOTIMESTAMP",
                        "Reads a timestamp as `PARSE_TIMESTAMP` does, and returns the milliseconds since 1970.")
                .overload(
                        "(text STRING, pattern STRING, [zone STRING = 'UTC']) -> BIGINT",
                        convert((text, pattern, zone) ->
                                pattern.parseTimestamp((String) text, zone).toEpochMilli()));
    }

    /** For the arguments value, pattern and perhaps zone. */
    private static Implementation convert(Conversion conversion) {
        return call -> {
            boolean zoned = call.operands().size() > 2;
            return (zoned ? call.parse(2, TimePattern::zone) : call)
                    .parse(1, TimePattern::new)
                    .strict((e, v) -> conversion.apply(v[0], (TimePattern) v[1], zoned ? (ZoneId) v[2] : UTC));
        };
    }

    private static void shifts(Group group, String type, String note, BiFunction<Object, Long, Object> plusMillis) {
        String noun = type.toLowerCase(Locale.ROOT);
        String signature = "(unit TIME_UNIT, amount BIGINT, " + noun + " " + type + ") -> " + type;
        group.define(type + "ADD", "Adds an amount of time to a " + noun + note)
                .overload(signature, shift(1, plusMillis));
        group.define(type + "SUB", "Subtracts an amount of time from a " + noun + note)
                .overload(signature, shift(-1, plusMillis));
    }

    private static Implementation shift(int sign, BiFunction<Object, Long, Object> plusMillis) {
        return strict((evaluation, v) -> {
            try {
                Duration amount = Duration.of((long) v[1], ((TimeUnit) v[0]).toChronoUnit());
                return plusMillis.apply(v[2], Math.multiplyExact(amount.toMillis(), sign));
            } catch (ArithmeticException overflow) {
                throw new RowException("The result is out of range after " + v[1] + " " + v[0]);
            }
        });
    }
}
