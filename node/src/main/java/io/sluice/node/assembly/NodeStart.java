/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.assembly;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import io.sluice.actors.DispatcherNames;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.cluster.StartupException;
import io.sluice.cluster.controller.ControllerRequest;
import io.sluice.cluster.membership.ReplicaRouter;
import io.sluice.cluster.membership.VoterSetup;
import io.sluice.cluster.metadata.MetadataImage.Endpoint;
import io.sluice.cluster.metadata.MetadataReplayer;
import io.sluice.cluster.sharding.EntityIds;
import io.sluice.cluster.sharding.PartitionFolders;
import io.sluice.cluster.sharding.ReplicaEvent;
import io.sluice.cluster.system.AkkaConfig;
import io.sluice.log.ErrorCode;
import io.sluice.node.Guardian;
import io.sluice.node.NodeFailure;
import io.sluice.node.NodeOptions;
import io.sluice.node.Restorer;
import io.sluice.node.SluiceNode;
import io.sluice.node.directory.DataDirectory;
import io.sluice.node.directory.StartingVoters;
import io.sluice.node.port.ClusterPort;
import io.sluice.node.port.NodePorts;
import io.sluice.node.retention.GroupReaders;
import io.sluice.security.user.FirstUsers;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.InvalidConfigException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a node: data directory and actor system first, then the way into the cluster, sharding, the metadata's replica, its image, the other
 * replicas. Each step begins as soon as what it needs is there.
 */
public final class NodeStart {
    private static final Logger LOG = LoggerFactory.getLogger(NodeStart.class);
    private static final long METADATA_TIMEOUT_MS = 120_000;
    private static final long PARTITIONS_TIMEOUT_MS = 120_000;

    private static final String DECLARED_DEAD =
            "this node was declared dead while it was starting: a majority of the voters did not hear from it in time"
                    + " (sluice.cluster.start.pause.ms, sluice.cluster.heartbeat.pause.ms); no data was lost";

    private final NodeParts parts;
    private final RunningNode node;
    private final StartingVoters voters;
    private final EarlierRegistration earlier;
    private final Restorer restore;
    private final CompletableFuture<Void> failed = new CompletableFuture<>();

    private NodeStart(RunningNode node, StartingVoters voters) {
        this.parts = node.parts;
        this.node = node;
        this.voters = voters;
        this.earlier = new EarlierRegistration(parts);
        this.restore = parts.services.find(Restorer.class).orElse(Restorer.NONE);
    }

    /** Opens a node, and has it enter its cluster under the address in the options. */
    public static CompletionStage<SluiceNode> start(NodeOptions options) {
        SluiceNode node;
        try {
            node = open(options);
        } catch (StartupException refused) {
            return CompletableFuture.failedFuture(refused);
        }
        SluiceNode.Address address = new SluiceNode.Address(options.advertisedHost(), options.advertisedPort());
        return node.enter(address, address).thenApply(nothing -> node);
    }

    /**
     * Opens a node's data directory and actor system. It is in no cluster until {@link SluiceNode#enter}.
     *
     * @throws StartupException in one line: what is in the way and what to do
     */
    public static SluiceNode open(NodeOptions options) {
        DataDirectory directory = null;
        ActorSystem<?> system = null;
        try {
            NodePorts ports = new NodePorts(options);
            directory = DataDirectory.open(
                    options.dataDirectory(), options.settings().nodeId());
            directory.protect(options.settings().security().kafkaAuthenticates());
            StartingVoters voters = StartingVoters.open(options.settings(), directory);
            var tree = new CompletableFuture<Guardian.Tree>();
            system = actorSystem(options, ports, new VoterSetup(voters.known()), tree::complete);
            NodeParts parts = new NodeParts(options, directory, tree.join(), ports);
            RunningNode node = new RunningNode(
                    parts, (opened, replicas, clients) -> new NodeStart(opened, voters).run(replicas, clients));
            parts.services.open(
                    options.services(), node, parts.context, new GroupReaders(node, parts.groups.coordinators));
            return node;
        } catch (StartupException refused) {
            undo(directory, system);
            throw refused;
        } catch (InvalidConfigException invalid) {
            undo(directory, system);
            throw new StartupException(invalid.getMessage(), invalid);
        } catch (IOException | RuntimeException failure) {
            undo(directory, system);
            throw new StartupException("could not start the node: " + failure.getMessage(), failure);
        }
    }

    private CompletionStage<Void> run(SluiceNode.Address replicas, List<Endpoint> clients) {
        ActorRef<MetadataReplayer.Command> replayer = parts.tree
                .metadata()
                .spawnAndWait(
                        MetadataReplayer.create(
                                parts.images,
                                parts.batches,
                                parts.snapshotting(),
                                parts.options.levels(),
                                this::unreadable),
                        "metadata-replayer",
                        DispatcherSelector.fromConfig(DispatcherNames.BACKGROUND));
        parts.partitions.subscribe(event -> watchMetadata(replayer, event));
        node.whenDowned().thenRun(() -> failed.completeExceptionally(whyStopped()));
        parts.security.start();
        parts.router.tell(new ReplicaRouter.Listen(replicas.host(), replicas.port()));
        CompletableFuture<Void> ready = restore.prepare(parts.directory.clusterId())
                .thenCompose(nothing -> ClusterJoin.enter(
                        parts.tree.membership(), parts.options.settings(), parts.directory, voters.hasMetadata()))
                .thenRun(parts::startMetadata)
                .thenCompose(nothing -> metadata(clients))
                .thenCompose(nothing -> restore.finish(node::isStopping))
                .thenCompose(nothing -> partitions())
                .toCompletableFuture();
        return CompletableFuture.anyOf(ready, failed)
                .thenRun(node::started)
                // Requests for groups are refused until the sinks are known.
                .thenCompose(_ -> parts.security.sinkGroups().loaded().<Void>handle((_, _) -> null))
                .handle((nothing, failure) -> failure == null
                        ? CompletableFuture.<Void>completedFuture(null)
                        : node.stop().<Void>thenCompose(stopped -> CompletableFuture.failedFuture(cause(failure))))
                .thenCompose(stage -> stage);
    }

