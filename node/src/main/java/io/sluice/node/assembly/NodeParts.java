/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.assembly;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import io.sluice.actors.BoundedExecutor;
import io.sluice.actors.DispatcherNames;
import io.sluice.actors.Limits;
import io.sluice.actors.group.GroupCoordinators;
import io.sluice.actors.partition.FilePartitionStore;
import io.sluice.actors.partition.PartitionCommand;
import io.sluice.actors.partition.PartitionContext;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.partition.PartitionMeters;
import io.sluice.actors.partition.PartitionStore;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.actors.replication.ReplicaMessage;
import io.sluice.actors.replication.ReplicaStateKeeper;
import io.sluice.actors.share.ShareStates;
import io.sluice.actors.subscription.PartitionDirectory;
import io.sluice.actors.subscription.SubscriptionMeters;
import io.sluice.actors.subscription.Subscriptions;
import io.sluice.actors.subscription.engine.SubscriptionEngine;
import io.sluice.actors.subscription.snapshot.SnapshotContext;
import io.sluice.actors.subscription.snapshot.SnapshotMeters;
import io.sluice.actors.subscription.snapshot.SnapshotSubscriptions;
import io.sluice.actors.transaction.TransactionCoordinators;
import io.sluice.cluster.config.CatalogConfigRules;
import io.sluice.cluster.config.ConfigResolver;
import io.sluice.cluster.config.TopicConfigs;
import io.sluice.cluster.controller.ControllerAccess;
import io.sluice.cluster.controller.ControllerActor;
import io.sluice.cluster.controller.ControllerClient;
import io.sluice.cluster.controller.ControllerCore;
import io.sluice.cluster.controller.ControllerDirectory;
import io.sluice.cluster.controller.ControllerRelay;
import io.sluice.cluster.controller.PartitionLimits;
import io.sluice.cluster.leadership.LeaderWaits;
import io.sluice.cluster.leadership.PreferredElections;
import io.sluice.cluster.leadership.Successors;
import io.sluice.cluster.membership.Leaderships;
import io.sluice.cluster.membership.Peers;
import io.sluice.cluster.membership.RelayMeters;
import io.sluice.cluster.membership.ReplicaRouter;
import io.sluice.cluster.membership.SnapshotCourier;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.ConfigRules;
import io.sluice.cluster.metadata.MetadataBatches;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataPublisher;
import io.sluice.cluster.metadata.MetadataReplayer;
import io.sluice.cluster.metadata.MetadataSnapshots;
import io.sluice.cluster.metadata.TopicNames;
import io.sluice.cluster.relay.LinkRelays;
import io.sluice.cluster.replication.MissingReplicas;
import io.sluice.cluster.replication.ReplicaReporter;
import io.sluice.cluster.sharding.EntityIds;
import io.sluice.cluster.sharding.LocalPartitions;
import io.sluice.cluster.sharding.LocalReplicas;
import io.sluice.cluster.sharding.PartitionFolders;
import io.sluice.cluster.sharding.PartitionKeeper;
import io.sluice.cluster.sharding.PartitionSharding;
import io.sluice.cluster.sharding.ReplicaEvent;
import io.sluice.cluster.sharding.ReplicaHome;
import io.sluice.cluster.voters.KnownVoters;
import io.sluice.log.LogConfig;
import io.sluice.log.file.DiskReserve;
import io.sluice.log.file.NioLogFiles;
import io.sluice.log.journal.Journal;
import io.sluice.log.segment.LogContext;
import io.sluice.log.segment.LogLimits;
import io.sluice.log.tier.Tier;
import io.sluice.node.Guardian;
import io.sluice.node.NodeOptions;
import io.sluice.node.RestoreGate;
import io.sluice.node.ServiceContext;
import io.sluice.node.directory.BootId;
import io.sluice.node.directory.DataDirectory;
import io.sluice.node.directory.DiskGuard;
import io.sluice.node.directory.DiskSpace;
import io.sluice.node.group.DeferredShareStates;
import io.sluice.node.group.NodeGroups;
import io.sluice.node.metrics.TopicMeters;
import io.sluice.node.port.NodePorts;
import io.sluice.node.tier.NodeTier;
import io.sluice.node.transaction.LocalMarkers;
import io.sluice.node.transaction.NodeTransactions;
import io.sluice.security.Security;
import io.sluice.security.quota.QuotaSettings;
import io.sluice.security.quota.Quotas;
import io.sluice.security.user.FirstUsers;
import io.sluice.security.user.Users;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.SecuritySettings;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/** The parts of one node, put together. */
final class NodeParts {

