/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.feed;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Props;
import akka.stream.javadsl.Sink;
import io.sluice.actors.coordinator.CoordinatorKind;
import io.sluice.actors.coordinator.Coordinators;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.subscription.DecodedBatch;
import io.sluice.actors.subscription.Isolation;
import io.sluice.actors.subscription.PartitionName;
import io.sluice.actors.subscription.RangeReader;
import io.sluice.actors.subscription.StartPosition;
import io.sluice.actors.subscription.SubscriptionControl;
import io.sluice.actors.subscription.SubscriptionRequest;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.log.batch.Record;
import io.sluice.mqtt.MqttLimits;
import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.message.Message;
import io.sluice.mqtt.message.TopicFilter;
import io.sluice.mqtt.route.NodeRoutes;
import io.sluice.mqtt.route.Routes;
import io.sluice.node.Node;
import io.sluice.node.Service;
import io.sluice.node.ServiceContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The {@link Feed} of a running node. It starts nothing before a client needs it, or the node leads {@link #TOPIC}. */
public final class NodeFeed implements Feed {
    /** Only its segments limit the size of a record. */
    public static final InternalTopic TOPIC = new InternalTopic(
            "__mqtt_retained",
            "sluice.mqtt.retained.topic.",
            Map.of(
                    "cleanup.policy", "compact",
                    "compression.type", "uncompressed",
                    "max.message.bytes", String.valueOf(Integer.MAX_VALUE)),
            1);

    private static final Duration TICK_INTERVAL = Duration.ofMillis(100);
    private static final Chunk GONE = new Chunk(List.of(), Long.MAX_VALUE, false);

    private record Limits(int commitTimeoutMs, int loadBufferBytes, int maxBatchBytes, int maxPendingRequests)
            implements CoordinatorKind.Limits {
        static final Limits FIXED = new Limits(5_000, 1 << 20, 512 << 10, 1);
    }

    private final Node node;
    private final ServiceContext context;
    private final NodeRoutes routes;
    private final MqttLimits limits;
    private final FeedMeters meters;
    private final RouteHistory history;
    private final RoutedSpans spans;
    private final FeedPositions positions = new FeedPositions();
    private final CompletableFuture<Void> loaded = new CompletableFuture<>();
    private final CompletableFuture<Service.Scheduler> scheduler = new CompletableFuture<>();
    private final AtomicBoolean wanted = new AtomicBoolean();
    private final RetainedTable table;
    private final ChunkReader chunks;
    private final Coordinators<RetainedEvent, RetainedShard> coordinators;
    private volatile ActorRef<FeedActor.Command> actor;

    public NodeFeed(Node node, ServiceContext context, NodeRoutes routes, MqttLimits limits) {
        this.node = node;
        this.context = context;
        this.routes = routes;
        this.limits = limits;
        this.meters = new FeedMeters(routes.droppedHeaders());
        this.history = new RouteHistory(
                node::metadata,
                routes::current,
                () -> context.controller().catchUp(),
                context.options().clock());
        NodePorts ports = new NodePorts();
        this.spans = new RoutedSpans(ports, meters);
        this.table = new RetainedTable(limits.retainedBytes());
        this.chunks = new ChunkReader(
                this::readLog,
                history::routing,
                context.system().executionContext(),
                context.steadyClock(),
                meters.refusedReads);
        this.coordinators = new Coordinators<>(
                new CoordinatorKind<RetainedEvent, RetainedShard>(
                        "retained-messages",
                        TOPIC.topic(),
                        DispatcherSelector.defaultDispatcher(),
                        new RetainedRecords(),
                        host -> new RetainedShard(ports, table),
                        Limits.FIXED,
                        meters),
                context.steadyClock());
    }

    /** The coordinator of retained messages, if this is its partition. */
    public Optional<Behavior<Void>> at(PartitionHandle leader) {
        return coordinators.at(leader);
    }

    /** The node is ready. A {@link #start} waits for this. */
    public void started(Service.Scheduler nodeScheduler) {
        // Any node may become the coordinator, and must then know since when a topic has been routed.
        context.images().subscribe(image -> history.routing());
        history.routing();
        scheduler.complete(nodeScheduler);
    }

    @Override
    public CompletionStage<Void> start() {
        if (!wanted.get() && wanted.compareAndSet(false, true)) {
            CompletionStage<Void> unused = scheduler.thenAccept(this::launch);
        }
        return loaded.copy();
    }

    private void launch(Service.Scheduler ticks) {
        meters.register(context.meters(), table, chunks);
        FeedActor.Shared shared = new FeedActor.Shared(history, spans, table, positions, meters, loaded);
        var unused = context.tree()
                .services()
                .spawn(FeedActor.create(node, context, routes, limits, shared), "mqtt-feed", Props.empty())
                .thenAccept(started -> run(started, ticks));
    }

    private void run(ActorRef<FeedActor.Command> started, Service.Scheduler ticks) {
        actor = started;
        actor.tell(FeedActor.Wake.TICK);
        ticks.every(TICK_INTERVAL, () -> {
            actor.tell(FeedActor.Wake.TICK);
            chunks.tick();
        });
    }

    @Override
    public void change(
            Subscriber subscriber,
            Collection<TopicFilter> added,
            Collection<TopicFilter> removed,
            Consumer<Map<PartitionId, Long>> changed) {
        actor.tell(new FeedActor.Change(
                new FeedCore.Change(subscriber, List.copyOf(added), List.copyOf(removed), changed)));
    }

    @Override
    public void leave(Subscriber subscriber) {
        if (actor != null) {
            actor.tell(new FeedActor.Leave(subscriber));
        }
    }

    @Override
    public boolean admitsRetained(Message message) {
        boolean admitted = table.admits(message);
        if (!admitted) {
            meters.retainedRefused.increment();
        }
        return admitted;
    }

    @Override
    public Map<PartitionId, Long> positions() {
        return positions.snapshot();
    }

    @Override
    public long origin(PartitionId partition) {
        return positions.origin(partition);
    }

    @Override
    public StoredMessage nextRetained(TopicFilter filter, String afterTopic) {
        return table.next(filter, afterTopic);
    }

    @Override
    public StoredMessage retained(String topic) {
        return table.get(topic);
    }

    @Override
    public CompletionStage<Chunk> read(PartitionId partition, long offset) {
        long origin = origin(partition);
        // The partition was not routed for a while, and what it got meanwhile is no message.
        return offset < origin
                ? CompletableFuture.completedFuture(new Chunk(List.of(), origin, true))
                : chunks.read(partition, offset);
    }

    private CompletionStage<Chunk> readLog(PartitionId partition, long offset) {
        Routing routing = history.routing();
        if (routing.topicOf(partition) != null) {
            return node.subscriptions()
                    .internal()
                    .reader(partition.topicId(), new PartitionName(routing.topicOf(partition), partition.partition()))
                    .from(offset, Isolation.READ_COMMITTED)
                    .thenCompose(range -> decode(routing, partition, offset, range, true));
        }
        // Another node may know a topic, a partition or a route before this one does.
        return context.controller().catchUp().thenCompose(current -> {
            if (!current) {
                throw new IllegalStateException("the partition is unknown here, and the controller is not available");
            }
            return history.routing().topicOf(partition) == null
                    ? CompletableFuture.completedFuture(GONE)
                    : readLog(partition, offset);
        });
    }

    /** @param mayAsk whether the writer of a record may have had newer routes */
    private CompletionStage<Chunk> decode(
            Routing routing, PartitionId partition, long offset, RangeReader.Range range, boolean mayAsk) {
        List<StoredMessage> messages = new ArrayList<>();
        long next = offset;
        for (DecodedBatch batch : range.batches()) {
            for (Record record : batch.records()
                    .subList(batch.indexOf(offset), batch.records().size())) {
                StoredMessage stored = routing.message(partition, record);
                if (stored != null) {
                    messages.add(stored);
                } else if (mayAsk && Routes.isFromClient(record)) {
                    return history.askForNewer()
                            .thenComposeAsync(
                                    asked -> decodeAgain(partition, offset, range),
                                    context.system().executionContext());
                } else {
                    meters.skippedByReads.add(() -> routing.describe(partition, record.offset()));
                }
            }
            next = batch.nextOffset();
        }
        return CompletableFuture.completedFuture(new Chunk(List.copyOf(messages), next, range.deleted()));
    }

    private CompletionStage<Chunk> decodeAgain(PartitionId partition, long offset, RangeReader.Range range) {
        Routing routing = history.routing();
        return routing.topicOf(partition) == null
                ? CompletableFuture.completedFuture(GONE)
                : decode(routing, partition, offset, range, false);
    }

    private final class NodePorts implements RetainedShard.Ports, RoutedSpans.Ports {
        @Override
        public CompletionStage<Boolean> catchUp() {
            // A node that is still starting or restoring may have partitions that are not open yet.
            return scheduler.isDone() ? context.controller().catchUp() : CompletableFuture.completedFuture(false);
        }

        @Override
        public Routing routing() {
            return history.routing();
        }

        @Override
        public StartPosition start(String topic) {
            return spans.start(topic, context.options().clock().millis());
        }

        @Override
        public OptionalLong routedAtMs(String topic) {
            return history.routedAtMs(topic);
        }

        @Override
        public CompletionStage<Long> end(PartitionId partition) {
            return node.metadata()
                    .topic(partition.topicId())
                    .map(topic -> node.backlogs().stableEnd(topic.name(), partition.partition()))
                    .orElseGet(() -> CompletableFuture.completedFuture(0L));
        }

        @Override
        public CompletionStage<Map<PartitionId, Long>> offsets(String topic, StartPosition at) {
            List<PartitionId> partitions = routing().partitionsOf(topic);
            SubscriptionControl control = node.subscriptions()
                    .internal()
                    .subscribe(SubscriptionRequest.of(at, topic))
                    .to(Sink.never())
                    .run(context.system());
            return control.started()
                    .whenComplete((starts, failure) -> control.stop())
                    .thenApply(starts -> partitions.stream()
                            .collect(Collectors.toMap(
                                    each -> each,
                                    each -> starts.offset(topic, each.partition())
                                            .orElse(0))));
        }

        @Override
        public Map<PartitionId, Long> positions() {
            NodeFeed.this.start();
            return positions.snapshot();
        }
    }
}
