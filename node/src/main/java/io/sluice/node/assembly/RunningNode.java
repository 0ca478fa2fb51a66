/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.assembly;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.cluster.Cluster;
import io.sluice.actors.BoundedExecutor;
import io.sluice.actors.group.GroupAccess;
import io.sluice.actors.group.GroupCoordinators;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.replication.LinkKeys;
import io.sluice.actors.replication.ReplicaSource;
import io.sluice.actors.subscription.Subscriptions;
import io.sluice.actors.transaction.TransactionAccess;
import io.sluice.actors.transaction.TransactionCoordinators;
import io.sluice.cluster.controller.ControllerRequest;
import io.sluice.cluster.leadership.LeaderResolver;
import io.sluice.cluster.leadership.Leadership;
import io.sluice.cluster.membership.ReplicaRouter;
import io.sluice.cluster.metadata.Controller;
import io.sluice.cluster.metadata.InternalTopics;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.Endpoint;
import io.sluice.cluster.metadata.MetadataLevels;
import io.sluice.cluster.metadata.Restores;
import io.sluice.cluster.relay.RemoteCalls;
import io.sluice.cluster.replication.RepairCalls;
import io.sluice.cluster.sharding.EntityIds;
import io.sluice.log.ErrorCode;
import io.sluice.log.file.DiskReserve;
import io.sluice.log.tier.Tier;
import io.sluice.node.Exposure;
import io.sluice.node.Health;
import io.sluice.node.MarkerWriter;
import io.sluice.node.Node.Quorum;
import io.sluice.node.NodeFailure;
import io.sluice.node.SluiceNode;
import io.sluice.node.directory.DiskSpace;
import io.sluice.node.lag.Backlogs;
import io.sluice.node.produce.Leaders;
import io.sluice.node.produce.ProducerLookups;
import io.sluice.node.produce.RecordProducer;
import io.sluice.security.Security;
import io.sluice.security.quota.Quotas;
import io.sluice.security.tls.TlsSource;
import io.sluice.settings.BrokerSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node that runs. */
final class RunningNode implements SluiceNode {
    private static final Logger LOG = LoggerFactory.getLogger(RunningNode.class);
    static final long CLOSE_PARTITIONS_TIMEOUT_MS = 30_000;
    private static final Duration LAST_TASKS_TIMEOUT = Duration.ofSeconds(10);

    /** Takes an open node into its cluster. */
    interface Starter {
        CompletionStage<Void> start(RunningNode node, SluiceNode.Address replicas, List<Endpoint> clients);
    }

    final NodeParts parts;
    final BrokerRegistration registration;
    private final AtomicBoolean stopping = new AtomicBoolean();
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private final CompletableFuture<Void> downed = new CompletableFuture<>();
    private final Starter starter;
    private final NodeHealth health;
    private final PeriodicTasks tasks;
    private final NodePartitions directory;
    private final Subscriptions subscriptions;
    private final Backlogs backlogs;
    private final RecordProducer producer;
    private volatile boolean started;
    private volatile InetSocketAddress http;

    RunningNode(NodeParts parts, Starter starter) {
        this.parts = parts;
        this.starter = starter;
        this.health = new NodeHealth(parts);
        this.directory = new NodePartitions(this, parts.images);
        this.subscriptions = parts.subscriptions(directory);
        this.backlogs = new Backlogs(directory, parts.replicas.logs(), parts.background);
        // Producers that repeat much must leave threads for retention and compaction.
        Executor repeats = new BoundedExecutor(parts.background, 2);
        ProducerLookups lookups =
                new ProducerLookups(repeats, parts.logs.limits().maxDecompressedBytes(), parts.options.metrics());
        Leaders leaders = new Leaders(this, lookups, parts.replicas.appends(), parts.system.executionContext());

        this.producer = new RecordProducer(this, leaders, lookups, repeats, parts.options.clock());
        this.registration = new BrokerRegistration(parts, stopping::get);
        this.tasks = new PeriodicTasks(this, parts, backlogs);
        ClusterMetrics.bind(this, parts);
        // Releasing blocks, and the common pool has a single thread on two cores.
        parts.system
                .getWhenTerminated()
                .whenCompleteAsync(
                        (_, _) -> release(),
                        Thread.ofPlatform().name("sluice-release").daemon()::start);
        parts.tree.stopInOrder(this::beginStop, this::closePartitions);
    }

