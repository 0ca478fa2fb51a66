/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.api.ksql;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.Problem;
import io.sluice.sql.api.process.SqlProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;

/** Writes rows of JSON as {@code INSERT} statements. All values are parameters, so no text of a row becomes SQL. */
final class InsertScript {
    private final String target;
    private final Map<String, ColumnType> columns;
    private final StringBuilder sql = new StringBuilder();
    private final ObjectNode parameters = SqlProcess.JSON.createObjectNode();

    /** @param target as it is written in SQL */
    InsertScript(String target, Map<String, ColumnType> columns) {
        this.target = target;
        this.columns = columns;
    }

    /** @throws io.sluice.http.route.ProblemException if the row names no column, or one that does not exist */
    void add(JsonNode row) {
        if (row.isEmpty()) {
            throw JsonBody.bad("A row needs at least one column.");
        }
        StringJoiner names = new StringJoiner(", ", " (", ")");
        StringJoiner values = new StringJoiner(", ", " VALUES (", ");\n");
        row.forEachEntry((given, value) -> {
            String name = resolve(given, columns);
            names.add(ColumnType.quoted(name));
            values.add(expression(value, columns.get(name)));
        });
        sql.append("INSERT INTO ").append(target).append(names).append(values);
    }

    ObjectNode request() {
        return Wire.request(sql.toString()).set("parameters", parameters);
    }

    private static String resolve(String given, Map<String, ColumnType> known) {
        String exact = given.replaceFirst("^[`\"](.*)[`\"]$", "$1");
        String name = known.containsKey(exact) ? exact : given.toUpperCase(Locale.ROOT);
        if (!known.containsKey(name)) {
            throw JsonBody.bad("There is no column or field " + Problem.quoted(given) + ".");
        }
        return name;
    }

    /** SQL has no empty constructors, so an empty collection is a filtered one. The process checks the types. */
    private String expression(JsonNode value, ColumnType type) {
        List<String> parts = new ArrayList<>();
        if (value.isNull()) {
            return nothing(type);
        } else if (type.kind().equals("ARRAY") && value.isArray()) {
            value.forEach(element -> parts.add(expression(element, type.member())));
            return parts.isEmpty()
                    ? "FILTER(ARRAY[" + nothing(type.member()) + "], x => FALSE)"
                    : "ARRAY[" + String.join(", ", parts) + "]";
        } else if (type.kind().equals("MAP") && value.isObject()) {
            value.forEachEntry((key, member) -> parts.add(key(key, type) + " := " + expression(member, type.member())));
            return parts.isEmpty()
                    ? "FILTER(MAP(" + key("0", type) + " := " + nothing(type.member()) + "), (k, v) => FALSE)"
                    : "MAP(" + String.join(", ", parts) + ")";
        } else if (type.kind().equals("STRUCT") && value.isObject()) {
            Map<String, ColumnType> fields = type.fields();
            ObjectNode named = SqlProcess.JSON.createObjectNode();
            fields.keySet().forEach(named::putNull);
            value.forEachEntry((name, member) -> named.set(resolve(name, fields), member));
            named.forEachEntry((name, member) ->
                    parts.add(ColumnType.quoted(name) + " := " + expression(member, fields.get(name))));
            return "STRUCT(" + String.join(", ", parts) + ")";
        }
        return type.kind().equals("BYTES") ? "TO_BYTES(" + parameter(value) + ", 'base64')" : parameter(value);
    }

    private String key(String key, ColumnType map) {
        return "CAST(" + parameter(parameters.textNode(key)) + " AS "
                + map.parts().get(0) + ")";
    }

    private String parameter(JsonNode value) {
        String name = "p" + parameters.size();
        parameters.set(name, value);
        return ":" + name;
    }

    private static String nothing(ColumnType type) {
        return "CAST(NULL AS " + type.text() + ")";
    }
}
