/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.share;

import akka.actor.typed.Behavior;
import io.sluice.actors.BoundedExecutor;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.share.CoordinatorTerm;
import io.sluice.actors.share.ShareAccess;
import io.sluice.actors.share.ShareConfig;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.ShareMetrics;
import io.sluice.actors.share.ShareRequest;
import io.sluice.actors.share.ShareStates;
import io.sluice.actors.share.dead.DeadLetters;
import io.sluice.actors.share.leader.ShareContext;
import io.sluice.actors.share.leader.SharePartitions;
import io.sluice.actors.share.state.StateAccess;
import io.sluice.actors.share.state.StateCoordinators;
import io.sluice.actors.share.state.StateRequest;
import io.sluice.actors.share.state.StateResponse;
import io.sluice.actors.share.state.StateSettings;
import io.sluice.cluster.config.DeadLetterTopics;
import io.sluice.cluster.config.GroupConfigs;
import io.sluice.cluster.membership.RelayMeters;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.metadata.QueueCreation;
import io.sluice.cluster.relay.CoordinatorLocator;
import io.sluice.cluster.relay.RelayLimits;
import io.sluice.cluster.relay.RelayLink;
import io.sluice.cluster.relay.RequestRelay;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.node.Service;
import io.sluice.node.ServiceContext;
import io.sluice.node.lag.GroupLags;
import io.sluice.node.retention.MissedRecords;
import io.sluice.node.transaction.DeletionCheck;
import io.sluice.queues.worker.QueueService;
import io.sluice.queues.worker.Queues;
import io.sluice.queues.worker.Timers;
import io.sluice.settings.BrokerSettings;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Share groups on one node: the share partitions that it leads, and the coordinators of their state. Members are the group coordinator's. Thread-safe. */
public final class ShareGroups implements Service.Instance, ShareStates, QueueService {
    public static final InternalTopic TOPIC = new InternalTopic(
            StateCoordinators.TOPIC,
            "share.coordinator.state.topic.",
            Map.of(
                    "cleanup.policy", "delete",
                    "compression.type", "producer",
                    "retention.ms", "-1",
                    "retention.bytes", "-1",
                    "max.message.bytes", InternalTopic.DEFAULT_MAX_MESSAGE_BYTES));

    public static final Service SERVICE = new Service() {
        @Override
        public List<InternalTopic> topics() {
            return List.of(TOPIC);
        }

        @Override
        public Instance open(Node node, ServiceContext context) {
            return new ShareGroups(node, context);
        }
    };

    /** What fits into a frame of Akka remoting. Senders split their ranges for this size, so it is not a setting. */
    private static final int MESSAGE_BYTES = 192 << 10;

    final ShareMetrics metrics = new ShareMetrics();
    final RelayMeters relayMeters = new RelayMeters();
    private final StateCoordinators coordinators;
    private final SharePartitions partitions;
    private final ShareAccess access;
    private final ShareStates states;
    private final SuspectTurns turns;
    private final CreatedQueues newQueues;
    private final Queues queues;
    private final Node node;
    private final ServiceContext context;
    private final BrokerSettings settings;

    private ShareGroups(Node node, ServiceContext context) {
        this.node = node;
        this.context = context;
        this.settings = context.options().settings();
        long maxMemory = settings.longValue("sluice.group.memory.max.bytes");
        BooleanSupplier memoryFull = () -> metrics.memoryBytes.sum()
                        + node.groups().metrics().memoryBytes().sum()
                >= maxMemory;
        CoordinatorLocator locator = context.locator(TOPIC);
        InstantSource clock = context.steadyClock();
        StateSettings stateSettings = stateSettings();
        this.coordinators = new StateCoordinators(
                stateSettings,
                metrics,
                new StateCoordinators.Surroundings(
                        locator::partitions,
                        new DeletionCheck(context.images()::image, context.controller()::catchUp)::isDeleted,
                        this::startPartition,
                        memoryFull,
                        () -> UUID.randomUUID().getLeastSignificantBits(),
                        clock));
        RequestRelay<StateRequest, StateResponse> stateRelay =
                new RequestRelay<>(new StateService(coordinators), link("share-state"));
        StateAccess stored = request -> stateRelay.ask(
                locator.broker(count -> StateCoordinators.partitionOf(request.key(), count)),
                request,
                stateSettings.commitTimeoutMs());
        ShareConfigs configs = new ShareConfigs(settings, context.images()::image);
        QueueStarts starts = new QueueStarts(context);
        context.images().onChange(starts);
        this.newQueues = new CreatedQueues(node, configs, starts);
        this.turns = new SuspectTurns(locator, link("share-turn"), clock);
        this.partitions = new SharePartitions(
                context.tree().replicas(),
                context.partitions()::leader,
                new ShareContext(
                        limits(),
                        configs::of,
                        starts::of,
                        stored,
                        deadLetters(),
                        this::missed,
                        memoryFull,
                        metrics,
                        node.coldReads(),
                        clock,
                        context.options().clock()));
        this.access = new ShareRelay(
                partitions,
                context.leaderships(),
                context.images()::image,
                link("share"),
                settings.intValue(GroupConfigs.MAX_DELAY),
                topic -> context.rules().logConfig(context.images().image(), topic),
                metrics);
        this.states = new StateChanges(stored, access);
        this.queues = new Queues(node, access, context.options().metrics(), Timers.of(context.system()));
    }

