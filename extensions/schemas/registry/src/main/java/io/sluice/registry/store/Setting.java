/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.store;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Set;

/**
 * The configuration or the mode of a subject, or of the whole registry.
 *
 * @param value a JSON object
 * @param keys of its records, for tombstones
 */
public record Setting(String value, Set<String> keys) {
    /** In place of a subject. */
    public static final String GLOBAL = "";

    /** The names are the {@code keytype} of the records. */
    public enum Kind {
        CONFIG,
        MODE
    }

    public ObjectNode json() {
        return StoredRecord.object(value);
    }

    long size() {
        return value.length() + keys.stream().mapToLong(String::length).sum();
    }
}
