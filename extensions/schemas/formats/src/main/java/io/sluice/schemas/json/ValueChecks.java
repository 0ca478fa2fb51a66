/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;

/**
 * The keywords that networknt does not run exactly or in bounded time. It rounds large integers, writes out exponents,
 * and puts values into hash tables whose keys a producer can make collide.
 */
final class ValueChecks {
    private ValueChecks() {}

    static Check among(Iterable<JsonNode> allowed, Steps compiling) {
        Set<String> keys = new HashSet<>();
        allowed.forEach(value -> keys.add(Values.key(value, compiling)));
        return require(
                "must be one of " + Values.brief(allowed), (value, steps) -> keys.contains(Values.key(value, steps)));
    }

    static Check unique(boolean demanded) {
        return require("must not have an item twice", (value, steps) -> {
            if (!demanded || !value.isArray()) {
                return true;
            }
            steps.take(value.size());
            return value.valueStream()
                            .map(item -> Values.key(item, steps))
                            .distinct()
                            .count()
                    == value.size();
        });
    }

    static Check pattern(Regex regex, JsonNode source) {
        return require(
                "must match the pattern " + Values.brief(source),
                (value, steps) -> !value.isTextual() || regex.isFoundIn(value.asText(), steps));
    }

    static Check multipleOf(JsonNode argument) {
        BigDecimal divisor = argument.decimalValue();
        return require(
                "must be a multiple of " + Values.brief(divisor),
                (value, steps) -> !value.isNumber() || Values.isMultiple(value.decimalValue(), divisor, steps));
    }

    /** @param allows gets the result of comparing a value with the bound */
    static Check bound(String relation, JsonNode argument, IntPredicate allows) {
        BigDecimal bound = argument.decimalValue();
        return require(
                "must be " + relation + " " + Values.brief(bound),
                (value, steps) ->
                        !value.isNumber() || allows.test(value.decimalValue().compareTo(bound)));
    }

    private static Check require(String message, BiPredicate<JsonNode, Steps> condition) {
        return (evaluation, value, at) -> {
            if (!condition.test(value, evaluation.steps)) {
                evaluation.fail(at, message);
            }
        };
    }
}
