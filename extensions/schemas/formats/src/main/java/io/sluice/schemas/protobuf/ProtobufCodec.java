/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.protobuf;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Descriptors.Descriptor;
import io.sluice.schemas.Codec;
import io.sluice.schemas.Json;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.SchemaLimits;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Converts the records of one Protobuf message to and from JSON. */
public final class ProtobufCodec implements Codec {
    private final Descriptor type;
    private final SchemaLimits limits;

    public ProtobufCodec(Descriptor type, SchemaLimits limits) {
        this.type = type;
        this.limits = limits;
    }

    public Descriptor descriptor() {
        return type;
    }

    @Override
    public Optional<String> name() {
        return Optional.of(type.getFullName());
    }

    @Override
    public void decode(ByteBuffer payload, JsonGenerator out) throws IOException {
        new ProtobufDecoder(payload, out, limits).decode(type);
    }

    @Override
    public void validate(ByteBuffer payload) {
        try (JsonGenerator nowhere = Json.MAPPER.createGenerator(OutputStream.nullOutputStream())) {
            decode(payload, nowhere);
        } catch (IOException e) {
            throw new SchemaException(e.getMessage());
        }
    }

    @Override
    public byte[] encode(JsonNode value) {
        return new ProtobufEncoder(type.getFile(), limits).message(type, value).toByteArray();
    }
}
