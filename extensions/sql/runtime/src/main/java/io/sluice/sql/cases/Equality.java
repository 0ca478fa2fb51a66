/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.cases;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.sluice.sql.Name;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.SqlType;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/** Decides whether a value is the one that a case expects. */
final class Equality {
    private static final double TOLERANCE = 0.000_001;

    private Equality() {}

    /** @param type null if it is unknown */
    static boolean holds(JsonNode expected, JsonNode actual, SqlType type) {
        if (expected.isNull() || actual.isNull()) {
            return expected.isNull() && actual.isNull();
        } else if (actual.isObject()) {
            return expected.isObject()
                    && expected.size() == actual.size()
                    && expected.propertyStream().allMatch(member -> {
                        String name = actual.has(member.getKey())
                                ? member.getKey()
                                : member.getKey().toUpperCase(Locale.ROOT);
                        return holds(
                                member.getValue(),
                                actual.has(name) ? actual.get(name) : NullNode.instance,
                                inside(type, name));
                    });
        } else if (actual.isArray()) {
            return expected.isArray()
                    && expected.size() == actual.size()
                    && IntStream.range(0, actual.size())
                            .allMatch(i -> holds(expected.get(i), actual.get(i), inside(type, "")));
        }
        return actual.isNumber()
                ? numbers(expected, actual, type == null ? Kind.NULL : type.kind())
                : expected.equals(actual);
    }

    @SuppressWarnings("BigDecimalEquals") // the scale belongs to the type: 1.5 is not 1.50
    private static boolean numbers(JsonNode expected, JsonNode actual, Kind kind) {
        if (actual.isDouble() && !Double.isFinite(actual.doubleValue())) {
            return expected.asText().equals(actual.asText());
        } else if (kind == Kind.DECIMAL) {
            return expected.asText().matches("-?\\d+(\\.\\d+)?(E[+-]\\d+)?")
                    && new BigDecimal(expected.asText()).equals(actual.decimalValue());
        }
        return expected.isNumber()
                && (kind == Kind.DOUBLE
                        ? Math.abs(expected.doubleValue() - actual.doubleValue()) < TOLERANCE
                        : expected.decimalValue().compareTo(actual.decimalValue()) == 0);
    }

    static SqlType inside(SqlType type, String member) {
        if (type == null || !type.kind().isNested()) {
            return null;
        }
        int field = Field.indexOf(type.fields(), Name.quoted(member));
        return type.is(Kind.ARRAY)
                ? type.element()
                : type.is(Kind.MAP)
                        ? type.value()
                        : field < 0 ? null : type.fields().get(field).type();
    }

    /**
     * Pairs each expected item with an actual one.
     *
     * @param what names one item, as in "record of the topic SALES"
     */
    static <E, A> void require(
            List<E> expected, List<A> actual, boolean anyOrder, BiPredicate<E, A> equal, String what) {
        List<A> open = new ArrayList<>(actual);
        for (int i = 0; i < expected.size(); i++) {
            E wanted = expected.get(i);
            int found = IntStream.range(0, anyOrder ? open.size() : Math.min(1, open.size()))
                    .filter(j -> equal.test(wanted, open.get(j)))
                    .findFirst()
                    .orElse(-1);
            if (found < 0) {
                throw new CaseFailure("Expected " + wanted + " as " + what + " number " + (i + 1) + ", but "
                        + (open.isEmpty()
                                ? "there are only " + actual.size()
                                : anyOrder ? "no other is equal, such as " + open.get(0) : "it is " + open.get(0)));
            }
            open.remove(found);
        }
        if (!open.isEmpty()) {
            throw new CaseFailure("Did not expect " + open.get(0) + " as a further " + what);
        }
    }
}
