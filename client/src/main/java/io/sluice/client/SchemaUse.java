/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.util.Optional;
import java.util.OptionalInt;

/**
 * What a key or value has to do with the schema registry.
 *
 * @param json whether its bytes are JSON that the node has decoded, or is to encode
 * @param id of the schema; empty for the latest version
 * @param error why the node could not decode it
 */
record SchemaUse(boolean json, OptionalInt id, Optional<String> error) {
    static final SchemaUse NONE = new SchemaUse(false, OptionalInt.empty(), Optional.empty());
    static final SchemaUse LATEST = new SchemaUse(true, OptionalInt.empty(), Optional.empty());

    static SchemaUse of(int id) {
        if (id < 0) {
            throw new IllegalArgumentException("the id of a schema is at least 0, not " + id);
        }
        return new SchemaUse(true, OptionalInt.of(id), Optional.empty());
    }

    static SchemaUse failed(String error) {
        return new SchemaUse(false, OptionalInt.empty(), Optional.of(error));
    }
}
