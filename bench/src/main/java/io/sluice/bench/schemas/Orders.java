/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.schemas;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.schemas.Json;
import java.util.Random;

/** The Avro records of all measurements. They have ten fields. */
final class Orders {
    private Orders() {}

    /** Schemas of different numbers differ, and are compatible. */
    static String schema(int number) {
        return """
                {"type": "record", "name": "Order", "doc": "%d", "fields": [
                  {"name": "id", "type": "long"},
                  {"name": "customer", "type": "string"},
                  {"name": "item", "type": "string"},
                  {"name": "amount", "type": "int"},
                  {"name": "price", "type": "double"},
                  {"name": "paid", "type": "boolean"},
                  {"name": "state", "type": {"type": "enum", "name": "State", "symbols": ["OPEN", "SENT"]}},
                  {"name": "note", "type": ["null", "string"], "default": null},
                  {"name": "country", "type": "string"},
                  {"name": "created", "type": {"type": "long", "logicalType": "timestamp-millis"}}]}
                """.formatted(number);
    }

    static JsonNode value(Random random) {
        return Json.MAPPER
                .createObjectNode()
                .put("id", random.nextLong(1L << 40))
                .put("customer", "customer-" + random.nextInt(100_000))
                .put("item", "fountain pen " + random.nextInt(1_000))
                .put("amount", random.nextInt(500))
                .put("price", random.nextInt(100_000) / 100.0)
                .put("paid", random.nextBoolean())
                .put("state", random.nextBoolean() ? "OPEN" : "SENT")
                .put("note", random.nextBoolean() ? "leave it at the door" : null)
                .put("country", "DE")
                .put("created", 1_700_000_000_000L + random.nextInt());
    }
}
