/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.metadata;

import io.sluice.actors.replication.ReplicaSet;
import io.sluice.security.acl.Resource;
import io.sluice.security.image.SecuredCluster;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All cluster metadata at one offset of {@code __cluster_metadata-0}: immutable, read without a message by all request handling. */
public interface MetadataImage extends SecuredCluster {
    /** Configuration of one broker: it is to be empty. */
    String DRAIN = "sluice.broker.drain";

    /** Configuration of all brokers: spread replicas and leaders evenly; the controller takes it back when that is done. */
    String REBALANCE = "sluice.rebalance";

    String clusterId();

    Map<Integer, BrokerInfo> brokers();

    /** By name, sorted. */
    Map<String, TopicInfo> topics();

    Optional<TopicInfo> topic(String name);

    Optional<TopicInfo> topic(UUID id);

    /** Dynamic broker configuration: of one broker, or with null the cluster-wide default. Only what was set. */
    Map<String, String> brokerConfig(Integer brokerId);

    @Override
    default boolean isInternal(String topic) {
        return topic(topic).filter(TopicInfo::internal).isPresent();
    }

    @Override
    default Map<String, Sources> deadLetterSources() {
        return topics().values().stream()
                .filter(topic -> topic.configs().containsKey(Marks.DEAD_LETTERS_OF))
                .collect(Collectors.toMap(
                        TopicInfo::name,
                        topic -> new Sources(
                                Marks.of(topic.configs(), Marks.DEAD_LETTERS_OF).stream()
                                        .map(Resource::topic)
                                        .toList(),
                                topic.configs().containsKey(Marks.DEAD_LETTERS_ONLY))));
    }

    @Override
    default Optional<InetSocketAddress> address(int broker, String listener) {
        return Optional.ofNullable(brokers().get(broker))
                .map(info -> info.endpoint(listener))
                .map(endpoint -> InetSocketAddress.createUnresolved(endpoint.host(), endpoint.port()));
    }

    /** The partitions that may have lost records, unless an operator has accepted that. */
    default List<PossibleLoss> possibleLosses() {
        return List.of();
    }

    /** The store and the generations of tiered topics. */
    default TierImage tier() {
        return TierImage.EMPTY;
    }

    /** What is set for groups, by group id. Images share this map as long as it does not change. */
    default Map<String, Map<String, String>> groupConfigs() {
        return Map.of();
    }

    /** What is set for one group. */
    default Map<String, String> groupConfig(String groupId) {
        return groupConfigs().getOrDefault(groupId, Map.of());
    }

    /** Whether groups are mapped to partitions by Kafka's rule. Clusters that older releases created keep their own rule. */
    default boolean placesGroupsLikeKafka() {
        return false;
    }

    /** The ordered broker list of each placement group (D3). */
    List<List<Integer>> placementGroups();

    /** Brokers that partitions may be put on: those that are registered, and the founding ones, which are about to be. */
    default Set<Integer> brokerIds() {
        Set<Integer> ids = new TreeSet<>(brokers().keySet());
        placementGroups().forEach(ids::addAll);
        return ids;
    }

