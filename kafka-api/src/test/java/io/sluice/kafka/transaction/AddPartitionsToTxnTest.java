/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.metadata.InternalTopics;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.kafka.testing.Broker;
import io.sluice.kafka.testing.RawClient;
import io.sluice.log.ErrorCode;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.junit.jupiter.api.Test;

class AddPartitionsToTxnTest {
    @Test
    void aTopicThatAServiceOwnsKeepsAllPartitionsOutOfTheTransaction() throws Exception {
        try (Broker broker = new Broker();
                RawClient client = broker.client()) {
            // Given
            var ofService = new InternalTopic("owned", "owned.", Map.of());
            broker.node.internalTopics = InternalTopics.with(List.of(ofService.ownedBy("owner")));
            TopicInfo plain = broker.node.topic("owned", 1);
            var configs = Map.of("owner", InternalTopic.OWNER);
            broker.node.image.topics.put(
                    "owned", new TopicInfo(plain.id(), "owned", false, plain.partitions(), configs));
            broker.node.topic("orders", 1);
            var request = new AddPartitionsToTxnRequestData().setV3AndBelowTransactionalId("writer");
            for (String name : List.of("owned", "orders")) {
                request.v3AndBelowTopics()
                        .add(new AddPartitionsToTxnTopic().setName(name).setPartitions(List.of(0)));
            }

            // When
            var response = client.call(request, new AddPartitionsToTxnResponseData(), (short) 3);

            // Then
            assertThat(response.resultsByTopicV3AndBelow().stream()
                            .map(topic -> topic.resultsByPartition().find(0).partitionErrorCode()))
                    .containsExactly(
                            ErrorCode.INVALID_TOPIC_EXCEPTION.code(), ErrorCode.OPERATION_NOT_ATTEMPTED.code());
        }
    }
}
