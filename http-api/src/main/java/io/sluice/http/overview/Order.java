/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.overview;

import java.util.Comparator;
import java.util.function.Function;

/** The parameter {@code order} of a sorted list. */
enum Order {
    ASC,
    DESC;

    /** Rows whose value is unknown come last in both orders. */
    <R, V extends Comparable<V>> Comparator<R> by(Function<R, V> value) {
        return Comparator.comparing(
                value, Comparator.nullsLast(this == ASC ? Comparator.<V>naturalOrder() : Comparator.<V>reverseOrder()));
    }
}
