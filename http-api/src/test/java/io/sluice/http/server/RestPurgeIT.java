/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.http.testing.Web;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Records are deleted up to a place, all places or none, and only where that is allowed. */
class RestPurgeIT {
    @RegisterExtension
    static final RestNode NODE = new RestNode();

    private static JsonNode purge(String topic, String query, String body, int status) throws Exception {
        return Web.json(NODE.web().send("POST", "/v1/topics/" + topic + "/purge" + query, body), status);
    }

    private static long start(String topic, int partition) throws Exception {
        return Web.json(NODE.web().get("/v1/topics/" + topic), 200)
                .at("/partitions/" + partition + "/offsets/start")
                .asLong();
    }

    /** The records are from 1970, so nothing but a purge may delete them. */
    private static void fill(String topic) throws Exception {
        Web.json(
                NODE.web()
                        .send(
                                "POST",
                                "/v1/topics",
                                "{\"name\": \"" + topic
                                        + "\", \"partitions\": 2, \"configs\": {\"retention.ms\": -1}}"),
                201);
        NODE.produce(
                topic,
                "[{\"partition\": 0, \"timestamp\": 1000}, {\"partition\": 0, \"timestamp\": 2000}, {\"partition\": 0,"
                        + " \"timestamp\": 3000}, {\"partition\": 1}]");
    }

    @Test
    void aPreviewTellsWhatWouldBeDeletedAndDeletesNothing() throws Exception {
        fill("previewed");

        JsonNode answer = purge("previewed", "?validate=true", "{\"before\": \"latest\"}", 200);

        assertThat(answer.path("partitions").toString())
                .isEqualTo("[{\"partition\":0,\"start\":3,\"deleted\":3},{\"partition\":1,\"start\":1,\"deleted\":1}]");
        assertThat(start("previewed", 0)).isZero();
    }

    @Test
    void recordsAreDeletedUpToAnOffsetATimeOrTheEnd() throws Exception {
        fill("purged");

        purge("purged", "", "{\"before\": {\"offsets\": {\"0\": 1}}}", 200);
        assertThat(start("purged", 0)).isEqualTo(1);
        assertThat(start("purged", 1)).isZero();

        purge("purged", "", "{\"partitions\": [0], \"before\": {\"timestamp\": 2500}}", 200);
        assertThat(start("purged", 0)).isEqualTo(2);

        purge("purged", "", "{\"before\": \"latest\"}", 200);
        assertThat(start("purged", 0)).isEqualTo(3);
        assertThat(start("purged", 1)).isEqualTo(1);
    }

    @Test
    void anOffsetThatIsNotInTheLogDeletesNothingAnywhere() throws Exception {
        fill("kept");

        JsonNode problem = purge("kept", "", "{\"before\": {\"offsets\": {\"0\": 2, \"1\": 7}}}", 416);

        assertThat(problem.path("detail").asText())
                .isEqualTo("Offset 7 is not in the log of kept-1, which ranges from 0 to 1.");
        assertThat(start("kept", 0)).isZero();
    }

    @Test
    void whatIsOnlyCompactedOrTheBrokersOwnIsNotPurged() throws Exception {
        Web.json(
                NODE.web()
                        .send(
                                "POST",
                                "/v1/topics",
                                "{\"name\": \"compacted\", \"configs\": {\"cleanup.policy\": \"compact\"}}"),
                201);

        assertThat(purge("compacted", "", "{\"before\": \"latest\"}", 403)
                        .path("detail")
                        .asText())
                .contains("cleanup.policy");
        assertThat(purge("compacted", "", "{}", 403).path("type").asText()).endsWith("forbidden");
        assertThat(purge("nowhere", "", "{\"before\": \"latest\"}", 404)
                        .path("type")
                        .asText())
                .endsWith("unknown-topic");
    }

    @Test
    void withoutAPlaceNothingIsDeleted() throws Exception {
        fill("unsaid");

        JsonNode problem = purge("unsaid", "", "{}", 400);

        assertThat(problem.path("detail").asText()).startsWith("The member before of the body must be");
        assertThat(start("unsaid", 0)).isZero();
    }

    @Test
    void anUnclearChoiceOfRecordsDeletesNothing() throws Exception {
        fill("unclear");

        for (String body : List.of(
                "{'partitions': [1], 'before': {'offsets': {'0': 1}}}",
                "{'before': {'offsets': {'0': 1}, 'timestamp': 2500}}",
                "{'before': {'offsets': {'0': 1.5}}}",
                "{'before': {'offsets': {'0': -1}}}")) {
            purge("unclear", "", body.replace('\'', '"'), 400);
        }

        assertThat(start("unclear", 0)).isZero();
    }

    @Test
    void theOffsetsOfGroupsAreNotPurged() throws Exception {
        NODE.create("consumed", 1);
        String commit = "{\"topic\": \"consumed\", \"to\": \"earliest\"}";
        await().until(() ->
                NODE.web().send("POST", "/v1/groups/g/offsets", commit).statusCode() == 200);

        JsonNode problem = purge("__consumer_offsets", "", "{\"before\": \"latest\"}", 403);

        assertThat(problem.path("detail").asText()).contains("is internal");
    }
}
