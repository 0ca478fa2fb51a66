/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket.frame;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.http.route.Json;
import java.io.IOException;
import java.util.OptionalLong;

/** Collects the fields that only the frame {@code query} has. */
final class QueryReader {
    private static final int MAX_RUN_LENGTH = 200;

    /** A parameter may be a decimal, so its digits are kept. */
    private static final ObjectReader EXACT = Json.SEQUENCES
            .reader()
            .with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .without(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES);

    private final JsonParser in;
    private final FrameTokens tokens;
    private final ObjectNode request = Json.MAPPER.createObjectNode();
    private OptionalLong position = OptionalLong.empty();

    QueryReader(JsonParser in, FrameTokens tokens) {
        this.in = in;
        this.tokens = tokens;
    }

    void field(String name) throws IOException, FrameTokens.Wrong {
        switch (name) {
            case "sql" -> request.put(name, tokens.string(name, 1, Integer.MAX_VALUE));
            case "run" -> request.put(name, tokens.string(name, 1, MAX_RUN_LENGTH));
            case "delivered" -> request.put(name, tokens.number(name, FrameTokens.MAX_NUMBER));
            case "position" -> position = OptionalLong.of(tokens.number(name, FrameTokens.MAX_NUMBER));
            case "parameters" -> request.set(name, parameters());
            default -> texts(name);
        }
    }

    private JsonNode parameters() throws IOException, FrameTokens.Wrong {
        tokens.expectObject("parameters", "an object");
        try {
            return EXACT.readTree(in);
        } catch (NumberFormatException e) {
            throw tokens.wrong("parameters", "a number is out of range");
        }
    }

    private void texts(String name) throws IOException, FrameTokens.Wrong {
        tokens.expectObject(name, "an object");
        ObjectNode texts = request.putObject(name);
        while (in.nextToken() == JsonToken.FIELD_NAME) {
            String key = in.currentName();
            if (texts.has(key)) {
                throw tokens.wrong(name + "." + key, "given twice");
            }
            in.nextToken();
            texts.put(key, tokens.string(name + "." + key, 0, Integer.MAX_VALUE));
        }
    }

    ClientFrame.Query frame(String id, ClientFrame.Grant credit) {
        return new ClientFrame.Query(id, request, position, credit);
    }
}
