/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.validation;

import io.sluice.registry.store.RegistryImage;
import io.sluice.schemas.lookup.SchemaId;
import java.util.HashMap;
import java.util.Map;

/** Tells whether a subject has an id, for the records of one append. Thousands of subjects can share an id, so it caches. */
final class Registrations {
    private final RegistryImage image;
    private final Map<SchemaId, String> found = new HashMap<>();

    Registrations(RegistryImage image) {
        this.image = image;
    }

    /** Soft-deleted versions count, because consumers can still read their records. */
    boolean has(String subject, SchemaId id) {
        if (subject.equals(found.get(id))) {
            return true;
        }
        for (var version : image.versionsWith(id)) {
            if (version.subject().equals(subject)) {
                found.put(id, subject);
                return true;
            }
        }
        return false;
    }
}
