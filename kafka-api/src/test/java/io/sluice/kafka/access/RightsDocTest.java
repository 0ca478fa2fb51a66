/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import io.sluice.kafka.testing.GeneratedTables;
import java.io.IOException;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RightsDocTest {
    @Test
    void theTableInTheDocsEqualsTheRules() throws IOException {
        String rows = Stream.of(ApiRule.values())
                .map(rule -> "| %s (%d) | %s | %s |\n"
                        .formatted(GeneratedTables.apiName(rule), rule.key, needs(rule), rule.note))
                .collect(Collectors.joining());

        GeneratedTables.check("rights.md", Map.of("rights by API", "| API | needs | notes |\n|---|---|---|\n" + rows));
    }

    private static String needs(ApiRule rule) {
        return switch (rule.enforcement) {
            case OPEN -> "nothing";
            case NODE -> "the proof of a node";
            case GUARD, HANDLER ->
                rule.rights.stream()
                        .map(right -> right.operation + " on the " + right.type.label())
                        .collect(Collectors.joining(", "));
        };
    }
}
