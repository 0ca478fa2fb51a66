/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.security;

import static io.sluice.testing.Stubs.stub;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.actors.group.GroupAccess;
import io.sluice.actors.group.GroupCoordinators;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.MetadataRecord;
import io.sluice.node.Node;
import io.sluice.security.engine.EngineResources;
import io.sluice.testing.Patience;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** An engine may delete what it has claimed, so it must not claim what a client uses. */
class EngineClaimTest {
    private static void claimSqlBeside(String topic) {
        ClusterImage image = ClusterImage.EMPTY.with(
                List.of(new MetadataRecord.TopicCreated(new UUID(1, 1), topic, false, List.of(), Map.of())), 1);
        Node node = stub(Node.class, Map.of("metadata", image, "groupAccess", GroupAccess.NONE));
        Patience.resultOf(new EngineClaim(node, EngineResources.SQL).claim());
    }

    @Test
    void aClientsTopicWithThePrefixOfQueriesPreventsTheClaim() {
        String topic = EngineResources.QUERY_PREFIX + "orders";

        assertThatThrownBy(() -> claimSqlBeside(topic)).hasMessageContaining(topic + ", but a client has created it");
    }

    @Test
    void aGroupWhoseCoordinatorIsAwayIsNotTakenForMissing() {
        assertThatThrownBy(() -> claimSqlBeside(GroupCoordinators.TOPIC))
                .hasMessageContaining("answers COORDINATOR_NOT_AVAILABLE");
    }
}
