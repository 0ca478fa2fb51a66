/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect.differential;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A table of the source as it is now. The key of a row is written as {@code ID} or {@code ID/PART}. */
final class Table {
    record Column(String name, HardType type, boolean required) {
        String definition() {
            return name + " " + type.sql() + (required ? " NOT NULL" : "");
        }
    }

    final String schema;
    final String name;
    final Set<Route> routes;

    /** These are the columns outside the key. */
    final List<Column> columns = new ArrayList<>();

    /** With this type, the key is {@code (id, part, tag)} instead of {@code (id)}. All rows have the same tag. */
    Optional<HardType> tag = Optional.empty();

    int partitions = 1;
    boolean fullIdentity;

    /** For each column that was added or renamed, these rows have not been written since. */
    final Map<String, Set<String>> unwritten = new HashMap<>();

    /** These rows were removed by TRUNCATE, and have not been written since. */
    final Set<String> truncated = new HashSet<>();

    Table(String schema, String name, Set<Route> routes) {
        this.schema = schema;
        this.name = name;
        this.routes = routes;
    }

    String qualified() {
        return schema + "." + name;
    }

    List<String> numbersOfKey() {
        return tag.isPresent() ? List.of("id", "part") : List.of("id");
    }

    String definition() {
        String key = tag.map(type -> "id int, part int, tag " + type.sql() + ", PRIMARY KEY (id, part, tag), ")
                .orElse("id int PRIMARY KEY, ");
        return columns.stream().map(Column::definition).collect(joining(", ", key, ""));
    }

    String insert(String key, Map<String, String> values) {
        Map<String, String> row = keyValues(key);
        row.putAll(values);
        return "INSERT INTO %s (%s) VALUES (%s);"
                .formatted(qualified(), String.join(", ", row.keySet()), String.join(", ", row.values()));
    }

    String update(String key, Map<String, String> values) {
        return "UPDATE %s SET %s WHERE %s;".formatted(qualified(), pairs(values, ", "), pairs(keyValues(key), " AND "));
    }

    String delete(String key) {
        return "DELETE FROM %s WHERE %s;".formatted(qualified(), pairs(keyValues(key), " AND "));
    }

    Map<String, String> keyValues(String key) {
        var values = new LinkedHashMap<String, String>();
        for (String number : key.split("/", -1)) {
            values.put(numbersOfKey().get(values.size()), number);
        }
        tag.ifPresent(type -> values.put("tag", type.ordinary()));
        return values;
    }

    private static String pairs(Map<String, String> values, String separator) {
        return values.entrySet().stream()
                .map(pair -> pair.getKey() + " = " + pair.getValue())
                .collect(joining(separator));
    }
}
