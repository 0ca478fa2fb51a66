/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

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

        /** The stored records are damaged. */
        CORRUPT_BATCH,

        /** The disk failed, or an object in the store is damaged or missing. */
        READ_FAILED,

        /** The group refused this member, or its leader sent an invalid assignment. */
        GROUP_REFUSED,

        /** The group had no coordinator for too long. */
        COORDINATOR_NOT_AVAILABLE,

        /** Offsets were not committed, because the group is rebalancing or the partition now belongs to another member. The stream continues. */
        COMMIT_REFUSED,

        /** The subscriber's {@link RecordFilter} threw. */
        FILTER_FAILED
    }

    private final Code code;
    private final int leader;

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
    }

    /** @param leader id of the broker that leads the partition */
    public static SubscriptionException notServedHere(PartitionName partition, int leader) {
        return new SubscriptionException(
                Code.NOT_SERVED_HERE,
                partition + " is led by broker " + leader + " and has no replica on this node",
                leader,
                null);
    }

    /** Whether the failure of a future, which may be null, is a {@link Code#CORRUPT_BATCH}. */
    public static boolean isCorruptBatch(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof SubscriptionException known && known.code == Code.CORRUPT_BATCH;
    }

    public Code code() {
        return code;
    }

    /** Id of the broker to connect to; {@link #NO_BROKER} if there is none. */
    public int leader() {
        return leader;
    }
}
