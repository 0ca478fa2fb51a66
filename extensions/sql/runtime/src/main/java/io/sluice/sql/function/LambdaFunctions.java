/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.function;

import static io.sluice.sql.type.Values.list;
import static io.sluice.sql.type.Values.map;

import io.sluice.sql.evaluation.Argument;
import io.sluice.sql.evaluation.Cost;
import io.sluice.sql.evaluation.Operand;
import io.sluice.sql.type.RowException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Functions that call a lambda for each element of an array or each entry of a map. */
final class LambdaFunctions {
    private LambdaFunctions() {}

    static Group group() {
        Group group = new Group("Lambdas");
        group.define(
                        "FILTER",
                        "Keeps the elements or entries for which the condition is true, as in"
                                + " `FILTER(prices, p => p > 10)`.")
                .overload("(array ARRAY<T>, condition (T) => BOOLEAN) -> ARRAY<T>", LambdaFunctions::filterArray)
                .overload("(map MAP<K, V>, condition (K, V) => BOOLEAN) -> MAP<K, V>", LambdaFunctions::filterMap);
        group.define(
                        "TRANSFORM",
                        "Computes a new element from each element, as in `TRANSFORM(prices, p => p * 2)`. A map needs"
                                + " one lambda for the new key and one for the new value. Equal or null keys are an"
                                + " error.")
                .overload("(array ARRAY<T>, element (T) => U) -> ARRAY<U>", LambdaFunctions::transformArray)
                .overload(
                        "(map MAP<K, V>, key (K, V) => T, value (K, V) => U) -> MAP<T, U>",
                        LambdaFunctions::transformMap);
        group.define(
                        "REDUCE",
                        "Computes a new state from the state and each element or entry, and returns the last state, as"
                                + " in `REDUCE(counts, 0, (sum, n) => sum + n)`. A null collection gives the initial"
                                + " state, and a null initial state gives null.")
                .overload("(array ARRAY<T>, state S, next (S, T) => S) -> S", LambdaFunctions::reduceArray)
                .overload("(map MAP<K, V>, state S, next (S, K, V) => S) -> S", LambdaFunctions::reduceMap);
        return group;
    }

    private static boolean holds(Object condition) {
        return Boolean.TRUE.equals(condition);
    }

    private static Operand filterArray(Call call) {
        Argument.Body condition = call.lambdas().get(0);
        return call.strict((evaluation, v) -> {
            List<Object> kept = new ArrayList<>();
            for (Object element : list(v[0])) {
                if (holds(condition.call(evaluation, element))) {
                    kept.add(element);
                }
            }
            return kept;
        });
    }

    private static Operand filterMap(Call call) {
        Argument.Body condition = call.lambdas().get(0);
        return call.strict((evaluation, v) -> {
            Map<Object, Object> kept = new HashMap<>();
            map(v[0]).forEach((key, value) -> {
                if (holds(condition.call(evaluation, key, value))) {
                    kept.put(key, value);
                }
            });
            return kept;
        });
    }

    private static Operand transformArray(Call call) {
        Argument.Body function = call.lambdas().get(0);
        return call.strict((evaluation, v) -> {
            List<Object> results = new ArrayList<>(list(v[0]).size());
            long size = 0;
            for (Object element : list(v[0])) {
                Object result = function.call(evaluation, element);
                size = Cost.addSize(evaluation, size, result);
                results.add(result);
            }
            return results;
        });
    }

    private static Operand transformMap(Call call) {
        Argument.Body newKey = call.lambdas().get(0);
        Argument.Body newValue = call.lambdas().get(1);
        return call.strict((evaluation, v) -> {
            Map<Object, Object> results = new HashMap<>();
            long size = 0;
            for (Map.Entry<Object, Object> entry : map(v[0]).entrySet()) {
                Object key = MapFunctions.requireKey(newKey.call(evaluation, entry.getKey(), entry.getValue()));
                Object value = newValue.call(evaluation, entry.getKey(), entry.getValue());
                size = Cost.addSize(evaluation, Cost.addSize(evaluation, size, key), value);
                if (results.containsKey(key)) {
                    throw new RowException("Two entries get the key " + RowException.quote(key));
                }
                results.put(key, value);
            }
            return results;
        });
    }

    private static Operand reduceArray(Call call) {
        Argument.Body next = call.lambdas().get(0);
        return call.nullable((evaluation, v) -> {
            Object state = v[1];
            if (v[0] != null && state != null) {
                for (Object element : list(v[0])) {
                    state = next.call(evaluation, state, element);
                }
            }
            return state;
        });
    }

    private static Operand reduceMap(Call call) {
        Argument.Body next = call.lambdas().get(0);
        return call.nullable((evaluation, v) -> {
            Object state = v[1];
            if (v[0] != null && state != null) {
                for (Map.Entry<Object, Object> entry : map(v[0]).entrySet()) {
                    state = next.call(evaluation, state, entry.getKey(), entry.getValue());
                }
            }
            return state;
        });
    }
}
