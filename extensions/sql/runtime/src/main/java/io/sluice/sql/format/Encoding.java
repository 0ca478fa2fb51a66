/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format;

import java.util.Map;
import java.util.Optional;

/**
 * A format with its options.
 *
 * @param bare whether the only column is written without an object around it
 * @param options by the names in {@code WITH}, without {@code KEY_} or {@code VALUE_}
 */
public record Encoding(Format format, boolean bare, Map<String, String> options) {
    public static final String DELIMITER = "DELIMITER";
    public static final String SCHEMA_ID = "SCHEMA_ID";
    public static final String SCHEMA_FULL_NAME = "SCHEMA_FULL_NAME";
    public static final String NULLABLE_REPRESENTATION = "PROTOBUF_NULLABLE_REPRESENTATION";

    public Encoding {
        options = Map.copyOf(options);
    }

    /** Whether a key keeps a column that is null. A bare null would be a record without a key, except in JSON. */
    public boolean holdsNull() {
        return format.canUnwrap() ? !bare || format == Format.JSON : options.containsKey(NULLABLE_REPRESENTATION);
    }

    public Optional<String> option(String name) {
        return Optional.ofNullable(options.get(name));
    }
}
