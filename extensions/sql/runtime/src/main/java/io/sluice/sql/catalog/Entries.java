/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.catalog;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.sluice.sql.Name;
import io.sluice.sql.definition.Catalog;
import io.sluice.sql.definition.PersistentQuery;
import io.sluice.sql.source.Source;
import io.sluice.sql.type.SqlType;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;

/**
 * The records of the catalog's topic, and the catalog that they add up to. One thread uses it.
 *
 * <pre>
 *   key           entry, in {@link EntryFormat}; null deletes it
 *   source/NAME   a stream or table, and its origin
 *   type/NAME     a type, and its origin
 *   query/ID      a persistent query
 *   next          the number of the next query
 *   topics/JOB    a note: the {@link QueryTopics} of a query
 *   status/JOB    a note: its {@link QueryStatus}
 * </pre>
 *
 * <p>Notes define nothing, and do not count for the size of the catalog.
 */
public final class Entries {
    public static final String SOURCE = "source/";
    public static final String TYPE = "type/";
    public static final String QUERY = "query/";
    public static final String TOPICS = "topics/";
    public static final String STATUS = "status/";
    static final String NEXT = "next";

    private final Map<Name, Catalog.Entry<Source>> sources = new HashMap<>();
    private final Map<Name, Catalog.Entry<SqlType>> types = new HashMap<>();
    private final Map<String, PersistentQuery> queries = new HashMap<>();
    private final Map<String, QueryTopics> topics = new HashMap<>();
    private final Map<String, QueryStatus> statuses = new HashMap<>();
    private final Map<String, String> unreadable = new HashMap<>();
    private final Map<String, Integer> sizes = new HashMap<>();
    private long next = Catalog.EMPTY.nextNumber();

    /**
     * The catalog at one moment.
     *
     * @param unreadable the reason for each key whose entry this release can't read. It affects no other entry
     * @param topics by job
     * @param statuses by job
     */
    public record Snapshot(
            Catalog catalog,
            Map<String, String> unreadable,
            Map<String, QueryTopics> topics,
            Map<String, QueryStatus> statuses) {
        /** By their ids. */
        public SortedMap<String, String> unreadableQueries() {
            return new TreeMap<>(Utils.entriesWithPrefix(unreadable, QUERY));
        }
    }

    /** The entries that differ, by their keys. That of a removed one is null. */
    public static Map<String, Object> difference(Catalog before, Catalog after) {
        Map<String, Object> changed = new LinkedHashMap<>();
        add(changed, SOURCE, before.sources(), after.sources());
        add(changed, TYPE, before.types(), after.types());
        add(changed, QUERY, before.queries(), after.queries());
        return changed;
    }

    private static <K> void add(Map<String, Object> changed, String prefix, Map<K, ?> before, Map<K, ?> after) {
        Stream.concat(before.keySet().stream(), after.keySet().stream())
                .filter(name -> !Objects.equals(before.get(name), after.get(name)))
                .forEach(name -> changed.put(prefix + name, after.get(name)));
    }

    public void apply(String key, byte[] value) {
        unreadable.remove(key);
        sizes.compute(
                key,
                (same, old) -> value == null || key.startsWith(TOPICS) || key.startsWith(STATUS) ? null : value.length);
        try {
            read(key, value);
        } catch (IOException | RuntimeException damaged) {
            String reason =
                    damaged instanceof JsonProcessingException json ? json.getOriginalMessage() : damaged.getMessage();
            unreadable.put(key, "Its entry in the catalog can't be read: " + reason);
        }
    }

    @SuppressWarnings("unchecked") // the arguments of the type are given to the reader
    private void read(String key, byte[] value) throws IOException {
        String name = key.substring(key.indexOf('/') + 1);
        if (key.startsWith(SOURCE)) {
            sources.remove(Name.quoted(name));
            if (value != null) {
                Catalog.Entry<Source> entry = EntryFormat.read(value, Catalog.Entry.class, Source.class);
                sources.put(entry.value().name(), entry);
            }
        } else if (key.startsWith(TYPE)) {
            types.remove(Name.quoted(name));
            if (value != null) {
                types.put(Name.quoted(name), EntryFormat.read(value, Catalog.Entry.class, SqlType.class));
            }
        } else if (key.startsWith(QUERY)) {
            replace(queries, name, value, PersistentQuery.class);
        } else if (key.startsWith(TOPICS)) {
            replace(topics, name, value, QueryTopics.class);
        } else if (key.startsWith(STATUS)) {
            replace(statuses, name, value, QueryStatus.class);
        } else if (key.equals(NEXT)) {
            next = EntryFormat.read(value, Long.class);
        }
    }

    private static <T> void replace(Map<String, T> entries, String name, byte[] value, Class<T> type)
            throws IOException {
        entries.remove(name);
        if (value != null) {
            entries.put(name, EntryFormat.read(value, type));
        }
    }

    /** The bytes of all entries, if these were written. */
    public long bytesWith(Map<String, byte[]> changed) {
        Map<String, Integer> after = new HashMap<>(sizes);
        changed.forEach((key, value) -> after.put(key, value == null ? 0 : value.length));
        return after.values().stream().mapToLong(Integer::longValue).sum();
    }

    public Snapshot snapshot() {
        return new Snapshot(
                new Catalog(sources, types, queries, next),
                Map.copyOf(unreadable),
                Map.copyOf(topics),
                Map.copyOf(statuses));
    }
}
