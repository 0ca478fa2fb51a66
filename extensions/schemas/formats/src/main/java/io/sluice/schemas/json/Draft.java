/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;

/** The versions of the specification, oldest first. */
enum Draft {
    V4("draft-04"),
    V6("draft-06"),
    V7("draft-07"),
    V2019("draft/2019-09"),
    V2020("draft/2020-12");

    private final String address;

    Draft(String path) {
        address = "json-schema.org/" + path + "/";
    }

    static Draft of(JsonNode schema, Draft otherwise) {
        String declared = schema.path("$schema").asText();
        for (Draft draft : values()) {
            if (declared.contains(draft.address)) {
                return draft;
            }
        }
        return otherwise;
    }

    boolean isBefore(Draft other) {
        return compareTo(other) < 0;
    }

    boolean ignoresAllButRef(JsonNode schema) {
        return isBefore(V2019) && schema.has("$ref");
    }
}
