/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.differential;

import java.util.Comparator;
import java.util.List;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;

/** Sorts the lists of a description, whose order has no meaning. */
final class Descriptions {
    private Descriptions() {}

    static DescribedGroup sorted(DescribedGroup group) {
        if (group.topology() != null && group.topology().subtopologies() != null) {
            for (var part : sort(group.topology().subtopologies())) {
                sort(part.sourceTopics());
                sort(part.repartitionSinkTopics());
                sort(part.repartitionSourceTopics()).forEach(topic -> sort(topic.topicConfigs()));
                sort(part.stateChangelogTopics()).forEach(topic -> sort(topic.topicConfigs()));
            }
        }
        for (var member : sort(group.members())) {
            sort(member.clientTags());
            for (var assignment : List.of(member.assignment(), member.targetAssignment())) {
                sort(assignment.activeTasks()).forEach(ids -> sort(ids.partitions()));
                sort(assignment.standbyTasks()).forEach(ids -> sort(ids.partitions()));
            }
        }
        return group;
    }

    private static <T> List<T> sort(List<T> list) {
        list.sort(Comparator.comparing(Object::toString));
        return list;
    }
}
