/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.subscribers;

import static io.sluice.system.subscribers.ChangingKeys.ABORTED;
import static io.sluice.system.subscribers.ChangingKeys.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.cluster.Clusters;
import io.sluice.system.cluster.TestCluster;
import io.sluice.system.cluster.TestNode;
import io.sluice.system.subscribers.SubscriberProcess.Said;
import io.sluice.testing.Patience;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * The tables of sluice.js and SluiceClient equal a fold of the topic. Half of them use only a leader that is killed, so
 * they miss a tombstone and return to a replica that is behind. The others stay connected while the leader changes.
 */
@Tag("slow")
class TableIT {
    private static final String OPEN = "{\"status\":\"open\"}";
    private static final String MISSED = "missed";
    private static final List<Filter> FILTERS = List.of(
            new Filter("", (key, value) -> true),
            new Filter("$.status == 'open'", (key, value) -> value.contains("open")),
            new Filter("value contains 'paid'", (key, value) -> value.contains("paid")),
            new Filter("key == '" + MISSED + "'", (key, value) -> key.equals(MISSED)));

    @RegisterExtension
    final Clusters clusters = new Clusters();

    private record Filter(String text, BiPredicate<String, String> oracle) {}

    @Test
    @Timeout(600)
    void tablesEqualAFoldOfTheTopicThroughCompactionAbortsAndAKilledLeader(@TempDir Path folder) throws Exception {
        // Given: a compacted log that ends with an open transaction
        TestCluster cluster = clusters.start(
                3,
                builder -> builder.patient()
                        .set("log.cleaner.backoff.ms", 100)
                        .set("transaction.state.log.num.partitions", 1));
        try (Admin admin = cluster.admin();
                ChangingKeys keys = new ChangingKeys(cluster.bootstrap())) {
            admin.createTopics(List.of(ChangingKeys.topic())).all().get();
            keys.begin("version");
            keys.put("early", OPEN);
            keys.put(MISSED, OPEN);
            keys.commit();
            keys.erase("early");
            keys.begin(ABORTED);
            Map<String, String> first = keys.fold();
            TestNode leader = cluster.node(leader(admin));
            List<String> nodes =
                    List.of(leader.http(), cluster.node(leader.id() % 3 + 1).http());
            List<String> filters = FILTERS.stream().map(Filter::text).toList();
            try (SubscriberProcess javascript = SubscriberProcess.javascriptTables(folder, TOPIC, nodes, filters);
                    SubscriberProcess java = SubscriberProcess.javaTables(TOPIC, nodes, filters)) {
                List<Table> returning = tables(List.of(0), javascript, java);
                List<Table> all = tables(List.of(0, 1), javascript, java);
                all.forEach(table -> table.awaitRows(first));
                all.forEach(table -> assertThat(table.maps()).containsOnly(table.expected(first)));
                keys.abort();
                keys.change();
                Map<String, String> before = keys.fold();
                all.forEach(table -> table.awaitRows(before));

                // When
                keys.begin("version");
                leader.kill();
                keys.commit();
                keys.erase(MISSED);
                Map<String, String> after = keys.fold();
                List<Integer> seen =
                        returning.stream().map(table -> table.maps().size()).toList();
                leader.start();

                // Then: no table shows a part of its new snapshot, or the state of a replica that is behind
                all.forEach(table -> table.awaitRows(after));
                for (int i = 0; i < returning.size(); i++) {
                    Table table = returning.get(i);
                    assertThat(table.maps().stream().skip(seen.get(i))).isSubsetOf(table.expected(after));
                }
                keys.change();
                Map<String, String> last = keys.fold();
                all.forEach(table -> table.awaitRows(last));
                all.forEach(table -> assertThat(table.maps()).noneMatch(map -> map.contains(ABORTED)));
            }
        }
    }

    /** The leader of the first partition. */
    private static int leader(Admin admin) {
        return await("a leader")
                .atMost(Patience.WITHIN)
                .ignoreExceptions()
                .until(
                        () -> admin.describeTopics(List.of(TOPIC))
                                .allTopicNames()
                                .get()
                                .get(TOPIC)
                                .partitions()
                                .get(0)
                                .leader(),
                        Objects::nonNull)
                .id();
    }

    private static List<Table> tables(List<Integer> nodes, SubscriberProcess... clients) {
        List<Table> tables = new ArrayList<>();
        for (SubscriberProcess client : clients) {
            for (int node : nodes) {
                FILTERS.forEach(filter -> tables.add(new Table(client, node + "/" + FILTERS.indexOf(filter), filter)));
            }
        }
        return tables;
    }

    private record Table(SubscriberProcess client, String name, Filter filter) {
        List<String> maps() {
            return client.said(name).stream().map(Said::text).toList();
        }

        String expected(Map<String, String> fold) {
            Map<String, String> rows = new TreeMap<>(fold);
            rows.entrySet().removeIf(row -> !filter.oracle().test(row.getKey(), row.getValue()));
            return rows.toString();
        }

        void awaitRows(Map<String, String> fold) {
            await("table " + name)
                    .atMost(Patience.WITHIN)
                    .pollDelay(Duration.ZERO)
                    .failFast(() -> assertThat(client.said("wrong")).isEmpty())
                    .untilAsserted(() -> assertThat(maps().stream().reduce((earlier, later) -> later))
                            .as("%s", client)
                            .contains(expected(fold)));
        }
    }
}
