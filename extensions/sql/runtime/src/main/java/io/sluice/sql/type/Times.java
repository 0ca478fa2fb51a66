/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.type;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Dates and times as ISO text, which may be partial: {@code 2018} is the first moment of that year in UTC. */
public final class Times {
    private static final Pattern TIMESTAMP = Pattern.compile("(\\d{4})(?:-(\\d\\d)(?:-(\\d\\d))?)?"
            + "(?:[T ](?:(\\d\\d)(?::(\\d\\d)(?::(\\d\\d)(?:\\.(\\d{0,9}))?)?)?)?(Z|[+-]\\d\\d(?::?\\d\\d)?)?)?");
    private static final DateTimeFormatter TIMESTAMP_TEXT = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSS", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private Times() {}

    public static Instant parseTimestamp(String text) {
        Matcher parts = TIMESTAMP.matcher(text.trim());
        try {
            if (parts.matches()) {
                int millis = parts.group(7) == null ? 0 : Integer.parseInt((parts.group(7) + "000").substring(0, 3));
                // ISO 8601 also calls the end of a day 24:00
                int hour = part(parts, 4, 0);
                boolean isEnd = hour == 24 && part(parts, 5, 0) + part(parts, 6, 0) + millis == 0;
                return LocalDate.of(part(parts, 1, 0), part(parts, 2, 1), part(parts, 3, 1))
                        .plusDays(isEnd ? 1 : 0)
                        .atTime(isEnd ? 0 : hour, part(parts, 5, 0), part(parts, 6, 0), millis * 1_000_000)
                        .toInstant(parts.group(8) == null ? ZoneOffset.UTC : ZoneOffset.of(parts.group(8)));
            }
        } catch (DateTimeException outOfRange) {
            throw new RowException(RowException.quote(text) + " is no TIMESTAMP: " + outOfRange.getMessage());
        }
        throw new RowException(RowException.quote(text) + " is no TIMESTAMP. Write it as in 2024-03-31T18:30:00.000");
    }

    private static int part(Matcher parts, int group, int standard) {
        return parts.group(group) == null ? standard : Integer.parseInt(parts.group(group));
    }

    public static LocalDate parseDate(String text) {
        String date = text.trim();
        try {
            return dateOfDays(
                    LocalDate.parse(date.length() == 4 ? date + "-01-01" : date.length() == 7 ? date + "-01" : date)
                            .toEpochDay());
        } catch (DateTimeException malformed) {
            throw new RowException(RowException.quote(text) + " is no DATE. Write it as in 2024-03-31");
        }
    }

    public static LocalTime parseTime(String text) {
        try {
            return LocalTime.parse(text.trim()).truncatedTo(ChronoUnit.MILLIS);
        } catch (DateTimeException malformed) {
            throw new RowException(RowException.quote(text) + " is no TIME. Write it as in 18:30:00");
        }
    }

    public static String format(Instant timestamp) {
        return TIMESTAMP_TEXT.format(timestamp);
    }

    /** Milliseconds since midnight, which is how topics hold a {@code TIME}. */
    public static int toMillis(LocalTime time) {
        return (int) (time.toNanoOfDay() / 1_000_000);
    }

    public static LocalTime timeOfMillis(long millis) {
        if (millis < 0 || millis >= 86_400_000) {
            throw new RowException(millis + " is no TIME: it must be the milliseconds since midnight");
        }
        return LocalTime.ofNanoOfDay(millis * 1_000_000);
    }

    public static LocalDate dateOfDays(long days) {
        if (days != (int) days) {
            throw new RowException(days + " is no DATE: it must be the days since 1970");
        }
        return LocalDate.ofEpochDay(days);
    }
}
