/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.assembly;

import akka.actor.typed.ActorRef;
import io.sluice.actors.dispatch.PartitionCaller;
import io.sluice.actors.partition.PartitionCommand;
import io.sluice.actors.partition.ReplicaLink;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.repair.RepairAnswer;
import io.sluice.actors.repair.RepairRequest;
import io.sluice.actors.replication.FetchReply;
import io.sluice.actors.replication.LinkKeys;
import io.sluice.actors.replication.RemoteLogs;
import io.sluice.actors.replication.ReplicaFetches;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.actors.replication.ReplicaMessage;
import io.sluice.actors.replication.ReplicaSource;
import io.sluice.cluster.membership.Leaderships;
import io.sluice.cluster.membership.Peers;
import io.sluice.cluster.membership.ReplicaRouter;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.relay.RemoteCalls;
import io.sluice.cluster.replication.RepairCalls;
import io.sluice.cluster.sharding.EntityIds;
import io.sluice.cluster.sharding.LocalPartitions;
import io.sluice.node.port.NodePorts;
import io.sluice.node.produce.RemoteAppends;
import io.sluice.security.tls.TlsSource;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Between the replicas of this node and the two ways to those of other nodes: control messages go through the {@link ReplicaRouter}, records
 * through the {@link ReplicaFetches}.
 */
public final class ReplicaTransport implements ReplicaLink, ReplicaSource {
    /** What is larger takes long enough to be worth a thread of its own, see {@link PartitionCaller}. */
    private static final int CALLER_WRITE_MAX_BYTES = 256 << 10;

    /** Sees to it that a partition is led. */
    @FunctionalInterface
    public interface Seeker {
        void seek(UUID topicId, int partition);
    }

    private final LocalPartitions partitions;
    private final Peers peers;
    private final NodePorts ports;
    private final Leaderships leaderships;
    private final Seeker seeker;
    private final Supplier<ClusterImage> image;
    private ActorRef<ReplicaRouter.Command> router;
    private ReplicaFetches fetches;

    public ReplicaTransport(
            LocalPartitions partitions,
            Peers peers,
            NodePorts ports,
            Leaderships leaderships,
            Seeker seeker,
            Supplier<ClusterImage> image) {
        this.partitions = partitions;
        this.peers = peers;
        this.ports = ports;
        this.leaderships = leaderships;
        this.seeker = seeker;
        this.image = image;
    }

    /**
     * Opens the ways; before any replica starts.
     *
     * @param catchUpBytesPerSecond asked every time, so that a change acts at once
     */
    public void connect(
            ActorRef<ReplicaRouter.Command> toRouter,
            ReplicaFetches.Factory transport,
            Supplier<String> clusterId,
            LongSupplier catchUpBytesPerSecond) {
        router = toRouter;
        fetches = transport.open(addresses(clusterId, catchUpBytesPerSecond), new Answers());
        leaderships.onChange(this::leaderChanged);
        peers.onGone(this::brokerGone);
    }

    public void close() {
        if (fetches != null) {
            fetches.close();
        }
    }

    /** What other brokers lead. After {@link #connect}. */
    public RemoteLogs logs() {
        return fetches.logs();
    }

    /** The link to other brokers takes appends too, unless this node is alone. After {@link #connect}. */
    public RemoteAppends appends() {
        return fetches instanceof RemoteAppends link ? link : RemoteAppends.NONE;
    }

    /** The link for the requests of relays. Empty if the broker has not said yet where it listens. */
    public Optional<RemoteCalls> calls(int broker) {
        return peers.listening(broker) != null && fetches instanceof RemoteCalls link
                ? Optional.of(link)
                : Optional.empty();
    }

    // Out

    @Override
    public void send(int broker, ReplicaKey key, ReplicaMessage message) {
        router.tell(new ReplicaRouter.Send(broker, key, message));
    }

    @Override
    public void fetch(int broker, ReplicaKey key, ReplicaMessage.Fetch fetch) {
        fetches.fetch(broker, key, fetch);
    }

    @Override
    public void cancel(ReplicaKey key) {
        fetches.cancel(key);
    }

    @Override
    public List<Integer> holders(ReplicaKey key) {
        if (key.topicId().equals(EntityIds.METADATA_TOPIC_ID)) {
            return List.copyOf(peers.brokers());
        }
        return image.get()
                .topic(key.topicId())
                .filter(topic -> key.partition() < topic.partitions().size())
                .map(topic -> topic.partitions().get(key.partition()).everywhere())
                .orElse(List.of());
    }

