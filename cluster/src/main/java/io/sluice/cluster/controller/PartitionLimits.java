/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.log.ErrorCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/**
 * How many partitions there may be, so that no client fills the memory with topics. What the broker makes for itself counts, but is not
 * refused.
 */
public final class PartitionLimits {
    /** Partitions that one request may make, as in Kafka. */
    public static final int PER_REQUEST_MAX = 10_000;

    /** A replica with records keeps 11 kB alive, and a third of the heap is for young objects. */
    private static final int HEAP_BYTES_PER_REPLICA = 18_000;

    private final int perTopicMax;
    private final int max;
    private final long nodeReplicasMax;
    private final LongAdder refused = new LongAdder();

    /**
     * @param perTopicMax {@code sluice.topic.partitions.max}
     * @param max {@code sluice.partitions.max}: of all topics
     * @param nodeReplicasMax {@code sluice.node.replicas.max}; 0 for as many as this JVM's heap holds
     */
    public PartitionLimits(int perTopicMax, int max, int nodeReplicasMax) {
        this.nodeReplicasMax =
                nodeReplicasMax > 0 ? nodeReplicasMax : Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_REPLICA;
        this.perTopicMax = perTopicMax;
        this.max = max;
    }

    /** Topics that were not made or not grown because of a limit. */
    public LongAdder refused() {
        return refused;
    }

    /** @throws Refusal if one request asks for too many partitions, all its topics together */
    void checkRequest(long partitions) throws Refusal {
        if (partitions > PER_REQUEST_MAX) {
            refused.increment();
            throw new Refusal(
                    ErrorCode.POLICY_VIOLATION,
                    "The request asks for " + partitions + " partitions, but one request may create at most "
                            + PER_REQUEST_MAX + ". Create the topics in several requests.");
        }
    }

    /**
     * Moves that add no replicas are always allowed, so that a full cluster can still replace a node.
     *
     * @throws Refusal if reassignments add replicas, and give a node too many
     */
    void checkReassigned(MetadataImage before, MetadataImage after) throws Refusal {
        Room old = beside(before);
        Room room = beside(after);
        if (room.total() > old.total()) {
            for (var node : room.replicas.entrySet()) {
                if (node.getValue() > Math.max(nodeReplicasMax, old.replicas.getOrDefault(node.getKey(), 0))) {
                    refused.increment();
                    throw new Refusal(ErrorCode.INVALID_REPLICATION_FACTOR, full(node.getKey()));
                }
            }
        }
    }

    private String full(int broker) {
        return "Node " + broker + " may have at most " + nodeReplicasMax
                + " replicas (sluice.node.replicas.max). Add nodes, or give all nodes a larger heap.";
    }

    /** What there is room for beside the topics of an image, for one request. */
    Room beside(MetadataImage image) {
        Room room = new Room();
        image.topics().values().forEach(topic -> room.count(topic.partitions(), 1));
        return room;
    }

    /** Counts down what one request takes. */
    final class Room {
        private final Map<Integer, Integer> replicas = new HashMap<>();
        private long left = max;

        private long total() {
            return replicas.values().stream().mapToLong(Integer::longValue).sum();
        }

        private void count(List<PartitionInfo> partitions, int each) {
            left -= (long) each * partitions.size();
            partitions.forEach(
                    partition -> partition.target().forEach(broker -> replicas.merge(broker, each, Integer::sum)));
        }

        /**
         * A topic is to have {@code partitions}, of which {@code added} are new.
         *
         * @throws Refusal if those are too many
         */
        void check(int partitions, int added) throws Refusal {
            if (partitions > perTopicMax) {
                throw refusal("A topic may have at most " + perTopicMax + " partitions, not " + partitions
                        + " (sluice.topic.partitions.max).");
            }
            if (added > left) {
                throw refusal("The cluster may have at most " + max + " partitions in all (sluice.partitions.max).");
            }
        }

        /** @throws Refusal if these would give a node too many replicas; then nothing is taken */
        void take(List<PartitionInfo> added) throws Refusal {
            count(added, 1);
            for (PartitionInfo partition : added) {
                for (int broker : partition.replicas()) {
                    if (replicas.get(broker) > nodeReplicasMax) {
                        count(added, -1);
                        throw refusal(full(broker));
                    }
                }
            }
        }

        private Refusal refusal(String message) {
            refused.increment();
            return new Refusal(ErrorCode.INVALID_PARTITIONS, message);
        }
    }
}
