/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.store;

import java.util.List;
import java.util.Optional;

/** Finds the versions that share something, such as an id. Immutable. */
record VersionIndex<K extends Comparable<K>>(Index<K, Index<Version.Name, Version>> groups) {
    static <K extends Comparable<K>> VersionIndex<K> empty() {
        return new VersionIndex<K>(Index.empty());
    }

    /** Sorted by subject and number. */
    List<Version> all(K key) {
        return groups.get(key).map(Index::values).orElse(List.of());
    }

    Optional<Version> get(K key, Version.Name name) {
        return groups.get(key).flatMap(group -> group.get(name));
    }

    VersionIndex<K> with(K key, Version version, boolean present) {
        Index<Version.Name, Version> group =
                groups.get(key).orElseGet(Index::empty).with(version.name(), present ? version : null);
        return new VersionIndex<>(groups.with(key, group.isEmpty() ? null : group));
    }
}
