/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.streams.TaskTopics;

/**
 * Lets a task change between active and standby on one member. Kafka Streams keeps the task's stores open only if one assignment takes the old role and
 * gives the new one. Otherwise it restores a store in memory from the start. For groups without tasks, these functions change nothing.
 */
final class RoleChanges {
    private RoleChanges() {}

    /** The standbys among {@code tasks} whose active copy is in {@code active}. */
    static PartitionSet standbysOf(EpochGroup group, PartitionSet active, PartitionSet tasks) {
        return group.streams == null
                ? PartitionSet.EMPTY
                : tasks.filter((role, partition) ->
                        !TaskTopics.isActive(role) && active.contains(TaskTopics.otherRole(role), partition));
    }

    /**
     * A member's report, in which each standby that it may not keep also counts as active. A promotion is not confirmed, so a member that has missed it
     * still has the standby, and its process is not free for the task.
     */
    static PartitionSet withPromotions(EpochGroup group, PartitionSet reported, PartitionSet kept) {
        if (group.streams == null || reported == null) {
            return reported;
        }
        PartitionSet.Builder promoted = new PartitionSet.Builder();
        reported.minus(kept).byTopic().forEach((role, partitions) -> {
            if (!TaskTopics.isActive(role)) {
                promoted.addAll(TaskTopics.otherRole(role), partitions);
            }
        });
        return reported.plus(promoted.build());
    }
}
