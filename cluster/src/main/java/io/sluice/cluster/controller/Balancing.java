/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.ConfigRules;
import io.sluice.cluster.metadata.Controller.ResourceType;
import io.sluice.cluster.metadata.DefaultReplicas;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.metadata.InternalTopics;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.cluster.metadata.MetadataRecord;
import io.sluice.cluster.metadata.Racks;
import io.sluice.log.ErrorCode;
import io.sluice.security.engine.EngineResources;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Empties drained brokers. During a rebalance it also spreads replicas over the racks, and replicas and leaders evenly over
 * the brokers. Internal topics and those with {@link DefaultReplicas} gain and lose replicas with the number of brokers.
 *
 * <p>It moves a few partitions at a time, by reassignments like those by hand.
 * Partitions that are being moved already, by whomever, are left alone and counted where they go to.
 */
final class Balancing {
    private Balancing() {}

    static Decision<ErrorCode> decide(
            ClusterImage image, ControllerRequest.ContinueBalancing request, ConfigRules rules) {
        Set<Integer> draining = image.draining();
        boolean rebalances = image.isRebalancing();
        // During a restore, each node must know for good which logs it has to download.
        if ((draining.isEmpty() && !rebalances) || image.tier().restoring()) {
            return Decision.nothing(ErrorCode.NONE);
        }
        Set<Integer> targets = new TreeSet<>(image.brokers().keySet());
        targets.retainAll(request.live());
        targets.removeAll(draining);
        List<TopicInfo> topics = List.copyOf(image.topics().values());
        int moving = (int) topics.stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(PartitionInfo::isMoving)
                .count();
        Balancer balancer = new Balancer(targets, Racks.of(image), Math.max(0, rules.rebalanceMovesMax() - moving));
        boolean complete = true;
        for (TopicInfo topic : topics) {
            complete &= add(balancer, topic, request.live());
        }
        int staying = image.brokerIds().size() - draining.size();
        for (int t = 0; t < topics.size() && !draining.isEmpty(); t++) {
            if (wantedReplicas(image, topics.get(t), rules) > 0) {
                balancer.narrow(t, Math.max(1, staying), draining);
            }
        }
        balancer.empty(draining);
        if (rebalances) {
            complete &= widen(balancer, image, rules, targets.size());
            balancer.even();
        }
        Reassignments reassignments = new Reassignments(image);
        int refused = 0;
        for (Balancer.Move move : balancer.moves()) {
            TopicInfo topic = topics.get(move.topic());
            try {
                reassignments.reassign(topic, topic.partitions().get(move.partition()), move.to());
            } catch (Refusal noGroup) {
                refused++;
            }
        }
        List<MetadataRecord> records = new ArrayList<>(reassignments.records());
        if (rebalances && complete && moving == 0 && balancer.moves().size() == refused) {
            records.add(wanted(image, false));
        }
        return new Decision<>(records, ErrorCode.NONE);
    }

    /**
     * What is on its way counts where it goes.
     *
     * @return false if there are partitions that can't be moved because too many of their brokers are gone
     */
    private static boolean add(Balancer balancer, TopicInfo topic, List<Integer> live) {
        List<List<Integer>> partitions = new ArrayList<>();
        Set<Integer> unmovable = new HashSet<>();
        boolean complete = true;
        for (PartitionInfo partition : topic.partitions()) {
            partitions.add(
                    partition.reassignment() == null
                            ? partition.replicas()
                            : partition.reassignment().to());
            long there = partition.replicas().stream().filter(live::contains).count();
            boolean served = there > partition.replicas().size() / 2;
            complete &= served;
            if (partition.isMoving() || !served) {
                unmovable.add(partition.partition());
            }
        }
        balancer.add(partitions, unmovable);
        return complete;
    }

    /**
     * Topics that were created while there were too few brokers get the rest of their replicas as brokers join.
     *
     * @return false if a replica has to wait for a broker that is away, whose return starts no rebalance
     */
    private static boolean widen(Balancer balancer, ClusterImage image, ConfigRules rules, int present) {
        int brokers = image.brokers().size() - image.draining().size();
        boolean complete = true;
        int index = 0;
        for (TopicInfo topic : image.topics().values()) {
            int factor = Math.min(brokers, wantedReplicas(image, topic, rules));
            balancer.widen(index++, factor);
            complete &= factor <= present
                    || topic.partitions().stream()
                            .allMatch(partition -> partition.target().size() >= factor);
        }
        return complete;
    }

    /** The replicas that the cluster gives a topic where there are enough brokers, or 0 if somebody has chosen them. */
    private static int wantedReplicas(ClusterImage image, TopicInfo topic, ConfigRules rules) {
        return Math.max(DefaultReplicas.appliesTo(topic) ? DefaultReplicas.FULL : 0, ofInternal(image, topic, rules));
    }

    /** A query needs its state as much as its offsets, so both follow the same setting. */
    private static int ofInternal(ClusterImage image, TopicInfo topic, ConfigRules rules) {
        InternalTopics internal = rules.internalTopics();
        if (EngineResources.isLastingQueryTopic(topic.name(), image)) {
            return rules.replicationFactor(InternalTopic.CONSUMER_OFFSETS);
        } else if (internal.owns(topic)) {
            return rules.replicationFactor(internal.unreserved().get(topic.name()));
        }
        return internal.named(topic.name())
                .or(() -> InternalTopics.ofEngine(topic))
                .map(rules::replicationFactor)
                .orElse(0);
    }

    /** Begins to spread replicas and leaders evenly, or ends it. */
    static MetadataRecord wanted(MetadataImage image, boolean wanted) {
        Map<String, String> configs = new TreeMap<>(image.brokerConfig(null));
        if (wanted) {
            configs.put(MetadataImage.REBALANCE, "true");
        } else {
            configs.remove(MetadataImage.REBALANCE);
        }
        return new MetadataRecord.ConfigSet(ResourceType.BROKER, "", Map.copyOf(configs));
    }
}
