/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.admin;

import io.sluice.cluster.metadata.Controller.NewPartitions;
import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.HandlerServices;
import io.sluice.kafka.api.RequestContext;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsAssignment;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;

/** Gives topics more partitions; every topic of the request has its own result. */
final class CreatePartitionsHandler implements ApiHandler<CreatePartitionsRequestData, CreatePartitionsResponseData> {
    private static final short QUOTA_ERROR_VERSION = 3;

    private final Node node;

    CreatePartitionsHandler(HandlerServices services) {
        this.node = services.node();
    }

    @Override
    public short apiKey() {
        return 37;
    }

    @Override
    public CompletionStage<CreatePartitionsResponseData> handle(
            RequestContext context, CreatePartitionsRequestData request) {
        Map<String, CreatePartitionsTopicResult> results = new LinkedHashMap<>();
        List<NewPartitions> topics = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        for (CreatePartitionsTopic topic : request.topics()) {
            if (!seen.add(topic.name())) {
                results.put(
                        topic.name(),
                        result(topic.name(), ErrorCode.INVALID_REQUEST, "The topic appears more than once"));
                topics.removeIf(other -> other.topic().equals(topic.name()));
                continue;
            }
            CreatePartitionsTopicResult refused = refused(topic);
            results.put(topic.name(), refused);
            if (refused == null) {
                topics.add(new NewPartitions(topic.name(), topic.count(), assignments(topic)));
            }
        }
        var mutations =
                new TopicMutations(node, context, context.apiVersion() >= QUOTA_ERROR_VERSION, request.validateOnly());
        List<NewPartitions> admitted = new ArrayList<>();
        for (NewPartitions topic : topics) {
            String name = topic.topic();
            if (mutations.admit(name, added(name, topic.count()))) {
                admitted.add(topic);
            } else {
                results.put(name, result(name, ErrorCode.THROTTLING_QUOTA_EXCEEDED, TopicMutations.OVER_QUOTA));
            }
        }
        return mutations
                .submit(
                        admitted,
                        all -> node.controller().createPartitions(all, request.validateOnly(), request.timeoutMs()))
                .thenApply(made -> {
                    made.forEach(result ->
                            results.put(result.name(), result(result.name(), result.error(), result.message())));
                    return response(results);
                });
    }

    private int added(String topic, int count) {
        return node.metadata()
                .topic(topic)
                .map(there -> count - there.partitions().size())
                .orElse(0);
    }

    private CreatePartitionsTopicResult refused(CreatePartitionsTopic topic) {
        if (node.internalTopics().inUse(topic.name(), node.metadata()).isPresent()
                || node.metadata()
                        .topic(topic.name())
                        .filter(node.internalTopics()::owns)
                        .isPresent()) {
            return result(
                    topic.name(),
                    ErrorCode.INVALID_PARTITIONS,
                    "The number of partitions of an internal topic can't be changed");
        }
        int more = added(topic.name(), topic.count());
        // No list leaves the choice to the cluster; an empty one is an assignment that misses all partitions.
        if (more > 0 && topic.assignments() != null && topic.assignments().isEmpty()) {
            return result(
                    topic.name(),
                    ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                    "The assignment is empty, but must name the brokers of " + more + " new partition(s)");
        }
        return null;
    }

    private static List<List<Integer>> assignments(CreatePartitionsTopic topic) {
        return topic.assignments() == null
                ? List.of()
                : topic.assignments().stream()
                        .map(CreatePartitionsAssignment::brokerIds)
                        .toList();
    }

    private static CreatePartitionsTopicResult result(String name, ErrorCode error, String message) {
        return new CreatePartitionsTopicResult()
                .setName(name)
                .setErrorCode(error.code())
                .setErrorMessage(message);
    }

    private static CreatePartitionsResponseData response(Map<String, CreatePartitionsTopicResult> results) {
        return new CreatePartitionsResponseData().setResults(new ArrayList<>(results.values()));
    }
}