    private StartupException whyStopped() {
        return NodeFailure.describe(parts.system)
                .map(StartupException::new)
                .orElseGet(() -> StartupException.passing(DECLARED_DEAD));
    }

    private void watchMetadata(ActorRef<MetadataReplayer.Command> replayer, ReplicaEvent event) {
        switch (event) {
            case ReplicaEvent.Leads(var handle) -> followMetadata(replayer, handle);
            case ReplicaEvent.Follows(var handle) -> followMetadata(replayer, handle);
            case ReplicaEvent.Failed(var partition, var reason)
            when partition.topicId().equals(EntityIds.METADATA_TOPIC_ID) ->
                fail("the cluster's metadata is offline: " + reason);
            default -> {}
        }
    }

    private static void followMetadata(ActorRef<MetadataReplayer.Command> replayer, PartitionHandle handle) {
        if (handle.partition().topicId().equals(EntityIds.METADATA_TOPIC_ID)) {
            replayer.tell(new MetadataReplayer.Follow(handle));
        }
    }

    /** Completes when this broker is in the metadata of its cluster. */
    private CompletionStage<Void> metadata(List<Endpoint> clients) {
        BrokerSettings settings = parts.options.settings();
        ControllerRequest.Bootstrap bootstrap = new ControllerRequest.Bootstrap(
                settings.newClusterId().orElseGet(() -> PartitionFolders.text(UUID.randomUUID())),
                settings.placementGroups(),
                parts.voters.ids());
        return node.registration
                .askUntilAnswered(restore.firstRequest(bootstrap), METADATA_TIMEOUT_MS)
                // Metadata that is too large to be relayed is restored by the controller's own node.
                .thenCompose(error -> error == ErrorCode.INVALID_REQUEST
                        ? parts.images
                                .atLeast(1)
                                .thenCompose(
                                        created -> node.registration.askUntilAnswered(bootstrap, METADATA_TIMEOUT_MS))
                        : CompletableFuture.completedFuture(error))
                .thenAccept(NodeStart::check)
                .thenRun(restore::checkCluster)
                .thenRun(() -> parts.directory.joinCluster(parts.images.image().clusterId()))
                .thenRun(voters::confirm)
                .thenRun(() -> node.internalTopics().all().stream()
                        .filter(topic -> !topic.isInUse(parts.images.image()))
                        .forEach(topic -> LOG.warn("{}", topic.taken())))
                .thenRun(() -> FirstUsers.warnIfMissing(
                        settings.security(), parts.security.image().users()))
                .thenRunAsync(earlier::deleteOutdatedReplicas, parts.background)
                .thenCompose(nothing -> node.advertise(clients));
    }

    /** Completes when every partition that is placed here serves or has failed. */
    private CompletionStage<Void> partitions() {
        parts.background.execute(this::removeOrphans);
        return parts.keeper
                .settled(parts.images.image())
                .toCompletableFuture()
                .orTimeout(PARTITIONS_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .exceptionally(slow -> {
                    LOG.warn("some partitions are not available yet; the node starts without them");
                    return null;
                });
    }

    private void removeOrphans() {
        try {
            for (Path folder : parts.folders.orphans(parts.images.image())) {
                LOG.info("removing {}: its topic was deleted while this node was offline", folder);
                PartitionFolders.remove(folder);
            }
        } catch (IOException | RuntimeException failure) {
            LOG.warn("could not remove the folders of deleted topics: {}", failure.getMessage());
        }
    }

    /** What it does not understand a node can't follow, and must not guess: it stops. */
    private void unreadable(String reason) {
        fail(reason);
        if (node.isStarted()) {
            node.stopForGood();
        }
    }

    private void fail(String reason) {
        if (!failed.completeExceptionally(new StartupException(reason)) || node.isStarted()) {
            LOG.error("{}", reason);
        }
    }

    private static void check(ErrorCode error) {
        if (error != ErrorCode.NONE) {
            throw StartupException.refused("could not write the cluster's metadata", error);
        }
    }

    private static Throwable cause(Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof java.util.concurrent.CompletionException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause instanceof StartupException
                ? cause
                : new StartupException("could not start the node: " + cause.getMessage(), cause);
    }

    private static ActorSystem<?> actorSystem(
            NodeOptions options, NodePorts ports, VoterSetup voters, Consumer<Guardian.Tree> started)
            throws IOException {
        ClusterPort port = ClusterPort.bind(options);
        try {
            ActorSystem<?> system = ActorSystem.create(
                    Guardian.create(started),
                    "sluice",
                    ports.akkaSetup(
                                    AkkaConfig.of(
                                            options.settings(),
                                            options.settings()
                                                    .cluster()
                                                    .listen()
                                                    .host(),
                                            port.port()),
                                    port)
                            .withSetup(voters));
            port.relayTo(system);
            return system;
        } catch (RuntimeException failure) {
            port.close();
            throw failure;
        }
    }

    private static void undo(DataDirectory directory, ActorSystem<?> system) {
        if (system != null) {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().join();
        }
        if (directory != null) {
            closeQuietly(directory);
        }
    }

    private static void closeQuietly(DataDirectory directory) {
        try {
            directory.close();
        } catch (IOException ignored) {
            LOG.debug("could not close the data directory", ignored);
        }
    }
}