    /** Brokers that are to be empty ({@link #DRAIN}): nothing new is put on them. */
    default Set<Integer> draining() {
        return brokers().keySet().stream()
                .filter(broker -> Boolean.parseBoolean(brokerConfig(broker).get(DRAIN)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether replicas and leaders are being spread evenly over the brokers ({@link #REBALANCE}). */
    default boolean isRebalancing() {
        return Boolean.parseBoolean(brokerConfig(null).get(REBALANCE));
    }

    /** Finalized feature levels. */
    Map<String, Short> features();

    /**
     * A registered broker.
     *
     * @param host of its first listener, as clients are told it
     * @param port the same
     * @param rack null if it has none
     * @param endpoints one for each listener; none if it has told one address only
     */
    record BrokerInfo(int id, String host, int port, String rack, long epoch, List<Endpoint> endpoints) {
        /** A broker that has told one address only. */
        public BrokerInfo(int id, String host, int port, String rack, long epoch) {
            this(id, host, port, rack, epoch, List.of());
        }

        /** Where the clients of a listener reach this broker: at its listener of the same name, or else at its first. */
        public Endpoint endpoint(String listener) {
            return endpoints.stream()
                    .filter(one -> one.listener().equals(listener))
                    .findFirst()
                    .orElseGet(() -> new Endpoint(listener, host, port));
        }
    }

    /** Where clients reach a broker that come through one of its listeners. */
    record Endpoint(String listener, String host, int port) {}

    /**
     * A topic.
     *
     * @param internal only the broker itself writes it, or the engine that owns it
     * @param configs only what was set for the topic
     */
    record TopicInfo(
            UUID id, String name, boolean internal, List<PartitionInfo> partitions, Map<String, String> configs) {
        /** The replicas of the partition that has fewest. Missing ones count, and new ones once they have a vote. */
        public int assignedReplicas() {
            return partitions.stream().mapToInt(PartitionInfo::assigned).min().orElse(0);
        }
    }

    /**
     * A partition's place. Its replica set changes by one replica at a time (docs/internals/replication.md): while {@code reassignment} is there, the
     * controller writes one version after the other until the replicas are those that are wanted.
     *
     * <p>A partition goes on without replicas that are missing: they lose their vote, and {@code reassignment} says that they get it back, from and to the same brokers.
     *
     * @param group its placement group
     * @param replicas broker ids of those who elect and commit, the preferred leader first
     * @param version of the replica set; rises by one with each replica that gets or loses its vote
     * @param leaving who had a vote until this version and keeps the files until it is in force; nobody or one
     * @param reassignment null if no other replicas are wanted
     * @param before who had a vote in the version before, as long as no leader has said that this one is in force; else nobody. The metadata's first level has no such field,
     *     and nothing is taken back there
     */
    record PartitionInfo(
            int partition,
            int group,
            List<Integer> replicas,
            int version,
            List<Integer> leaving,
            Reassignment reassignment,
            List<Integer> before) {
        /** At the metadata's first level: whether the set of a changing partition is in force is not known. */
        public PartitionInfo(
                int partition,
                int group,
                List<Integer> replicas,
                int version,
                List<Integer> leaving,
                Reassignment reassignment) {
            this(
                    partition,
                    group,
                    replicas,
                    version,
                    leaving,
                    reassignment,
                    reassignment == null && leaving.isEmpty() ? List.of() : replicas);
        }

        /** A partition as it is created. */
        public PartitionInfo(int partition, int group, List<Integer> replicas) {
            this(partition, group, replicas, 0, List.of(), null);
        }

        public PartitionInfo withBefore(List<Integer> voters) {
            return new PartitionInfo(partition, group, replicas, version, leaving, reassignment, voters);
        }

        /** Those who elect and commit. */
        public ReplicaSet set() {
            return new ReplicaSet(version, replicas, assigned(), nonVoters());
        }

        private int assigned() {
            int wanted = reassignment == null
                    ? 0
                    : Math.min(reassignment.from().size(), reassignment.to().size());
            return Math.max(replicas.size(), wanted);
        }

        /** Its replicas as people know them, the preferred leader first: with those that are missing. While it moves, those with a vote. */
        public List<Integer> expected() {
            return reassignment == null || isMoving() ? replicas : reassignment.to();
        }

        /** All brokers that have a replica or are to have one; those that come and go while it moves too. */
        public List<Integer> shown() {
            return isMoving() ? everywhere() : expected();
        }

        /** The replicas that it has once its reassignment, if any, is done. */
        public List<Integer> target() {
            return reassignment == null ? replicas : reassignment.to();
        }

        /** Whether replicas come or go for good: not if they are only missing. */
        public boolean isMoving() {
            return reassignment == null
                    ? !leaving.isEmpty()
                    : !reassignment.to().equals(reassignment.from())
                            || !removing().isEmpty();
        }

        /** Who follows without a vote until it has caught up. */
        public List<Integer> observers() {
            return reassignment == null
                    ? List.of()
                    : reassignment.to().stream()
                            .filter(broker -> !replicas.contains(broker) && !leaving.contains(broker))
                            .toList();
        }

        private List<Integer> nonVoters() {
            return leaving.isEmpty()
                    ? observers()
                    : Stream.concat(observers().stream(), leaving.stream()).toList();
        }

        /** All brokers with a replica: those with a vote, those that are to get it, those that had it. */
        public List<Integer> everywhere() {
            return Stream.of(replicas, observers(), leaving)
                    .flatMap(List::stream)
                    .toList();
        }

        /** Brokers that had no replica before and shall have one. */
        public List<Integer> adding() {
            return reassignment == null
                    ? List.of()
                    : reassignment.to().stream()
                            .filter(broker -> !reassignment.from().contains(broker))
                            .toList();
        }

        /** Brokers that have a replica and shall have none. */
        public List<Integer> removing() {
            return Stream.concat(replicas.stream(), leaving.stream())
                    .filter(broker -> reassignment == null
                            ? leaving.contains(broker)
                            : !reassignment.to().contains(broker))
                    .toList();
        }

        /** Whether a broker has a replica of the partition, with a vote or without. */
        public boolean isOn(int broker) {
            return replicas.contains(broker)
                    || leaving.contains(broker)
                    || (reassignment != null && reassignment.to().contains(broker));
        }

        /** Whether the replicas are not yet, or not for good, where they are wanted: moving, missing, or not known to be in force. */
        public boolean isChanging() {
            return reassignment != null || !leaving.isEmpty() || !before.isEmpty();
        }
    }

    /**
     * Other replicas than a partition has.
     *
     * @param from the replicas when it was asked for: what a cancellation goes back to
     * @param to broker ids, the preferred leader first
     */
    record Reassignment(List<Integer> from, List<Integer> to) {}
}
