/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.http.route.Json;
import io.sluice.http.testing.Web;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sorted lists and their history, on a real node. */
@Tag("slow")
class OverviewIT {
    private static final long HOURS_AGO =
            InstantSource.system().millis() - Duration.ofHours(2).toMillis();

    private static Web web;

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        web = Web.start(data, Map.of("sluice.history.interval.ms", "200"));
        await().until(web.node::isReady);
        for (String topic : List.of("small 1", "Large 30", "medium 5", "_schemas 1", "_sluice_sql_state 1")) {
            String[] parts = topic.split(" ", -1);
            send(
                    "POST",
                    "/v1/topics",
                    "{'name': '" + parts[0] + "', 'partitions': 2, 'configs': {'retention.ms': 86400000}}");
            send(
                    "POST",
                    "/v1/topics/" + parts[0] + "/records",
                    Collections.nCopies(
                                    Integer.parseInt(parts[1]),
                                    "{'value': 'v', 'partition': 0, 'timestamp': " + HOURS_AGO + "}")
                            .toString());
        }
        send("POST", "/v1/groups/late/offsets", "{'topic': 'Large', 'to': 'earliest'}");
        send("POST", "/v1/groups/late/offsets", "{'topic': 'small', 'to': 'earliest'}");
        send("POST", "/v1/groups/done/offsets", "{'topic': 'Large', 'to': 'latest'}");
        send("PATCH", "/v1/topics/small", "{'configs': {'errors.deadletterqueue.group.enable': true}}");
        send("PATCH", "/v1/queues/jobs", "{'configs': {'share.auto.offset.reset': 'earliest'}}");
        await().until(() -> !send("POST", "/v1/queues/jobs/lease", "{'topics': ['medium'], 'max': 2, 'lock': 600000}")
                .path("records")
                .isEmpty());
        await().untilAsserted(() -> assertThat(column("groups", "", "lag")).containsExactly("0", "3", "31"));
    }

    @AfterAll
    static void stop() {
        web.close();
    }

    private static JsonNode send(String method, String path, String body) throws Exception {
        var response = await().until(
                        () -> web.send(method, path, body.replace('\'', '"')), answer -> answer.statusCode() != 503);
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 204);
        return Json.MAPPER.readTree(response.body());
    }

    private static List<String> column(String list, String query, String member) throws Exception {
        return Web.json(web.get("/v1/overview/" + list + query), 200)
                .path(list)
                .valueStream()
                .map(row -> row.path(member).asText())
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            topics | ?sort=records&order=desc | name | Large medium small
            topics | ?sort=bytes&offset=1&limit=1 | name | medium
            topics | ?sort=records | records | 1 5 30
            topics | ?search=LARGE | groups | 2
            topics | ?names=small,nosuch | retentionMs | 86400000
            topics | ?internal=true&search=offsets | name | __consumer_offsets
            groups | ?sort=lag&order=desc | group | late jobs done
            groups | ?late=3600 | group | jobs late
            groups | ?topic=Large | lag | 0 30
            groups | ?name=jobs | type | share
            """)
    void theNodeSearchesSortsAndPages(String list, String query, String member, String expected) throws Exception {
        assertThat(column(list, query, member)).containsExactly(expected.split(" ", -1));
    }

    @Test
    void theListAndTheTotalsAgreeOnInternalTopics() throws Exception {
        JsonNode cluster = Web.json(web.get("/v1/cluster?totals=true"), 200);

        assertThat(column("topics", "", "name"))
                .containsExactlyInAnyOrder("Large", "medium", "small")
                .hasSize(cluster.at("/totals/topics").asInt());
        assertThat(column("topics", "?internal=true&names=_schemas,_sluice_sql_state", "internal"))
                .containsExactly("true", "true");
    }

    @Test
    void programsStillFindTheTopicsThatKafkaClientsList() throws Exception {
        assertThat(web.get("/v1/topics").body()).contains("_schemas", "_sluice_sql_state");
    }

    @Test
    void theTotalCountsAllPages() throws Exception {
        assertThat(Web.json(web.get("/v1/overview/topics?limit=1"), 200)
                        .path("total")
                        .asInt())
                .isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"?group=late, lag, 31", "?group=jobs, inDelivery, 2", "?topic=small, rate, 0", "'', rate, 0"})
    void theNodeKeepsAHistoryWithoutBeingAsked(String query, String figure, double last) {
        await().untilAsserted(() -> {
            JsonNode history = Web.json(web.get("/v1/history" + query), 200);
            assertThat(history.path(figure)).hasSameSizeAs(history.path("times"));
            assertThat(history.path(figure)
                            .valueStream()
                            .filter(JsonNode::isNumber)
                            .map(JsonNode::asDouble)
                            .toList())
                    .endsWith(last, last);
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "overview/topics?sort=lag",
                "overview/groups?order=down",
                "overview/topics?limit=1001",
                "history?topic=a&group=b"
            })
    void aWrongParameterIsRefused(String path) throws Exception {
        Web.problem(web.get("/v1/" + path), 400, "bad-parameter");
    }

    @Test
    void aNodeListsAllItsSettings() throws Exception {
        JsonNode configs = Web.json(web.get("/v1/nodes/1/configs"), 200).path("configs");

        assertThat(configs.valueStream()
                        .map(config -> config.path("name").asText() + "="
                                + config.path("value").asText() + " "
                                + config.path("source").asText()))
                .contains("sluice.history.interval.ms=200 static_broker", "sluice.history.series.max=100000 default");
        Web.problem(web.get("/v1/nodes/2/configs"), 404, "nothing-here");
    }
}
