/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.Schema;
import io.sluice.schemas.Json;
import io.sluice.schemas.SchemaLimits;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** All that a {@code $ref} can name: the schema, its references and the built-in drafts. An address is only a key. */
final class Documents {
    /** Each may become a {@link Subschema}, which takes far more memory than its text. */
    private static final int STEPS_PER_OBJECT = 5;

    private static final Pattern BUILT_IN = Pattern.compile(
            "https?://json-schema\\.org(/draft-0[467]/schema|/draft/(2019-09|2020-12)/(schema|meta/[a-z-]+))");
    private static final Set<String> DATA = Set.of("const", "enum", "default", "examples");
    private static final Set<String> NAMED_SCHEMAS =
            Set.of("properties", "patternProperties", "definitions", "$defs", "dependencies", "dependentSchemas");

    /**
     * A document, or a part of one that has an address of its own.
     *
     * @param dynamicAnchors has {@code $recursiveAnchor} under the empty name
     */
    record Resource(
            String address,
            Draft draft,
            JsonNode root,
            Map<String, JsonNode> anchors,
            Map<String, JsonNode> dynamicAnchors) {
        Resource(String address, Draft draft, JsonNode root) {
            this(address, draft, root, new HashMap<>(), new HashMap<>());
        }
    }

    private final Map<String, Resource> byAddress = new HashMap<>();
    private final IdentityHashMap<JsonNode, Resource> byNode = new IdentityHashMap<>();
    private final Steps steps;

    Documents(JsonNode root, Map<String, String> imports, SchemaLimits limits) {
        steps = new Steps(limits);
        String base = add("", root).address();
        imports.forEach((name, text) -> {
            String address = withoutFragment(name);
            byAddress.putIfAbsent(absolute(base, address), add(address, read(text, limits)));
        });
    }

    static JsonNode read(String text, SchemaLimits limits) {
        try {
            return Json.readSchema(text, limits);
        } catch (NumberFormatException e) {
            throw Values.exponentTooLarge();
        }
    }

    Resource resourceOf(JsonNode object) {
        return byNode.get(object);
    }

    Optional<JsonNode> resolve(Resource from, String ref) {
        String address = withoutFragment(ref);
        String fragment = fragment(ref);
        return (address.isEmpty() ? Optional.of(from) : find(from, address))
                .map(resource -> fragment.isEmpty() || fragment.startsWith("/")
                        ? resource.root().at(fragment)
                        : resource.anchors().get(fragment))
                .filter(target -> !target.isMissingNode());
    }

    private Optional<Resource> find(Resource from, String address) {
        String absolute = absolute(from.address(), address);
        return Optional.ofNullable(byAddress.getOrDefault(absolute, byAddress.get(address)))
                .or(() -> builtIn(absolute));
    }

    private Optional<Resource> builtIn(String address) {
        Matcher draft = BUILT_IN.matcher(address);
        try (InputStream in = draft.matches() ? Schema.class.getResourceAsStream(draft.group(1)) : null) {
            return in == null ? Optional.empty() : Optional.of(add(address, Json.MAPPER.readTree(in)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Resource add(String address, JsonNode document) {
        Draft draft = Draft.of(document, Draft.V7);
        Resource resource = new Resource(absolute(address, withoutFragment(id(document, draft))), draft, document);
        byAddress.putIfAbsent(address, resource);
        byAddress.putIfAbsent(resource.address(), resource);
        index(document, resource);
        return resource;
    }

    /** Also enters unknown keywords, because people keep definitions in them. */
    private void index(JsonNode node, Resource resource) {
        if (!node.isObject()) {
            node.forEach(item -> indexNested(item, resource));
            return;
        }
        steps.take(STEPS_PER_OBJECT);
        byNode.put(node, resource);
        addAnchors(node, resource);
        node.forEachEntry((name, member) -> {
            if (DATA.contains(name)) {
                indexData(member, resource);
            } else if (NAMED_SCHEMAS.contains(name)) {
                byNode.put(member, resource);
                member.forEach(schema -> indexNested(schema, resource));
            } else {
                indexNested(member, resource);
            }
        });
    }

    private void indexNested(JsonNode node, Resource outer) {
        String id = withoutFragment(id(node, outer.draft()));
        Resource resource = outer;
        if (!id.isEmpty() && !outer.draft().ignoresAllButRef(node)) {
            resource = new Resource(absolute(outer.address(), id), Draft.of(node, outer.draft()), node);
            byAddress.putIfAbsent(resource.address(), resource);
        }
        index(node, resource);
    }

    /** A pointer can lead into data, but ids mean nothing there. */
    private void indexData(JsonNode node, Resource resource) {
        if (node.isContainerNode()) {
            steps.take(STEPS_PER_OBJECT);
            byNode.put(node, resource);
            node.forEach(child -> indexData(child, resource));
        }
    }

    private static void addAnchors(JsonNode node, Resource resource) {
        String dynamic = node.path("$dynamicAnchor").asText();
        for (String name : List.of(
                fragment(id(node, resource.draft())), node.path("$anchor").asText(), dynamic)) {
            resource.anchors().putIfAbsent(name, node);
        }
        if (!dynamic.isEmpty() || node.path("$recursiveAnchor").booleanValue()) {
            resource.dynamicAnchors().putIfAbsent(dynamic, node);
        }
    }

    private static String id(JsonNode node, Draft draft) {
        return node.path(draft == Draft.V4 ? "id" : "$id").asText("");
    }

    /** The name of a reference need not be a URI. */
    private String absolute(String base, String address) {
        steps.read(base);
        try {
            return address.isEmpty() ? base : URI.create(base).resolve(address).toString();
        } catch (IllegalArgumentException notUri) {
            return address;
        }
    }

    private static String withoutFragment(String ref) {
        return ref.contains("#") ? ref.substring(0, ref.indexOf('#')) : ref;
    }

    static String fragment(String ref) {
        String fragment = ref.contains("#") ? ref.substring(ref.indexOf('#') + 1) : "";
        try {
            return URLDecoder.decode(fragment.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException notEscaped) {
            return fragment;
        }
    }
}
