/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/** The built-in messages that JSON shows as something simpler than an object of their fields. */
enum WellKnownType {
    NONE("an object"),
    /** Stands for its only field. */
    WRAPPER("a value"),
    VALUE("a value"),
    /** This and the next have their simpler form only when they are written. */
    ANY("an object"),
    FIELD_MASK("a list of paths like \"name,unitPrice\""),
    TIMESTAMP("a time like 2030-01-31T12:00:00Z"),
    DURATION("a duration like PT1.5S"),
    DATE("a date like 2030-01-31"),
    TIME_OF_DAY("a time like 12:00:00"),
    TEXT_DECIMAL("a decimal number"),
    BINARY_DECIMAL("a decimal number");

    /** Converting takes quadratic time, and Jackson does not read numbers that are much longer. */
    private static final int DIGITS_MAX = 900;

    private static final int NANOS = 1_000_000_000;

    private final String form;

    WellKnownType(String form) {
        this.form = form;
    }

    static WellKnownType of(Descriptor type) {
        return switch (type.getFile().getName()) {
            case "google/protobuf/wrappers.proto" -> WRAPPER;
            case "google/protobuf/struct.proto" ->
                switch (type.getName()) {
                    case "Struct", "ListValue" -> WRAPPER;
                    case "Value" -> VALUE;
                    default -> NONE;
                };
            case "google/protobuf/any.proto" -> ANY;
            case "google/protobuf/field_mask.proto" -> FIELD_MASK;
            case "google/protobuf/timestamp.proto" -> TIMESTAMP;
            case "google/protobuf/duration.proto" -> DURATION;
            case "google/type/date.proto" -> DATE;
            case "google/type/timeofday.proto" -> TIME_OF_DAY;
            case "google/type/decimal.proto" -> TEXT_DECIMAL;
            case "confluent/type/decimal.proto", "confluent/types/decimal.proto" -> BINARY_DECIMAL;
            default -> NONE;
        };
    }

    static boolean isNull(FieldDescriptor field) {
        return field.getJavaType() == JavaType.ENUM
                && field.getEnumType().getFile().getName().equals("google/protobuf/struct.proto");
    }

    String form() {
        return form;
    }

    /** The text or number for these fields. Empty if there is none, as for a date without a year. */
    Optional<Object> toScalar(IntFunction<Object> field) {
        try {
            return Optional.ofNullable(
                    switch (this) {
                        case TIMESTAMP ->
                            Instant.ofEpochSecond((long) field.apply(0), (int) field.apply(1))
                                    .toString();
                        case DURATION ->
                            Duration.ofSeconds((long) field.apply(0), (int) field.apply(1))
                                    .toString();
                        case DATE ->
                            (int) field.apply(0) == 0
                                    ? null
                                    : LocalDate.of((int) field.apply(0), (int) field.apply(1), (int) field.apply(2))
                                            .toString();
                        case TIME_OF_DAY ->
                            DateTimeFormatter.ISO_LOCAL_TIME.format(
                                    LocalTime.of((int) field.apply(0), (int) field.apply(1), (int) field.apply(2), (int)
                                            field.apply(3)));
                        case TEXT_DECIMAL ->
                            field.apply(0).equals("") ? BigDecimal.ZERO : decimal((String) field.apply(0));
                        case BINARY_DECIMAL -> decimal((ByteString) field.apply(0), (int) field.apply(2));
                        case NONE, WRAPPER, VALUE, ANY, FIELD_MASK -> null;
                    });
        } catch (DateTimeException | ArithmeticException | NumberFormatException none) {
            return Optional.empty();
        }
    }

    /** The fields for a text or number, by index. Empty if it does not have this type's form. */
    List<Object> toFields(String scalar) {
        try {
            return switch (this) {
                case TIMESTAMP -> {
                    Instant time = Instant.parse(scalar);
                    yield List.of(time.getEpochSecond(), time.getNano());
                }
                case DURATION -> duration(Duration.parse(scalar.contains("P") ? scalar : "PT" + scalar));
                case DATE -> {
                    LocalDate date = LocalDate.parse(scalar);
                    yield List.of(date.getYear(), date.getMonthValue(), date.getDayOfMonth());
                }
                case TIME_OF_DAY -> {
                    LocalTime time = LocalTime.parse(scalar);
                    yield List.of(time.getHour(), time.getMinute(), time.getSecond(), time.getNano());
                }
                case TEXT_DECIMAL -> List.of(decimal(scalar).toString());
                case BINARY_DECIMAL -> {
                    BigDecimal number = decimal(scalar);
                    yield List.of(
                            ByteString.copyFrom(number.unscaledValue().toByteArray()),
                            number.precision(),
                            number.scale());
                }
                case NONE, WRAPPER, VALUE, ANY, FIELD_MASK -> List.of();
            };
        } catch (DateTimeException | ArithmeticException | NumberFormatException invalid) {
            return List.of();
        }
    }

    /** In Protobuf, both parts have the same sign. */
    private static List<Object> duration(Duration span) {
        return span.isNegative() && span.getNano() > 0
                ? List.of(span.getSeconds() + 1, span.getNano() - NANOS)
                : List.of(span.getSeconds(), span.getNano());
    }

    /** @throws NumberFormatException also if the number is too long to work with */
    static BigDecimal decimal(String text) {
        require(text.length() <= ProtoText.NUMBER_LENGTH_MAX);
        return bounded(new BigDecimal(text));
    }

    private static BigDecimal decimal(ByteString unscaled, int scale) {
        require(unscaled.size() <= DIGITS_MAX);
        return bounded(
                new BigDecimal(unscaled.isEmpty() ? BigInteger.ZERO : new BigInteger(unscaled.toByteArray()), scale));
    }

    private static BigDecimal bounded(BigDecimal number) {
        require(number.precision() <= DIGITS_MAX && number.scale() <= DIGITS_MAX && number.scale() >= -DIGITS_MAX);
        return number;
    }

    private static void require(boolean isShort) {
        if (!isShort) {
            throw new NumberFormatException("too many digits");
        }
    }
}
