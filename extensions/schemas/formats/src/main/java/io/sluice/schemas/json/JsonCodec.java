/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import io.sluice.schemas.Codec;
import io.sluice.schemas.Json;
import io.sluice.schemas.LimitException;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.SchemaLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Supplier;

/** A payload is JSON in UTF-8. Decoding only copies it, so the validator is compiled when it is first needed. */
final class JsonCodec implements Codec {
    private static final JsonFactory UTF_8_ONLY = JsonFactory.builder()
            .disable(JsonFactory.Feature.CHARSET_DETECTION)
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .build();
    private static final ObjectReader ONE_VALUE =
            Json.MAPPER.reader().without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private final Optional<String> name;
    private final Supplier<Subschema> schema;
    private final SchemaLimits limits;
    private volatile Validator validator;
    private SchemaException unusable;

    JsonCodec(Optional<String> name, Supplier<Subschema> schema, SchemaLimits limits) {
        this.name = name;
        this.schema = schema;
        this.limits = limits;
    }

    @Override
    public Optional<String> name() {
        return name;
    }

    @Override
    public void decode(ByteBuffer payload, JsonGenerator out) throws IOException {
        try (JsonParser in = open(payload)) {
            do {
                if (in.nextToken() == null) {
                    throw empty();
                }
                limits.requireDepth(in.getParsingContext().getNestingDepth());
                out.copyCurrentEventExact(in);
            } while (!in.getParsingContext().inRoot());
            requireEnd(in);
        } catch (JsonProcessingException e) {
            throw Json.invalid(e);
        } catch (NumberFormatException e) {
            throw Values.exponentTooLarge();
        }
    }

    @Override
    public void validate(ByteBuffer payload) {
        Validator compiled = validator;
        (compiled == null ? compile() : compiled).validate(read(payload));
    }

    /** Validates the text and not the tree, in which bytes and NaN are not yet the strings that readers see. */
    @Override
    public byte[] encode(JsonNode value) {
        try {
            byte[] payload = Json.MAPPER.writeValueAsBytes(value);
            validate(ByteBuffer.wrap(payload));
            return payload;
        } catch (JsonProcessingException e) {
            throw Json.invalid(e);
        }
    }

    /** Remembers a failure, so that each record does not cost another attempt. */
    private synchronized Validator compile() {
        if (validator == null && unusable == null) {
            try {
                validator = new Validator(schema.get(), limits);
            } catch (LimitException e) {
                unusable = e;
            } catch (SchemaException e) {
                unusable = new SchemaException("Its schema cannot validate records. " + e.getMessage());
            }
        }
        if (unusable != null) {
            throw unusable;
        }
        return validator;
    }

    private JsonNode read(ByteBuffer payload) {
        try (JsonParser in = new BoundedParser(open(payload))) {
            JsonNode value = ONE_VALUE.readTree(in);
            if (value == null) {
                throw empty();
            }
            requireEnd(in);
            return value;
        } catch (JsonProcessingException e) {
            throw Json.invalid(e);
        } catch (NumberFormatException e) {
            throw Values.exponentTooLarge();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private JsonParser open(ByteBuffer payload) throws IOException {
        limits.requireDecodedBytes(payload.remaining());
        byte[] bytes = new byte[payload.remaining()];
        payload.get(payload.position(), bytes);
        return UTF_8_ONLY.createParser(bytes);
    }

    private static void requireEnd(JsonParser in) throws IOException {
        if (in.nextToken() != null) {
            throw new SchemaException("It has more than one JSON value");
        }
    }

    private static SchemaException empty() {
        return new SchemaException("It has no JSON value");
    }

    /** Applies the limits while a tree grows, because that is many times larger than its text. */
    private final class BoundedParser extends JsonParserDelegate {
        private long tokens;

        BoundedParser(JsonParser in) {
            super(in);
        }

        @Override
        public JsonToken nextToken() throws IOException {
            limits.requireSteps(tokens++);
            JsonToken token = super.nextToken();
            limits.requireDepth(getParsingContext().getNestingDepth());
            return token;
        }
    }
}