    /** A node stops without having been asked to if it was declared dead, or if a part that it needs has failed. */
    private void beginStop() {
        if (stopping.compareAndSet(false, true)) {
            LOG.error(
                    "stopping this node: {}",
                    NodeFailure.describe(parts.system).orElse("it was declared dead by the others"));
            downed.complete(null);
        }
        tasks.stop();
        parts.controllers.close();
    }

    @Override
    public boolean isReady() {
        return started;
    }

    @Override
    public int restores() {
        return Restores.count(parts.images.image());
    }

    @Override
    public Health health() {
        return stopping.get() ? Health.notYet("stopping") : health.now(started);
    }

    @Override
    public Optional<DiskSpace> disk() {
        return parts.disk.space();
    }

    @Override
    public boolean hasFullDisk(int broker) {
        return parts.peers.hasFullDisk(broker);
    }

    @Override
    public Optional<Tier> tier() {
        return settings().hasTierStore() ? Optional.of(parts.tier.get()) : parts.tier.ifUsed();
    }

    @Override
    public Executor coldReads() {
        return parts.coldReads;
    }

    @Override
    public DiskReserve diskReserve() {
        return parts.reserve;
    }

    @Override
    public ReplicaSource replicas() {
        return parts.replicas;
    }

    @Override
    public Security security() {
        return parts.security;
    }

    @Override
    public Quotas quotas() {
        return parts.quotas;
    }

    @Override
    public TlsSource tls(String listener) {
        return parts.ports.tls(listener);
    }

    @Override
    public Exposure exposure() {
        return parts.ports.exposure();
    }

    @Override
    public LinkKeys linkKeys() {
        return parts.peers.trust();
    }

    @Override
    public boolean servesHttps(int broker) {
        return parts.peers.trust().profile(broker).https();
    }

    @Override
    public CompletionStage<Void> enter(Address replicas, List<Endpoint> clients) {
        tasks.watchPorts();
        return starter.start(this, replicas, clients);
    }

    @Override
    public int id() {
        return parts.options.settings().nodeId();
    }

    @Override
    public BrokerSettings settings() {
        return parts.options.settings();
    }

    @Override
    public MetadataImage metadata() {
        return parts.images.image();
    }

    @Override
    public MetadataLevels levels() {
        return parts.options.levels();
    }

    @Override
    public PartitionHandle leader(UUID topicId, int partition) {
        return parts.partitions.leader(topicId, partition);
    }

    @Override
    public PartitionHandle follower(UUID topicId, int partition) {
        return parts.partitions.follower(topicId, partition);
    }

    @Override
    public OptionalLong storedBytes(String topic, UUID topicId, int partition) throws IOException {
        return parts.folders.segmentBytes(topic, topicId, partition);
    }

    @Override
    public Leadership leadership(UUID topicId, int partition) {
        return LeaderResolver.of(
                id(),
                leader(topicId, partition),
                follower(topicId, partition),
                parts.leaderships.leader(topicId, partition));
    }

    @Override
    public CompletionStage<Void> leaderKnown(UUID topicId, int partition) {
        return parts.leaderWaits.known(topicId, partition);
    }

    @Override
    public Controller controller() {
        return parts.controllerClient;
    }

    @Override
    public GroupCoordinators groups() {
        return parts.groups.coordinators;
    }

    @Override
    public GroupAccess groupAccess() {
        return parts.groups.access;
    }

    @Override
    public <T> Optional<T> findService(Class<T> type) {
        return parts.services.find(type);
    }

    @Override
    public <T> Stream<T> services(Class<T> type) {
        return parts.services.all(type);
    }

    @Override
    public InternalTopics internalTopics() {
        return parts.rules.internalTopics();
    }

    @Override
    public TransactionCoordinators transactions() {
        return parts.transactions.coordinators;
    }

    @Override
    public TransactionAccess transactionAccess() {
        return parts.transactions.access;
    }

    @Override
    public MarkerWriter markers() {
        return parts.transactions.markers;
    }

    @Override
    public void serveCall(int from, String relay, byte[] request, Consumer<RemoteCalls.Result> reply) {
        if (relay.equals(RepairCalls.NAME)) {
            RepairCalls.serve(parts.partitions, request, reply);
        } else {
            parts.transactions.linkRelays.serve(from, relay, request, reply);
        }
    }

    @Override
    public Subscriptions subscriptions() {
        return subscriptions;
    }

    @Override
    public RecordProducer producer() {
        return producer;
    }

    @Override
    public Backlogs backlogs() {
        return backlogs;
    }

