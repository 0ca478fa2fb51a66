/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.assignor;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Orders items by load, and those of equal load by arrival. A balanced group has few different loads, so a step takes the same time in a group of any
 * size. With a heap it would not.
 */
final class LoadQueue<L extends Comparable<L>, T> {
    private final SortedMap<L, Set<T>> byLoad = new TreeMap<>();

    void add(L load, T item) {
        byLoad.computeIfAbsent(load, key -> new LinkedHashSet<>()).add(item);
    }

    void remove(L load, T item) {
        Set<T> items = byLoad.get(load);
        items.remove(item);
        if (items.isEmpty()) {
            byLoad.remove(load);
        }
    }

    boolean isEmpty() {
        return byLoad.isEmpty();
    }

    T lightest() {
        return byLoad.get(byLoad.firstKey()).iterator().next();
    }

    /** Some item must meet the condition. */
    T lightest(Predicate<T> condition) {
        for (Set<T> items : byLoad.values()) {
            for (T item : items) {
                if (condition.test(item)) {
                    return item;
                }
            }
        }
        throw new IllegalStateException("No item meets the condition");
    }

    T removeHeaviest() {
        L load = byLoad.lastKey();
        T item = byLoad.get(load).iterator().next();
        remove(load, item);
        return item;
    }
}
