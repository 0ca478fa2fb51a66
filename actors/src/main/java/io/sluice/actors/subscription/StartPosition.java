/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

import java.util.Objects;

/** Where a subscription begins in each of its partitions. */
public sealed interface StartPosition {
    /** The oldest record that is there. */
    enum Earliest implements StartPosition {
        INSTANCE
    }

    /** Only what comes from now on. */
    enum Latest implements StartPosition {
        INSTANCE
    }

    /**
     * The first record at or after a time; what comes from now on in a partition that has none.
     *
     * @param timestampMs milliseconds since the epoch
     */
    record Timestamp(long timestampMs) implements StartPosition {}

    /**
     * Given offsets. One that was deleted meanwhile is told as a {@link SubscriptionEvent.Gap}. Where the positions know the id of their topic and it has another one by now, it was
     * made again, and is read from its start.
     *
     * @param otherwise for partitions without one; no {@code Offsets} itself
     * @param restarts a log that ends before its offset is another than the one that was read, and is read from its start; else that is an error
     */
    record Offsets(Positions positions, StartPosition otherwise, boolean restarts) implements StartPosition {
        public Offsets(Positions positions, StartPosition otherwise) {
            this(positions, otherwise, false);
        }

        public Offsets {
            Objects.requireNonNull(positions, "positions");
            checkOtherwise(otherwise);
        }
    }

    /**
     * The offsets that a consumer group has committed; the subscription is a member of the group, among ordinary Kafka consumers if there are any, and reads the partitions that
     * the group gives it.
     *
     * @param group its id
     * @param otherwise for partitions without an offset; neither offsets nor a group itself
     * @param autoCommit what was delivered is committed every few seconds, and before the partitions pass to others; if not, {@link SubscriptionControl#commit} does
     * @param clientId as tools show it
     */
    record Group(String group, StartPosition otherwise, boolean autoCommit, String clientId) implements StartPosition {
        public Group {
            Objects.requireNonNull(clientId, "clientId");
            if (Objects.requireNonNull(group, "group").isEmpty()) {
                throw new IllegalArgumentException("the group id must not be empty");
            }
            checkOtherwise(otherwise);
        }
    }

    /**
     * The latest record of each key, without deleted keys, and then the changes. A key that is deleted, or that leaves
     * the filter, is reported by a record with a null value. Such a subscription cannot seek or drop records.
     *
     * @param conflate whether a change that waits for demand is replaced by a later one of its key
     */
    record Snapshot(boolean conflate) implements StartPosition {}

    private static void checkOtherwise(StartPosition otherwise) {
        Objects.requireNonNull(otherwise, "otherwise");
        if (otherwise instanceof Offsets || otherwise instanceof Group || otherwise instanceof Snapshot) {
            throw new IllegalArgumentException("otherwise must be earliest, latest or a timestamp");
        }
    }

    /**
     * Where a subscriber was that comes back by itself, with nobody who could be asked. It misses nothing: what was not there when it left, partitions or whole topics, is read from its
     * start.
     */
    static StartPosition resumed(Positions positions) {
        return new Offsets(positions, earliest(), true);
    }

    static StartPosition earliest() {
        return Earliest.INSTANCE;
    }

    static StartPosition latest() {
        return Latest.INSTANCE;
    }

    /** The current state, and then every change. */
    static StartPosition snapshot() {
        return new Snapshot(false);
    }
}
