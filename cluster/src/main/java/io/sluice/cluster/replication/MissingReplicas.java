/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.replication;

import io.sluice.actors.partition.PartitionCommand;
import io.sluice.actors.replication.ReplicaCore;
import io.sluice.cluster.controller.ControllerAccess;
import io.sluice.cluster.controller.ControllerRequest;
import io.sluice.cluster.membership.Peers;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Has partitions go on without brokers that have been away for too long: asks the replicas here on whom they can count, and tells the controller, who takes the vote
 * from the missing ones. Costs nothing while no broker with a vote is away.
 *
 * <p>Any thread may say who is gone; {@link #look} is called now and then, by one thread at a time.
 */
public final class MissingReplicas {
    /** Partitions in one report: the rest has its turn in the next ones. */
    private static final int REPORT_MAX = 1_000;

    private static final int TIMEOUT_MS = 5_000;

    /** The way to the replicas on this node. */
    @FunctionalInterface
    public interface Replicas {
        void tell(UUID topicId, int partition, PartitionCommand command);
    }

    private record Affected(TopicInfo topic, PartitionInfo partition) {}

    private static final Comparator<Affected> IN_TURN = Comparator.comparing(
                    (Affected one) -> one.topic().name())
            .thenComparingInt(one -> one.partition().partition());

    private final Peers peers;
    private final Replicas partitions;
    private final ControllerAccess controller;
    private final Supplier<ClusterImage> images;
    private final InstantSource clock;
    private final int awayMaxMs;
    private final long startedMs;
    private final Map<Integer, Long> goneMs = new ConcurrentHashMap<>();
    private List<ControllerRequest.StandingReport> gathered = new ArrayList<>();

    /** Null before the first. */
    private Affected askedLast;

    /** @param awayMaxMs {@code sluice.replica.away.max.ms} */
    public MissingReplicas(
            Peers peers,
            Replicas partitions,
            ControllerAccess controller,
            Supplier<ClusterImage> images,
            InstantSource clock,
            int awayMaxMs) {
        this.peers = peers;
        this.partitions = partitions;
        this.controller = controller;
        this.images = images;
        this.clock = clock;
        this.awayMaxMs = awayMaxMs;
        this.startedMs = clock.millis();
    }

    public void gone(int broker) {
        goneMs.put(broker, clock.millis());
    }

    public void joined(int broker) {
        goneMs.remove(broker);
    }

    /** Tells the controller what replicas have answered since the last time, and asks those that can't count on all. */
    public void look() {
        tell();
        ClusterImage image = images.get();
        Set<Integer> missing = missing(image);
        if (!missing.isEmpty()) {
            for (Affected next : nextInTurn(affected(image, missing))) {
                askedLast = next;
                ask(next.topic(), next.partition(), missing);
            }
        }
    }

    private List<Affected> affected(ClusterImage image, Set<Integer> missing) {
        List<Affected> affected = new ArrayList<>();
        for (TopicInfo topic : image.topics().values()) {
            for (PartitionInfo partition : topic.partitions()) {
                if (partition.replicas().contains(peers.self())
                        && partition.replicas().stream().anyMatch(missing::contains)) {
                    affected.add(new Affected(topic, partition));
                }
            }
        }
        return affected;
    }

    /** Goes on behind the one that was asked last, so that partitions which can't be reduced keep no others waiting. */
    private List<Affected> nextInTurn(List<Affected> affected) {
        affected.sort(IN_TURN);
        if (askedLast != null) {
            int found = Collections.binarySearch(affected, askedLast, IN_TURN);
            int hadTheirTurn = found >= 0 ? found + 1 : -found - 1;
            Collections.rotate(affected, -hadTheirTurn);
        }
        return affected.subList(0, Math.min(affected.size(), REPORT_MAX));
    }

    /** A broker that this node has not seen since it started may have been away for long, but nobody knows. */
    private Set<Integer> missing(ClusterImage image) {
        long since = clock.millis() - awayMaxMs;
        Set<Integer> missing = new TreeSet<>();
        for (int broker : image.brokers().keySet()) {
            if (broker != peers.self() && !peers.isPresent(broker) && goneMs.getOrDefault(broker, startedMs) <= since) {
                missing.add(broker);
            }
        }
        return missing;
    }

    private void ask(TopicInfo topic, PartitionInfo partition, Set<Integer> missing) {
        partitions.tell(
                topic.id(),
                partition.partition(),
                new PartitionCommand.DescribeStanding(standing -> answered(topic, partition, standing, missing)));
    }

    private void answered(
            TopicInfo topic, PartitionInfo partition, ReplicaCore.Standing standing, Set<Integer> missing) {
        ControllerRequest.StandingReport report = new ControllerRequest.StandingReport(
                topic.id(),
                partition.partition(),
                standing.version(),
                standing.inForce(),
                reliable(topic, partition, standing.voters()),
                partition.replicas().stream()
                        .filter(broker ->
                                missing.contains(broker) && !standing.voters().contains(broker))
                        .toList());
        synchronized (this) {
            gathered.add(report);
        }
    }

    /**
     * A set that needs a follower with a full disk would not come into force, so the missing replica could not get its vote
     * back either. The last of two replicas has nothing to copy.
     */
    private List<Integer> reliable(TopicInfo topic, PartitionInfo partition, List<Integer> voters) {
        return topic.internal() || partition.replicas().size() <= 2
                ? voters
                : voters.stream().filter(voter -> !peers.hasFullDisk(voter)).toList();
    }

    private void tell() {
        List<ControllerRequest.StandingReport> reports;
        synchronized (this) {
            reports = gathered;
            gathered = new ArrayList<>();
        }
        if (!reports.isEmpty()) {
            // Who gets no answer asks again: the replicas are missing still.
            controller.ask(new ControllerRequest.ReduceSets(reports), TIMEOUT_MS);
        }
    }
}
