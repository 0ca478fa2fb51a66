/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.overview;

import io.sluice.http.topic.TierSizes;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * What only one node knows: the partitions that it leads, the groups that it coordinates, and its disk. Nodes send it to
 * each other as JSON, so members may be added but not renamed.
 *
 * @param hasAllGroups false while a coordinator is loading, or if it failed to describe a group
 * @param diskFree in bytes; -1 if it is unknown
 */
record NodeReport(int node, Map<UUID, Topic> topics, List<Group> groups, boolean hasAllGroups, long diskFree) {
    /**
     * Sums over some partitions of a topic.
     *
     * @param counted how many they are
     * @param written the sum of their high watermarks
     * @param tier null if none of them is tiered
     */
    record Topic(int counted, long records, long written, long bytes, TierSizes tier) {
        static final Topic NOTHING = new Topic(0, 0, 0, 0, null);

        Topic plus(Topic other) {
            return new Topic(
                    counted + other.counted,
                    records + other.records,
                    written + other.written,
                    bytes + other.bytes,
                    TierSizes.sum(tier, other.tier));
        }
    }

    /** @param writes the repartition topics and changelogs of a streams group */
    record Group(
            String name, String type, String state, int members, Map<String, Reading> topics, List<String> writes) {}

    /**
     * Where a group is in a topic.
     *
     * @param members those to which a partition of the topic is assigned
     * @param partitions those in which the group has a position
     * @param counted those of them whose lag is known
     * @param position the sum of the positions
     * @param lag for a queue, the records that no worker holds
     * @param lagMs the age of the oldest record that is not consumed
     */
    record Reading(int members, int partitions, int counted, long position, long lag, long inDelivery, long lagMs) {
        static final Reading NOTHING = new Reading(0, 0, 0, 0, 0, 0, 0);

        Reading plus(Reading other) {
            return new Reading(
                    members + other.members,
                    partitions + other.partitions,
                    counted + other.counted,
                    position + other.position,
                    lag + other.lag,
                    inDelivery + other.inDelivery,
                    Math.max(lagMs, other.lagMs));
        }
    }
}