    final NodeOptions options;
    final DataDirectory directory;
    final KnownVoters voters;
    final MetadataReplica metadataReplica;
    final DiskReserve reserve;
    final DiskGuard disk;
    final Guardian.Tree tree;
    final ActorSystem<?> system;
    final NodePorts ports;
    final Security security;
    final Quotas quotas;
    final BackgroundTasks background;
    final Executor coldReads;
    final Limits limits;
    final PartitionLimits partitionLimits;
    final TopicMeters topicMeters;
    final PartitionMeters meters;
    final RelayMeters controllerRelayMeters = new RelayMeters();
    final SubscriptionMeters subscriptionMeters = new SubscriptionMeters();
    final SnapshotMeters snapshotMeters = new SnapshotMeters();
    final LocalPartitions partitions = new LocalPartitions();
    final MetadataPublisher images = new MetadataPublisher();
    final ControllerDirectory controllers = new ControllerDirectory();
    final Leaderships leaderships = new Leaderships();
    final Peers peers;
    final ReplicaTransport replicas;
    final ActorRef<ReplicaRouter.Command> router;
    final ConfigRules rules;
    final MetadataBatches batches;
    final PartitionFolders folders;
    final MetadataSnapshots snapshots;
    final ReplicaStateKeeper states;
    final JournalThreads journalThreads = new JournalThreads();
    final LogContext logs;
    final NodeTier tier;
    final NodeServices services = new NodeServices();
    final ServiceContext context;
    final NodeGroups groups;
    final NodeTransactions transactions;
    final PartitionContext partitionContext;
    final LocalReplicas localReplicas;
    final PartitionSharding sharding;
    final PartitionKeeper keeper;
    final RestoreGate restoreGate = new RestoreGate(this::placeReplicas);
    final ControllerClient controllerClient;
    final ReplicaReporter reporter;
    final MissingReplicas missingReplicas;
    final PreferredElections elections;
    final Successors successors;
    final LeaderWaits leaderWaits;

    NodeParts(NodeOptions options, DataDirectory directory, Guardian.Tree tree, NodePorts ports) throws IOException {
        BrokerSettings settings = options.settings();
        this.options = options;
        this.directory = directory;
        this.voters = directory.voters();
        this.metadataReplica = new MetadataReplica(voters, partitions);
        this.tree = tree;
        this.system = tree.services().system();
        this.ports = ports;
        this.security = new Security(settings, images::image, ports::tls, options.metrics(), options.clock());
        this.quotas = new Quotas(
                () -> security.image().quotas(),
                QuotaSettings.of(settings),
                () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
                options.metrics());
        this.background = BackgroundTasks.of(system);
        this.coldReads = system.dispatchers().lookup(DispatcherSelector.fromConfig(DispatcherNames.COLD_READ));
        this.limits = NodeLimits.of(settings);
        this.topicMeters = new TopicMeters(options.metrics(), settings.intValue("sluice.metrics.topics.max"));
        this.meters = new PartitionMeters(topicMeters::traffic);
        this.partitionLimits = new PartitionLimits(limits.partitionsPerTopic(), limits.partitions(), replicasMax());
        this.rules = new CatalogConfigRules(settings, options.internalTopics(), options.clusterSettings());
        this.batches = new MetadataBatches(options.clock());
        this.folders = new PartitionFolders(directory.path());
        this.reserve = directory.reserve(settings.longValue("sluice.disk.reserve.bytes"));
        this.states = ReplicaStateKeeper.open(directory.path().resolve("replica-state"), reserve, background);
        this.peers = new Peers(settings.nodeId(), ports.profile());
        ControllerAccess access = controllerAccess();
        this.controllerClient = new ControllerClient(access, images, leaderships, options.clock());
        this.replicas = new ReplicaTransport(partitions, peers, ports, leaderships, this::seekLeader, images::image);
        this.context = serviceContext();
        this.transactions = newTransactions();
        this.groups = new NodeGroups(
                context,
                transactions.enroller,
                new DeferredShareStates(() -> services.find(ShareStates.class).orElseThrow()),
                () -> services.node().backlogs());
        this.logs = logs(settings);
        this.tier = new NodeTier(context, logs, key -> dynamic(settings, key));
        this.disk = diskGuard();
        this.snapshots = MetadataSnapshots.open(logs.files(), metadataFolder());
        this.partitionContext = partitionContext();
        ReplicaHome home = new ReplicaHome(directory.directoryId(), BootId.read());
        this.localReplicas = new LocalReplicas(tree.replicas(), partitionContext, home, partitions, folders, rules);
        this.router = ReplicaRouter.start(tree.membership(), peers, leaderships, this::deliver);
        connectSnapshots();
        this.successors = new Successors(broker -> peers.isPresent(broker) && !peers.hasFullDisk(broker));
        this.sharding = startSharding(settings);
        this.keeper = new PartitionKeeper(settings.nodeId(), sharding, localReplicas, partitions, rules, states);
        replicas.connect(
                router,
                options.replicaFetches(),
                directory::clusterId,
                dynamic(settings, "follower.replication.throttled.rate"));
        this.reporter = new ReplicaReporter(partitions, access, images::image, background);
        this.missingReplicas = missingReplicas(access);
        this.leaderWaits = new LeaderWaits(leaderships, Duration.ofMillis(settings.leaderWaitMaxMs()));
        this.elections = new PreferredElections(leaderships, images::image, this::seekLeader);
        listen();
    }

