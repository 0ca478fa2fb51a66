/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.index;

import io.sluice.actors.subscription.Selections;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Tells which subscribers need a record, by its value and by its key. Not thread-safe. */
final class RoutingTable<S> {
    /** One filter must not use up the memory of the node's tables. */
    static final int MAX_FOLLOWED_KEYS = 10_000;

    /** What the JVM takes for a value or a key in the table, besides its bytes. */
    private static final int ENTRY_BYTES = 200;

    /** The subscribers that require the same values. They get the same batches, and so share their encodings. */
    static final class Route<S> {
        final List<S> subscribers = new ArrayList<>(1);
        private final Set<Object> values;
        /** Null if it follows no keys. */
        private final Set<ByteBuffer> keys;

        private boolean overflowed;

        private Route(Set<Object> values, boolean followsKeys) {
            this.values = values;
            this.keys = followsKeys ? new TreeSet<>() : null;
        }

        /** Whether there was no room to follow a key, so that it would miss records. */
        boolean hasOverflowed() {
            return overflowed;
        }
    }

    private final Map<Object, List<Route<S>>> byValue = new HashMap<>();
    /** Producers choose the keys, and a tree stays fast when their hashes collide. */
    private final Map<ByteBuffer, List<Route<S>>> byKey = new TreeMap<>();

    private final MemoryBudget budget;

    RoutingTable(MemoryBudget budget) {
        this.budget = budget;
    }

    /** Returns null if there is no room. */
    Route<S> add(S subscriber, Set<Object> values, Optional<Collection<ByteBuffer>> followedKeys) {
        Collection<ByteBuffer> keys = followedKeys.orElse(List.of());
        Route<S> route = keys.size() > MAX_FOLLOWED_KEYS ? null : routeOf(values, followedKeys.isPresent());
        if (route == null) {
            return null;
        }
        route.subscribers.add(subscriber);
        if (keys.stream().allMatch(key -> follow(route, key))) {
            return route;
        }
        remove(subscriber, route);
        return null;
    }

    private Route<S> routeOf(Set<Object> values, boolean followsKeys) {
        for (Route<S> known :
                lookUp(byValue, values.isEmpty() ? null : values.iterator().next())) {
            if ((known.keys != null) == followsKeys && known.values.equals(values)) {
                return known;
            }
        }
        if (!budget.reserve(sizeOf(values))) {
            return null;
        }
        Route<S> route = new Route<>(values, followsKeys);
        values.forEach(value -> link(byValue, value, route));
        return route;
    }

    void remove(S subscriber, Route<S> route) {
        route.subscribers.remove(subscriber);
        if (route.subscribers.isEmpty()) {
            route.values.forEach(value -> unlink(byValue, value, route));
            budget.release(sizeOf(route.values));
            if (route.keys != null) {
                List.copyOf(route.keys).forEach(key -> unfollow(route, key));
            }
        }
    }

    /** The routes of the partition's next record, each once. Its key and value may be null. */
    List<Route<S>> route(ByteBuffer key, Object value) {
        List<Route<S>> requiring = lookUp(byValue, value);
        List<Route<S>> following = lookUp(byKey, key);
        List<Route<S>> routes = requiring;
        if (!following.isEmpty()) {
            routes = new ArrayList<>(requiring);
            for (Route<S> route : List.copyOf(following)) {
                if (!route.values.contains(value)) {
                    routes.add(route);
                    unfollow(route, key);
                }
            }
        }
        for (Route<S> route : requiring) {
            if (route.keys != null && key != null && !follow(route, key)) {
                route.overflowed = true;
            }
        }
        return routes;
    }

    private boolean follow(Route<S> route, ByteBuffer key) {
        if (route.keys.contains(key)) {
            return true;
        }
        if (route.keys.size() == MAX_FOLLOWED_KEYS || !budget.reserve(sizeOf(key))) {
            return false;
        }
        ByteBuffer copy = Selections.copy(key);
        route.keys.add(copy);
        link(byKey, copy, route);
        return true;
    }

    private void unfollow(Route<S> route, ByteBuffer key) {
        route.keys.remove(key);
        unlink(byKey, key, route);
        budget.release(sizeOf(key));
    }

    /** The first value is part of what every subscription costs, so nobody can take its room. */
    private static long sizeOf(Set<Object> values) {
        return Math.max(0, values.size() - 1L) * ENTRY_BYTES;
    }

    private static long sizeOf(ByteBuffer key) {
        return (long) ENTRY_BYTES + key.remaining();
    }

    private <K> List<Route<S>> lookUp(Map<K, List<Route<S>>> table, K entry) {
        return entry == null ? List.of() : table.getOrDefault(entry, List.of());
    }

    private <K> void link(Map<K, List<Route<S>>> table, K entry, Route<S> route) {
        table.computeIfAbsent(entry, absent -> new ArrayList<>(1)).add(route);
    }

    private <K> void unlink(Map<K, List<Route<S>>> table, K entry, Route<S> route) {
        List<Route<S>> routes = table.get(entry);
        routes.remove(route);
        if (routes.isEmpty()) {
            table.remove(entry);
        }
    }
}
