/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.scrub;

import akka.actor.typed.ActorRef;
import io.sluice.actors.partition.PartitionCommand;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.cluster.metadata.TopicNames;
import io.sluice.cluster.sharding.EntityIds;
import io.sluice.cluster.sharding.LocalPartitions;
import io.sluice.log.repair.SegmentCheck;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** The replicas of this node, for the scrubber's thread. Their actors plan and record each check, and never run it. */
record LocalLogs(int nodeId, LocalPartitions partitions, Supplier<MetadataImage> metadata) implements Scrubber.Logs {
    private static final long REPLY_TIMEOUT_SECONDS = 30;
    /** Compaction or a repair may replace a segment during its check. */
    private static final int ATTEMPTS = 3;

    private static final String OFFLINE = "its log is not open";

    @Override
    public List<Remainder> all() {
        List<Remainder> all = new ArrayList<>(List.of(whole(EntityIds.METADATA_TOPIC_ID, 0)));
        for (TopicInfo topic : metadata.get().topics().values()) {
            for (PartitionInfo partition : topic.partitions()) {
                if (partition.expected().contains(nodeId)
                        || partitions.replica(topic.id(), partition.partition()) != null) {
                    all.add(whole(topic.id(), partition.partition()));
                }
            }
        }
        return all;
    }

    private Remainder whole(UUID topicId, int partition) {
        return new Remainder(topicId, partition, 0, endOf(topicId, partition));
    }

    /** A replica that neither leads nor follows does not publish its end, but it does not grow either. */
    private long endOf(UUID topicId, int partition) {
        PartitionHandle leader = partitions.leader(topicId, partition);
        PartitionHandle handle = leader == null ? partitions.follower(topicId, partition) : leader;
        return handle == null ? Long.MAX_VALUE : handle.view().logEndOffset();
    }

    @Override
    public long bytes() {
        LongAdder bytes = new LongAdder();
        partitions.forEachReplica((handle, actor) -> bytes.add(handle.view().sizeBytes()));
        return bytes.sum();
    }

    @Override
    public Remainder check(Remainder replica, LongConsumer read) throws IOException {
        long to = Math.min(replica.to(), endOf(replica.topicId(), replica.partition()));
        ActorRef<PartitionCommand> actor = partitions.replica(replica.topicId(), replica.partition());
        if (actor == null) {
            if (belongsHere(replica)) {
                throw new IOException(OFFLINE);
            }
            return replica.between(to, to);
        }
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            CompletableFuture<SegmentCheck> planned = new CompletableFuture<>();
            actor.tell(new PartitionCommand.PlanCheck(
                    replica.from(), planned::complete, () -> planned.completeExceptionally(new IOException(OFFLINE))));
            SegmentCheck check = reply(planned);
            if (check == null) {
                return replica.between(to, to);
            }
            check.run(read);
            CompletableFuture<Boolean> recorded = new CompletableFuture<>();
            actor.tell(new PartitionCommand.RecordCheck(check, recorded::complete));
            if (reply(recorded)) {
                return replica.between(check.endOffset(), to);
            }
        }
        throw new IOException("the segment at offset " + replica.from() + " keeps changing, or the disk is full");
    }

    private boolean belongsHere(Remainder replica) {
        return replica.topicId().equals(EntityIds.METADATA_TOPIC_ID)
                || metadata.get()
                        .topic(replica.topicId())
                        .filter(topic -> topic.partitions()
                                .get(replica.partition())
                                .expected()
                                .contains(nodeId))
                        .isPresent();
    }

    /** Empty if the topic was deleted. */
    Optional<String> topicOf(Remainder replica) {
        return replica.topicId().equals(EntityIds.METADATA_TOPIC_ID)
                ? Optional.of(TopicNames.METADATA)
                : metadata.get().topic(replica.topicId()).map(TopicInfo::name);
    }

    private static <T> T reply(CompletableFuture<T> reply) throws IOException {
        try {
            return reply.orTimeout(REPLY_TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
        } catch (CompletionException e) {
            throw new IOException(e.getCause() instanceof TimeoutException ? "it does not answer" : OFFLINE, e);
        }
    }
}