    private ServiceContext serviceContext() {
        return new ServiceContext(
                options,
                tree,
                peers,
                leaderships,
                images,
                controllerClient,
                partitions,
                rules,
                replicas::logs,
                background,
                controllers,
                this::openTier,
                restoreGate);
    }

    private Tier openTier() {
        return tier.get();
    }

    private void placeReplicas(ClusterImage before, ClusterImage after) {
        keeper.changed(before, after);
    }

    private LogContext logs(BrokerSettings settings) throws IOException {
        LogContext shared = LogContext.of(new NioLogFiles(reserve), options.clock(), background, logLimits(settings));
        directory.raiseFormat(shared.files().essential());
        return shared.with(Journal.open(
                shared.files(),
                directory.path(),
                Journal.Sizes.forDisk(
                        DiskSpace.of(directory.path()).map(DiskSpace::total).orElse(Long.MAX_VALUE)),
                journalThreads.executors(),
                new SecureRandom()::nextLong,
                shared.meters()));
    }

    private PartitionSharding startSharding(BrokerSettings settings) {
        PartitionSharding started =
                PartitionSharding.init(system, peers.self(), successors, partitions, images, voters::ids);
        if (settings.cluster().hasSeeds()) {
            PartitionSharding.keepRegistered(tree.membership());
        }
        return started;
    }

    private void deliver(int from, ReplicaKey key, ReplicaMessage message) {
        metadataReplica.deliver(replicas, from, key, message);
    }

    private void connectSnapshots() {
        ActorRef<SnapshotCourier.Command> courier =
                SnapshotCourier.start(tree.metadata(), peers, new SnapshotTransfers(snapshots));
        snapshots.connect(
                (broker, endOffsetMin, done) -> courier.tell(new SnapshotCourier.Fetch(broker, endOffsetMin, done)));
    }

    private int replicasMax() {
        return options.settings().intValue("sluice.node.replicas.max");
    }

    private PartitionContext partitionContext() {
        ControllerActor.Parts controller = new ControllerActor.Parts(
                new ControllerCore(rules, partitionLimits, NodeParts::newTopicId, options.levels(), firstUsers()),
                images,
                controllers,
                batches,
                limits.controllerRequests(),
                controllerRelayMeters,
                this::liveBrokers,
                metadataReplica::set);
        // Only the controller itself and its directory send to it.
        services.add(
                TopicNames.METADATA,
                leader -> Optional.of(ControllerActor.create(leader, controller).unsafeCast()));
        services.add(GroupCoordinators.TOPIC, groups.coordinators);
        services.add(TransactionCoordinators.TOPIC, transactions.coordinators);
        return new PartitionContext(
                        peers.self(),
                        this::openLog,
                        states,
                        replicas,
                        partitions,
                        services,
                        limits,
                        meters,
                        background,
                        system.dispatchers().lookup(DispatcherSelector.fromConfig(DispatcherNames.PARTITION_DISK)),
                        new BoundedExecutor(background, limits.cleanerThreads()),
                        options.clock())
                .with(transactions.enroller, new ClusterDisks(disk, peers), tier::get);
    }

