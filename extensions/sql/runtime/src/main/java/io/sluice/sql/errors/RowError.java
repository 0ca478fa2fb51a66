/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.errors;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.schemas.Json;
import java.time.Instant;
import java.util.Optional;

/** One example of what has cost a query a value or a row. */
public record RowError(Instant time, String kind, String place, String reason, Optional<Input> input) {
    static final String ERROR = "error";
    static final String UNREADABLE = "unreadable";

    /**
     * The part of a record that could not be read.
     *
     * @param base64 null if that part is null
     */
    public record Input(String topic, boolean isKey, String base64) {}

    /** The record in a query's error topic. */
    ObjectNode json() {
        return Json.MAPPER
                .createObjectNode()
                .put("time", time.toString())
                .put("kind", kind)
                .put("place", place)
                .put("reason", reason);
    }
}
