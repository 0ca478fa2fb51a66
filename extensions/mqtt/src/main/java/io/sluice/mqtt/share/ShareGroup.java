/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.share;

import io.sluice.actors.share.ShareKey;
import io.sluice.actors.subscription.RecordDecoder;
import io.sluice.actors.subscription.SubscriptionException;
import io.sluice.cluster.metadata.Controller;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.log.ErrorCode;
import io.sluice.log.batch.Record;
import io.sluice.mqtt.message.Message;
import io.sluice.mqtt.message.Reason;
import io.sluice.mqtt.message.TopicFilter;
import io.sluice.mqtt.route.NodeRoutes;
import io.sluice.node.Node;
import io.sluice.queues.worker.Deliveries;
import io.sluice.queues.worker.QueueService;
import io.sluice.queues.worker.Queues;
import io.sluice.queues.worker.Worker;
import io.sluice.security.access.Access;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.security.identity.UserText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The share group behind a shared subscription, with the topics that its filter had when one member joined. */
final class ShareGroup {
    private static final String ACTION = "MQTT SUBSCRIBE";
    private static final String ISOLATION = "share.isolation.level";
    private static final String OFFSET_RESET = "share.auto.offset.reset";

    /** These limits belong to other nodes, which name them only in their messages. */
    private static final List<String> REMOTE_LIMITS =
            List.of("group.share.max.size", "sluice.group.memory.max.bytes", "sluice.share.partitions.max");

    final Queues queues;
    final String name;
    private final Node node;
    private final NodeRoutes routes;
    private final SharedSubscriptions.Origins origins;
    private final TopicFilter filter;
    private final Set<String> topics;

    /** Written by {@link #open}, before there are records. */
    private final Map<String, UUID> topicIds = new HashMap<>();

    ShareGroup(
            Node node, NodeRoutes routes, SharedSubscriptions.Origins origins, String shareName, TopicFilter filter) {
        this.node = node;
        this.queues = node.service(QueueService.class).queues();
        this.routes = routes;
        this.origins = origins;
        this.name = "mqtt:" + shareName + "/" + filter.text();
        this.filter = filter;
        this.topics = routes.current().topicsOf(filter);
    }

    /** The first right that the client lacks. It is written to the audit log. */
    Optional<Reason> denial(Access access) {
        return resources()
                .filter(resource -> !access.check(ACTION, Operation.READ, resource))
                .findFirst()
                .map(resource -> new Reason(Reason.NOT_AUTHORIZED, access.denial(Operation.READ, resource)));
    }

    boolean allows(Access access) {
        return resources().allMatch(resource -> access.allows(Operation.READ, resource));
    }

    private Stream<Resource> resources() {
        return Stream.concat(Stream.of(Resource.group(name)), topics.stream().map(Resource::topic));
    }

    /** Why the filter no longer has the topics that the member has joined with. */
    Optional<Reason> change() {
        Set<String> current = routes.current().topicsOf(filter);
        if (!current.equals(topics)) {
            List<String> lost =
                    topics.stream().filter(topic -> !current.contains(topic)).toList();
            if (!lost.isEmpty()) {
                warn(
                        "MQTT group unrouted " + lost,
                        () -> "no longer reads " + lost
                                + ": what waits there stays in its lag, until a route leads there again");
            }
            return Optional.of(
                    new Reason(Reason.UNSPECIFIED_ERROR, "The routes of the shared subscription have changed."));
        } else if (topicIds.values().stream()
                .anyMatch(id -> node.metadata().topic(id).isEmpty())) {
            return Optional.of(new Reason(Reason.UNSPECIFIED_ERROR, "A topic of the shared subscription was deleted."));
        }
        return Optional.empty();
    }

    CompletionStage<Void> prepareTopics() {
        return CompletableFuture.allOf(topics.stream()
                .map(topic -> routes.create(topic)
                        .thenCompose(created -> setStart(topic))
                        .toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new));
    }

    /** A group has the isolation level once it has started. An administrator may have chosen where it starts. */
    private CompletionStage<Void> setStart(String topic) {
        Map<String, String> config = node.metadata().groupConfig(name);
        if (!config.containsKey(ISOLATION) || config.containsKey(OFFSET_RESET)) {
            return CompletableFuture.completedFuture(null);
        }
        queues.requireAvailable();
        return new GroupStart(node, queues, origins, name, topic).run();
    }

    Worker open() {
        topics.forEach(topic -> topicIds.put(topic, queues.topic(topic).id()));
        return queues.open(name, List.copyOf(topics), false, RecordDecoder.NONE);
    }

    /**
     * Gives a group that has just started the setting by which {@link #setStart} knows it. Done earlier, clients could fill
     * the metadata with the settings of groups that a limit has refused.
     */
    CompletionStage<Void> configure() {
        if (node.metadata().groupConfig(name).containsKey(ISOLATION)) {
            return CompletableFuture.completedFuture(null);
        }
        topics.forEach(topic -> requireLeaders(queues.topic(topic)));
        var set = new Controller.ConfigOp(ISOLATION, Controller.Operation.SET, "read_committed");
        var change = new Controller.ConfigChange(Controller.ResourceType.GROUP, name, false, List.of(set));
        return node.controller().alterConfigs(List.of(change), false).thenAccept(results -> {
            if (results.get(0).error() != ErrorCode.NONE) {
                throw new SubscriptionException(
                        SubscriptionException.Code.COORDINATOR_NOT_AVAILABLE,
                        "could not set " + ISOLATION + ": " + results.get(0).message());
            }
        });
    }

    /** A worker starts without such partitions, so a new group would miss their first messages. */
    private void requireLeaders(TopicInfo topic) {
        if (IntStream.range(0, topic.partitions().size())
                .anyMatch(partition -> node.leadership(topic.id(), partition).brokerId() < 0)) {
            throw new SubscriptionException(
                    SubscriptionException.Code.LEADER_NOT_AVAILABLE,
                    "a partition of topic " + UserText.quoted(topic.name()) + " has no leader");
        }
    }

    LockedBatch batch(Deliveries deliveries) {
        String topic = deliveries.partition().topic();
        var key = new ShareKey(name, topicIds.get(topic), deliveries.partition().partition());
        return new LockedBatch(
                key, deliveries, record -> match(topic, record), queues.timers().nowMs());
    }

    /** Null if the record does not route back, or does not match the filter. */
    private Message match(String topic, Record record) {
        Message message = routes.current().message(topic, record);
        if (message == null) {
            warn(
                    "MQTT group skips",
                    () -> "skips a record that does not route back to its topic topic=" + topic + " offset="
                            + record.offset());
        }
        return message != null && filter.matches(message.topic()) ? message : null;
    }

    void warn(String cause, Supplier<String> text) {
        node.security().audit().refusals().warn(cause, () -> "The group " + UserText.quoted(name) + " " + text.get());
    }

    /** The code is valid in SUBACK and in DISCONNECT. */
    static Reason reason(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        String text = String.valueOf(cause.getMessage());
        boolean limit = cause instanceof SubscriptionException known
                && (known.code() == SubscriptionException.Code.TOO_MANY_SUBSCRIPTIONS
                        || REMOTE_LIMITS.stream().anyMatch(text::contains));
        return new Reason(
                limit ? Reason.QUOTA_EXCEEDED : Reason.UNSPECIFIED_ERROR, "The shared subscription failed: " + text);
    }
}