    @Override
    public Queues queues() {
        return queues;
    }

    public SuspectTurns turns() {
        return turns;
    }

    /** The share partitions of the whole cluster. */
    public ShareAccess access() {
        return access;
    }

    /** The share partitions that this node leads. */
    public SharePartitions partitions() {
        return partitions;
    }

    /** The coordinators of share state on this node. */
    public StateCoordinators coordinators() {
        return coordinators;
    }

    @Override
    public List<?> parts() {
        return List.of(this, access, newQueues);
    }

    @Override
    public Optional<Behavior<Void>> at(PartitionHandle leader) {
        return coordinators.at(leader);
    }

    @Override
    public void started(Service.Scheduler scheduler) {
        ShareMeters.register(context.meters(), this);
        ShareLags lags = new ShareLags(
                node.groups(), access, node::metadata, context.options().metrics(), GroupLags.Limits.of(settings));
        GroupLags.interval(settings).ifPresent(interval -> scheduler.every(interval, lags::look));
    }

    @Override
    public CompletableFuture<ErrorCode> initialize(
            String group, CoordinatorTerm term, int stateEpoch, UUID topicId, Map<Integer, Long> startOffsets) {
        return states.initialize(group, term, stateEpoch, topicId, startOffsets).thenApply(error -> {
            // Kafka's consumer fetches only after its next heartbeat, and must get the jobs that are written until
            // then.
            if (error == ErrorCode.NONE
                    && partitions.config(group).offsetReset().equals(ShareConfig.CREATION)) {
                startOffsets.forEach((partition, offset) -> {
                    if (offset == BY_RESET_POLICY) {
                        startPartition(new ShareKey(group, topicId, partition));
                    }
                });
            }
            return error;
        });
    }

    @Override
    public CompletableFuture<ErrorCode> delete(
            String group, CoordinatorTerm term, int stateEpoch, UUID topicId, Collection<Integer> numbers) {
        return forgetCreation(group)
                .thenCompose(error -> error == ErrorCode.NONE
                        ? states.delete(group, term, stateEpoch, topicId, numbers)
                        : CompletableFuture.completedFuture(error));
    }

    @Override
    public CompletableFuture<ErrorCode> forgetCreation(String group) {
        return context.controller()
                .alterConfigs(List.of(QueueCreation.forgotten(group)), false)
                .toCompletableFuture()
                .thenApply(results -> results.get(0).error() == ErrorCode.NONE
                        ? ErrorCode.NONE
                        : ErrorCode.COORDINATOR_NOT_AVAILABLE);
    }

    /** The state coordinator or the first fetch repeats this, so a failure needs no handling. */
    private void startPartition(ShareKey key) {
        CompletableFuture<?> unused = queues.ask(ShareRequest.Acquire.nothing(key));
    }

    private void missed(ShareKey key, long records) {
        node.metadata()
                .topic(key.topicId())
                .ifPresent(topic -> node.service(MissedRecords.class).add("queue", key.group(), topic.name(), records));
    }

    private DeadLetters.Sender deadLetters() {
        OriginalReader reader = new OriginalReader(
                context.partitions(),
                context.leaderships(),
                context.remoteLogs(),
                settings.decompressedBatchMaxBytes(),
                new BoundedExecutor(context.background(), 1));
        DeadLetterWriter writer = new DeadLetterWriter(
                context.images()::image,
                (image, group) -> new DeadLetterTopics(settings, image).of(group),
                context.rules(),
                reader,
                metrics,
                context.options().clock());
        return new DeadLetterRouter(
                context.images()::image,
                settings,
                context.controller(),
                context.leaderships(),
                new RequestRelay<>(new DeadLetterService(writer), link("dead-letter")));
    }

    private RelayLink link(String name) {
        RelayLimits limits = new RelayLimits(RelayLimits.ofGroups(settings).requests(), MESSAGE_BYTES, "limit");
        return new RelayLink(context.tree().services(), name, context.peers(), limits, relayMeters, Optional.empty());
    }

    private ShareContext.Limits limits() {
        return new ShareContext.Limits(
                settings.intValue("sluice.share.window.records.max"),
                settings.intValue("sluice.share.partitions.max"),
                settings.intValue("sluice.share.waiting.max"),
                settings.intValue("group.share.min.record.lock.duration.ms"),
                settings.intValue("group.share.max.record.lock.duration.ms"));
    }

    private StateSettings stateSettings() {
        return new StateSettings(
                settings.intValue("share.coordinator.snapshot.update.records.per.snapshot"),
                settings.intValue("share.coordinator.state.topic.prune.interval.ms"),
                settings.intValue("share.coordinator.write.timeout.ms"),
                settings.intValue("share.coordinator.load.buffer.size"),
                settings.intValue("sluice.group.pending.requests.max"));
    }
}
