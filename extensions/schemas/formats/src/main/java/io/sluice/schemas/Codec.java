/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Converts the payloads of one schema to and from JSON's data model. Jackson's generator is the visitor, so a value can
 * stream into text, or into a tree. Thread-safe.
 *
 * <p>A payload or value that does not fit causes a {@link SchemaException}. No method changes the position of a buffer.
 */
public interface Codec {
    /** The full name of the record or message, or the title. Naming strategies use it. Empty if there is none. */
    Optional<String> name();

    /** Writes one value. After a failure, the generator has a part of it. */
    void decode(ByteBuffer payload, JsonGenerator out) throws IOException;

    void validate(ByteBuffer payload);

    /** Accepts what {@link #decode} writes. */
    byte[] encode(JsonNode value);
}
