/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.overview;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.connect.health.RefusalKind;
import io.sluice.connect.health.Refusals;
import io.sluice.http.route.Json;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HealthMembersTest {
    private static ObjectNode entry(String members, boolean showsErrors, boolean mayRead) throws IOException {
        String report = "{'health': [{'connector': 'a', " + members + "}]}";
        JsonNode node = Json.MAPPER.readTree(report.replace('\'', '"'));
        JsonNode withoutWorker = Json.MAPPER.createObjectNode();
        ObjectNode entry = Json.MAPPER.createObjectNode().put("name", "a");
        new HealthMembers(List.of(node, node, withoutWorker), 100, showsErrors)
                .addTo(
                        entry,
                        List.of(new Refusals("stock", "pears", Map.of(new RefusalKind("", "check"), 2L))),
                        mayRead);
        return entry;
    }

    @Test
    void theFaultsOfAllReportsComeBeforeTheNotes() throws IOException {
        JsonNode entry =
                entry("'warnings': ['harm', 'note'], 'notes': 1}, {'connector': 'a', 'warnings': ['gap']", true, true);

        assertThat(entry.path("faults").asInt()).isEqualTo(2);
        assertThat(entry.path("warnings")).extracting(JsonNode::asText).containsExactly("harm", "gap", "note");
    }

    @ParameterizedTest
    @CsvSource({"100, false, ok", "101, false, behind", "0, true, lost"})
    void aSlotIsComparedWithTheLimit(long bytes, boolean lost, String state) throws IOException {
        JsonNode entry = entry("'slot': 's', 'slotRetainedBytes': " + bytes + ", 'slotLost': " + lost, true, true);

        assertThat(entry.at("/slot/state").asText()).isEqualTo(state);
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true"})
    void countsAreForAllButTextsNeedRights(boolean showsErrors, boolean mayRead) throws IOException {
        JsonNode entry = entry("'dropped': 3, 'warnings': ['salary']", showsErrors, mayRead);

        assertThat(entry.path("refused").asLong()).isEqualTo(2);
        assertThat(entry.path("dropped").asLong()).isEqualTo(6);
        assertThat(entry.path("warnings").size()).isEqualTo(1);
        assertThat(entry.toString().contains("salary")).isEqualTo(showsErrors);
        assertThat(entry.toString().contains("pears")).isEqualTo(showsErrors && mayRead);
    }
}
