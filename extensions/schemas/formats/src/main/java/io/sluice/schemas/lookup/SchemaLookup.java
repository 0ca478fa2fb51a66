/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.lookup;

import java.util.Optional;

/** Finds schemas: in a node's own copy of the registry, or over HTTP. Thread-safe. */
public interface SchemaLookup {
    /** Parses the schema on its first use, so do not call it on a network thread. */
    Optional<RegisteredSchema> find(SchemaId id);

    /** For an id from a record of this topic. A node's registry refuses the ids that a mirror has brought. */
    default Optional<RegisteredSchema> findFor(String topic, SchemaId id) {
        return find(id);
    }

    Optional<RegisteredSchema> latest(String subject);
}
