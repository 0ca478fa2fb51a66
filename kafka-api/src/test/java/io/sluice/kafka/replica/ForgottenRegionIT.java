/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorRef;
import akka.actor.ActorSelection;
import akka.actor.ActorSystem;
import akka.cluster.sharding.ClusterSharding;
import akka.cluster.sharding.ShardRegion;
import akka.pattern.Patterns;
import io.sluice.kafka.testing.Cluster;
import io.sluice.testing.Patience;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.admin.TopicDescription;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The sharding coordinator takes a live node's region for dead, as it may after a quick restart of that node. */
@Tag("slow")
class ForgottenRegionIT {
    @Test
    void theNodeLeadsAgain(@TempDir Path folder) throws Exception {
        // Given
        try (Cluster cluster =
                new Cluster(folder, 2, id -> Map.of("sluice.cluster.voters", "1")).startWithoutInternalTopics(2)) {
            cluster.topic("before", 2, 1);
            ActorSystem first = cluster.member(1).node().actorSystem().classicSystem();
            ActorSystem second = cluster.member(2).node().actorSystem().classicSystem();
            ActorSelection coordinator = second.actorSelection(akka.cluster.Cluster.get(first)
                            .selfAddress() + "/system/sharding/partitionCoordinator/singleton/coordinator");

            // When. The answer shows that the coordinator has handled the message before it.
            coordinator.tell(
                    Class.forName("akka.cluster.sharding.ShardCoordinator$Internal$RegionStopped")
                            .getConstructor(ActorRef.class)
                            .newInstance(ClusterSharding.get(second).shardRegion("partition")),
                    second.deadLetters());
            Patience.resultOf(Patterns.ask(coordinator, ShardRegion.getCurrentRegionsInstance(), Patience.WITHIN));

            // Then
            TopicDescription after = cluster.topic("after", 2, 1);
            assertThat(after.partitions())
                    .extracting(partition -> partition.leader().id())
                    .containsExactlyInAnyOrder(1, 2);
        }
    }
}
