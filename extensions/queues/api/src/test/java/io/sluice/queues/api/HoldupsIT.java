/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.http.testing.Web;
import io.sluice.testing.NodeSettings;
import io.sluice.testing.node.Calendar;
import io.sluice.testing.node.Nodes;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console's verdict learns from the totals which readers the default retention waits for. */
class HoldupsIT {
    @Test
    void aQueueWithOldJobsIsNamed(@TempDir Path data) throws Exception {
        Calendar calendar = new Calendar();
        try (Web web =
                Web.start(Nodes.options(data, NodeSettings.DEFAULT_RETENTION).withClock(calendar))) {
            // Given
            Web.json(web.send("POST", "/v1/topics", "{\"name\":\"jobs\"}"), 201);
            Web.json(
                    web.send("PATCH", "/v1/queues/billing", "{\"configs\":{\"share.auto.offset.reset\":\"earliest\"}}"),
                    200);
            Web.json(web.send("POST", "/v1/topics/jobs/records", "{\"value\":\"pay\"}"), 200);
            await().until(() -> !Web.json(web.send("POST", "/v1/queues/billing/lease", "{\"topics\":[\"jobs\"]}"), 200)
                    .get("records")
                    .isEmpty());

            // When
            calendar.passDays(9, data);

            // Then
            await().untilAsserted(() -> assertThat(
                            Web.json(web.get("/v1/cluster?totals=true"), 200).at("/totals/holdups"))
                    .hasToString("[{\"reader\":\"the queue \\\"billing\\\"\",\"topic\":\"jobs\",\"records\":1}]"));
            assertThat(web.metric("sluice.retention.held.records")).isOne();
        }
    }

    @Test
    void jobsThatAPurgeOvertakesAreCountedAndInTheVerdict(@TempDir Path data) throws Exception {
        try (Web web = Web.start(data, Map.of("log.dirs", data.toString(), "sluice.group.lag.interval.ms", "100"))) {
            Web.json(web.send("POST", "/v1/topics", "{\"name\":\"jobs\",\"partitions\":1}"), 201);
            Web.json(web.send("POST", "/v1/queues/billing/lease", "{\"topics\":[\"jobs\"],\"wait\":0}"), 200);
            Web.json(web.send("POST", "/v1/groups/audit/offsets", "{\"topic\":\"jobs\",\"to\":\"earliest\"}"), 200);
            Web.json(web.send("POST", "/v1/topics/jobs/records", "[{\"value\":\"a\"},{\"value\":\"b\"}]"), 200);

            Web.json(web.send("POST", "/v1/topics/jobs/purge", "{\"before\":\"latest\"}"), 200);

            await().untilAsserted(() -> assertThat(
                            Web.json(web.get("/v1/cluster?totals=true"), 200).findValuesAsText("text"))
                    .containsExactlyInAnyOrder(
                            "the queue \"billing\" has missed 2 deleted records of jobs",
                            "the group \"audit\" has missed 2 deleted records of jobs"));
            assertThat(web.metric("sluice.retention.missed.records")).isEqualTo(4);
        }
    }
}
