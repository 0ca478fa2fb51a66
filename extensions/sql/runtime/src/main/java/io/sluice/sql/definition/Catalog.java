/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.definition;

import io.sluice.sql.Name;
import io.sluice.sql.Spelling;
import io.sluice.sql.SqlException;
import io.sluice.sql.source.Source;
import io.sluice.sql.type.SqlType;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * All streams, tables, types and persistent queries. Immutable.
 *
 * @param nextNumber of the next query
 */
public record Catalog(
        Map<Name, Entry<Source>> sources,
        Map<Name, Entry<SqlType>> types,
        Map<String, PersistentQuery> queries,
        long nextNumber) {
    public static final Catalog EMPTY = new Catalog(Map.of(), Map.of(), Map.of(), 1);

    public record Entry<T>(T value, Origin origin) {}

    public Catalog {
        sources = Map.copyOf(sources);
        types = Map.copyOf(types);
        queries = Map.copyOf(queries);
    }

    /** @throws SqlException if there is none */
    public Source source(Name name) {
        if (!sources.containsKey(name)) {
            throw Source.unknown(name, sources.keySet());
        }
        return sources.get(name).value();
    }

    /** @throws SqlException if there is none */
    public PersistentQuery query(String id) {
        if (!queries.containsKey(id)) {
            throw new SqlException("There is no query " + id + "." + Spelling.hint(id, queries.keySet()));
        }
        return queries.get(id);
    }

    public Map<Name, Source> sourcesByName() {
        return values(sources);
    }

    public Map<Name, SqlType> typesByName() {
        return values(types);
    }

    /** Oldest first. */
    public List<PersistentQuery> queries(Predicate<PersistentQuery> test) {
        return queries.values().stream()
                .filter(test)
                .sorted(Comparator.comparingLong(PersistentQuery::number))
                .toList();
    }

    /** @param entry null removes it */
    public Catalog withSource(Name name, Entry<Source> entry) {
        return new Catalog(changed(sources, name, entry), types, queries, nextNumber);
    }

    Catalog withType(Name name, Entry<SqlType> entry) {
        return new Catalog(sources, changed(types, name, entry), queries, nextNumber);
    }

    /** @param query null removes it */
    public Catalog withQuery(String id, PersistentQuery query) {
        return new Catalog(
                sources,
                types,
                changed(queries, id, query),
                Math.max(nextNumber, query == null ? 0 : query.number() + 1));
    }

    private static <T> Map<Name, T> values(Map<Name, Entry<T>> entries) {
        return entries.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().value()));
    }

    private static <K, V> Map<K, V> changed(Map<K, V> map, K key, V value) {
        Map<K, V> copy = new HashMap<>(map);
        copy.compute(key, (same, old) -> value);
        return copy;
    }
}
