/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.security;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.security.acl.Acl;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.PatternType;
import io.sluice.security.acl.Permission;
import io.sluice.security.acl.Resource;
import io.sluice.security.acl.ResourcePattern;
import io.sluice.security.acl.ResourceType;
import io.sluice.settings.value.Principal;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * An ACL in a body or a query. Both have the same names.
 *
 * @param values returns null for a name that is missing
 * @param kind the problem for a wrong value
 */
record AclJson(Function<String, String> values, ProblemKind kind) {
    static final List<String> NAMES =
            List.of("principal", "permission", "operation", "resourceType", "name", "patternType", "host");

    /** The metadata stores up to 32,767 bytes. */
    private static final int LENGTH_MAX = 8_000;

    static AclJson of(Exchange exchange) {
        return new AclJson(name -> exchange.query(name).orElse(null), ProblemKind.BAD_PARAMETER);
    }

    static AclJson of(JsonNode object) {
        JsonBody body = JsonBody.of(object, NAMES.toArray(String[]::new));
        return new AclJson(name -> body.has(name) ? body.text(name) : null, ProblemKind.BAD_BODY);
    }

    static Map<String, Object> describe(Acl acl) {
        Map<String, Object> entry = new LinkedHashMap<>();
        entry.put("principal", acl.principal().toString());
        entry.put("permission", acl.permission());
        entry.put("operation", acl.operation());
        entry.put("resourceType", acl.pattern().type());
        entry.put("name", acl.pattern().name());
        entry.put("patternType", acl.pattern().patternType());
        entry.put("host", acl.host());
        return entry;
    }

    /** An ACL that is to be stored. */
    Acl newAcl() {
        try {
            return acl().checked();
        } catch (IllegalArgumentException e) {
            throw wrong(e.getMessage());
        }
    }

    Acl acl() {
        Resource resource = resource();
        try {
            return new Acl(
                    new ResourcePattern(
                            resource.type(), resource.name(), constant("patternType", PatternType.class, "LITERAL")),
                    principal(),
                    text("host", Acl.WILDCARD),
                    operation(),
                    constant("permission", Permission.class, "ALLOW"));
        } catch (IllegalArgumentException e) {
            throw wrong(e.getMessage());
        }
    }

    Principal principal() {
        return Principal.parse(text("principal", null))
                .orElseThrow(() -> wrong("The principal needs a type, as in User:alice."));
    }

    Operation operation() {
        return constant("operation", Operation.class, null);
    }

    Resource resource() {
        ResourceType type = constant("resourceType", ResourceType.class, null);
        return new Resource(type, text("name", type == ResourceType.CLUSTER ? Resource.CLUSTER.name() : null));
    }

    private <E extends Enum<E>> E constant(String name, Class<E> type, String otherwise) {
        String text = text(name, otherwise);
        return Stream.of(type.getEnumConstants())
                .filter(constant -> constant.name().equalsIgnoreCase(text))
                .findFirst()
                .orElseThrow(() -> wrong("The " + name + " must be one of " + EnumSet.allOf(type) + ", not "
                        + Problem.quoted(text) + "."));
    }

    /** @param otherwise null if it is required */
    private String text(String name, String otherwise) {
        String text = Optional.ofNullable(values.apply(name)).orElse(otherwise);
        if (text == null || text.isEmpty() || text.length() > LENGTH_MAX) {
            throw wrong(
                    text == null
                            ? "The " + name + " is missing."
                            : "The " + name + " must have 1 to " + LENGTH_MAX + " characters.");
        }
        return text;
    }

    ProblemException wrong(String sentence) {
        return Problem.of(kind, sentence).asException();
    }
}
