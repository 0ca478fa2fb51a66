/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.api.ksql;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.sql.api.process.SqlProcess;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The structure of a type that the process has printed, such as {@code MAP<STRING, STRUCT<`a b` DECIMAL(4, 2)>>}.
 *
 * @param kind the first word
 * @param parts what is between the brackets, divided at its commas
 */
record ColumnType(String text, String kind, List<String> parts) {
    static ColumnType of(String text) {
        List<String> parts = new ArrayList<>();
        String kind = text.split("[<(]", 2)[0];
        int start = kind.length() + 1;
        int depth = 0;
        boolean quoted = false;
        for (int i = start; i < text.length(); i++) {
            char c = text.charAt(i);
            quoted ^= c == '`';
            if (!quoted) {
                depth += (c == '<' || c == '(' ? 1 : 0) - (c == '>' || c == ')' ? 1 : 0);
                if ((depth < 0 || (depth == 0 && c == ',')) && i > start) {
                    parts.add(text.substring(start, i).strip());
                    start = i + 1;
                }
            }
        }
        return new ColumnType(text, kind, parts);
    }

    static String quoted(String name) {
        return "`" + name.replace("`", "``") + "`";
    }

    /** The types of the process's columns, by name. */
    static Map<String, ColumnType> ofColumns(JsonNode columns) {
        Map<String, ColumnType> types = new LinkedHashMap<>();
        columns.forEach(column ->
                types.put(column.path("name").asText(), of(column.path("type").asText())));
        return types;
    }

    /** Of the elements of an array, or the values of a map. */
    ColumnType member() {
        return of(parts.get(parts.size() - 1));
    }

    /** Of a struct. */
    Map<String, ColumnType> fields() {
        Map<String, ColumnType> fields = new LinkedHashMap<>();
        for (String part : parts) {
            int end = 0;
            for (boolean quoted = false; quoted || part.charAt(end) != ' '; end++) {
                quoted ^= part.charAt(end) == '`';
            }
            String name = part.startsWith("`") ? part.substring(1, end - 1).replace("``", "`") : part.substring(0, end);
            fields.put(name, of(part.substring(end + 1)));
        }
        return fields;
    }

    /** As {@code DESCRIBE} shows it on {@code /ksql}. */
    ObjectNode schema() {
        ObjectNode schema = SqlProcess.JSON
                .createObjectNode()
                .put("type", kind)
                .putNull("fields")
                .putNull("memberSchema");
        switch (kind) {
            case "ARRAY", "MAP" -> schema.set("memberSchema", member().schema());
            case "STRUCT" -> {
                ArrayNode fields = schema.putArray("fields");
                fields().forEach((name, type) ->
                        fields.addObject().put("name", name).set("schema", type.schema()));
            }
            case "DECIMAL" ->
                schema.putObject("parameters")
                        .put("precision", Integer.parseInt(parts.get(0)))
                        .put("scale", Integer.parseInt(parts.get(1)));
            default -> {}
        }
        return schema;
    }
}
