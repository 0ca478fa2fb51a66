/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.connect.sink.SinkRecord;

/** Records as Connect's JSON converter delivers them without schemas. */
public final class Records {
    private Records() {}

    /** Single quotes in the JSON stand for double quotes. */
    public static Object json(String text) {
        return text == null ? null : Json.read(text.replace('\'', '"'));
    }

    public static SinkRecord record(Object key, Object value) {
        return new SinkRecord("shop", 2, null, key, null, value, 17);
    }

    public static Change change(String key, String value) {
        return Change.of(record(json(key), json(value)));
    }

    public static Change envelope(String origin, String operation, String key, String after) {
        var value = new HashMap<String, Object>(Map.of("op", operation, "source", Map.of("connector", origin)));
        value.put("after", json(after));
        return Change.of(record(json(key), value));
    }
}
