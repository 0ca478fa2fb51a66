/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.client;

import io.sluice.schemas.lookup.RegisteredSchema;
import io.sluice.schemas.lookup.SchemaId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The schemas that were used last. An id never changes its schema, so nothing expires. */
final class SchemaCache {
    static final int SCHEMAS_MAX = 1000;
    static final long CHARS_MAX = 8 << 20;

    private record Cached(RegisteredSchema schema, long chars) {}

    private final Map<SchemaId, Cached> byLastUse = new LinkedHashMap<>(16, 0.75f, true);
    private long totalChars;

    synchronized Optional<RegisteredSchema> get(SchemaId id) {
        return Optional.ofNullable(byLastUse.get(id)).map(Cached::schema);
    }

    /** @param chars the length of its text and of all that it imports */
    synchronized void put(SchemaId id, RegisteredSchema schema, long chars) {
        if (byLastUse.putIfAbsent(id, new Cached(schema, chars)) == null) {
            totalChars += chars;
        }
        while (byLastUse.size() > SCHEMAS_MAX || (totalChars > CHARS_MAX && byLastUse.size() > 1)) {
            totalChars -= byLastUse.remove(byLastUse.keySet().iterator().next()).chars();
        }
    }
}
