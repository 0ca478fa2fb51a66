/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.subject;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.stream.Stream;

/** The settings that apply to a subject: its own over the global ones, member by member. */
public record SubjectConfig(ObjectNode json) {
    public static final String LEVEL = "compatibilityLevel";
    public static final String POLICY = "compatibilityPolicy";
    public static final String NORMALIZE = "normalize";

    public Level level() {
        return Level.of(json.path(LEVEL).asText());
    }

    public boolean isLenient() {
        return json.path(POLICY).asText().equals("LENIENT");
    }

    public boolean normalizes() {
        return json.path(NORMALIZE).asBoolean();
    }

    /** Whether settings or a schema have rules. Clients also send rule sets with nothing in them. */
    public static boolean hasRules(JsonNode json) {
        return Stream.of("ruleSet", "defaultRuleSet", "overrideRuleSet")
                .flatMap(member -> json.path(member).valueStream())
                .anyMatch(rules -> !rules.isEmpty());
    }
}
