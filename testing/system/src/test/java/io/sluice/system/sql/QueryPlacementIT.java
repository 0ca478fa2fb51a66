/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.system.cluster.Clusters;
import io.sluice.system.cluster.TestCluster;
import io.sluice.system.cluster.TestNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.MemberDescription;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Two nodes share their definitions. A query runs on one, and the other knows how it is doing. */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class QueryPlacementIT {
    private static final Duration HALF_A_SESSION = Duration.ofSeconds(5);
    private static final String PROCESSES = "sluice-sql";
    private static final int TYPES = 15;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static TestCluster cluster;

    @BeforeAll
    static void start() {
        cluster = CLUSTERS.start(2, builder -> builder.voters(1).withQuickSql());
    }

    @Test
    @Order(1)
    void everyNodeDescribesAQueryBeforeAndAfterItsProcessStops() throws Exception {
        // Given
        SqlNode sql = new SqlNode(cluster.node(1));
        sql.run("""
                CREATE STREAM sales (shop STRING, n INT) WITH (kafka_topic = 'sales', partitions = 2, value_format = 'JSON');
                CREATE TABLE totals AS SELECT shop, SUM(n) AS total FROM sales GROUP BY shop;
                INSERT INTO sales VALUES (NULL, 1)""");
        String group = sql.query("TOTALS").get("group").asText();
        try (Admin admin = cluster.admin()) {
            await().ignoreExceptions().until(() -> members(admin, PROCESSES).size() == 2);
            awaitDescribed();
            MemberDescription runner = await().until(() -> members(admin, group), all -> all.size() == 1)
                    .iterator()
                    .next();
            int node = Integer.parseInt(runner.groupInstanceId().orElseThrow().split("-", -1)[1]);
            List<String> before = members(admin, PROCESSES).stream()
                    .map(MemberDescription::consumerId)
                    .toList();

            // When
            ProcessHandle process = new SqlNode(cluster.node(node)).process().orElseThrow();
            process.destroy();
            process.onExit().join();

            // Then
            await().atMost(HALF_A_SESSION)
                    .untilAsserted(() -> assertThat(members(admin, PROCESSES))
                            .as("it has left, so nobody waits for its session")
                            .filteredOn(member -> before.contains(member.consumerId()))
                            .hasSize(1));
            awaitDescribed();
        }
    }

    @Test
    @Order(2)
    void definitionsThatRaceOnBothNodesTakeEffectOneAfterTheOther() throws Exception {
        // Given
        for (TestNode node : cluster.nodes()) {
            new SqlNode(node).awaitRows("SHOW TYPES");
        }

        // When
        FutureTask<List<String>> second = new FutureTask<>(() -> createTypes(2));
        new Thread(second).start();
        List<String> winners = new ArrayList<>(createTypes(1));
        winners.addAll(second.get());

        // Then
        assertThat(winners).hasSize(TYPES);
        for (TestNode node : cluster.nodes()) {
            assertThat(new SqlNode(node).rows("SHOW TYPES")).containsExactlyInAnyOrderElementsOf(winners);
        }
    }

    /** Returns the types that this node has created, as rows of {@code SHOW TYPES}. */
    private static List<String> createTypes(int node) throws Exception {
        List<String> created = new ArrayList<>();
        for (int name = 0; name < TYPES; name++) {
            String type = "DECIMAL(9, " + node + ")";
            String outcome = new SqlNode(cluster.node(node)).refusal("CREATE TYPE t" + name + " AS " + type);
            assertThat(outcome).isIn("accepted", "The type T" + name + " exists already");
            if (outcome.equals("accepted")) {
                created.add("['T" + name + "','" + type + "']");
            }
        }
        return created;
    }

    private static void awaitDescribed() {
        await().untilAsserted(() -> {
            new SqlNode(cluster.node(1)).run("INSERT INTO sales VALUES ('north', 1)");
            for (TestNode node : cluster.nodes()) {
                JsonNode query = new SqlNode(node).query("TOTALS");
                assertThat(query.get("state").asText()).as("%s", query).isEqualTo("running");
                assertThat(query.get("droppedBy")).hasToString("{\"no_key\":1}");
                assertThat(query.get("rate").asDouble()).as("%s", query).isPositive();
                assertThat(query.get("stateBytes").asLong()).as("%s", query).isPositive();
            }
        });
    }

    private static Collection<MemberDescription> members(Admin admin, String group) throws Exception {
        return admin.describeConsumerGroups(List.of(group))
                .all()
                .get()
                .get(group)
                .members();
    }
}
