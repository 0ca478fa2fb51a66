/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.replication.LinkKeys;
import io.sluice.actors.replication.ReplicaSource;
import io.sluice.actors.subscription.Subscriptions;
import io.sluice.actors.transaction.TransactionCoordinators;
import io.sluice.cluster.leadership.ClusterView;
import io.sluice.cluster.metadata.MetadataLevels;
import io.sluice.cluster.relay.RemoteCalls;
import io.sluice.log.ErrorCode;
import io.sluice.log.tier.Tier;
import io.sluice.node.directory.DiskSpace;
import io.sluice.node.lag.Backlogs;
import io.sluice.node.produce.RecordProducer;
import io.sluice.security.Security;
import io.sluice.security.quota.Quotas;
import io.sluice.security.tls.TlsSource;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What a running node offers to the protocols on top of it. Every method may be called from any thread and none blocks. */
public interface Node extends ClusterView {
    /** Whether clients are to be served: not before this node has the metadata of its cluster, and what it keeps is open. */
    boolean isReady();

    /** The follower on this node, to be read up to its high watermark, or null if the partition is not followed here. */
    PartitionHandle follower(UUID topicId, int partition);

    /**
     * The size of the partition's segment files on this node, for a replica that neither leads nor follows. Empty if it has no folder here. Blocks on the
     * file system.
     */
    OptionalLong storedBytes(String topic, UUID topicId, int partition) throws IOException;

    /** The disk of the data folder a moment ago, within {@code sluice.disk.max.bytes}. Empty if its size is unknown. */
    Optional<DiskSpace> disk();

    /** Whether a broker, which may be this one, refuses and stops copying records for lack of space. */
    default boolean hasFullDisk(int broker) {
        return false;
    }

    /** What the tiered logs of this node share. Without {@code sluice.tier.store}, it is empty until it is used here. */
    default Optional<Tier> tier() {
        return Optional.empty();
    }

    /** The threads that wait for the disk when records are not in the page cache. */
    Executor coldReads();

    /** Completes when somebody is known to lead the partition, or after a moment in which nobody was: there may be an election. */
    CompletionStage<Void> leaderKnown(UUID topicId, int partition);

    /** The same for several partitions of a topic: at once if all of them are led. */
    default CompletionStage<Void> leadersKnown(UUID topicId, IntStream partitions) {
        return CompletableFuture.allOf(partitions
                .distinct()
                .filter(partition -> leadership(topicId, partition).brokerId() < 0)
                .mapToObj(partition -> leaderKnown(topicId, partition).toCompletableFuture())
                .toArray(CompletableFuture[]::new));
    }

    /** The coordinators of consumer groups that run on this node. */
    io.sluice.actors.group.GroupCoordinators groups();

    /** The transaction coordinators that run on this node. */
    TransactionCoordinators transactions();

    /** Ends transactions in the partitions that this node leads, including those of {@code __consumer_offsets}. */
    MarkerWriter markers();

    /** Serves a request of another broker's relay that has come over the broker link, and replies once. */
    void serveCall(int from, String relay, byte[] request, Consumer<RemoteCalls.Result> reply);

    /** How much partitions have behind offsets, whoever leads them. */
    Backlogs backlogs();

    /** Writes records, wherever their partitions are led. */
    RecordProducer producer();

    /** Partitions as backpressured streams. */
    Subscriptions subscriptions();

    /** Levels of the metadata that this node knows; the cluster's is one of them. */
    MetadataLevels levels();

    /** The replicas on this node, for those on others to fetch from. */
    ReplicaSource replicas();

    /** Logins, rights and the audit log. */
    Security security();

    /** The rates that clients may use on this node. */
    Quotas quotas();

    /** The certificates of a listener that uses TLS; also of {@code http} and {@code cluster}. The node reloads them when their files change. */
    TlsSource tls(String listener);

    /**
     * The running {@link io.sluice.node.Service} of a type.
     *
     * @throws IllegalStateException if the node was opened without one
     */
    default <T> T service(Class<T> type) {
        return findService(type)
                .orElseThrow(() -> new IllegalStateException(
                        "this node was opened without a service for " + type.getSimpleName()));
    }

    /** The first part of a running service that has this type. */
    default <T> Optional<T> findService(Class<T> type) {
        return services(type).findFirst();
    }

    /** All parts of the running services that have this type. */
    <T> Stream<T> services(Class<T> type);

    /** The keys with which this node and the other members prove themselves to each other. */
    LinkKeys linkKeys();

    /** Whether the HTTP address of this or another broker uses TLS. */
    boolean servesHttps(int broker);

    /** What is open to other machines without authentication. */
    Exposure exposure();

    /** The broker that took the role of the controller; -1 if unknown. */
    int controllerId();

    /** Registered brokers that are in the cluster now, as far as this node can see. */
    Set<Integer> liveBrokers();

    /** Where others reach this node's HTTP, not resolved; empty if it serves none. */
    Optional<InetSocketAddress> httpAddress();

    /** Where the other nodes serve HTTP, by broker, not resolved; without those that don't, or have not said so yet. */
    Map<Integer, InetSocketAddress> httpAddresses();

    /** The same, with those that have gone since this node started, as they said last: pages that came from there go on here. */
    Map<Integer, InetSocketAddress> lastHttpAddresses();

    /**
     * The brokers whose replicas have all that is committed of a partition, its leader's included; null where that is not known: only the leader's node
     * does.
     */
    List<Integer> inSync(UUID topicId, int partition);

    /** Moves a partition's leadership to its preferred broker; {@code NONE} when that one leads. */
    CompletionStage<ErrorCode> electPreferred(UUID topicId, int partition, int timeoutMs);

    /** Rises with each restore, so that what the lost cluster has issued can be told apart. */
    default int restores() {
        return 0;
    }

    /** The voters as this node knows them, the preferred controller first. Empty while a new node waits to join. */
    default List<Integer> voters() {
        return List.of(id());
    }

    /** How far the replicas of the metadata are, asked of their leader. */
    CompletionStage<Quorum> quorum(int timeoutMs);

    /**
     * The replicas of the metadata.
     *
     * @param voters who elect and commit
     * @param observers who only follow
     */
    record Quorum(
            ErrorCode error,
            int leader,
            int leaderEpoch,
            long highWatermark,
            List<QuorumReplica> voters,
            List<QuorumReplica> observers) {
        public static Quorum failed(ErrorCode error) {
            return new Quorum(error, -1, -1, -1, List.of(), List.of());
        }
    }

    /**
     * One of them.
     *
     * @param logEnd -1 if unknown
     * @param lastFetchMs when it last fetched; -1 for the leader, or if unknown
     * @param lastCaughtUpMs when it last had everything; -1 if unknown
     */
    record QuorumReplica(int broker, long logEnd, long lastFetchMs, long lastCaughtUpMs) {}
}