    @Override
    public Set<Integer> liveBrokers() {
        return parts.liveBrokers();
    }

    @Override
    public List<Integer> inSync(UUID topicId, int partition) {
        PartitionHandle leader = parts.partitions.leader(topicId, partition);
        return leader == null || leader.isClosed() ? null : leader.inSync().brokers();
    }

    @Override
    public CompletionStage<ErrorCode> electPreferred(UUID topicId, int partition, int timeoutMs) {
        return parts.elections.elect(topicId, partition, timeoutMs);
    }

    @Override
    public List<Integer> voters() {
        return parts.voters.ids();
    }

    @Override
    public CompletionStage<Quorum> quorum(int timeoutMs) {
        long nowMs = parts.options.clock().millis();
        return parts.controllerClient
                .ask(new ControllerRequest.DescribeQuorum(), timeoutMs)
                .thenApply(state -> QuorumDescription.of(state, nowMs));
    }

    @Override
    public int controllerId() {
        return parts.controllers.isHere()
                ? id()
                : leadership(EntityIds.METADATA_TOPIC_ID, 0).brokerId();
    }

    @Override
    public void servesHttp(Address address) {
        http = InetSocketAddress.createUnresolved(address.host(), address.port());
        parts.router.tell(new ReplicaRouter.Serve(address.host(), address.port()));
    }

    @Override
    public Optional<InetSocketAddress> httpAddress() {
        return Optional.ofNullable(http);
    }

    @Override
    public Map<Integer, InetSocketAddress> httpAddresses() {
        return parts.peers.serving();
    }

    @Override
    public Map<Integer, InetSocketAddress> lastHttpAddresses() {
        return parts.peers.served();
    }

    @Override
    public ActorSystem<?> actorSystem() {
        return parts.system;
    }

    @Override
    public String akkaAddress() {
        akka.actor.Address address = Cluster.get(parts.system).selfAddress();
        return address.getHost().orElse("") + ":" + address.getPort().orElse(0);
    }

    @Override
    public CompletionStage<Void> advertise(List<Endpoint> clients) {
        return registration.advertise(clients);
    }

    /** Completes when the node stops by itself, for it was declared dead. */
    CompletionStage<Void> whenDowned() {
        return downed;
    }

    /** The reason was told. */
    void stopForGood() {
        LOG.error("stopping this node because of the error above");
        stop();
    }

    boolean isStopping() {
        return stopping.get();
    }

    boolean isStarted() {
        return started;
    }

    /** Begins what is done now and then. */
    void started() {
        started = true;
        NodeMetrics.bind(parts);
        tasks.start();
    }

    @Override
    public CompletionStage<Void> whenStopped() {
        return stopped;
    }

    @Override
    public CompletionStage<Void> handOver() {
        // The actors of a node that has stopped by itself answer nothing.
        return stopped.acceptEither(
                parts.services.drain().thenCompose(_ -> stopping.get() ? stopped : new HandOver(parts).run()), _ -> {});
    }

    @Override
    public CompletionStage<Void> stop() {
        if (stopping.compareAndSet(false, true)) {
            parts.system.terminate();
        }
        return stopped;
    }

    /** Every partition closes its log; the metadata's last, so that the controller can still answer. */
    private CompletionStage<Void> closePartitions() {
        parts.partitions.stopAll(EntityIds.METADATA_TOPIC_ID);
        return parts.partitions
                .noneLeft()
                .toCompletableFuture()
                .orTimeout(CLOSE_PARTITIONS_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .exceptionally(_ -> {
                    LOG.warn("some partitions were not closed in time; they will be recovered at the next start");
                    return null;
                });
    }

    private void release() {
        parts.replicas.close();
        // These threads write files, so they must end before another node can have the data directory.
        parts.tier.stop(LAST_TASKS_TIMEOUT);
        parts.background.awaitIdle(LAST_TASKS_TIMEOUT);
        parts.journalThreads.stop(LAST_TASKS_TIMEOUT);
        parts.security.close();
        try {
            parts.logs.journal().close();
        } catch (IOException | RuntimeException failure) {
            LOG.warn("could not close the journal; the next start reads it: {}", failure.getMessage());
        }
        try {
            parts.states.close();
        } catch (IOException | RuntimeException failure) {
            LOG.warn("could not close the replica-state journal: {}", failure.getMessage());
        }
        try {
            parts.directory.close();
        } catch (IOException failure) {
            LOG.warn("could not release the data directory: {}", failure.getMessage());
        }
        stopped.complete(null);
    }
}
