/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.admin;

import io.sluice.cluster.metadata.Controller.TopicResult;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.HandlerServices;
import io.sluice.kafka.api.RequestContext;
import io.sluice.kafka.api.TopicIds;
import io.sluice.kafka.wire.ResponseEntries;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;

/** Deletes topics, by name or (from version 6 on) by id. What is deleted is always one incarnation: the id that the name has now. */
final class DeleteTopicsHandler implements ApiHandler<DeleteTopicsRequestData, DeleteTopicsResponseData> {
    private static final short IDS = 6;
    private static final short DELETION_DISABLED = 3;
    private static final short QUOTA_ERROR_VERSION = 5;

    private final Node node;

    DeleteTopicsHandler(HandlerServices services) {
        this.node = services.node();
    }

    @Override
    public short apiKey() {
        return 20;
    }

    @Override
    public CompletionStage<DeleteTopicsResponseData> handle(RequestContext context, DeleteTopicsRequestData request) {
        // By id, or by what the request says of a topic that is not there; a topic that is named more than once has one
        // answer, and stays.
        // The keys are strings because a hash map is slow for colliding keys that it cannot compare.
        Map<String, DeletableTopicResult> answers = new LinkedHashMap<>();
        MetadataImage image = node.metadata();
        for (DeleteTopicState topic : wanted(context, request)) {
            DeletableTopicResult result = found(context, image, topic);
            DeletableTopicResult before = answers.putIfAbsent(
                    result.errorCode() == ErrorCode.NONE.code()
                            ? result.topicId().toString()
                            : topic.toString(),
                    result);
            if (before != null) {
                before.setErrorCode(ErrorCode.INVALID_REQUEST.code())
                        .setErrorMessage("The topic appears more than once");
            }
        }
        List<DeletableTopicResult> results = List.copyOf(answers.values());
        var mutations = new TopicMutations(node, context, context.apiVersion() >= QUOTA_ERROR_VERSION, false);
        List<UUID> ids = new ArrayList<>();
        for (DeletableTopicResult result : results) {
            if (result.errorCode() != ErrorCode.NONE.code()) {
                continue;
            }
            TopicInfo topic = image.topic(result.name()).orElseThrow();
            if (mutations.admit(topic.name(), topic.partitions().size())) {
                ids.add(topic.id());
            } else {
                result.setErrorCode(ErrorCode.THROTTLING_QUOTA_EXCEEDED.code())
                        .setErrorMessage(TopicMutations.OVER_QUOTA);
            }
        }
        return mutations
                .submit(ids, all -> node.controller().deleteTopics(all, request.timeoutMs()))
                .thenApply(deleted -> response(merged(results, deleted)));
    }

    private static List<DeleteTopicState> wanted(RequestContext context, DeleteTopicsRequestData request) {
        if (context.apiVersion() >= IDS) {
            return request.topics();
        }
        return request.topicNames().stream()
                .map(name -> new DeleteTopicState().setName(name))
                .toList();
    }

    private DeletableTopicResult found(RequestContext context, MetadataImage image, DeleteTopicState topic) {
        if (!node.settings().deleteTopicEnable()) {
            ErrorCode error = context.apiVersion() < DELETION_DISABLED
                    ? ErrorCode.INVALID_REQUEST
                    : ErrorCode.TOPIC_DELETION_DISABLED;
            return refused(topic, error, "Topic deletion is disabled (delete.topic.enable)");
        }
        boolean byId = !topic.topicId().equals(Uuid.ZERO_UUID);
        if (byId == (topic.name() != null)) {
            return refused(
                    topic,
                    ErrorCode.INVALID_REQUEST,
                    byId ? "Give either a name or an id, not both" : "Give a name or an id");
        }
        Optional<TopicInfo> info = byId ? image.topic(TopicIds.of(topic.topicId())) : image.topic(topic.name());
        if (info.isEmpty()) {
            return byId
                    ? refused(topic, ErrorCode.UNKNOWN_TOPIC_ID, "No topic has this id")
                    : refused(topic, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "The topic does not exist");
        }
        if (node.internalTopics().inUse(info.get().name(), image).isPresent()
                || node.internalTopics().owns(info.get())) {
            return refused(topic, ErrorCode.INVALID_REQUEST, "Internal topics can't be deleted");
        }
        return ResponseEntries.deletableTopicResult()
                .setName(info.get().name())
                .setTopicId(TopicIds.of(info.get().id()));
    }

    private static DeletableTopicResult refused(DeleteTopicState topic, ErrorCode error, String message) {
        return ResponseEntries.deletableTopicResult()
                .setName(topic.name())
                .setTopicId(topic.topicId())
                .setErrorCode(error.code())
                .setErrorMessage(message);
    }

    private static List<DeletableTopicResult> merged(List<DeletableTopicResult> results, List<TopicResult> deleted) {
        Map<Uuid, TopicResult> byId = new HashMap<>();
        deleted.forEach(result -> byId.put(TopicIds.of(result.id()), result));
        for (DeletableTopicResult result : results) {
            TopicResult answer = byId.get(result.topicId());
            if (answer != null && result.errorCode() == ErrorCode.NONE.code()) {
                result.setErrorCode(answer.error().code()).setErrorMessage(answer.message());
            }
        }
        return results;
    }

    private static DeleteTopicsResponseData response(List<DeletableTopicResult> results) {
        DeleteTopicsResponseData response = new DeleteTopicsResponseData();
        results.forEach(response.responses()::add);
        return response;
    }
}
