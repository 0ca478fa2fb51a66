/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.group;

import io.sluice.actors.group.GroupRequest.DeleteOffsets;
import io.sluice.actors.group.GroupRequest.PartitionKey;
import io.sluice.actors.group.GroupResponse.Committed;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.RequestContext;
import io.sluice.kafka.wire.ResponseEntries;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponseTopic;

/** OffsetDelete: offsets that no member of the group uses. */
final class OffsetDeleteHandler implements ApiHandler<OffsetDeleteRequestData, OffsetDeleteResponseData> {
    private final Node node;
    private final Coordinators coordinators;

    OffsetDeleteHandler(Node node, Coordinators coordinators) {
        this.node = node;
        this.coordinators = coordinators;
    }

    @Override
    public short apiKey() {
        return 47;
    }

    @Override
    public CompletionStage<OffsetDeleteResponseData> handle(RequestContext context, OffsetDeleteRequestData request) {
        if (request.groupId().isEmpty()) {
            return CompletableFuture.completedFuture(
                    new OffsetDeleteResponseData().setErrorCode(ErrorCode.INVALID_GROUP_ID.code()));
        }
        MetadataImage image = node.metadata();
        List<PartitionKey> partitions = new ArrayList<>();
        request.topics().forEach(topic -> {
            int count = image.topic(topic.name())
                    .map(info -> info.partitions().size())
                    .orElse(0);
            topic.partitions().stream()
                    .map(OffsetDeleteRequestPartition::partitionIndex)
                    .filter(partition -> partition >= 0 && partition < count)
                    .forEach(partition -> partitions.add(new PartitionKey(topic.name(), partition)));
        });
        return coordinators
                .ask(new DeleteOffsets(request.groupId(), partitions))
                .thenApply(outcome -> response(request, outcome));
    }

    private static OffsetDeleteResponseData response(OffsetDeleteRequestData request, Committed outcome) {
        OffsetDeleteResponseData response =
                new OffsetDeleteResponseData().setErrorCode(outcome.error().code());
        if (outcome.error() != ErrorCode.NONE) {
            return response;
        }
        request.topics().forEach(topic -> {
            OffsetDeleteResponseTopic answer =
                    ResponseEntries.offsetDeleteResponseTopic().setName(topic.name());
            topic.partitions().forEach(partition -> {
                ErrorCode error = outcome.partitions()
                        .getOrDefault(
                                new PartitionKey(topic.name(), partition.partitionIndex()),
                                ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
                answer.partitions()
                        .add(ResponseEntries.offsetDeleteResponsePartition()
                                .setPartitionIndex(partition.partitionIndex())
                                .setErrorCode(error.code()));
            });
            response.topics().add(answer);
        });
        return response;
    }
}
