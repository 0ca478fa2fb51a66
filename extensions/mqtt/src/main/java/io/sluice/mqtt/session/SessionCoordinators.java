/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.session;

import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import io.sluice.actors.DispatcherNames;
import io.sluice.actors.coordinator.CoordinatorKind;
import io.sluice.actors.coordinator.Coordinators;
import io.sluice.actors.coordinator.ShardHost;
import io.sluice.actors.partition.LeaderService;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.relay.CoordinatorLocator;
import io.sluice.mqtt.MqttMetrics;
import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.feed.Feed;
import io.sluice.mqtt.feed.MessageLog;
import io.sluice.mqtt.message.Message;
import io.sluice.mqtt.message.Reason;
import io.sluice.mqtt.publish.Publisher;
import io.sluice.mqtt.route.AclRights;
import io.sluice.mqtt.route.NodeRoutes;
import io.sluice.node.Node;
import io.sluice.node.ServiceContext;
import io.sluice.node.metrics.Meters;
import io.sluice.node.retention.Need;
import io.sluice.node.retention.ReaderKind;
import io.sluice.security.identity.UserText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/** Runs a {@link SessionShard} for each partition of {@code __mqtt_sessions} that this node leads. Thread-safe. */
public final class SessionCoordinators implements LeaderService, ReaderKind {
    public static final InternalTopic TOPIC = new InternalTopic(
            "__mqtt_sessions",
            "sluice.mqtt.sessions.topic.",
            Map.of(
                    "cleanup.policy", "compact",
                    "compression.type", "producer",
                    "max.message.bytes", InternalTopic.DEFAULT_MAX_MESSAGE_BYTES));

    /** What the coordinators use of the other parts of MQTT. */
    public record Parts(Feed feed, Publisher publisher, NodeRoutes routes, SessionRelay relay, MqttMetrics metrics) {}

    private record Limits(int commitTimeoutMs, int loadBufferBytes, int maxBatchBytes, int maxPendingRequests)
            implements CoordinatorKind.Limits {}

    private record Counters(LongAdder waitingRequests, LongAdder refusedRequests, LongAdder reloads)
            implements CoordinatorKind.Meters {}

    private final Node node;
    private final Parts parts;
    private final CoordinatorLocator locator;
    private final Counters counters = new Counters(new LongAdder(), new LongAdder(), new LongAdder());
    private final Coordinators<SessionEvent, SessionShard> coordinators;

    public SessionCoordinators(Node node, ServiceContext context, Parts parts, int sessionsMax) {
        this.node = node;
        this.parts = parts;
        this.locator = context.locator(TOPIC);
        this.coordinators = new Coordinators<>(
                new CoordinatorKind<SessionEvent, SessionShard>(
                        "mqtt-sessions",
                        TOPIC.topic(),
                        DispatcherSelector.fromConfig(DispatcherNames.SUBSCRIPTION),
                        SessionEvent.FORMAT,
                        host -> new SessionShard(
                                new HostPorts(host),
                                parts.metrics(),
                                1 + (sessionsMax - 1) / Math.max(1, locator.partitions())),
                        new Limits(5_000, 4 << 20, 512 << 10, 20_000),
                        counters),
                context.steadyClock());
    }

    static int partitionOf(SessionRequest request, int partitions) {
        return request instanceof SessionRequest.OfClient one
                ? Math.floorMod(one.clientId().hashCode(), partitions)
                : ((SessionRequest.Describe) request).partition();
    }

    public void register(Meters meters) {
        meters.counter(
                "mqtt.coordinator.refused",
                "Requests that a coordinator of MQTT sessions has put off",
                counters.refusedRequests());
        meters.counter("mqtt.coordinator.reloads", "Reloads of MQTT sessions after a failed write", counters.reloads());
    }

    @Override
    public Optional<Behavior<Void>> at(PartitionHandle leader) {
        return coordinators.at(leader);
    }

    public void submit(SessionRequest request, Consumer<SessionResponse> reply) {
        int partitions = locator.partitions();
        if (partitions == 0) {
            reply.accept(SessionResponse.Failed.PUT_OFF);
            return;
        }
        coordinators.ask(
                partitionOf(request, partitions),
                (shard, nowMs) -> shard.handle(request, reply, nowMs),
                error -> reply.accept(SessionResponse.Failed.PUT_OFF));
    }

    @Override
    public InternalTopic topic() {
        return TOPIC;
    }

