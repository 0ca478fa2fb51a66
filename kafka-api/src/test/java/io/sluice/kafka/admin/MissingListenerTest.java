/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.leadership.Leadership;
import io.sluice.cluster.metadata.MetadataImage.BrokerInfo;
import io.sluice.cluster.metadata.MetadataImage.Endpoint;
import io.sluice.kafka.testing.FakeNode;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node.Quorum;
import io.sluice.node.Node.QuorumReplica;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.DescribeClusterResponseData.DescribeClusterBroker;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeQuorumRequestData.PartitionData;
import org.apache.kafka.common.message.DescribeQuorumRequestData.TopicData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MissingListenerTest {
    private static final BrokerInfo OTHER = new BrokerInfo(
            2,
            "inside",
            9092,
            null,
            1,
            List.of(new Endpoint("INSIDE", "inside", 9092), new Endpoint("OUTSIDE", "outside", 9093)));

    @ParameterizedTest
    @CsvSource({"5, LEADER_NOT_AVAILABLE", "6, LISTENER_NOT_FOUND"})
    void aBrokerWithoutTheListenerOfTheClientIsLeftOut(int version, ErrorCode error) throws Exception {
        try (AdminFixture fixture = new AdminFixture()) {
            FakeNode node = fixture.node;
            node.image.brokers.put(2, OTHER);
            node.leaderships.put(node.topic("orders", 1).id() + "-0", new Leadership(2, 1));

            var metadata = fixture.call(new MetadataRequestData().setTopics(null), new MetadataResponseData(), version);

            var partition = metadata.topics().find("orders").partitions().get(0);
            assertThat(partition.errorCode()).isEqualTo(error.code());
            assertThat(partition.leaderId()).isEqualTo(-1);
            assertThat(metadata.brokers().valuesList())
                    .extracting(MetadataResponseBroker::nodeId)
                    .containsExactly(1);
            var cluster = fixture.call(new DescribeClusterRequestData(), new DescribeClusterResponseData(), 0);
            assertThat(cluster.brokers().valuesList())
                    .extracting(DescribeClusterBroker::brokerId)
                    .containsExactly(1);
        }
    }

    @Test
    void suchACoordinatorIsNotAvailableAndTheAnswerComesAfterAPause() throws Exception {
        try (AdminFixture fixture = new AdminFixture(Map.of("sluice.leader.wait.max.ms", "300"))) {
            // Given
            FakeNode node = fixture.node;
            node.image.brokers.put(2, OTHER);
            node.leaderships.put(node.topic("__consumer_offsets", 1).id() + "-0", new Leadership(2, 1));
            var request = new FindCoordinatorRequestData().setCoordinatorKeys(List.of("g"));
            long startNs = System.nanoTime();

            // When
            var response = fixture.call(request, new FindCoordinatorResponseData(), 4);

            // Then
            assertThat(Duration.ofNanos(System.nanoTime() - startNs))
                    .as("Java's admin client asks again at once")
                    .isGreaterThanOrEqualTo(Duration.ofMillis(300));
            var coordinator = response.coordinators().get(0);
            assertThat(coordinator.errorCode()).isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE.code());
            assertThat(coordinator.errorMessage()).contains("broker 2", "PLAINTEXT");
            assertThat(coordinator.host()).isEmpty();
        }
    }

    @Test
    void suchAVoterIsDescribedWithoutAnAddress() throws Exception {
        try (AdminFixture fixture = new AdminFixture()) {
            // Given
            fixture.node.image.brokers.put(2, OTHER);
            fixture.node.quorum = new Quorum(
                    ErrorCode.NONE,
                    2,
                    9,
                    100,
                    List.of(new QuorumReplica(1, 100, 7, 7), new QuorumReplica(2, 100, 7, 7)),
                    List.of());
            var request = new DescribeQuorumRequestData()
                    .setTopics(List.of(new TopicData()
                            .setTopicName("__cluster_metadata")
                            .setPartitions(List.of(new PartitionData()))));

            // When
            var response = fixture.call(request, new DescribeQuorumResponseData(), 2);

            // Then
            assertThat(response.topics().get(0).partitions().get(0).currentVoters())
                    .hasSize(2);
            assertThat(response.nodes().valuesList())
                    .extracting(DescribeQuorumResponseData.Node::nodeId)
                    .containsExactly(1);
        }
    }
}
