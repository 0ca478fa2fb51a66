/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.function;

import io.sluice.sql.type.RowException;
import io.sluice.sql.type.Times;
import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalField;
import java.time.temporal.TemporalQueries;
import java.time.temporal.WeekFields;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A pattern of {@link DateTimeFormatter} with English names, which it reads in any case. Threads may share it. */
public final class TimePattern {
    /** The formatter calls itself for each optional section inside another. */
    private static final int MAX_LENGTH = 1_000;

    private static final Map<String, String> ZONE_ABBREVIATIONS = Stream.of(
                    ZoneId.SHORT_IDS, Map.of("EDT", "-04:00", "CDT", "-05:00", "MDT", "-06:00", "PDT", "-07:00"))
            .flatMap(names -> names.entrySet().stream())
            .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

    private final String pattern;
    private final DateTimeFormatter formatter;

    /** @throws RowException if the pattern is malformed */
    public TimePattern(String pattern) {
        if (pattern.length() > MAX_LENGTH) {
            throw new RowException("A time pattern may have at most " + MAX_LENGTH + " characters");
        }
        this.pattern = pattern;
        try {
            formatter = new DateTimeFormatterBuilder()
                    .parseCaseInsensitive()
                    .appendPattern(pattern)
                    .toFormatter(Locale.US);
        } catch (IllegalArgumentException malformed) {
            throw new RowException(RowException.quote(pattern) + " is no time pattern: " + malformed.getMessage());
        }
    }

    static ZoneId zone(String name) {
        try {
            return ZoneId.of(name, ZONE_ABBREVIATIONS);
        } catch (DateTimeException unknown) {
            throw new RowException(
                    RowException.quote(name) + " is no time zone. Write it as in Europe/Paris or +02:00");
        }
    }

    String format(TemporalAccessor value) {
        try {
            return formatter.format(value);
        } catch (DateTimeException unfit) {
            throw new RowException(RowException.quote(pattern) + " does not fit " + value + ": " + unfit.getMessage());
        }
    }

    /**
     * Fields that the pattern lacks are those of 1970-01-01T00:00. A zone in the text wins over the given one.
     *
     * @throws RowException if the text does not match
     */
    public Instant parseTimestamp(String text, ZoneId zone) {
        return parse(text, fields -> {
            ZoneId written = Objects.requireNonNullElseGet(
                    fields.query(TemporalQueries.offset()),
                    () -> Objects.requireNonNullElse(fields.query(TemporalQueries.zoneId()), zone));
            Instant instant = fields.isSupported(ChronoField.INSTANT_SECONDS)
                    ? Instant.from(fields)
                    : ZonedDateTime.of(date(fields), time(fields), written).toInstant();
            return Instant.ofEpochMilli(instant.toEpochMilli());
        });
    }

    /** Ignores a time of day in the text. */
    LocalDate parseDay(String text) {
        return parse(text, TimePattern::date);
    }

    LocalTime parseTime(String text) {
        return parse(text, fields -> time(withoutDate(fields)));
    }

    private <T> T parse(String text, Function<TemporalAccessor, T> reader) {
        try {
            TemporalAccessor fields = formatter.parse(text);
            LocalDate date = fields.query(TemporalQueries.localDate());
            // The formatter takes February 30 for the last day of that month. Its strict style would refuse the usual
            // yyyy.
            if (date != null
                    && date.getDayOfMonth() == date.lengthOfMonth()
                    && get(formatter.parseUnresolved(text, new ParsePosition(0)), ChronoField.DAY_OF_MONTH, 0)
                            > date.lengthOfMonth()) {
                throw new DateTimeException("the month has no such day");
            }
            return reader.apply(fields);
        } catch (DateTimeException | ArithmeticException unfit) {
            throw new RowException(RowException.quote(text) + " does not match " + RowException.quote(pattern));
        }
    }

    private TemporalAccessor withoutDate(TemporalAccessor fields) {
        if (Arrays.stream(ChronoField.values())
                .filter(TemporalField::isDateBased)
                .anyMatch(fields::isSupported)) {
            throw new RowException(RowException.quote(pattern)
                    + " has fields that the result lacks. Use PARSE_TIMESTAMP, and CAST its result");
        }
        return fields;
    }

    private static LocalDate date(TemporalAccessor fields) {
        LocalDate date = fields.query(TemporalQueries.localDate());
        if (date == null) {
            // Whoever writes YYYY with a month means the year of the calendar.
            int year = get(
                    fields,
                    ChronoField.YEAR,
                    get(fields, WeekFields.of(Locale.US).weekBasedYear(), LocalDate.EPOCH.getYear()));
            date = fields.isSupported(ChronoField.DAY_OF_YEAR)
                    ? LocalDate.ofYearDay(year, fields.get(ChronoField.DAY_OF_YEAR))
                    : LocalDate.of(
                            year, get(fields, ChronoField.MONTH_OF_YEAR, 1), get(fields, ChronoField.DAY_OF_MONTH, 1));
        }
        return Times.dateOfDays(date.toEpochDay());
    }

    private static LocalTime time(TemporalAccessor fields) {
        LocalTime time = fields.query(TemporalQueries.localTime());
        if (time == null) {
            time = LocalTime.of(
                    get(fields, ChronoField.HOUR_OF_DAY, get(fields, ChronoField.HOUR_OF_AMPM, 0)),
                    get(fields, ChronoField.MINUTE_OF_HOUR, 0),
                    get(fields, ChronoField.SECOND_OF_MINUTE, 0),
                    get(fields, ChronoField.NANO_OF_SECOND, 0));
        }
        return time.truncatedTo(ChronoUnit.MILLIS);
    }

    private static int get(TemporalAccessor fields, TemporalField field, int standard) {
        return fields.isSupported(field) ? fields.get(field) : standard;
    }
}