    @Override
    public void ask(int broker, ReplicaKey key, RepairRequest request, Consumer<RepairAnswer> reply) {
        Optional<RemoteCalls> link = calls(broker);
        if (!peers.isPresent(broker)) {
            reply.accept(RepairAnswer.Unknown.AWAY);
        } else if (link.isEmpty()) {
            reply.accept(RepairAnswer.Unknown.BUSY);
        } else {
            RepairCalls.ask(link.get(), broker, key, request, reply);
        }
    }

    // In

    /** A control message of another broker's replica. */
    public void deliver(int from, ReplicaKey key, ReplicaMessage message) {
        partitions.tell(key.topicId(), key.partition(), new PartitionCommand.FromReplica(from, message));
    }

    @Override
    public boolean fetch(int from, ReplicaKey key, ReplicaMessage.Fetch fetch, FetchReply reply) {
        ActorRef<PartitionCommand> replica = partitions.replica(key.topicId(), key.partition());
        if (replica == null) {
            return false;
        }
        PartitionCaller.send(true, () -> replica.tell(new PartitionCommand.FetchFromReplica(from, fetch, reply)));
        return true;
    }

    @Override
    public void suspect(ReplicaKey key, long offset) {
        partitions.tell(key.topicId(), key.partition(), new PartitionCommand.Suspect(offset));
    }

    private final class Answers implements ReplicaFetches.Sink {
        @Override
        public void answered(
                ReplicaKey key, int from, ReplicaMessage.Answer answer, ByteBuffer records, Runnable release) {
            ActorRef<PartitionCommand> replica = partitions.replica(key.topicId(), key.partition());
            if (replica == null) {
                release.run();
                return;
            }
            boolean small = records == null || records.remaining() <= CALLER_WRITE_MAX_BYTES;
            PartitionCaller.send(
                    small, () -> replica.tell(new PartitionCommand.FetchAnswered(from, answer, records, release)));
        }

        @Override
        public void interrupted(ReplicaKey key, int broker) {
            partitions.tell(key.topicId(), key.partition(), new PartitionCommand.FetchInterrupted(broker));
        }

        @Override
        public void damaged(ReplicaKey key, int broker, long offset) {
            reportBadBatch(broker, key, offset);
        }

        /** Whether it is dead the cluster's membership says. */
        @Override
        public void unreachable(int broker) {}
    }

    // Who leads

    private void leaderChanged(UUID topicId, int partition, Leaderships.Leader leader) {
        if (leader.broker() == peers.self() || !partitions.runs(topicId, partition)) {
            return;
        }
        if (leader.broker() >= 0) {
            partitions.tell(topicId, partition, new PartitionCommand.LeaderKnown(leader.broker(), leader.epoch()));
        } else {
            seeker.seek(topicId, partition);
        }
    }

    void seek(TopicPartition partition) {
        Leaderships.Leader leader = leaderships.leader(partition.topicId(), partition.partition());
        if (peers.isPresent(leader.broker())) {
            partitions.tell(
                    partition.topicId(),
                    partition.partition(),
                    new PartitionCommand.LeaderKnown(leader.broker(), leader.epoch()));
        } else {
            seeker.seek(partition.topicId(), partition.partition());
        }
    }

    private void brokerGone(int broker) {
        fetches.gone(broker);
        partitions.tellAll(new PartitionCommand.BrokerGone(broker));
    }

    private ReplicaFetches.Peers addresses(Supplier<String> clusterId, LongSupplier catchUpBytesPerSecond) {
        return new TlsPeers() {
            @Override
            public int self() {
                return peers.self();
            }

            @Override
            public String clusterId() {
                String id = clusterId.get();
                return id == null ? "" : id;
            }

            @Override
            public InetSocketAddress address(int broker) {
                return peers.listening(broker);
            }

            @Override
            public LinkKeys keys() {
                return peers.trust();
            }

            /** The other node chooses the listener, so nodes can move to another one in a rolling restart. */
            @Override
            public Optional<TlsSource> tls(int broker) {
                String listener = peers.trust().profile(broker).tlsListener();
                return listener.isEmpty() ? Optional.empty() : Optional.of(ports.tls(listener));
            }

            @Override
            public long catchUpBytesPerSecond() {
                return catchUpBytesPerSecond.getAsLong();
            }
        };
    }
}
