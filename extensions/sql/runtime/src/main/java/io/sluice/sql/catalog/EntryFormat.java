/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.catalog;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.cfg.MutableConfigOverride;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import io.sluice.sql.plan.Step;
import io.sluice.sql.syntax.Node;
import io.sluice.sql.type.SqlType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * An entry of the catalog as JSON. A query is stored with its plan, so that a later planner can't change what it
 * computes or where it keeps its state. The names of the records' components and of the enums' constants are therefore
 * stored data.
 *
 * <pre>
 *   {"version": 1, "entry": ...}   a record is an object with its components
 *   {"Filter": {...}}              a step, or the node of an expression, is inside the simple name of its class
 * </pre>
 */
public final class EntryFormat {
    private static final int VERSION = 1;

    /** Each level of an expression or a type takes up to three levels of JSON. */
    private static final int DEPTH_MAX = 5_000;

    private static final ObjectMapper MAPPER = mapper();

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.WRAPPER_OBJECT)
    private interface Named {}

    private EntryFormat() {}

    public static byte[] write(Object entry) {
        try {
            return MAPPER.writeValueAsBytes(new TreeMap<>(Map.of("version", VERSION, "entry", entry)));
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param arguments of a generic type */
    public static <T> T read(byte[] data, Class<T> type, Class<?>... arguments) throws IOException {
        JsonNode stored = MAPPER.readTree(data);
        if (stored.path("version").asInt() != VERSION || !stored.hasNonNull("entry")) {
            throw new IOException(
                    "it has the version " + stored.path("version") + ", and this release reads " + VERSION);
        }
        return MAPPER.treeToValue(
                stored.get("entry"), MAPPER.getTypeFactory().constructParametricType(type, arguments));
    }

    private static ObjectMapper mapper() {
        JsonFactory factory = JsonFactory.builder()
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(DEPTH_MAX)
                        .maxNumberLength(Integer.MAX_VALUE)
                        .build())
                .streamWriteConstraints(StreamWriteConstraints.builder()
                        .maxNestingDepth(DEPTH_MAX)
                        .build())
                .build();
        return JsonMapper.builder(factory)
                .addModule(new Jdk8Module())
                .addModule(new SimpleModule().addDeserializer(Node.Literal.class, new LiteralReader()))
                .visibility(PropertyAccessor.GETTER, Visibility.NONE)
                .visibility(PropertyAccessor.IS_GETTER, Visibility.NONE)
                .visibility(PropertyAccessor.FIELD, Visibility.ANY)
                .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
                .withConfigOverride(Double.class, EntryFormat::asText)
                .addMixIn(Step.class, Named.class)
                .addMixIn(Node.class, Named.class)
                .registerSubtypes(Stream.of(Step.class, Node.class)
                        .flatMap(EntryFormat::kinds)
                        .map(kind -> new NamedType(kind, kind.getSimpleName()))
                        .toArray(NamedType[]::new))
                .build();
    }

    /** A number in JSON would lose the sign of -0E0. */
    private static void asText(MutableConfigOverride override) {
        override.setFormat(JsonFormat.Value.forShape(JsonFormat.Shape.STRING));
    }

    private static Stream<Class<?>> kinds(Class<?> type) {
        return type.isInterface()
                ? Arrays.stream(type.getPermittedSubclasses()).flatMap(EntryFormat::kinds)
                : Stream.of(type);
    }

    /** The type of a literal decides the class of its value. */
    private static final class LiteralReader extends JsonDeserializer<Node.Literal> {
        @Override
        public Node.Literal deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            JsonNode literal = context.readTree(parser);
            SqlType type = context.readTreeAsValue(literal.get("type"), SqlType.class);
            JsonNode value = literal.get("value");
            return new Node.Literal(type, value.isNull() ? null : value(value, type));
        }

        private static Object value(JsonNode value, SqlType type) throws IOException {
            return switch (type.kind()) {
                case BOOLEAN -> value.booleanValue();
                case INTEGER -> value.intValue();
                case BIGINT -> value.longValue();
                case DOUBLE -> Double.valueOf(value.asText());
                case DECIMAL -> value.decimalValue();
                case STRING -> value.textValue();
                default -> throw new IOException("a literal has the type " + type);
            };
        }
    }
}
