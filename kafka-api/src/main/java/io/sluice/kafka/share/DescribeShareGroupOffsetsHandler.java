/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.share;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.GroupRequest;
import io.sluice.actors.group.GroupType;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.ShareRequest;
import io.sluice.actors.share.ShareResponse;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.RequestContext;
import io.sluice.kafka.api.TopicIds;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.node.group.GroupFeatures;
import io.sluice.queues.share.ShareConfigs;
import io.sluice.queues.share.ShareGroups;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseTopic;

/** DescribeShareGroupOffsets: the coordinator knows which partitions a group reads, and their leaders know its progress. */
record DescribeShareGroupOffsetsHandler(Node node)
        implements ApiHandler<DescribeShareGroupOffsetsRequestData, DescribeShareGroupOffsetsResponseData> {
    private static final int TIMEOUT_MS = 10_000;

    @Override
    public short apiKey() {
        return ApiMessageType.DESCRIBE_SHARE_GROUP_OFFSETS.apiKey();
    }

    @Override
    public CompletionStage<DescribeShareGroupOffsetsResponseData> handle(
            RequestContext context, DescribeShareGroupOffsetsRequestData request) {
        Set<String> named = new HashSet<>();
        List<CompletableFuture<DescribeShareGroupOffsetsResponseGroup>> groups = new ArrayList<>();
        Optional<String> disabled = GroupFeatures.whyTurnedOff(GroupType.SHARE, node.settings())
                .or(() -> ShareConfigs.whyDisabled(node.metadata()));
        for (DescribeShareGroupOffsetsRequestGroup group : request.groups()) {
            if (disabled.isPresent()) {
                groups.add(refused(group, ErrorCode.UNSUPPORTED_VERSION, disabled.get()));
            } else if (named.add(group.groupId())) {
                groups.add(describe(group));
            } else {
                groups.add(refused(group, ErrorCode.INVALID_REQUEST, "The request names the group twice."));
            }
        }
        return CompletableFuture.allOf(groups.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> {
                    DescribeShareGroupOffsetsResponseData response = new DescribeShareGroupOffsetsResponseData();
                    groups.forEach(group -> response.groups().add(group.join()));
                    return response;
                });
    }

    /** A group that does not exist has no offsets, which is not an error. */
    private CompletableFuture<DescribeShareGroupOffsetsResponseGroup> describe(
            DescribeShareGroupOffsetsRequestGroup request) {
        return node.groupAccess()
                .ask(new GroupRequest.DescribeEpochGroup(request.groupId(), GroupType.SHARE), TIMEOUT_MS)
                .thenCompose(group -> switch (group.error()) {
                    case NONE -> describe(request, group.initialized());
                    case GROUP_ID_NOT_FOUND -> describe(request, PartitionSet.EMPTY);
                    default -> refused(request, group.error(), group.message());
                });
    }

    private CompletableFuture<DescribeShareGroupOffsetsResponseGroup> describe(
            DescribeShareGroupOffsetsRequestGroup request, PartitionSet initialized) {
        MetadataImage image = node.metadata();
        DescribeShareGroupOffsetsResponseGroup group =
                new DescribeShareGroupOffsetsResponseGroup().setGroupId(request.groupId());
        Map<ShareKey, CompletableFuture<ShareResponse.Described>> asked = new HashMap<>();
        List<CompletableFuture<?>> filled = new ArrayList<>();
        for (DescribeShareGroupOffsetsRequestTopic wanted :
                request.topics() == null ? allTopics(initialized, image) : request.topics()) {
            UUID id = image.topic(wanted.topicName())
                    .map(MetadataImage.TopicInfo::id)
                    .orElse(null);
            DescribeShareGroupOffsetsResponseTopic topic = new DescribeShareGroupOffsetsResponseTopic()
                    .setTopicName(wanted.topicName())
                    .setTopicId(TopicIds.of(id));
            group.topics().add(topic);
            for (int index : wanted.partitions()) {
                DescribeShareGroupOffsetsResponsePartition partition = new DescribeShareGroupOffsetsResponsePartition()
                        .setPartitionIndex(index)
                        .setStartOffset(-1)
                        .setLeaderEpoch(-1);
                topic.partitions().add(partition);
                if (id != null && initialized.contains(id, index)) {
                    filled.add(asked.computeIfAbsent(new ShareKey(request.groupId(), id, index), this::progress)
                            .thenAccept(found -> partition
                                    .setStartOffset(found.startOffset())
                                    .setLeaderEpoch(found.leaderEpoch())
                                    .setLag(found.lag())));
                }
            }
        }
        // Clients silently leave out a partition that has an error, but they retry this error of the group.
        return CompletableFuture.allOf(filled.toArray(CompletableFuture<?>[]::new))
                .thenCompose(done ->
                        asked.values().stream().allMatch(found -> found.join().error() == ErrorCode.NONE)
                                ? CompletableFuture.completedFuture(group)
                                : refused(
                                        request,
                                        ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
                                        "A partition or its share state has no leader."));
    }

    private CompletableFuture<ShareResponse.Described> progress(ShareKey key) {
        return node.service(ShareGroups.class).access().ask(new ShareRequest.Describe(key), TIMEOUT_MS);
    }

    private static List<DescribeShareGroupOffsetsRequestTopic> allTopics(
            PartitionSet initialized, MetadataImage image) {
        List<DescribeShareGroupOffsetsRequestTopic> topics = new ArrayList<>();
        initialized
                .byTopic()
                .forEach((id, partitions) -> image.topic(id)
                        .ifPresent(topic -> topics.add(new DescribeShareGroupOffsetsRequestTopic()
                                .setTopicName(topic.name())
                                .setPartitions(partitions))));
        return topics;
    }

    private static CompletableFuture<DescribeShareGroupOffsetsResponseGroup> refused(
            DescribeShareGroupOffsetsRequestGroup request, ErrorCode error, String message) {
        return CompletableFuture.completedFuture(new DescribeShareGroupOffsetsResponseGroup()
                .setGroupId(request.groupId())
                .setErrorCode(error.code())
                .setErrorMessage(message));
    }
}
