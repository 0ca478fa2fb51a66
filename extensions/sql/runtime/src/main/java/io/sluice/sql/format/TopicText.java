/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format;

import io.sluice.sql.type.Casts;
import io.sluice.sql.type.Decimals;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Times;
import io.sluice.sql.type.Values;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Base64;
import java.util.regex.Pattern;

/** A value that is not nested, as the text formats hold it: times are numbers, and bytes are base64. No value is null. */
public final class TopicText {
    private static final Pattern WHOLE_NUMBER = Pattern.compile("-?\\d+");

    private TopicText() {}

    public static String format(Object value, SqlType type) {
        return switch (type.kind()) {
            case DECIMAL ->
                ((BigDecimal) value)
                        .setScale(type.scale(), RoundingMode.HALF_UP)
                        .toPlainString();
            case DATE -> Long.toString(((LocalDate) value).toEpochDay());
            case TIME -> Integer.toString(Times.toMillis((LocalTime) value));
            case TIMESTAMP -> Long.toString(((Instant) value).toEpochMilli());
            default -> Values.text(value, type);
        };
    }

    /**
     * Also reads times as ISO text.
     *
     * @throws RowException if the text is no value of the type
     */
    public static Object parse(String text, SqlType type) {
        try {
            return switch (type.kind()) {
                case STRING -> text;
                case BOOLEAN -> Casts.parseBoolean(text.trim());
                case DOUBLE -> Casts.parseDouble(text.trim());
                case INTEGER -> Integer.valueOf(text.trim());
                case BIGINT -> Long.valueOf(text.trim());
                case DECIMAL -> Decimals.parse(text, type, RoundingMode.UNNECESSARY);
                case BYTES ->
                    ByteBuffer.wrap(
                            Base64.getDecoder().decode(text.replace("\r", "").replace("\n", "")));
                case DATE, TIME, TIMESTAMP ->
                    WHOLE_NUMBER.matcher(text).matches()
                            ? time(Long.parseLong(text), type)
                            : Casts.between(SqlType.STRING, type).apply(text);
                default -> throw new IllegalArgumentException();
            };
        } catch (IllegalArgumentException malformed) {
            throw new RowException(
                    RowException.quote(text) + " is no " + type + (type.is(Kind.BYTES) ? " in base64" : ""));
        }
    }

    /** @param number days for a {@code DATE}, and milliseconds for the others */
    public static Object time(long number, SqlType type) {
        return switch (type.kind()) {
            case DATE -> Times.dateOfDays(number);
            case TIME -> Times.timeOfMillis(number);
            default -> Instant.ofEpochMilli(number);
        };
    }
}
