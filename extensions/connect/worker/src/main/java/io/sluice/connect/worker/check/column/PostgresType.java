/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check.column;

import static io.sluice.connect.worker.check.column.SourceSettings.when;

import java.util.Optional;
import java.util.Set;

/**
 * What Debezium does to the values of a type. A type that is not listed here counts as one that may not arrive.
 *
 * @param declared as PostgreSQL prints it
 * @param base the name in {@code pg_type} of the type below any domains, or of its elements
 * @param modifier the length or the precision, or -1
 */
record PostgresType(String declared, String base, int modifier, boolean array, boolean domain) {
    static final String ENUM = "an enum";
    static final String COMPOUND = "a composite, a multirange or a user's range";

    /** These arrive under any settings, also in arrays. */
    private static final Set<String> PLAIN = names("""
            bool int2 int4 int8 oid text varchar bpchar char citext json jsonb uuid inet cidr macaddr macaddr8
            int4range int8range numrange daterange tsrange tstzrange hstore ltree""");

    /** Arrays of these are as good as their elements. */
    private static final Set<String> ELEMENTS = names("float4 float8 bytea date time timetz timestamp timestamptz");

    /** Debezium parses the elements of these arrays, and takes an inner array for an element. */
    private static final Set<String> TIMES = names("date time timetz timestamp timestamptz");

    /** Debezium does not know these, but it can pass their text on. */
    private static final Set<String> AS_TEXT = names("""
            name pg_lsn tsquery jsonpath tid xid xid8 cid pg_snapshot txid_snapshot aclitem cube seg lquery ltxtquery
            query_int ean13 isbn13 ismn ismn13 issn issn13 upc regclass regcollation regconfig regdictionary
            regnamespace regoper regoperator regproc regprocedure regrole regtype""");

    private static final Set<String> ARRAYS_WITH_PLACEHOLDER =
            names("text varchar bpchar json jsonb bytea int4 int8 uuid");

    /** Debezium has no field for arrays of these, so there is no value that an update could destroy. */
    private static final Set<String> ARRAYS_LEFT_OUT = names("xml money name point interval varbit refcursor");

    /** PostgreSQL never moves a value out of its row that is as short as the pointer to it. */
    private static final int INLINE_BITS = 128;

    static String range(String name) {
        return PLAIN.contains(name) ? name : COMPOUND;
    }

    /** What may differ, and the remedy. */
    Optional<String> loss(SourceSettings settings) {
        if (base.equals("json") && settings.hasSchemas()) {
            return Optional.of("a table that a sink creates has jsonb, which drops spaces, order and repeated keys;"
                    + " create the target yourself to keep them");
        } else if (hasNegativeScale() && settings.decimalMode().equals("precise")) {
            return Optional.of("a negative scale stops a source that writes Avro; set decimal.handling.mode=string");
        } else if (PLAIN.contains(base)) {
            return Optional.empty();
        } else if (!array || ELEMENTS.contains(base)) {
            return lossOfOne(settings);
        }
        return switch (base) {
            case "numeric" ->
                settings.decimals()
                        .or(() -> Optional.of((losesZeros(settings) ? "trailing zeros are lost, and " : "")
                                + "an array with NaN or infinity " + failure(settings)
                                + "; avoid these, or use text[]"));
            case ENUM -> Optional.of("an array with a NULL " + failure(settings) + "; avoid it, or use text[]");
            default -> SourceSettings.unknown(declared);
        };
    }

    /** The same for a value that hardly any column of this type has. */
    Optional<String> rareLoss(SourceSettings settings) {
        return switch (base) {
            case "float4", "float8", "point", "line", "circle" -> settings.negativeZero();
            case "numeric" ->
                when(
                        settings.decimalMode().equals("precise")
                                && loss(settings).isEmpty(),
                        "NaN stops the source; if it can occur, set decimal.handling.mode=string");
            case "timestamp" ->
                when(
                        settings.timeMode().equals("microseconds")
                                || (settings.timeMode().startsWith("adaptive") && (modifier < 0 || modifier > 3)),
                        "a time from the year 294247 on becomes infinite, or is refused; if it can occur, use timestamptz");
            case "interval" ->
                Optional.of("a time part of 2^31 hours or more stops the source; if it can occur, store it as text");
            default -> Optional.empty();
        };
    }

