/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.api;

import akka.http.javadsl.model.HttpResponse;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.actors.group.GroupCoordinators;
import io.sluice.actors.group.GroupRequest;
import io.sluice.actors.group.GroupResponse;
import io.sluice.actors.group.GroupType;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.ShareRequest;
import io.sluice.actors.share.ShareResponse;
import io.sluice.actors.subscription.PartitionName;
import io.sluice.cluster.config.ConfigResolver;
import io.sluice.cluster.config.GroupConfig;
import io.sluice.cluster.config.GroupConfigs;
import io.sluice.cluster.metadata.Marks;
import io.sluice.cluster.metadata.QueueCreation;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Caller;
import io.sluice.http.route.ErrorProblems;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Json;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.topic.ConfigJson;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.queues.worker.Queues;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Describes a queue: its settings, and how many records wait, are in delivery or have failed. */
final class QueueDescriptions {
    private enum Configs {
        SET,
        ALL
    }

    private final Node node;
    private final Queues queues;

    QueueDescriptions(Node node, Queues queues) {
        this.node = node;
        this.queues = queues;
    }

    CompletionStage<HttpResponse> describe(Exchange exchange) {
        String group = exchange.path("group");
        boolean allConfigs = exchange.query("configs", Configs.SET) == Configs.ALL;
        if (allConfigs) {
            exchange.caller().require(Operation.DESCRIBE_CONFIGS, Resource.group(group));
        }
        // Asking would create the topic of the coordinators.
        if (node.metadata().topic(GroupCoordinators.TOPIC).isEmpty() || !queues.isAvailable()) {
            throw unknown(group);
        }
        return node.groupAccess()
                .ask(new GroupRequest.DescribeEpochGroup(group, GroupType.SHARE), Queues.TIMEOUT_MS)
                .thenComposeAsync(found -> describe(exchange.caller(), group, found, allConfigs), queues.timers());
    }

    /** @param allConfigs every setting of a queue with its source; otherwise what is set for the group */
    CompletionStage<HttpResponse> describe(
            Caller caller, String group, GroupResponse.EpochGroupDescribed described, boolean allConfigs) {
        if (described.error() == ErrorCode.GROUP_ID_NOT_FOUND || described.error() == ErrorCode.UNSUPPORTED_VERSION) {
            throw unknown(group);
        } else if (described.error() != ErrorCode.NONE) {
            throw ErrorProblems.of(described.error(), described.message()).asException();
        }
        GroupConfig config = queues.config(group);
        ObjectNode queue = Json.MAPPER
                .createObjectNode()
                .put("group", group)
                .put("state", described.state())
                .put("members", described.members().size())
                .put("lockMs", config.intValue("share.record.lock.duration.ms"))
                .put("deliveryLimit", config.intValue("share.delivery.count.limit"))
                .put("backoffMs", config.intValue(GroupConfigs.BACKOFF))
                .put("backoffMaxMs", config.intValue(GroupConfigs.MAX_BACKOFF));
        queues.deadLetterTopic(caller.access(), group).ifPresent(topic -> queue.put("deadLetterTopic", topic));
        settings(caller, group, allConfigs).forEach(queue::putPOJO);
        Map<PartitionName, CompletableFuture<ShareResponse.Described>> answers = new TreeMap<>();
        described
                .initialized()
                .forEach((id, partition) -> node.metadata()
                        .topic(id)
                        .filter(topic -> caller.may(Operation.DESCRIBE, Resource.topic(topic.name())))
                        .ifPresent(topic -> answers.put(
                                new PartitionName(topic.name(), partition),
                                queues.ask(new ShareRequest.Describe(new ShareKey(group, id, partition))))));
        return CompletableFuture.allOf(answers.values().toArray(CompletableFuture<?>[]::new))
                .thenApplyAsync(
                        all -> {
                            List<ObjectNode> partitions = new ArrayList<>();
                            answers.forEach((name, answer) -> partitions.add(partition(name, answer.join())));
                            for (String count : List.of("waiting", "inDelivery", "failed", "delayed")) {
                                queue.put(
                                        count,
                                        partitions.stream()
                                                .mapToLong(partition ->
                                                        partition.path(count).asLong())
                                                .sum());
                            }
                            queue.putArray("partitions").addAll(partitions);
                            return Answers.json(queue);
                        },
                        queues.timers());
    }

    /** The members {@code configs} and {@code operations}, as for a topic. */
    private Map<String, Object> settings(Caller caller, String group, boolean all) {
        Map<String, Object> members = new LinkedHashMap<>();
        if (caller.may(Operation.DESCRIBE_CONFIGS, Resource.group(group))) {
            members.put(
                    "configs",
                    all ? allConfigs(group) : Marks.without(node.metadata().groupConfig(group)));
        }
        caller.addOperations(Resource.group(group), members);
        return members;
    }

    /** Leaves out the settings of the other types of group. */
    private List<Map<String, Object>> allConfigs(String group) {
        return new ConfigResolver(node.settings())
                .group(node.metadata(), group).stream()
                        .filter(config -> QueueCreation.isSetting(config.key().name()))
                        .map(ConfigJson::of)
                        .toList();
    }

    private static ObjectNode partition(PartitionName name, ShareResponse.Described state) {
        ObjectNode partition =
                Json.MAPPER.createObjectNode().put("topic", name.topic()).put("partition", name.partition());
        if (state.error() != ErrorCode.NONE) {
            return partition.put("error", state.error().name());
        }
        ShareResponse.Delays delays = state.delays();
        partition
                .put("start", state.startOffset())
                .put("waiting", Math.max(0, state.lag() - state.acquired()))
                .put("inDelivery", state.acquired())
                .put("failed", state.failed())
                .put("delayed", delays.records());
        if (!state.retries().isEmpty()) {
            state.retries().forEach(partition.putArray("retries")::add);
        }
        return delays.records() == 0
                ? partition
                : partition.put("nextDue", delays.nextDueMs()).put("windowFull", delays.windowFull());
    }

    private static ProblemException unknown(String group) {
        return Problem.of(ProblemKind.UNKNOWN_GROUP, "There is no share group " + Problem.quoted(group) + ".")
                .asException();
    }
}