    @Override
    public CompletionStage<List<Need>> needs(int coordinator, Set<ReplicaKey> partitions) {
        CompletableFuture<List<Need>> needs = new CompletableFuture<>();
        coordinators.ask(
                coordinator,
                (shard, nowMs) -> needs.complete(shard.needs(partitions)),
                error -> needs.completeExceptionally(new IllegalStateException(error.toString())));
        return needs;
    }

    /** Finds the offline sessions whose messages a retention has deleted. A device that stays away would never tell. */
    public void checkLogStarts() {
        for (int coordinator = 0; coordinator < locator.partitions(); coordinator++) {
            int index = coordinator;
            coordinators.ask(
                    index,
                    (shard, nowMs) -> shard.firstWaiting()
                            .forEach((partition, offset) -> checkLogStart(index, partition, offset)),
                    notHere -> {});
        }
    }

    private void checkLogStart(int coordinator, PartitionId partition, long offset) {
        node.metadata().topic(partition.topicId()).ifPresent(topic -> {
            var unused = node.backlogs()
                    .from(topic.name(), partition.partition(), Long.MAX_VALUE)
                    .thenAccept(log -> {
                        if (log != null && log.start() > offset) {
                            coordinators.ask(
                                    coordinator,
                                    (shard, nowMs) -> shard.deletedBefore(partition, log.start()),
                                    moved -> {});
                        }
                    });
        });
    }

    private final class HostPorts implements ShardPorts {
        private final ShardHost<SessionShard> host;

        HostPorts(ShardHost<SessionShard> host) {
            this.host = host;
        }

        @Override
        public MessageLog log() {
            return parts.feed();
        }

        @Override
        public void needsLog() {
            if (node.isReady()) {
                var unused = parts.feed().start();
            }
        }

        @Override
        public Executor thread() {
            return task -> host.tell((shard, nowMs) -> shard.run(task, nowMs));
        }

        /** A node that is still entering its cluster may not know the others. */
        @Override
        public boolean isAlive(Owner.NodeProcess process) {
            return !node.isReady() || parts.relay().isAlive(process);
        }

        @Override
        public void evict(Owner owner, int reasonCode) {
            var unused = parts.relay().ask(new SessionRequest.Evict(owner, reasonCode));
        }

        @Override
        public String topicOf(Message message) {
            return parts.routes().current().target(message.topic()).topic();
        }

        @Override
        public void publishWill(Message will, Client client, String topic, long number, Consumer<Boolean> done) {
            Consumer<Reason> result = reason -> {
                boolean ended = reason.code() != Reason.SERVER_UNAVAILABLE;
                if (ended) {
                    (reason.isFailure() ? parts.metrics().refusedWills : parts.metrics().wills).increment();
                }
                if (ended && reason.isFailure()) {
                    parts.metrics()
                            .log
                            .warn(
                                    "will " + reason.code(),
                                    () -> "The will of the MQTT client " + UserText.quoted(will.clientId())
                                            + " was refused: " + reason.text());
                }
                done.accept(ended);
            };
            Optional<MetadataImage.TopicInfo> own = node.metadata().topic(TOPIC.topic());
            if (!node.isReady() || own.isEmpty()) {
                thread().execute(() -> done.accept(false));
            } else if (node.security().isDeleted(client.login().identity())
                    || !new AclRights(node.security().access(client.login()), parts.routes()::current)
                            .mayPublish(will.topic())) {
                thread().execute(
                                () -> result.accept(new Reason(Reason.NOT_AUTHORIZED, "Its user has lost the right.")));
            } else {
                // Each queue is a producer of its own, because a changed route can lead two of them to one topic.
                String producer = "mqtt-wills-" + own.get().id() + "-"
                        + host.partition().partition().partition();
                parts.publisher()
                        .publishOnce(
                                will,
                                producer + "-" + topic.hashCode(),
                                number,
                                parts.publisher().partitionOf(will),
                                thread(),
                                result);
            }
        }

        @Override
        public void missed(PartitionId partition, long fromOffset, long toOffset) {
            parts.metrics().gaps.increment();
            parts.metrics()
                    .log
                    .warn(
                            "index gap",
                            () -> "Records were deleted before they were compared with offline MQTT sessions topicId="
                                    + partition.topicId() + " partition=" + partition.partition() + " from="
                                    + fromOffset + " to=" + toOffset);
        }
    }
}
