/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.group;

import io.sluice.actors.group.GroupResponse.StreamsGroupDescribed;
import io.sluice.actors.group.GroupResponse.StreamsMemberDescribed;
import io.sluice.actors.group.streams.Endpoint;
import io.sluice.actors.group.streams.Status;
import io.sluice.actors.group.streams.Topology.InternalTopic;
import io.sluice.actors.group.streams.Topology.Subtopology;
import io.sluice.log.ErrorCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * What the description of a streams group has beyond that of a consumer group.
 *
 * @param allowed the topics that the caller may describe
 * @param wanted the topics that the caller has asked about
 */
record StreamsDetails(StreamsGroupDescribed group, Predicate<String> allowed, Predicate<String> wanted) {
    Map<String, Object> addTo(Map<String, Object> description) {
        if (group.error() != ErrorCode.NONE) {
            // Offsets and lag are still of use.
            String sentence = GroupCoordination.sentence((String) description.get("group"), group.error());
            description.put("topologyProblem", Objects.requireNonNullElse(group.message(), sentence));
            return description;
        }
        // The group may have changed since the first answer, and its state must fit its statuses.
        description.put("state", group.state());
        description.put("members", members(GroupDescriptions.entries(description, "members")));
        boolean seesAllTopics = group.topology().topics().stream().allMatch(allowed);
        description.put(
                "statuses",
                group.statuses().stream()
                        .map(status -> status(status, seesAllTopics))
                        .toList());
        description.put(
                "topology",
                group.topology().subtopologies().stream().map(this::subtopology).toList());
        return description;
    }

    static boolean hasInputs(Map<String, Object> subtopology) {
        return !List.of().equals(subtopology.get("sources"))
                || !List.of().equals(subtopology.get("repartitionSources"));
    }

    private List<Map<String, Object>> members(List<Map<String, Object>> entries) {
        Map<Object, Map<String, Object>> byId = new HashMap<>();
        entries.forEach(entry -> byId.put(entry.get("id"), entry));
        List<Map<String, Object>> members = new ArrayList<>();
        for (StreamsMemberDescribed member : group.members()) {
            Map<String, Object> entry = byId.get(member.memberId());
            if (entry != null) {
                Endpoint endpoint = member.profile().endpoint();
                entry.put("processId", member.profile().processId());
                entry.put("endpoint", endpoint == null ? null : endpoint.host() + ":" + endpoint.port());
                entry.put("activeTasks", member.assignment().active());
                entry.put("standbyTasks", member.assignment().standby());
                members.add(entry);
            }
        }
        return members;
    }

    /** A detail can name any topic of the topology. */
    private static Map<String, Object> status(Status status, boolean seesAllTopics) {
        Map<String, Object> entry = new LinkedHashMap<>();
        entry.put("code", status.code().name());
        entry.put(
                "detail",
                seesAllTopics ? status.detail() : "The details need the right DESCRIBE on all topics of the group.");
        return entry;
    }

    private Map<String, Object> subtopology(Subtopology subtopology) {
        Map<String, Object> entry = new LinkedHashMap<>();
        entry.put("id", subtopology.id());
        entry.put("sources", shown(subtopology.sources()));
        entry.put("repartitionSources", shown(names(subtopology.repartitionSources())));
        entry.put("repartitionSinks", shown(subtopology.repartitionSinks()));
        entry.put("changelogs", shown(names(subtopology.changelogs())));
        return entry;
    }

    private List<String> shown(List<String> topics) {
        return topics.stream().filter(wanted.and(allowed)).toList();
    }

    private static List<String> names(List<InternalTopic> topics) {
        return topics.stream().map(InternalTopic::name).toList();
    }
}
