/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.store;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import scala.collection.immutable.TreeMap;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.OptionConverters;
import scala.math.Ordering;

/** A sorted, immutable map whose copies share their structure, so a change takes logarithmic time. Akka brings Scala's. */
final class Index<K extends Comparable<K>, V> {
    private final TreeMap<K, V> map;
    private volatile List<V> values;

    private Index(TreeMap<K, V> map) {
        this.map = map;
    }

    static <K extends Comparable<K>, V> Index<K, V> empty() {
        return new Index<>(new TreeMap<K, V>(Ordering.comparatorToOrdering(Comparator.<K>naturalOrder())));
    }

    Optional<V> get(K key) {
        return OptionConverters.toJava(map.get(key));
    }

    /** @param value null removes the key */
    Index<K, V> with(K key, V value) {
        return new Index<>(value == null ? map.removed(key) : map.updated(key, value));
    }

    Set<K> keys() {
        return CollectionConverters.asJava(map).keySet();
    }

    /** Takes constant time after the first call. */
    List<V> values() {
        if (values == null) {
            values = List.copyOf(CollectionConverters.asJava(map).values());
        }
        return values;
    }

    boolean isEmpty() {
        return map.isEmpty();
    }
}
