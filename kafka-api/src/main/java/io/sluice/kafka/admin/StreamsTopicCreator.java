/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.admin;

import io.micrometer.core.instrument.Counter;
import io.sluice.actors.group.streams.Topology.InternalTopic;
import io.sluice.cluster.config.GroupConfigs;
import io.sluice.cluster.controller.PartitionLimits;
import io.sluice.cluster.metadata.Controller.NewTopic;
import io.sluice.kafka.api.HandlerServices;
import io.sluice.kafka.api.RequestContext;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.security.access.Access;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Creates the changelogs and repartition topics of streams groups, with the rights and the quota of the member whose heartbeat found them missing. */
public final class StreamsTopicCreator {
    private static final int TIMEOUT_MS = 10_000;

    private final Node node;
    private final GroupConfigs configs;
    private final CreationAttempts attempts;
    private final Counter failed;

    /** By user and group. Members ask twice a second, which is too often for the audit log. */
    private final CreationAttempts denials;

    public StreamsTopicCreator(HandlerServices services) {
        this.node = services.node();
        this.configs = new GroupConfigs(node.settings());
        Counter postponed = services.meters().counter("sluice.kafka.streams.create.postponed");
        this.attempts = new CreationAttempts(services.clock(), postponed);
        this.denials = new CreationAttempts(services.clock(), postponed);
        this.failed = services.meters().counter("sluice.kafka.streams.create.failed");
    }

    /** Starts to create the topics, and does not wait. Returns what is known to prevent it, as a sentence for the member. */
    public Optional<String> create(RequestContext context, String group, List<InternalTopic> missing) {
        List<InternalTopic> topics = firstBatch(missing);
        // A denial does not count as the group's attempt, because another member may have the right or the quota.
        Optional<String> denial = denial(context.access(), group, topics);
        if (denial.isPresent()) {
            return denial;
        }
        var mutations = new TopicMutations(node, context, true, false);
        if (mutations.isOverQuota()) {
            return Optional.of("Creation waits, because the quota controller_mutation_rate is exceeded.");
        }
        if (attempts.start(group, topics)) {
            // An exception must also end the attempt, so the request is sent inside the stage.
            var unused = CompletableFuture.completedFuture(topics)
                    .thenCompose(all -> submit(all, mutations))
                    .exceptionally(failure ->
                            Optional.of("Creation failed: " + failure.getCause().getMessage()))
                    .thenAccept(reason -> finish(group, topics, reason));
        }
        return attempts.failure(group, topics);
    }

    private Optional<String> denial(Access access, String group, List<InternalTopic> topics) {
        String asker = access.session().principal() + " " + group;
        for (InternalTopic topic : topics) {
            Resource resource = access.orCluster(Operation.CREATE, Resource.topic(topic.name()));
            if (!access.allows(Operation.CREATE, resource)) {
                String reason = "Creation is denied: " + access.denial(Operation.CREATE, resource);
                if (denials.start(asker, topics)) {
                    denials.failed(asker, topics, reason, pauseMs(group));
                    access.check("StreamsGroupHeartbeat", Operation.CREATE, resource);
                }
                return Optional.of(reason);
            }
        }
        return Optional.empty();
    }

    /** As many topics as one request to the controller may hold. Later heartbeats bring the others. */
    private List<InternalTopic> firstBatch(List<InternalTopic> missing) {
        List<InternalTopic> batch = new ArrayList<>();
        int topicsMax = node.settings().autoCreateTopicsRequestMax();
        long partitions = 0;
        for (InternalTopic topic : missing) {
            partitions += topic.partitions();
            if (batch.size() == topicsMax || (partitions > PartitionLimits.PER_REQUEST_MAX && !batch.isEmpty())) {
                break;
            }
            batch.add(topic);
        }
        return batch;
    }

    /** Completes with the first failure. It does not pause the connection, because the member's session could expire. */
    private CompletionStage<Optional<String>> submit(List<InternalTopic> topics, TopicMutations mutations) {
        List<NewTopic> admitted = new ArrayList<>();
        for (InternalTopic topic : topics) {
            if (mutations.admit(topic.name(), topic.partitions())) {
                admitted.add(newTopic(topic));
            }
        }
        return node.controller().createTopics(admitted, false, TIMEOUT_MS).thenApply(results -> {
            mutations.settle(results);
            return results.stream()
                    .filter(result ->
                            result.error() != ErrorCode.NONE && result.error() != ErrorCode.TOPIC_ALREADY_EXISTS)
                    .findFirst()
                    .map(result -> "Creation failed for " + result.name() + ": " + result.message());
        });
    }

    private NewTopic newTopic(InternalTopic topic) {
        short factor = topic.replicationFactor() > 0
                ? topic.replicationFactor()
                : node.settings().defaultReplicationFactor();
        return new NewTopic(topic.name(), topic.partitions(), factor, List.of(), topic.configs());
    }

    private void finish(String group, List<InternalTopic> topics, Optional<String> failure) {
        if (failure.isEmpty()) {
            attempts.succeeded(group);
            return;
        }
        failed.increment();
        attempts.failed(group, topics, failure.get(), pauseMs(group));
    }

    private long pauseMs(String group) {
        return 2L * configs.of(node.metadata(), group).intValue("streams.heartbeat.interval.ms");
    }
}
