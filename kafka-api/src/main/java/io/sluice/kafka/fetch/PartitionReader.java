/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.fetch;

import io.sluice.actors.download.Downloads;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.read.DamagedOffsets;
import io.sluice.actors.read.Prefetcher;
import io.sluice.cluster.leadership.Leadership;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.log.AbortedTransaction;
import io.sluice.log.Damage;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogSlice;
import io.sluice.log.LogView;
import io.sluice.log.LogView.Bound;
import io.sluice.log.LogView.EpochEnd;
import io.sluice.log.NotCachedException;
import io.sluice.log.OffsetOutOfRangeException;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.batch.JumpBatch;
import io.sluice.node.Node;
import io.sluice.security.access.Access;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks at partitions for one fetch: checks epochs and bounds, counts what is there, and takes slices of it. No message, no lock. */
final class PartitionReader {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionReader.class);

    private final Node node;
    private final Access access;
    private final Prefetcher prefetcher;
    private final boolean committedOnly;
    private final Bound bound;

    PartitionReader(Node node, Access access, Prefetcher prefetcher, boolean committedOnly) {
        this.prefetcher = prefetcher;
        this.access = access;
        this.node = node;
        this.committedOnly = committedOnly;
        this.bound = committedOnly ? Bound.LAST_STABLE_OFFSET : Bound.HIGH_WATERMARK;
    }

    Bound bound() {
        return bound;
    }

    long end(LogView view) {
        return committedOnly ? view.lastStableOffset() : view.highWatermark();
    }

    /** Whether nothing has changed for the client, so that the partition can be skipped. */
    boolean isQuiet(FetchPartition partition, MetadataImage image) {
        return partition.isQuiet(bound) && !partition.isDenied(access, image);
    }

    /** What keeps the partition from being read; null if nothing does. */
    PartitionRead obstacle(FetchPartition partition, MetadataImage image, PartitionHandle handle, LogView view) {
        if (partition.isDenied(access, image)) {
            // A deleted user has lost its rights too. It retries, and then learns the cause when it cannot log in.
            boolean deleted = node.security().isDeleted(access.session().identity());
            return PartitionRead.failed(
                    partition, deleted ? ErrorCode.NOT_LEADER_OR_FOLLOWER : ErrorCode.TOPIC_AUTHORIZATION_FAILED, null);
        }
        TopicInfo topic = partition.topic(image);
        if (topic == null) {
            ErrorCode unknown = partition.byId() ? ErrorCode.UNKNOWN_TOPIC_ID : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
            return PartitionRead.failed(partition, unknown, null);
        }
        int index = partition.key.partition();
        if (index < 0 || index >= topic.partitions().size()) {
            return PartitionRead.failed(partition, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, null);
        }
        if (handle == null) {
            return PartitionRead.failed(partition, ErrorCode.NOT_LEADER_OR_FOLLOWER, newLeader(topic, index));
        }
        int epoch = partition.currentLeaderEpoch;
        if (epoch >= 0 && epoch != handle.leaderEpoch()) {
            return epoch < handle.leaderEpoch()
                    ? PartitionRead.failed(partition, ErrorCode.FENCED_LEADER_EPOCH, newLeader(topic, index))
                    : PartitionRead.failed(partition, ErrorCode.UNKNOWN_LEADER_EPOCH, null);
        }
        if (!handle.leads()) {
            return outOfRangeOfFollower(partition, view);
        }
        if (partition.fetchOffset < view.logStartOffset() || partition.lastFetchedEpoch > handle.leaderEpoch()) {
            return PartitionRead.failed(partition, ErrorCode.OFFSET_OUT_OF_RANGE, null);
        }
        return partition.lastFetchedEpoch >= 0 ? divergence(partition, view) : outOfRange(partition, view);
    }

    /**
     * Beyond its own log a follower can't say whether an offset is wrong or just has not reached it, nor where another log parts from its leader's:
     * both answers send the client back to the leader, who knows (KIP-392).
     */
    private static PartitionRead outOfRangeOfFollower(FetchPartition partition, LogView view) {
        if (partition.fetchOffset < view.logStartOffset()) {
            return PartitionRead.failed(partition, ErrorCode.OFFSET_OUT_OF_RANGE, null);
        }
        boolean known = partition.fetchOffset <= view.logEndOffset();
        if (known && partition.lastFetchedEpoch >= 0) {
            EpochEnd end = view.endOfEpoch(partition.lastFetchedEpoch);
            known = end.leaderEpoch() == partition.lastFetchedEpoch && end.endOffset() >= partition.fetchOffset;
        }
        return known ? null : PartitionRead.failed(partition, ErrorCode.OFFSET_NOT_AVAILABLE, null);
    }

    /** Whether a later leader may have what this one says that there is not. */
    static boolean isDoubtful(FetchPartition partition, PartitionHandle handle, PartitionRead obstacle) {
        boolean wrong = obstacle.error() == ErrorCode.OFFSET_OUT_OF_RANGE || obstacle.diverging() != null;
        return wrong
                && handle.leads()
                && (partition.lastFetchedEpoch > handle.leaderEpoch()
                        || partition.fetchOffset > handle.view().logEndOffset());
    }

    private Leadership newLeader(TopicInfo topic, int index) {
        Leadership leader = node.leadership(topic.id(), index);
        return leader.brokerId() >= 0 ? leader : null;
    }

    private PartitionRead divergence(FetchPartition partition, LogView view) {
        EpochEnd end = view.endOfEpoch(partition.lastFetchedEpoch);
        if (end.leaderEpoch() < 0 || end.endOffset() < 0) {
            return PartitionRead.failed(partition, ErrorCode.OFFSET_OUT_OF_RANGE, null);
        }
        if (end.leaderEpoch() < partition.lastFetchedEpoch || end.endOffset() < partition.fetchOffset) {
            return PartitionRead.diverged(partition, view, committedOnly, end);
        }
        return outOfRange(partition, view);
    }

    /**
     * What is not committed is in range, there is just nothing to read yet: a new leader's high watermark may for a moment be behind what its
     * clients have read from the one before.
     */
    private static PartitionRead outOfRange(FetchPartition partition, LogView view) {
        return partition.fetchOffset <= view.logEndOffset()
                ? null
                : PartitionRead.failed(partition, ErrorCode.OFFSET_OUT_OF_RANGE, null);
    }

    /** Bytes that a fetch could get from the partition, as far as known without reading. Damage counts as none, so that its error comes after the wait: clients fetch again at once. */
    long available(FetchPartition partition, LogView view) {
        if (partition.fetchOffset >= end(view) || isDamaged(view, partition.fetchOffset)) {
            return 0;
        }
        return Math.max(1, Math.min(partition.maxBytes, view.bytesFrom(partition.fetchOffset, bound)));
    }

    private static boolean isDamaged(LogView view, long offset) {
        List<Damage> ranges = view.damage();
        return !ranges.isEmpty() && ranges.stream().anyMatch(range -> range.from() <= offset && offset < range.to());
    }

    /** The client is sent to another replica. */
    PartitionRead elsewhere(FetchPartition partition, LogView view, int replica) {
        return PartitionRead.elsewhere(partition, view, committedOnly, replica);
    }

    /** Takes the slice, if there is room for it. */
    PartitionRead read(FetchPartition partition, PartitionHandle handle, LogView view, ResponseRoom room) {
        if (partition.fetchOffset >= end(view) || !room.mayTake(partition, view, bound)) {
            return PartitionRead.empty(partition, view, committedOnly);
        }
        if (!view.isCached(partition.fetchOffset, room.bytes(partition))) {
            load(partition, handle, view, room);
            return PartitionRead.empty(partition, view, committedOnly);
        }
        try {
            long offset = partition.fetchOffset;
            LogSlice slice = view.readIntact(offset, room.bytes(partition), room.isEmpty(), bound);
            while (isPassableJump(slice, view)) {
                offset = Math.max(offset, slice.baseOffset()) + 1;
                slice.release();
                slice = view.readIntact(offset, room.bytes(partition), room.isEmpty(), bound);
            }
            if (slice.length() == 0) {
                room.take(partition, 0);
                slice.release();
                return PartitionRead.empty(partition, view, committedOnly);
            }
            List<AbortedTransaction> aborted = committedOnly ? abortedIn(slice, offset, view) : null;
            room.take(partition, slice.length());
            return PartitionRead.of(partition, view, slice, aborted);
        } catch (NotCachedException download) {
            room.awaits(partition, download);
            return PartitionRead.empty(partition, view, committedOnly);
        } catch (OffsetOutOfRangeException e) {
            return PartitionRead.failed(partition, ErrorCode.OFFSET_OUT_OF_RANGE, null);
        } catch (IOException e) {
            if (DamagedOffsets.report(handle, partition.fetchOffset, e) == null
                    && !Downloads.isDamage(e, view, partition.fetchOffset)) {
                LOG.error(
                        "fetch failed: topic={} partition={} offset={}",
                        partition.key.topic(),
                        partition.key.partition(),
                        partition.fetchOffset,
                        e);
            }
            return PartitionRead.failed(partition, ErrorCode.KAFKA_STORAGE_ERROR, null);
        }
    }

    private void load(FetchPartition partition, PartitionHandle handle, LogView view, ResponseRoom room) {
        if (room.mayLoad()) {
            room.awaits(
                    prefetcher.load(handle.partition(), view, partition.fetchOffset, room.bytes(partition), bound),
                    available(partition, view));
        }
    }

    /** Returns the reads to send. */
    List<PartitionRead> withReadAhead(List<PartitionRead> reads) {
        return ReadAhead.after(reads, prefetcher, bound);
    }

    /** KafkaJS would fetch a lone empty batch again and again, so it is sent only at the end of the log. */
    private boolean isPassableJump(LogSlice slice, LogView view) throws IOException {
        try {
            return slice.length() == BatchHeader.SIZE
                    && slice.baseOffset() + 1 < end(view)
                    && JumpBatch.is(slice.copy(), 0);
        } catch (IOException | RuntimeException e) {
            slice.release();
            throw e;
        }
    }

    private static List<AbortedTransaction> abortedIn(LogSlice slice, long offset, LogView view) throws IOException {
        try {
            return view.abortedTransactions(offset, slice);
        } catch (IOException | RuntimeException e) {
            slice.release();
            throw e;
        }
    }
}