    private DiskGuard diskGuard() {
        long maxBytes = options.settings().longValue("sluice.disk.max.bytes");
        DiskGuard guard = new DiskGuard(
                () -> DiskSpace.of(directory.path())
                        .map(space ->
                                maxBytes == 0 ? space : space.limitedTo(maxBytes, logBytes() + tier.cacheBytes())),
                options.settings().longValue("sluice.disk.free.min.bytes"),
                partition -> partition.topic().equals(TopicNames.METADATA)
                        || images.image()
                                .topic(partition.topicId())
                                .filter(MetadataImage.TopicInfo::internal)
                                .isPresent(),
                space -> tier.relieve(space, meters.appendedBytes.sum()),
                background);
        guard.check();
        return guard;
    }

    private long logBytes() {
        LongAdder bytes = new LongAdder();
        partitions.forEachReplica((handle, actor) -> bytes.add(handle.view().sizeBytes()));
        return bytes.sum() + logs.meters().evictingBytes.sum();
    }

    /** Starting, deleting a topic and changing its retention all write metadata, so that log may use the reserve. */
    private PartitionStore openLog(Path folder, LogConfig config) throws IOException {
        return FilePartitionStore.opener(folder.equals(metadataFolder()) ? logs.essential() : logs)
                .open(folder, config);
    }

    private Path metadataFolder() {
        return folders.folder(TopicNames.METADATA, EntityIds.METADATA_TOPIC_ID, 0);
    }

    private Users firstUsers() {
        SecuritySettings settings = options.settings().security();
        return directory.clusterId() == null ? FirstUsers.read(settings) : FirstUsers.readAgain(settings);
    }

    private void listen() {
        disk.onChange(full -> router.tell(new ReplicaRouter.DiskChanged(full)));
        peers.onGone(missingReplicas::gone);
        peers.onJoin(missingReplicas::joined);
        SetConfirmations confirmations = new SetConfirmations(this, metadataReplica);
        partitions.subscribe(event -> onReplica(event, confirmations));
        images.onChange(confirmations::noteReplacedDisks);
        images.onChange((before, after) -> metadataReplica.replayed(after));
        images.onChange((before, after) -> partitions.setRestoring(after.tier().restoring()));
        images.onChange(restoreGate);
        images.onChange(reporter::changed);
        images.onChange(this::forgetDeleted);
    }

    private void onReplica(ReplicaEvent event, SetConfirmations confirmations) {
        switch (event) {
            case ReplicaEvent.Leads(var handle) -> led(handle);
            case ReplicaEvent.Resigned(var handle) -> resigned(handle);
            case ReplicaEvent.InSync(var handle) -> reporter.learned(handle);
            case ReplicaEvent.SeeksLeader(var partition) -> replicas.seek(partition);
            case ReplicaEvent.ConfirmsSet(var partition, var request, int attempt) ->
                confirmations.confirms(partition, request, attempt);
            case ReplicaEvent.Failed(var partition, var _) ->
                leaderships.failed(partition.topicId(), partition.partition());
            case ReplicaEvent.Follows _, ReplicaEvent.Repairs _ -> {}
        }
    }

    private MissingReplicas missingReplicas(ControllerAccess access) {
        return new MissingReplicas(
                peers,
                partitions::tell,
                access,
                images::image,
                options.clock(),
                options.settings().intValue("sluice.replica.away.max.ms"));
    }

    private NodeTransactions newTransactions() {
        return new NodeTransactions(
                context, new LinkRelays(replicas::calls), new LocalMarkers(partitions, this::groupCoordinators));
    }

    /** Groups and transactions need each other, so markers look the group coordinators up when they are used. */
    private GroupCoordinators groupCoordinators() {
        return groups.coordinators;
    }

    /** A setting that may be changed while the broker runs. */
    private LongSupplier dynamic(BrokerSettings settings, String key) {
        ConfigResolver resolver = new ConfigResolver(settings);
        return () -> Long.parseLong(resolver.brokerKey(images.image(), key).value());
    }

