/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.schemas.SchemaLimits;

/**
 * Ends the translation of a schema that is recursive or too large for Connect. Sinks walk a schema as a tree, and a small
 * text that reuses its types can stand for a huge one.
 */
final class SchemaSize {
    static final int TYPES_MAX = 10_000;

    private static final int BYTES_OF_TYPE = 64;

    private long types;

    void addType(int depth) {
        if (depth > SchemaLimits.DEFAULTS.depth()) {
            throw new Schemaless();
        }
        addBytes(BYTES_OF_TYPE);
    }

    /** Each use of a type has a copy of its parameters. */
    void addType(int depth, JsonNode attributes) {
        types += attributes.path(Attributes.PARAMETERS).size() / 4;
        addType(depth);
    }

    /** For a default, of which each use has a copy too. */
    void addBytes(int bytes) {
        types += bytes / BYTES_OF_TYPE;
        if (types > TYPES_MAX) {
            throw new Schemaless();
        }
    }

    long types() {
        return types;
    }
}
