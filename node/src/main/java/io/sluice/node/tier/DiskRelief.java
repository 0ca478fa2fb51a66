/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.tier;

import io.sluice.actors.partition.PartitionCommand;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.cluster.sharding.LocalPartitions;
import io.sluice.log.SegmentSummary;
import io.sluice.log.tier.ChunkCache;
import io.sluice.node.directory.DiskSpace;
import java.io.IOException;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out the {@link DiskPlan}. The partitions delete their own segments a moment later. One thread at a time calls it. */
final class DiskRelief {
    private static final Logger LOG = LoggerFactory.getLogger(DiskRelief.class);

    final LongAdder evictedBytes = new LongAdder();
    final LongAdder rolls = new LongAdder();

    private final LocalPartitions partitions;
    private final int highPercent;
    private final InstantSource clock;
    private long secondStartMs;
    private long secondStartBytes;
    private long lastSecondBytes;

    /** A partition may not have obeyed the last plan yet, and its bytes must count only once. */
    private Map<TopicPartition, Long> evictedBefore = Map.of();

    DiskRelief(LocalPartitions partitions, int highPercent, InstantSource clock) {
        this.partitions = partitions;
        this.highPercent = highPercent;
        this.clock = clock;
    }

    /** Reads files. */
    void relieve(DiskSpace disk, long appendedBytes, ChunkCache cache) {
        long excessBytes = DiskPlan.excessBytes(disk, highPercent, bytesPerSecond(appendedBytes));
        long cacheBytes = cache.bytes();
        if (excessBytes > 0) {
            cache.shrinkTo(DiskPlan.cacheBytes(disk, excessBytes, cacheBytes));
            excessBytes -= Math.max(0, cacheBytes - cache.bytes());
        }
        long roomBytes = disk.free() + cacheBytes;
        List<TieredReplica> replicas = TieredReplica.all(partitions);
        long pendingBytes = replicas.stream()
                .mapToLong(replica -> replica.view().pendingBytes())
                .sum();
        if (excessBytes > 0 || DiskPlan.mayRoll(pendingBytes, roomBytes)) {
            tell(
                    replicas,
                    DiskPlan.of(replicas.stream().map(DiskRelief::describe).toList(), excessBytes, roomBytes));
        }
    }

    private long bytesPerSecond(long appendedBytes) {
        long nowMs = clock.millis();
        if (nowMs - secondStartMs >= 1_000) {
            lastSecondBytes = (appendedBytes - secondStartBytes) * 1_000 / (nowMs - secondStartMs);
            secondStartMs = nowMs;
            secondStartBytes = appendedBytes;
        }
        return Math.max(lastSecondBytes, appendedBytes - secondStartBytes);
    }

    private static DiskPlan.Replica describe(TieredReplica replica) {
        try {
            long completeBytes = replica.completeSegments().stream()
                    .mapToLong(SegmentSummary::sizeBytes)
                    .sum();
            return new DiskPlan.Replica(
                    replica.view().uploadedSegments(), replica.view().sizeBytes() - completeBytes);
        } catch (IOException gone) {
            LOG.debug(
                    "{} is left to the next check of the disk", replica.handle().partition(), gone);
            return new DiskPlan.Replica(List.of(), 0);
        }
    }

    private void tell(List<TieredReplica> replicas, List<DiskPlan.Action> actions) {
        Map<TopicPartition, Long> told = new HashMap<>();
        for (int i = 0; i < replicas.size(); i++) {
            DiskPlan.Action action = actions.get(i);
            TopicPartition partition = replicas.get(i).handle().partition();
            long beforeOffset = 0;
            for (SegmentSummary segment : action.evicted()) {
                beforeOffset = segment.endOffset();
                evictedBytes.add(beforeOffset > evictedBefore.getOrDefault(partition, 0L) ? segment.sizeBytes() : 0);
            }
            if (beforeOffset > 0 || action.roll()) {
                told.put(partition, beforeOffset);
                rolls.add(action.roll() ? 1 : 0);
                replicas.get(i).actor().tell(new PartitionCommand.FreeDisk(beforeOffset, action.roll()));
            }
        }
        evictedBefore = told;
    }
}
