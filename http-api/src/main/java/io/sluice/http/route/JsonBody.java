/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.route;

import akka.http.javadsl.model.HttpRequest;
import akka.util.ByteString;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import java.io.IOException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** A body that is one JSON object; whatever is not as it is wanted becomes a problem. */
public final class JsonBody {
    private static final String JSON = "application/json";

    /** What Akka HTTP calls it. */
    private static final String NO_TYPE = "none/none";

    /** Of two members of one name one would be forgotten. */
    private static final ObjectReader READER = Json.MAPPER.reader().with(StreamReadFeature.STRICT_DUPLICATE_DETECTION);

    private final JsonNode object;

    private JsonBody(JsonNode object) {
        this.object = object;
    }

    /**
     * The media type of a request's body, without parameters: one of those that are allowed. A page of another site can't send them without being asked for
     * permission first, which is why nothing else is taken.
     */
    public static String mediaType(Exchange exchange, String... allowed) {
        String bare = mediaType(exchange.request());
        if (!List.of(allowed).contains(bare)) {
            throw Problem.of(
                            ProblemKind.WRONG_MEDIA_TYPE,
                            "The Content-Type must be " + String.join(" or ", allowed)
                                    + (bare.equals(NO_TYPE) ? ", but is missing." : ", not " + bare + "."))
                    .asException();
        }
        return bare;
    }

    /** The same, whatever it is: without parameters and in lower case. */
    public static String mediaType(HttpRequest request) {
        String type = request.entity().getContentType().mediaType().toString();
        int parameters = type.indexOf(';');
        return (parameters < 0 ? type : type.substring(0, parameters)).trim().toLowerCase(Locale.ROOT);
    }

    /** @param members all that there may be */
    public static JsonBody parse(Exchange exchange, ByteString bytes, String... members) {
        mediaType(exchange, JSON);
        return of(parse(TextDecoder.utf8(exchange, bytes)), members);
    }

    /** A body that has already been parsed. */
    public static JsonBody of(JsonNode node, String... members) {
        if (!node.isObject()) {
            throw bad("The body must be a JSON object.");
        }
        Iterator<String> names = node.fieldNames();
        while (names.hasNext()) {
            String name = names.next();
            if (!List.of(members).contains(name)) {
                throw bad("The body has a member " + Problem.quoted(name) + "; only " + String.join(", ", members)
                        + " are known.");
            }
        }
        return new JsonBody(node);
    }

    private static JsonNode parse(byte[] text) {
        try {
            JsonNode node = READER.readTree(text);
            return node == null ? Json.MAPPER.missingNode() : node;
        } catch (JsonProcessingException e) {
            throw bad("The body " + Json.fault(e) + ".");
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /** A body that is wrong. */
    public static ProblemException bad(String sentence) {
        return Problem.of(ProblemKind.BAD_BODY, sentence).asException();
    }

    public boolean has(String member) {
        return object.has(member);
    }

    /** A member of any kind; a missing one is a missing node. */
    public JsonNode node(String member) {
        return object.path(member);
    }

    /** A text that must be there. */
    public String text(String member) {
        JsonNode value = object.path(member);
        if (!value.isTextual()) {
            throw bad("The member " + member + " of the body must be a string.");
        }
        return value.textValue();
    }

    /** A whole number. */
    public int number(String member, int otherwise, int min, int max) {
        JsonNode value = object.path(member);
        if (value.isMissingNode()) {
            return otherwise;
        }
        if (!Json.isWhole(value) || value.longValue() < min || value.longValue() > max) {
            throw bad("The member " + member + " of the body must be a whole number from " + min + " to " + max + ".");
        }
        return (int) value.longValue();
    }

    /** Texts by name; numbers and booleans may be given as such, and null stays. */
    public Map<String, String> texts(String member) {
        JsonNode value = object.path(member);
        Map<String, String> texts = new LinkedHashMap<>();
        if (value.isMissingNode()) {
            return texts;
        }
        if (!value.isObject()) {
            throw bad("The member " + member + " of the body must be an object.");
        }
        value.properties().forEach(entry -> {
            if (entry.getValue().isContainerNode()) {
                throw bad(
                        "The value of " + Problem.quoted(entry.getKey()) + " must be a string, a number or a boolean.");
            }
            texts.put(
                    entry.getKey(),
                    entry.getValue().isNull() ? null : entry.getValue().asText());
        });
        return texts;
    }

    /** False if the member is missing. */
    public boolean flag(String member) {
        if (has(member) && !node(member).isBoolean()) {
            throw bad("The member " + member + " of the body must be true or false.");
        }
        return node(member).booleanValue();
    }
}