    /** What becomes of an array that is not a plain list. */
    String lossOfShape(SourceSettings settings) {
        return TIMES.contains(base)
                ? "an array begins at 1 in a copy, and one with several dimensions " + failure(settings)
                : "an array loses its elements if it has several dimensions, and begins at 1 in a copy";
    }

    /** Whether a value can be large, and Debezium has no way to say that an update has left it alone. */
    boolean lacksPlaceholder(SourceSettings settings) {
        if (array) {
            boolean days = base.equals("date") && settings.timeMode().startsWith("adaptive");
            return !ARRAYS_LEFT_OUT.contains(base) && (domain || !(days || ARRAYS_WITH_PLACEHOLDER.contains(base)));
        }
        return switch (base) {
            case "path", "polygon", "vector", "halfvec", "sparsevec" -> true;
            case "geometry", "geography" -> !declared.contains("(Point");
            case "bit", "varbit" -> modifier < 0 || modifier > INLINE_BITS;
            default -> false;
        };
    }

    private Optional<String> lossOfOne(SourceSettings settings) {
        return switch (base) {
            case ENUM, "xml", "tsvector", "isbn", "bit", "box", "lseg", "path", "vector", "halfvec" -> Optional.empty();
            case "float4", "float8", "point", "line", "circle" -> settings.specialFloats();
            case "bytea" -> settings.bytes();
            case "money" -> settings.decimals();
            case "numeric" -> settings.decimals().or(() -> specialDecimals(settings));
            case "date", "timestamptz" -> settings.times(0);
            case "time", "timestamp" -> settings.times(modifier < 0 ? 6 : modifier);
            case "timetz" -> Optional.of("the time arrives in UTC, without its offset; store it as text to keep that");
            case "interval" ->
                when(
                        !settings.is("interval.handling.mode", "string"),
                        "months and days become hours, and long intervals are rounded; set interval.handling.mode=string");
            case "varbit" -> Optional.of("leading zeros are lost; use bit(n) or text");
            case "polygon" -> Optional.of("a last point that repeats the first is lost; use a closed path to keep it");
            default ->
                base.equals(COMPOUND) || AS_TEXT.contains(base) ? asText(settings) : SourceSettings.unknown(declared);
        };
    }

    /** Amounts with a declared scale are in most tables. They get a warning only if a NaN would be lost silently. */
    private Optional<String> specialDecimals(SourceSettings settings) {
        String special = losesZeros(settings)
                ? "trailing zeros are lost, and NaN, infinity or an unchanged large value "
                : "NaN ";
        return when(
                settings.decimalMode().equals("precise") && (modifier < 0 || !stops(settings)),
                special + failure(settings) + "; set decimal.handling.mode=string");
    }

    /** The modifier is 4 more than a number whose lowest 11 bits are the scale, with its sign. */
    private boolean hasNegativeScale() {
        return base.equals("numeric") && modifier >= 0 && ((modifier - 4) & 0x400) != 0;
    }

    private boolean losesZeros(SourceSettings settings) {
        return modifier < 0 && settings.decimalMode().equals("precise");
    }

    private static Optional<String> asText(SourceSettings settings) {
        return settings.is("include.unknown.datatypes", "true")
                ? settings.bytes()
                : Optional.of("Debezium leaves out a type that it does not know; set include.unknown.datatypes=true");
    }

    private static String failure(SourceSettings settings) {
        return stops(settings) ? "stops the source" : "becomes NULL";
    }

    private static boolean stops(SourceSettings settings) {
        return settings.is("event.converting.failure.handling.mode", "fail");
    }

    private static Set<String> names(String names) {
        return Set.of(names.split("\\s+", -1));
    }
}
