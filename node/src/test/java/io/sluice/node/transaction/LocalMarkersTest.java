/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.partition.AppendReply;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.partition.TransactionMarker;
import io.sluice.cluster.sharding.FakeLeader;
import io.sluice.cluster.sharding.LocalPartitions;
import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A marker that wrongly counted as written would leave its transaction open for ever. */
class LocalMarkersTest {
    private static final TopicPartition PARTITION = new TopicPartition(new UUID(1, 1), "topic", 0);

    private final LocalPartitions partitions = new LocalPartitions();

    private CompletableFuture<ErrorCode> write() {
        var marker = new TransactionMarker(PARTITION, 1, 7, (short) 0, true, (short) 2, 1, 1);
        CompletableFuture<ErrorCode> result = new CompletableFuture<>();
        new LocalMarkers(partitions, () -> null).write(marker, result::complete);
        return result;
    }

    @Test
    void aNodeThatDoesNotLeadRefusesTheMarker() {
        assertThat(write()).isCompletedWithValue(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void theRefusalOfTheLeaderReachesTheCoordinator() {
        partitions.leads(new FakeLeader(PARTITION.topicId(), 0) {
            @Override
            public void endTransaction(TransactionMarker marker, AppendReply reply) {
                reply.onAppended(new AppendResult.Rejected(ErrorCode.NOT_ENOUGH_REPLICAS, "too few"));
            }
        });

        assertThat(write()).isCompletedWithValue(ErrorCode.NOT_ENOUGH_REPLICAS);
    }
}
