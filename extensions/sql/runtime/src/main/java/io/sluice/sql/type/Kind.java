/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.type;

/** The family of a type. Each comment names the Java class of its values. Nobody changes a value once it is shared. */
public enum Kind {
    /** The type of the literal {@code NULL}, which fits every other. No column has it. */
    NULL,
    /** {@code Boolean}. */
    BOOLEAN,
    /** {@code Integer}. */
    INTEGER,
    /** {@code Long}. */
    BIGINT,
    /** {@code BigDecimal}. */
    DECIMAL,
    /** {@code Double}. */
    DOUBLE,
    /** {@code String}. */
    STRING,
    /** A {@code ByteBuffer} that wraps a whole array, because arrays do not compare by content. */
    BYTES,
    /** {@code LocalDate}. */
    DATE,
    /** {@code LocalTime}, in whole milliseconds. */
    TIME,
    /** {@code Instant}, in whole milliseconds. */
    TIMESTAMP,
    /** A {@code List}, which may contain nulls. */
    ARRAY,
    /** A {@code Map}, which may contain nulls. */
    MAP,
    /** A {@code List} with one value for each field of the type. */
    STRUCT;

    public boolean isNumber() {
        return this == INTEGER || this == BIGINT || this == DECIMAL || this == DOUBLE;
    }

    public boolean isTime() {
        return this == DATE || this == TIME || this == TIMESTAMP;
    }

    public boolean isNested() {
        return this == ARRAY || this == MAP || this == STRUCT;
    }
}
