/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.read.DamagedOffsets;
import java.util.concurrent.CompletionException;

/** Why a subscription could not start or continue. The message is one line for people. */
public final class SubscriptionException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** There is no broker to name. */
    public static final int NO_BROKER = -1;

    /** What went wrong, for programs. */
    public enum Code {
        /** The request names no topic, names something twice, or has a number that is out of range. */
        INVALID_REQUEST,
        UNKNOWN_TOPIC,
        UNKNOWN_PARTITION,

        /** The topic was deleted while it was being read. */
        TOPIC_DELETED,

        /** Another broker leads the partition, and this node can't read from it. {@link #leader()} names that broker. */
        NOT_SERVED_HERE,

        /** The partition had no leader for too long. */
        LEADER_NOT_AVAILABLE,

        /** The offset is beyond the end of the log. */
        OFFSET_OUT_OF_RANGE,

        /** This node already runs {@code sluice.subscriptions.max} subscriptions. */
        TOO_MANY_SUBSCRIPTIONS,

        /** The subscriber was too slow and had chosen {@link SlowReaderPolicy#CLOSE}. */
        SLOW_READER,
        /** The subscriber has stalled with records in its hands, and others need that memory. It may come back at once. */
        EVICTED,

        /** The stored records can't be decoded, or they are damaged and no good copy exists. */
        CORRUPT_BATCH,

        /** The disk failed, damage was not repaired in time, or an object in the store is damaged or missing. */
        READ_FAILED,

        /** The group refused this member, or its leader sent an invalid assignment. */
        GROUP_REFUSED,

        /** The group had no coordinator for too long. */
        COORDINATOR_NOT_AVAILABLE,

        /** Offsets were not committed, because the group is rebalancing or the partition now belongs to another member. The stream continues. */
        COMMIT_REFUSED,

        /** The subscriber's {@link RecordFilter} threw. */
        FILTER_FAILED,

        /** The snapshot does not fit into {@code sluice.snapshot.max.bytes}. */
        SNAPSHOT_TOO_LARGE,

        /** The changes after a snapshot are incomplete, or its reader fell too far behind. Take a new snapshot. */
        SNAPSHOT_EXPIRED
    }

    private final Code code;
    private final int leader;
    private final transient DamagedOffsets damage;

    public SubscriptionException(Code code, String message) {
        this(code, message, NO_BROKER, null);
    }

    public SubscriptionException(Code code, String message, Throwable cause) {
        this(code, message, NO_BROKER, cause);
    }

    private SubscriptionException(Code code, String message, int leader, Throwable cause) {
        super(message, cause);
        this.code = code;
        this.leader = leader;
        this.damage = null;
    }

    public SubscriptionException(TopicPartition partition, DamagedOffsets damage) {
        super(damage.describe(partition));
        this.code = damage.lost() ? Code.CORRUPT_BATCH : Code.READ_FAILED;
        this.leader = NO_BROKER;
        this.damage = damage;
    }

    /** @param leader id of the broker that leads the partition */
    public static SubscriptionException notServedHere(PartitionName partition, int leader) {
        return new SubscriptionException(
                Code.NOT_SERVED_HERE,
                partition + " is led by broker " + leader + " and has no replica on this node",
                leader,
                null);
    }

    /** Whether the failure of a future, which may be null, is about a batch that is intact and can't be decoded. */
    public static boolean isUndecodable(Throwable failure) {
        return unwrapped(failure) instanceof SubscriptionException known
                && known.code == Code.CORRUPT_BATCH
                && known.damage == null;
    }

    /** Whether it is about damage that a repair or another replica may get past. */
    public static boolean awaitsRepair(Throwable failure) {
        return unwrapped(failure) instanceof SubscriptionException known
                && known.damage != null
                && !known.damage.lost();
    }

    public static Throwable unwrapped(Throwable failure) {
        return failure instanceof CompletionException ? failure.getCause() : failure;
    }

    public Code code() {
        return code;
    }

    /** Id of the broker to connect to; {@link #NO_BROKER} if there is none. */
    public int leader() {
        return leader;
    }

    public static SubscriptionException unavailable(PartitionName partition) {
        long seconds = SubscriptionSettings.LOOKUP_INTERVAL
                .multipliedBy(SubscriptionSettings.MAX_LOOKUPS)
                .toSeconds();
        return new SubscriptionException(
                Code.LEADER_NOT_AVAILABLE,
                "no leader or replica of " + partition + " was available for " + seconds + " s");
    }

    public static SubscriptionException beyondEnd(PartitionName partition, long offset, long end) {
        return new SubscriptionException(
                Code.OFFSET_OUT_OF_RANGE,
                "offset " + offset + " of " + partition + " is beyond the end of the log, " + end);
    }
}
