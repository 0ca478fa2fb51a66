/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.group;

import io.sluice.actors.group.GroupRequest.AlterShareOffsets;
import io.sluice.actors.group.GroupRequest.PartitionKey;
import io.sluice.actors.group.GroupResponse.Committed;
import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.RequestContext;
import io.sluice.kafka.wire.ResponseEntries;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponsePartition;

/** AlterShareGroupOffsets: sets the start offsets of a share group that has no members. */
final class AlterShareGroupOffsetsHandler
        implements ApiHandler<AlterShareGroupOffsetsRequestData, AlterShareGroupOffsetsResponseData> {
    private final Node node;
    private final Coordinators coordinators;

    AlterShareGroupOffsetsHandler(Node node, Coordinators coordinators) {
        this.node = node;
        this.coordinators = coordinators;
    }

    @Override
    public short apiKey() {
        return 91;
    }

    @Override
    public CompletionStage<AlterShareGroupOffsetsResponseData> handle(
            RequestContext context, AlterShareGroupOffsetsRequestData request) {
        Map<PartitionKey, Long> offsets = new HashMap<>();
        request.topics()
                .forEach(topic -> topic.partitions()
                        .forEach(partition -> offsets.put(
                                new PartitionKey(topic.topicName(), partition.partitionIndex()),
                                partition.startOffset())));
        return coordinators
                .ask(new AlterShareOffsets(request.groupId(), offsets))
                .thenApply(outcome -> response(request, outcome));
    }

    private AlterShareGroupOffsetsResponseData response(AlterShareGroupOffsetsRequestData request, Committed outcome) {
        AlterShareGroupOffsetsResponseData response = new AlterShareGroupOffsetsResponseData()
                .setErrorCode(outcome.error().code());
        if (outcome.error() != ErrorCode.NONE) {
            return response;
        }
        for (var topic : request.topics()) {
            var answer = ResponseEntries.alterShareGroupOffsetsResponseTopic()
                    .setTopicName(topic.topicName())
                    .setTopicId(TopicNames.idOf(node.metadata(), topic.topicName()));
            for (var partition : topic.partitions()) {
                ErrorCode error = OffsetCommitHandler.outcome(topic.topicName(), partition.partitionIndex(), outcome);
                answer.partitions()
                        .add(new AlterShareGroupOffsetsResponsePartition()
                                .setPartitionIndex(partition.partitionIndex())
                                .setErrorCode(error.code()));
            }
            response.responses().add(answer);
        }
        return response;
    }
}
