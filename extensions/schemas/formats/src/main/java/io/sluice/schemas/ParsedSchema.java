/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas;

import java.util.List;

/** A valid schema together with all that it imports. Thread-safe. */
public interface ParsedSchema {
    /** The schema printed again. This is what the registry stores. */
    String text();

    /** The normal form. Records of this schema are also records of its normal form. */
    String normalized();

    /**
     * Why this schema cannot read what another one of the same type wrote. Each line names a path and a remedy. It
     * speaks of "the reader" and "the writer", because either can be the new schema.
     *
     * @param lenient the policy {@code LENIENT} of JSON Schema
     * @return empty if it can
     * @throws LimitException if the check takes too many steps
     */
    List<String> problemsReading(ParsedSchema writer, boolean lenient);

    /**
     * Cheap after the first call.
     *
     * @param message the position of a Protobuf message in its file; empty for the first one, and for other types
     * @throws SchemaException if there is no such message
     */
    Codec codec(List<Integer> message);
}
