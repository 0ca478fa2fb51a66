/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.replication;

import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The additional rules of the metadata partition, whose replica set is stored in its own log. docs/internals/replication.md, "Changing the
 * voters", has the argument.
 *
 * <p>Rules have no state. A test replaces them by plausible mistakes, each of which the simulation finds.
 */
public class VoterRules {
    /**
     * Whether the controller may write the successor of a set.
     *
     * @param newest the version of the last set in the controller's log
     * @param inForce the version that is in force in its epoch, or -1
     */
    public boolean isSettled(int newest, int inForce) {
        return newest == inForce;
    }

    /** Whether a set can come into force. Otherwise nothing could be committed any more, not even the way back. */
    public boolean canTakeOver(List<Integer> present, List<Integer> next, Collection<Integer> caughtUp) {
        return next.stream().allMatch(voter -> present.contains(voter) || caughtUp.contains(voter))
                && next.stream().filter(caughtUp::contains).count() > next.size() / 2;
    }

    /**
     * Whether a replica may get a message. The sender repeats what is dropped.
     *
     * <p>A replica that acted on a version without knowing its voters could not tell others whom to ask. One that has lost its disk must
     * know the leader's voters before it is trusted again, or it would help a candidate of replaced ones.
     *
     * @param stored the version in the receiver's data directory
     */
    public boolean mayReceive(ReplicaMessage message, int stored) {
        if (message instanceof ReplicaMessage.Prepare prepare) {
            return prepare.setVersion() == stored;
        } else if (message instanceof ReplicaMessage.Confirm confirm) {
            return confirm.setVersion() == stored;
        }
        return !(message instanceof ReplicaMessage.Leading leading) || leading.setVersion() <= stored;
    }

    /** The answer to a message that the replica may not get. Without it, a candidate of replaced voters would ask for ever. */
    public Optional<ReplicaMessage> refusal(ReplicaMessage message, int stored) {
        boolean outdated = (message instanceof ReplicaMessage.Prepare prepare && prepare.setVersion() < stored)
                || (message instanceof ReplicaMessage.Confirm confirm && confirm.setVersion() < stored);
        return outdated ? Optional.of(new ReplicaMessage.Refuse(-1, stored)) : Optional.empty();
    }

    /** Whether a replica that remembers nothing is new. Only a node that founds a cluster alone can know that. */
    public boolean expectsBlank(ReplicaSet known, int self) {
        return known.equals(ReplicaSet.first(List.of(self)));
    }
}
