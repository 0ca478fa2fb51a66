/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import io.sluice.actors.repair.RepairAnswer;
import io.sluice.actors.repair.RepairRequest;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.actors.replication.ReplicaMessage;
import java.util.List;
import java.util.function.Consumer;

/**
 * The way from the replicas of this node to those of others. Any message may be lost; what comes in is told to the replica's actor.
 * Any thread.
 */
public interface ReplicaLink {
    /** A control message: anything but a fetch and its answers. */
    void send(int broker, ReplicaKey key, ReplicaMessage message);

    /** A fetch for the replica on another node; takes the place of the one before of the same partition. */
    void fetch(int broker, ReplicaKey key, ReplicaMessage.Fetch fetch);

    /** No answer to a fetch of this partition is wanted any more. */
    void cancel(ReplicaKey key);

    /** The brokers that should have a replica, with a vote or without. */
    default List<Integer> holders(ReplicaKey key) {
        return List.of();
    }

    /** The reply comes exactly once, on any thread. */
    default void ask(int broker, ReplicaKey key, RepairRequest request, Consumer<RepairAnswer> reply) {
        reply.accept(RepairAnswer.Unknown.AWAY);
    }

    /** Makes the source of a fetch check its log at this offset. */
    default void reportBadBatch(int broker, ReplicaKey key, long offset) {
        ask(broker, key, new RepairRequest.Check(offset), answer -> {});
    }

    /** For a node that is alone. */
    ReplicaLink NONE = new ReplicaLink() {
        @Override
        public void send(int broker, ReplicaKey key, ReplicaMessage message) {}

        @Override
        public void fetch(int broker, ReplicaKey key, ReplicaMessage.Fetch fetch) {}

        @Override
        public void cancel(ReplicaKey key) {}
    };
}