    private LogLimits logLimits(BrokerSettings settings) {
        return new LogLimits(
                settings.decompressedBatchMaxBytes(),
                settings.intValue("sluice.log.open.segments.max"),
                dynamic(settings, "producer.id.expiration.ms"),
                settings.maxProducersPerPartition(),
                settings.logCleanerDedupeBufferBytes() / Math.max(1, settings.logCleanerThreads()),
                (long) Math.min(settings.doubleValue("log.cleaner.io.max.bytes.per.second"), Long.MAX_VALUE));
    }

    Subscriptions subscriptions(PartitionDirectory directory) {
        Executor reads = system.dispatchers().lookup(DispatcherSelector.fromConfig(DispatcherNames.SUBSCRIPTION));
        TopicConfigs configs = new TopicConfigs(options.settings());
        Subscriptions engine = new SubscriptionEngine(
                directory,
                replicas.logs(),
                groups.access,
                NodeLimits.subscriptions(options.settings()),
                subscriptionMeters,
                reads,
                coldReads);
        return new SnapshotSubscriptions(
                engine,
                new SnapshotContext(
                        system,
                        reads,
                        options.clock(),
                        topic -> deleteRetentionMs(configs, topic),
                        NodeLimits.snapshotBytes(options.settings()),
                        snapshotMeters));
    }

    private long deleteRetentionMs(TopicConfigs configs, String topic) {
        MetadataImage image = images.image();
        return image.topic(topic)
                .map(found -> configs.effective(image, found.configs()))
                .filter(LogConfig::compact)
                .map(LogConfig::deleteRetentionMs)
                .orElse(Long.MAX_VALUE);
    }

    private ControllerAccess controllerAccess() {
        return ControllerRelay.start(
                tree.metadata(),
                new ControllerRelay.Parts(
                        controllers,
                        leaderships,
                        peers,
                        EntityIds.METADATA_TOPIC_ID,
                        limits.controllerRequests(),
                        controllerRelayMeters));
    }

    /** Starts the replica of the metadata. */
    void startMetadata() {
        metadataReplica.start(localReplicas, snapshots);
    }

    /** The log loses its beginning when there is a snapshot more. */
    MetadataReplayer.Snapshots snapshotting() {
        return new MetadataReplayer.Snapshots(
                snapshots,
                options.settings().longValue("metadata.log.max.record.bytes.between.snapshots"),
                () -> partitions.tell(EntityIds.METADATA_TOPIC_ID, 0, PartitionCommand.Maintain.INSTANCE),
                background);
    }

    private void seekLeader(UUID topicId, int partition) {
        keeper.seekLeader(images.image(), topicId, partition);
    }

    /** Brokers that are in the cluster now, this one too. */
    Set<Integer> liveBrokers() {
        Set<Integer> live = new TreeSet<>(peers.brokers());
        live.add(peers.self());
        return live;
    }

    private void led(PartitionHandle handle) {
        ReplicaKey key =
                new ReplicaKey(handle.partition().topicId(), handle.partition().partition());
        leaderships.led(key.topicId(), key.partition(), peers.self(), handle.leaderEpoch());
        router.tell(new ReplicaRouter.Announce(key, handle.leaderEpoch(), true));
    }

    private void resigned(PartitionHandle handle) {
        ReplicaKey key =
                new ReplicaKey(handle.partition().topicId(), handle.partition().partition());
        leaderships.left(key.topicId(), key.partition(), peers.self(), handle.leaderEpoch());
        router.tell(new ReplicaRouter.Announce(key, handle.leaderEpoch(), false));
    }

    private void forgetDeleted(ClusterImage before, ClusterImage after) {
        if (before.topics() == after.topics()) {
            return;
        }
        List<MetadataImage.TopicInfo> deleted = before.topics().values().stream()
                .filter(topic -> after.topic(topic.id()).isEmpty())
                .toList();
        if (!deleted.isEmpty()) {
            deleted.forEach(topic -> leaderships.forget(topic.id()));
            List<String> names =
                    deleted.stream().map(MetadataImage.TopicInfo::name).toList();
            groups.coordinators.topicsDeleted(names);
            // The partitions of a topic that was created again count already.
            topicMeters.forget(
                    names.stream().filter(name -> after.topic(name).isEmpty()).toList());
        }
    }

    /** Ids whose text begins with '-' are taken for options by command-line tools, and zero means none. */
    private static UUID newTopicId() {
        UUID id = UUID.randomUUID();
        while (PartitionFolders.text(id).startsWith("-")) {
            id = UUID.randomUUID();
        }
        return id;
    }
}
