/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.admin;

import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.cluster.metadata.TopicNames;
import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.HandlerServices;
import io.sluice.kafka.api.RequestContext;
import io.sluice.kafka.api.TopicIds;
import io.sluice.kafka.wire.ResponseEntries;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.Cursor;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponsePartition;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponseTopic;

/** Topics page by page (KIP-966): sorted by name, at most so many partitions in one answer, and a cursor to go on from. */
final class DescribeTopicPartitionsHandler
        implements ApiHandler<DescribeTopicPartitionsRequestData, DescribeTopicPartitionsResponseData> {
    private final Node node;

    DescribeTopicPartitionsHandler(HandlerServices services) {
        this.node = services.node();
    }

    @Override
    public short apiKey() {
        return 75;
    }

    @Override
    public CompletionStage<DescribeTopicPartitionsResponseData> handle(
            RequestContext context, DescribeTopicPartitionsRequestData request) {
        if (!isValid(request)) {
            return CompletableFuture.completedFuture(refused(request));
        }
        MetadataImage image = node.metadata();
        SortedSet<String> names = names(context, image, request);
        String from = request.cursor() == null ? "" : request.cursor().topicName();
        int firstPartition = request.cursor() == null ? 0 : request.cursor().partitionIndex();
        int room = Math.max(
                1, Math.min(request.responsePartitionLimit(), node.settings().describePartitionsMax()));
        DescribeTopicPartitionsResponseData response = new DescribeTopicPartitionsResponseData();
        for (String name : names.tailSet(from)) {
            if (!context.access().check("DescribeTopicPartitions", Operation.DESCRIBE, Resource.topic(name))) {
                response.topics()
                        .add(ResponseEntries.describeTopicPartitionsResponseTopic()
                                .setName(name)
                                .setErrorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()));
                continue;
            }
            int first = name.equals(from) ? firstPartition : 0;
            Optional<TopicInfo> topic = image.topic(name);
            if (topic.isEmpty()) {
                response.topics().add(unknown(name));
                continue;
            }
            if (room == 0) {
                return CompletableFuture.completedFuture(response.setNextCursor(cursor(name, first)));
            }
            int last = Math.min(topic.get().partitions().size(), first + room);
            response.topics().add(described(context, image, topic.get(), first, last));
            room -= Math.max(0, last - first);
            if (last < topic.get().partitions().size()) {
                return CompletableFuture.completedFuture(response.setNextCursor(cursor(name, last)));
            }
        }
        return CompletableFuture.completedFuture(response);
    }

    /** Whether the cursor, if there is one, is at a partition of a topic that is asked for. */
    private static boolean isValid(DescribeTopicPartitionsRequestData request) {
        if (request.cursor() == null) {
            return true;
        }
        String from = request.cursor().topicName();
        boolean asked = request.topics().isEmpty()
                || request.topics().stream().anyMatch(topic -> topic.name().equals(from));
        return asked && request.cursor().partitionIndex() >= 0;
    }

    private static DescribeTopicPartitionsResponseData refused(DescribeTopicPartitionsRequestData request) {
        DescribeTopicPartitionsResponseData response = new DescribeTopicPartitionsResponseData();
        Stream<String> names = request.topics().isEmpty()
                ? Stream.of(request.cursor().topicName())
                : request.topics().stream().map(TopicRequest::name).distinct();
        names.forEach(name -> response.topics()
                .add(ResponseEntries.describeTopicPartitionsResponseTopic()
                        .setName(name)
                        .setErrorCode(ErrorCode.INVALID_REQUEST.code())));
        return response;
    }

    private static SortedSet<String> names(
            RequestContext context, MetadataImage image, DescribeTopicPartitionsRequestData request) {
        SortedSet<String> names = new TreeSet<>();
        if (request.topics().isEmpty()) {
            names.addAll(image.topics().keySet());
            names.removeIf(name -> !context.access().allows(Operation.DESCRIBE, Resource.topic(name)));
        } else {
            for (TopicRequest topic : request.topics()) {
                names.add(topic.name());
            }
        }
        return names;
    }

    private static DescribeTopicPartitionsResponseTopic unknown(String name) {
        ErrorCode error = TopicNames.violation(name).isPresent()
                ? ErrorCode.INVALID_TOPIC_EXCEPTION
                : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
        return ResponseEntries.describeTopicPartitionsResponseTopic()
                .setName(name)
                .setErrorCode(error.code());
    }

    private static Cursor cursor(String topic, int partition) {
        return new Cursor().setTopicName(topic).setPartitionIndex(partition);
    }

    private DescribeTopicPartitionsResponseTopic described(
            RequestContext context, MetadataImage image, TopicInfo info, int first, int last) {
        DescribeTopicPartitionsResponseTopic topic = ResponseEntries.describeTopicPartitionsResponseTopic()
                .setName(info.name())
                .setTopicId(TopicIds.of(info.id()))
                .setIsInternal(info.internal())
                .setTopicAuthorizedOperations(AuthorizedOperations.topic(context, info.name()));
        for (int i = first; i < last; i++) {
            PartitionState state =
                    PartitionState.of(node, image, info, info.partitions().get(i));
            topic.partitions()
                    .add(new DescribeTopicPartitionsResponsePartition()
                            .setErrorCode(state.error().code())
                            .setPartitionIndex(state.partition())
                            .setLeaderId(state.leader())
                            .setLeaderEpoch(state.leaderEpoch())
                            .setReplicaNodes(state.replicas())
                            .setIsrNodes(state.inSync())
                            .setEligibleLeaderReplicas(List.of())
                            .setLastKnownElr(List.of())
                            .setOfflineReplicas(state.offline()));
        }
        return topic;
    }
}
