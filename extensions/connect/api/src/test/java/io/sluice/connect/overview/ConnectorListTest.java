/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.overview;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.connect.service.StoredConnector;
import io.sluice.connect.service.StoredConnector.Changes;
import io.sluice.http.route.Json;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ConnectorListTest {
    private static final StoredConnector SHOP = new StoredConnector(
            "shop", Map.of("connector.class", "Sink", "topics", "t"), "PAUSED", new Changes(0, 1, 3, -1));

    private static JsonNode json(String text) throws Exception {
        return Json.MAPPER.readTree(text.replace('\'', '"'));
    }

    private static JsonNode entry(Map<Integer, JsonNode> reports, boolean showsErrors) throws Exception {
        ConnectorList list = new ConnectorList(reports, worker -> Optional.of(Integer.valueOf(worker)), showsErrors);
        return Json.MAPPER.readTree(list.entry(SHOP).toString());
    }

    @Test
    void theReportsOfAllNodesBecomeOneEntry() throws Exception {
        JsonNode statuses = json("""
                {'shop': {'status': {'type': 'sink', 'connector': {'state': 'RUNNING', 'worker_id': '2'}, 'tasks': [
                  {'id': 0, 'state': 'RUNNING', 'worker_id': '1'},
                  {'id': 1, 'state': 'FAILED', 'worker_id': '2', 'trace': 'a.B: no\\n\\tat x'},
                  {'id': 2, 'state': 'UNASSIGNED', 'worker_id': '2'}]}}}""");
        JsonNode moved =
                json("[{'connector':'shop','task':0,'records':99}, {'connector':'shop','task':1,'records':7}]");
        Map<Integer, JsonNode> reports = Map.of(
                1,
                        NodeReport.of(
                                Map.of("shop", 1L),
                                statuses,
                                json("[{'connector':'shop','task':0,'records':5}]"),
                                Map.of()),
                2, NodeReport.of(Map.of("shop", 2L), statuses, moved, Map.of("shop", 40L)),
                3, json("{'warning': 'down'}"));

        assertThat(entry(reports, true)).isEqualTo(json("""
                {'name': 'shop', 'class': 'Sink', 'direction': 'sink', 'mirror': null, 'state': 'FAILED', 'node': 2,
                 'pending': false, 'records': 12, 'lag': null, 'ageMs': 40, 'restarts': 3, 'error': 'B: no', 'tasks': [
                  {'id': 0, 'state': 'RUNNING', 'node': 1, 'records': 5, 'error': null},
                  {'id': 1, 'state': 'FAILED', 'node': 2, 'records': 7, 'error': 'B: no'},
                  {'id': 2, 'state': 'UNASSIGNED', 'node': null, 'records': null, 'error': null}]}"""));
        assertThat(entry(reports, false).toString()).contains("FAILED").doesNotContain("B: no");
    }

    @Test
    void withoutAWorkerTheStoredSettingsTellWhatTheyCan() throws Exception {
        assertThat(entry(Map.of(), true)).isEqualTo(json("""
                {'name': 'shop', 'class': 'Sink', 'direction': 'sink', 'mirror': null, 'state': 'PAUSED', 'node': null,
                 'pending': false, 'records': null, 'lag': null, 'ageMs': null, 'restarts': 0, 'error': null,
                 'tasks': []}"""));
    }

    @Test
    void theRootCauseIsTheLastCauseWithAllItsLines() {
        String trace = """
                org.example.Outer: the task has failed
                \tat a.B.c(B.java:1)
                Caused by: org.postgresql.util.PSQLException: ERROR: duplicate key\r
                  Detail: Key (id)=(1) already exists.
                \tat a.B.c(B.java:2)
                \tSuppressed: java.io.IOException: closing
                \tCaused by: java.io.IOException: not this one
                \t... 9 more
                """;

        assertThat(RootCause.of(trace))
                .isEqualTo("PSQLException: ERROR: duplicate key Detail: Key (id)=(1) already exists.");
        assertThat(RootCause.of("x".repeat(5000))).hasSize(1003).endsWith("...");
        assertThat(RootCause.of("")).isEmpty();
    }
}
