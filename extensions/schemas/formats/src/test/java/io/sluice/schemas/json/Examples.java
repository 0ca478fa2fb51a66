/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import com.fasterxml.jackson.core.JsonGenerator;
import io.sluice.schemas.Codec;
import io.sluice.schemas.Json;
import io.sluice.schemas.SchemaLimits;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Short notation for tests: names need no quotes, strings have single ones, and @int or @2020 stand for the usual. */
final class Examples {
    private static final Map<String, String> SHORT = Map.of(
            "@int", "{type:'integer'}",
            "@num", "{type:'number'}",
            "@text", "{type:'string'}",
            "@null", "{type:'null'}",
            "@closed", "additionalProperties:false",
            "@4", "$schema:'http://json-schema.org/draft-04/schema#'",
            "@6", "$schema:'http://json-schema.org/draft-06/schema#'",
            "@2019", "$schema:'https://json-schema.org/draft/2019-09/schema'",
            "@2020", "$schema:'https://json-schema.org/draft/2020-12/schema'");

    private Examples() {}

    static String json(String notation) {
        String text = notation;
        for (Map.Entry<String, String> entry : SHORT.entrySet()) {
            text = text.replace(entry.getKey(), entry.getValue());
        }
        return text.replaceAll("([{,]) ?([$\\w]+):", "$1'$2':").replace('\'', '"');
    }

    static JsonSchema parse(String notation) {
        return parse(notation, SchemaLimits.DEFAULTS);
    }

    static JsonSchema parse(String notation, SchemaLimits limits) {
        return JsonSchema.parse(json(notation), Map.of(), limits, true);
    }

    static Codec codec(String notation) {
        return parse(notation).codec(List.of());
    }

    static ByteBuffer bytes(String notation) {
        return StandardCharsets.UTF_8.encode(json(notation));
    }

    static String join(int count, IntFunction<String> item) {
        return IntStream.range(0, count).mapToObj(item).collect(Collectors.joining(","));
    }

    static String decode(Codec codec, ByteBuffer payload) {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = Json.MAPPER.createGenerator(text)) {
            codec.decode(payload, out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }
}
