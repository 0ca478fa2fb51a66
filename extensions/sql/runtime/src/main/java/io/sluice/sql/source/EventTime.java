/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.source;

import io.sluice.sql.Name;
import io.sluice.sql.Spelling;
import io.sluice.sql.SqlException;
import io.sluice.sql.function.TimePattern;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * The column that gives a row its time, in place of the record's timestamp.
 *
 * @param pattern of {@code DateTimeFormatter}, for text
 */
public record EventTime(Name column, Optional<String> pattern) {
    /**
     * Converts the column's value to milliseconds. The function throws {@link RowException} for a missing or negative time.
     *
     * @throws SqlException if the column cannot give a time
     */
    public ToLongFunction<Object> converter(List<Field> columns) {
        int index = Field.indexOf(columns, column);
        if (index < 0) {
            throw new SqlException("TIMESTAMP names " + column + ", which is no column."
                    + Spelling.hint(
                            column.text(),
                            columns.stream().map(field -> field.name().text()).toList()));
        }
        ToLongFunction<Object> millis = converter(columns.get(index).type());
        return value -> {
            long time = value == null ? -1 : millis.applyAsLong(value);
            if (time < 0) {
                throw new RowException("The time in " + column + " is " + (value == null ? "null" : "before 1970"));
            }
            return time;
        };
    }

    private ToLongFunction<Object> converter(SqlType type) {
        if (type.is(Kind.STRING) && pattern.isPresent()) {
            TimePattern format = format(pattern.get());
            return value ->
                    format.parseTimestamp((String) value, ZoneOffset.UTC).toEpochMilli();
        } else if (type.is(Kind.BIGINT) && pattern.isEmpty()) {
            return value -> (long) value;
        } else if (type.is(Kind.TIMESTAMP) && pattern.isEmpty()) {
            return value -> ((Instant) value).toEpochMilli();
        }
        throw new SqlException(
                "The time in " + column + " must be a BIGINT, a TIMESTAMP, or a STRING with TIMESTAMP_FORMAT. It is "
                        + type + (pattern.isPresent() ? " with TIMESTAMP_FORMAT" : ""));
    }

    private static TimePattern format(String pattern) {
        try {
            return new TimePattern(pattern);
        } catch (RowException malformed) {
            throw new SqlException("TIMESTAMP_FORMAT is wrong: " + malformed.getMessage());
        }
    }
}
