/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.overview;

import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.http.forward.Reports;
import io.sluice.http.overview.NodeReport.Group;
import io.sluice.http.overview.NodeReport.Reading;
import io.sluice.http.overview.NodeReport.Topic;
import io.sluice.log.OffsetJumps;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/**
 * The reports of all nodes at one time, added up.
 *
 * @param topics has every topic that existed, even if no leader has reported it
 * @param uncounted for topics that have any, the partitions that no leader has reported
 * @param diskFree by node
 * @param missing nodes whose figures are missing or incomplete
 */
record Snapshot(
        long timeMs,
        Map<UUID, Topic> topics,
        Map<UUID, Integer> uncounted,
        Map<String, Group> groups,
        Map<Integer, Long> diskFree,
        SortedSet<Integer> missing) {
    private static final double MS_PER_SECOND = 1_000;

    static Snapshot of(long timeMs, Collection<TopicInfo> existing, Reports.Collected<NodeReport> reports) {
        Snapshot snapshot = new Snapshot(
                timeMs,
                new HashMap<>(),
                new HashMap<>(),
                new HashMap<>(),
                new TreeMap<>(),
                new TreeSet<>(reports.missing()));
        existing.forEach(topic -> snapshot.topics.put(topic.id(), Topic.NOTHING));
        for (NodeReport report : reports.parts()) {
            report.topics().forEach((id, topic) -> snapshot.topics.merge(id, topic, Topic::plus));
            report.groups().forEach(group -> snapshot.groups.put(group.name(), group));
            if (report.diskFree() >= 0) {
                snapshot.diskFree.put(report.node(), report.diskFree());
            }
            if (!report.hasAllGroups()) {
                snapshot.missing.add(report.node());
            }
        }
        existing.forEach(topic -> snapshot.uncounted.put(
                topic.id(),
                topic.partitions().size() - snapshot.topic(topic.id()).counted()));
        snapshot.uncounted.values().removeIf(partitions -> partitions == 0);
        return snapshot;
    }

    Topic topic(UUID id) {
        return topics.getOrDefault(id, Topic.NOTHING);
    }

    /** Records written in a second. Null if the two sums are not of the same partitions, apart from new ones, which began at 0. */
    Double rate(UUID id, Snapshot earlier) {
        return Objects.equals(uncounted.get(id), earlier.uncounted.get(id)) && topics.containsKey(id)
                ? rate(topic(id).written() - earlier.topic(id).written(), earlier)
                : null;
    }

    /** Records of a topic that a group has consumed in a second. Null if that is unknown, or the group was moved back. */
    Double rate(Group group, String topic, Snapshot earlier) {
        Group old = earlier.groups.get(group.name());
        Reading before = old == null ? null : old.topics().get(topic);
        Reading now = group.topics().get(topic);
        return before != null && before.partitions() == now.partitions() && before.counted() == now.counted()
                ? rate(OffsetJumps.without(now.position() - before.position()), earlier)
                : null;
    }

    private Double rate(long gain, Snapshot earlier) {
        return gain < 0 || timeMs <= earlier.timeMs ? null : gain * MS_PER_SECOND / (timeMs - earlier.timeMs);
    }
}
