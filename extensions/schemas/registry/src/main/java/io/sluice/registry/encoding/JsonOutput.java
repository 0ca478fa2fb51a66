/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.encoding;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.core.util.ByteArrayBuilder;
import com.fasterxml.jackson.databind.ObjectWriter;
import io.sluice.schemas.Json;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.lookup.WireFormat;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Turns payloads into JSON texts, all with one generator. Not thread-safe. */
final class JsonOutput {
    /** Filters compare bytes, so no character is escaped without need. */
    private static final ObjectWriter JSON = Json.MAPPER
            .writer()
            .with(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8.mappedFeature())
            .withRootValueSeparator("");

    private final ByteArrayBuilder text = new ByteArrayBuilder();
    private JsonGenerator out;
    private long discarded;

    /** @throws SchemaException if the payload does not fit its schema */
    ByteBuffer of(WireFormat.Payload payload) {
        try {
            if (out == null) {
                out = JSON.createGenerator(text);
            }
            payload.codec().decode(payload.bytes(), out);
            out.flush();
            return ByteBuffer.wrap(text.toByteArray());
        } catch (IOException | RuntimeException e) {
            // Whatever a library throws, one record must not end every read of its partition.
            discarded += text.size();
            out = null;
            throw e instanceof SchemaException known
                    ? known
                    : new SchemaException("It cannot be decoded: " + e.getMessage());
        } finally {
            text.reset();
        }
    }

    /** About how many bytes were written for payloads that then failed. */
    long discarded() {
        return discarded;
    }
}
