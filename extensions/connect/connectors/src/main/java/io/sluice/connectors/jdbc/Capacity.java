/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import io.sluice.connectors.jdbc.Misfit.Narrow;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a column holds. Even strict databases round digits and cut spaces without an error, so the sink looks first. */
final class Capacity {
    private static final Pattern SCALE = Pattern.compile("\\(\\d+,(-?\\d{1,9})\\)");
    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+)?(E-?\\d{1,3})?");
    private static final int SECOND_DIGITS = 6;
    private static final int MYSQL_DIGITS = 65;
    private static final int MYSQL_SCALE = 30;

    /** All varchar columns of a row share 64 KiB in MySQL. */
    private static final int MYSQL_VARCHAR = 2_000;

    private final Column column;
    private final Dialect dialect;
    private final String base;
    private final int scale;

    /** The bits of a number, or the length of text or bytes; -1 for no limit. */
    private final int size;

    Capacity(Column column, Dialect dialect) {
        this.column = column;
        this.dialect = dialect;
        base = column.type().replaceFirst("^character varying", "varchar").replaceFirst("(?s)\\W.*", "");
        Matcher digits = SCALE.matcher(column.type());
        scale = digits.find() ? Integer.parseInt(digits.group(1)) : 0;
        size = switch (base) {
            case "tinyint" -> 8;
            case "smallint" -> 16;
            case "mediumint" -> 24;
            case "int", "integer", "real", "float" -> 32;
            case "bigint", "double" -> 64;
            case "tinytext", "tinyblob" -> 0xff;
            case "text", "blob" -> dialect instanceof MySqlDialect ? 0xffff : -1;
            case "mediumtext", "mediumblob" -> 0xffffff;
            default -> column.precision();
        };
    }

    /**
     * Returns null if the value fits, or if a wider type is not the cure.
     *
     * @param value what {@link Conversion} has made of the field; null if it has refused it
     */
    Narrow check(Object field, Object value) {
        if (field == null) {
            return null;
        } else if (column.array() && field instanceof List<?> fields) {
            return value instanceof List<?> values ? elements(fields, values) : null;
        }
        return switch (column.kind()) {
            case INTEGER -> integer(field, value);
            case DECIMAL -> size >= 0 && value instanceof BigDecimal number ? decimal(number) : null;
            case FLOAT ->
                value == null || field instanceof Float ? null : size == Float.SIZE ? real(value) : digits(field);
            case DATE -> date(field);
            case TIME, TIMESTAMP, INTERVAL -> value instanceof String time ? seconds(time) : null;
            case TEXT -> size >= 0 && value instanceof String text && text.length() > size ? text(text) : null;
            case BINARY -> size >= 0 && value instanceof byte[] bytes && bytes.length > size ? bytes(bytes) : null;
            default -> null;
        };
    }

    /** For a field that {@link Conversion} has refused. Times, shapes and inner arrays are refused for their values. */
    boolean isOtherKind(Object field) {
        if (column.array() && field instanceof List<?> items) {
            return items.stream()
                    .anyMatch(item -> item != null && !item.toString().startsWith("[") && isOtherKind(item));
        }
        return switch (column.kind()) {
            case INTEGER, DECIMAL, FLOAT, BINARY, BITS -> true;
            default -> false;
        };
    }

    private Narrow elements(List<?> fields, List<?> values) {
        Narrow narrow = null;
        for (int i = 0; i < values.size() && narrow == null; i++) {
            narrow = check(fields.get(i), values.get(i));
        }
        return narrow;
    }

    private Narrow integer(Object field, Object value) {
        if (field instanceof String text && !NUMBER.matcher(text).matches()) {
            return wider("text", column.key() ? "varchar(255)" : "longtext", value != null);
        } else if (value instanceof Long number) {
            return whole(number < 0, Long.SIZE - Long.numberOfLeadingZeros(number < 0 ? ~number : number));
        } else if (value instanceof BigDecimal number) {
            return whole(number.signum() < 0, number.toBigInteger().bitLength());
        } else if (field instanceof Double || field instanceof Float) {
            return wider("double precision", "double", false);
        }
        return field instanceof String || field instanceof BigDecimal
                ? wider("numeric", "decimal(65,30)", false)
                : null;
    }

    private Narrow whole(boolean negative, int bits) {
        if (column.unsigned() ? !negative && bits <= size : bits < size) {
            return null;
        }
        return size < Long.SIZE && bits < Long.SIZE
                ? wider("bigint", "bigint", false)
                : wider("numeric", "decimal(65,0)", false);
    }

    private Narrow decimal(BigDecimal number) {
        int whole = number.precision() - number.scale();
        boolean overflows = whole > size - scale;
        boolean rounds = number.scale() > scale && number.stripTrailingZeros().scale() > scale;
        if (number.signum() == 0 || !(overflows || rounds)) {
            return null;
        }
        int needed = Math.max(scale, number.scale());
        boolean exists = needed <= MYSQL_SCALE && whole + needed <= MYSQL_DIGITS;
        return wider("numeric", exists ? "decimal(" + MYSQL_DIGITS + "," + needed + ")" : null, !overflows);
    }

    /** JSON has only doubles. One fits if the nearest float has all of its digits. */
    private Narrow real(Object value) {
        String text = value.toString();
        float single = Float.parseFloat(text);
        double exact = Double.parseDouble(text);
        boolean fits = Double.compare(single, exact) == 0 || Double.parseDouble(Float.toString(single)) == exact;
        fits = fits || (Float.isFinite(single) && hasAllDigits(single, new BigDecimal(text)));
        return fits ? null : wider("double precision", "double", Float.isFinite(single));
    }

    /** A decimal or a long can have more digits than a double. */
    private Narrow digits(Object field) {
        if (field instanceof Double || !NUMBER.matcher(field.toString()).matches()) {
            return null;
        }
        var given = new BigDecimal(field.toString());
        double nearest = given.doubleValue();
        return !Double.isFinite(nearest)
                        || BigDecimal.valueOf(nearest).compareTo(given) == 0
                        || hasAllDigits(nearest, given)
                ? null
                : wider("numeric", "decimal(65,30)", true);
    }

    private static boolean hasAllDigits(double nearest, BigDecimal given) {
        var digits = new MathContext(given.stripTrailingZeros().precision());
        return new BigDecimal(nearest).round(digits).compareTo(given) == 0;
    }

    /** Days fit into an int, so a larger number is a timestamp. */
    private Narrow date(Object field) {
        boolean hasTime = field instanceof Instant
                || (field instanceof Long number && number != number.intValue())
                || (field instanceof String text && text.indexOf(':') >= 0);
        return hasTime ? wider("timestamp", "datetime(6)", true) : null;
    }

    private Narrow seconds(String time) {
        int dot = time.indexOf('.');
        int digits = 0;
        for (int i = dot + 1; dot >= 0 && i < time.length() && Character.isDigit(time.charAt(i)); i++) {
            digits = time.charAt(i) == '0' ? digits : i - dot;
        }
        if (digits > SECOND_DIGITS) {
            return new Narrow(column, null, true);
        } else if (digits <= size || (size < 0 && column.kind() == Column.Kind.INTERVAL) || digits == 0) {
            return null;
        }
        String type = base + "(" + SECOND_DIGITS + ")";
        return wider(column.type().contains("with time zone") ? type + " with time zone" : type, type, true);
    }

    private Narrow text(String text) {
        int length = text.codePointCount(0, text.length());
        boolean onlySpaces = text.codePoints().skip(size).allMatch(character -> character == ' ');
        boolean padded = base.startsWith("char");
        if (length <= size || (padded && onlySpaces)) {
            return null;
        }
        return wider(padded ? "bpchar" : "text", longer("varchar", length, "longtext"), onlySpaces);
    }

    private Narrow bytes(byte[] bytes) {
        return wider("bytea", longer("varbinary", bytes.length, "longblob"), false);
    }

    /** In MySQL, only a type with a length keeps the column's default and its indexes. */
    private String longer(String type, int length, String unlimited) {
        return length > MYSQL_VARCHAR || column.precision() < 0
                ? unlimited
                : type + "(" + Math.max(255, Math.max(length, 2 * size)) + ")";
    }

    private Narrow wider(String postgres, String mysql, boolean rounds) {
        return new Narrow(column, dialect.type(column.array() ? postgres + "[]" : postgres, mysql), rounds);
    }
}
