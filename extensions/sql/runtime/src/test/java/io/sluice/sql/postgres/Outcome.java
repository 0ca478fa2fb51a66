/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.postgres;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.sql.evaluation.Problems;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Times;
import io.sluice.sql.type.Values;
import java.math.BigDecimal;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** What we have computed for one case: a value, or the first error. */
final class Outcome implements Problems {
    private static final double TOLERANCE = 1e-9;

    SqlType type;
    Object value;
    private String error;

    @Override
    public void error(String place, String reason) {
        error = error == null ? reason : error;
    }

    @Override
    public void overflow() {
        // An error comes with it.
    }

    /** PostgreSQL refuses a double that is too small for its type. We take the nearest one, which is 0. */
    boolean agreesWith(JsonNode answer) {
        if (answer.has("error")) {
            return error != null || answer.get("error").asText().endsWith("underflow");
        }
        return error == null && isEqual(value, type, answer.get("value"));
    }

    private static boolean isEqual(Object ours, SqlType type, JsonNode theirs) {
        if (ours == null || theirs.isNull()) {
            return ours == null && theirs.isNull();
        }
        return switch (type.kind()) {
            case INTEGER, BIGINT, DECIMAL -> new BigDecimal(ours.toString()).compareTo(theirs.decimalValue()) == 0;
            case DOUBLE -> isNear((double) ours, Double.parseDouble(theirs.asText()));
            case BYTES -> theirs.asText().equals("\\x" + HexFormat.of().formatHex(Values.bytes(ours)));
            case TIMESTAMP -> ours.equals(Times.parseTimestamp(theirs.asText()));
            case ARRAY -> {
                List<Object> elements = Values.list(ours);
                yield elements.size() == theirs.size()
                        && IntStream.range(0, theirs.size())
                                .allMatch(i -> isEqual(elements.get(i), type.element(), theirs.get(i)));
            }
            case MAP -> {
                Map<Object, Object> map = Values.map(ours);
                yield map.size() == theirs.size()
                        && theirs.propertyStream()
                                .allMatch(entry -> isEqual(map.get(entry.getKey()), type.value(), entry.getValue()));
            }
            default -> ours.toString().replace('\0', ' ').equals(theirs.asText());
        };
    }

    private static boolean isNear(double ours, double theirs) {
        return Double.isFinite(theirs)
                ? Math.abs(ours - theirs) <= TOLERANCE * Math.abs(theirs) + 1e-15
                : Double.compare(ours, theirs) == 0;
    }

    @Override
    public String toString() {
        return error == null ? Values.text(value, type) : "the error " + error;
    }
}
