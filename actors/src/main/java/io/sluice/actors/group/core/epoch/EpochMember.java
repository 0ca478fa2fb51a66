/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.coordinator.Deadlines;
import io.sluice.actors.group.GroupRequest.EpochHeartbeat;
import io.sluice.actors.group.record.GroupPart.Current;
import io.sluice.actors.group.record.GroupPart.Matches;
import io.sluice.actors.group.record.GroupPart.Profile;
import io.sluice.actors.group.record.GroupPart.Progress;

/** A member of a consumer, share or streams group. Only {@link EpochGroup} changes the fields that are stored. */
final class EpochMember {
    /** Changes when a static member returns. */
    String id;

    Profile profile = Profile.NONE;
    PartitionSet target = PartitionSet.EMPTY;
    Current current = Current.NONE;

    Deadlines.Timer session;

    /** Runs while the group waits for the member to revoke partitions or, in the classic protocol, to join or sync. */
    Deadlines.Timer rebalance;

    /** The group epoch at which its subscription last changed. */
    int subscribedAtEpoch;

    /** It was told to send its next heartbeat early. */
    boolean hurried;

    /** The rights and the matches from which its permitted topics were last derived. */
    Object checkedRights;

    Matches checkedMatches;

    EpochMember(String id) {
        this.id = id;
    }

    int epoch() {
        return current.epoch();
    }

    /** Only a member of a streams group has one. */
    String processId() {
        return profile.streams().processId();
    }

    boolean isClassic() {
        return profile.classic() != null;
    }

    /** A static member that has left and may return. */
    boolean isAway() {
        return epoch() == EpochHeartbeat.LEAVE_TEMPORARILY;
    }

    boolean hasReached(int targetEpoch) {
        return current.progress() == Progress.STABLE && epoch() == targetEpoch;
    }
}
