/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.cases;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.schemas.Json;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.SqlType;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Reads the rows of a query from the node's server-sent events. */
final class NodeRows {
    private static final String DATA = "data:";

    private NodeRows() {}

    static Broker.Rows read(String events, List<Field> columns) {
        Broker.Rows rows = new Broker.Rows(new ArrayList<>(), new ArrayList<>());
        events.lines()
                .filter(line -> line.startsWith(DATA))
                .map(line -> Node.json(line.substring(DATA.length())))
                .forEach(data -> {
                    if (data.has("detail")) {
                        throw new CaseFailure(
                                "The query has failed: " + data.get("detail").asText());
                    }
                    for (JsonNode row : data.path("rows")) {
                        ArrayNode values = Json.MAPPER.createArrayNode();
                        IntStream.range(0, columns.size())
                                .forEach(i -> values.add(numbers(
                                        row.get("values").get(i), columns.get(i).type())));
                        (row.path("deleted").asBoolean() ? rows.deleted() : rows.present()).add(values);
                    }
                });
        return rows;
    }

    /** The node sends decimals and large integers as strings. */
    private static JsonNode numbers(JsonNode value, SqlType type) {
        if (value.isTextual() && (type.is(Kind.DECIMAL) || type.is(Kind.BIGINT))) {
            return DecimalNode.valueOf(new BigDecimal(value.asText()));
        } else if (value instanceof ObjectNode object) {
            object.properties()
                    .forEach(member ->
                            member.setValue(numbers(member.getValue(), Equality.inside(type, member.getKey()))));
        } else if (value instanceof ArrayNode array) {
            IntStream.range(0, array.size()).forEach(i -> array.set(i, numbers(array.get(i), type.element())));
        }
        return value;
    }
}
