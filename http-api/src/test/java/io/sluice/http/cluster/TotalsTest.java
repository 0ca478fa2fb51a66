/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.cluster;

import static io.sluice.testing.Stubs.stub;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.cluster.leadership.Leadership;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Json;
import io.sluice.http.testing.OpenCaller;
import io.sluice.log.LogView;
import io.sluice.log.TierMark;
import io.sluice.node.Node;
import io.sluice.security.acl.Resource;
import io.sluice.settings.BrokerSettings;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Nodes 1 and 2 are online, and node 3 is not. Each topic has one partition with the offsets 2 to 7 in 100 bytes. */
class TotalsTest {
    private static final int NOBODY = -1;

    private final Map<String, TopicInfo> topics = new TreeMap<>();
    private final Map<UUID, List<Integer>> inSync = new HashMap<>();
    private final PartitionHandle handle = stub(
            PartitionHandle.class,
            Map.of(
                    "view",
                    stub(
                            LogView.class,
                            Map.of(
                                    "logStartOffset",
                                    2L,
                                    "highWatermark",
                                    7L,
                                    "sizeBytes",
                                    100L,
                                    "tier",
                                    TierMark.NONE))));

    /** @param synced the leader first */
    private void topic(String name, List<Integer> replicas, Integer... synced) {
        UUID id = new UUID(0, topics.size());
        var partitions = List.of(new PartitionInfo(0, 0, replicas));
        topics.put(name, new TopicInfo(id, name, name.startsWith("__"), partitions, Map.of()));
        inSync.put(id, List.of(synced));
    }

    private Node node(int id) {
        return (Node) Proxy.newProxyInstance(
                Node.class.getClassLoader(),
                new Class<?>[] {Node.class},
                (self, method, with) -> switch (method.getName()) {
                    case "metadata" ->
                        stub(
                                MetadataImage.class,
                                Map.of("topics", topics, "possibleLosses", List.of(), "brokerConfig", Map.of()));
                    case "findService" -> Optional.empty();
                    case "services" -> Stream.empty();
                    case "id" -> id;
                    case "settings" -> BrokerSettings.defaults();
                    case "liveBrokers" -> Set.of(1, 2);
                    case "leadership" -> new Leadership(inSync.get(with[0]).get(0), 0);
                    case "leader" -> inSync.get(with[0]).get(0) == id ? handle : null;
                    case "inSync" -> inSync.get(with[0]);
                    default -> null;
                });
    }

    private Map<String, Object> totals(Caller caller) {
        Totals totals = Totals.of(node(1), caller, false);
        totals.add(Json.MAPPER.valueToTree(Totals.of(node(2), caller, true).description()));
        return totals.description();
    }

    private static Caller describing(Resource allowed) {
        return (Caller) Proxy.newProxyInstance(
                Caller.class.getClassLoader(),
                new Class<?>[] {Caller.class},
                (self, method, with) ->
                        method.getName().equals("access") ? new OpenCaller().access() : allowed.equals(with[1]));
    }

    @Test
    void troubleIsCountedOnceWhereverItsNameSorts() {
        // Given
        IntStream.range(0, 300).forEach(i -> topic("app." + i, List.of(1, 2), 1 + i % 2, 2 - i % 2));
        topic("offline-replica", List.of(2, 3), 2);
        topic("slow-replica", List.of(1, 2), 2);
        topic("spread", List.of(3), NOBODY);
        topic("stale-leader", List.of(3), 3);
        topic("__inside", List.of(1, 2), 1);

        // When
        Map<String, Object> totals = totals(new OpenCaller());

        // Then
        assertThat(totals)
                .containsEntry("topics", 304L)
                .containsEntry("partitions", 304L)
                .containsEntry("counted", 302L)
                .containsEntry("records", 302 * 5L)
                .containsEntry("written", 302 * 7L)
                .containsEntry("bytes", 302 * 100L)
                .containsEntry("leaderless", 2L)
                .containsEntry("underReplicated", 5L)
                .containsEntry(
                        "troubled", List.of("spread", "stale-leader", "__inside", "offline-replica", "slow-replica"));
    }

    @Test
    void theTopicsOfSchemasAndQueriesAreNotCounted() {
        List.of("orders", "_drafts", "_schemas", "_sluice_sql_totals-changelog", "__consumer_offsets")
                .forEach(name -> topic(name, List.of(1), 1));

        assertThat(totals(new OpenCaller()))
                .containsEntry("topics", 2L)
                .containsEntry("partitions", 2L)
                .containsEntry("counted", 2L);
    }

    @Test
    void theNamesHaveALimitAndTheCountsHaveNone() {
        IntStream.range(0, Totals.TROUBLED_MAX).forEach(i -> topic("app." + i, List.of(1, 3), 1));
        topic("spread", List.of(3), NOBODY);

        Map<String, Object> totals = totals(new OpenCaller());

        assertThat(totals).containsEntry("underReplicated", Totals.TROUBLED_MAX + 1L);
        assertThat((List<?>) totals.get("troubled"))
                .hasSize(Totals.TROUBLED_MAX)
                .first()
                .isEqualTo("spread");
    }

    @Test
    void rightsDecideWhatIsCountedAndWhatIsNamed() {
        topic("mine", List.of(3), NOBODY);
        topic("secret", List.of(3), NOBODY);
        topic("slow-secret", List.of(1, 2), 2);

        assertThat(totals(describing(Resource.topic("mine"))))
                .containsEntry("underReplicated", 1L)
                .containsEntry("records", 0L)
                .containsEntry("troubled", List.of("mine"));
        assertThat(totals(describing(Resource.CLUSTER)))
                .containsEntry("underReplicated", 3L)
                .containsEntry("troubled", List.of());
    }
}
