/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.function;

import io.sluice.sql.type.RowException;
import io.sluice.sql.type.Times;
import java.text.ParsePosition;
import java.text.SimpleDateFormat;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Calendar;
import java.util.Date;
import java.util.Locale;
import java.util.TimeZone;
import java.util.regex.Pattern;

/** The pattern of {@code PARSE_DATE}, which is that of {@link SimpleDateFormat} in ksqlDB, unlike all others. Threads may share it. */
final class DatePattern {
    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();
    private static final Pattern QUOTED_OR_WEEK_YEAR = Pattern.compile("'[^']*'|Y");

    private final SimpleDateFormat format;

    /** @throws RowException if the pattern is malformed */
    DatePattern(String pattern) {
        try {
            // whoever writes YYYY means the calendar's year
            format = new SimpleDateFormat(
                    QUOTED_OR_WEEK_YEAR
                            .matcher(pattern)
                            .replaceAll(part -> part.group().equals("Y") ? "y" : "$0"),
                    Locale.US);
            // The default calendar is Julian before 1582, and would move those dates.
            format.setCalendar(new Calendar.Builder()
                    .setCalendarType("iso8601")
                    .setLocale(Locale.US)
                    .setLenient(false)
                    .build());
        } catch (IllegalArgumentException malformed) {
            throw new RowException(RowException.quote(pattern) + " is no date pattern: " + malformed.getMessage());
        }
    }

    synchronized LocalDate parse(String text) {
        // a zone in the previous text would stay
        format.setTimeZone(TimeZone.getTimeZone(ZoneOffset.UTC));
        Date date = format.parse(text, new ParsePosition(0));
        if (date == null) {
            throw new RowException(
                    RowException.quote(text) + " does not match " + RowException.quote(format.toPattern()));
        }
        long millis = date.toInstant().toEpochMilli();
        if (millis % DAY_MILLIS != 0) {
            throw new RowException(
                    RowException.quote(text) + " has a time of day. Use PARSE_TIMESTAMP, and CAST its result");
        }
        return Times.dateOfDays(millis / DAY_MILLIS);
    }
}
