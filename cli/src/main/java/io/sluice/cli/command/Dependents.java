/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import io.sluice.actors.group.GroupSettings;
import io.sluice.cli.connection.Connection;
import io.sluice.security.engine.EngineResources;
import io.sluice.security.identity.UserText;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthorizationException;

/** Finds what would miss the records of a topic or the offsets of a group, before a command deletes them. */
final class Dependents {
    /** The group of a live query outlasts it for a while, and a live query stores nothing. */
    private static final String LIVE_QUERIES = EngineResources.QUERY_PREFIX + "live-";

    private Dependents() {}

    /** For each topic that has any, a clause that names its queries and sinks, and the groups with unread records. */
    static Map<String, String> of(Connection connection, Admin admin, List<String> topics) throws Exception {
        Map<String, SortedSet<String>> names = new TreeMap<>();
        try {
            for (GroupListing listing : connection.await(admin.listGroups().all())) {
                String group = listing.groupId();
                if (group.startsWith(LIVE_QUERIES)) {
                    continue;
                }
                boolean share = listing.type().equals(Optional.of(GroupType.SHARE));
                new AnyGroup(connection, admin, group, share).progress().forEach((partition, progress) -> {
                    if (topics.contains(partition.topic())
                            && (GroupSettings.isOfEngine(group)
                                    || progress.lag().orElse(1L) > 0)) {
                        names.computeIfAbsent(partition.topic(), any -> new TreeSet<>())
                                .add(name(group, share));
                    }
                });
            }
        } catch (ApiException unknown) {
            topics.forEach(topic ->
                    names.computeIfAbsent(topic, any -> new TreeSet<>()).add("groups that could not be checked"));
        }
        Map<String, String> clauses = new TreeMap<>();
        names.forEach((topic, readers) ->
                clauses.put(topic, ", which is read by " + ClusterStatus.some(List.copyOf(readers))));
        return clauses;
    }

    /** Names a queue with unfinished jobs, or the group of a sink or a mirror. Empty for any other group. */
    static Optional<String> ofGroup(Connection connection, Admin admin, String id) throws Exception {
        try {
            AnyGroup group = AnyGroup.find(connection, admin, id);
            Collection<AnyGroup.Progress> partitions = group.progress().values();
            Optional<String> loss = group.share() ? unfinished(partitions) : purpose(id);
            if (partitions.isEmpty() && group.share()) {
                return Optional.of(name(id, true) + ", which keeps the jobs since its creation for its first worker");
            }
            return partitions.isEmpty()
                    ? Optional.empty()
                    : loss.map(clause -> name(id, group.share()) + ", " + clause);
        } catch (AuthorizationException refused) {
            // Whoever may not describe a group may not delete it either.
            return Optional.empty();
        } catch (ApiException unknown) {
            return Optional.of(name(id, false) + ", which could not be checked");
        }
    }

    private static Optional<String> unfinished(Collection<AnyGroup.Progress> partitions) {
        if (partitions.stream().anyMatch(progress -> progress.lag().isEmpty())) {
            return Optional.of("whose jobs could not be counted");
        }
        long jobs = partitions.stream()
                .mapToLong(progress -> progress.lag().orElseThrow())
                .sum();
        return jobs > 0 ? Optional.of("which has " + TopicsCommand.plural(jobs, "unfinished job")) : Optional.empty();
    }

    private static Optional<String> purpose(String group) {
        if (group.startsWith(EngineResources.SINK_PREFIX)) {
            String sink = group.substring(EngineResources.SINK_PREFIX.length());
            return Optional.of("which has the position of the sink " + UserText.quoted(sink));
        }
        return group.startsWith(GroupSettings.MIRROR_GROUPS)
                ? Optional.of("which keeps the records that a mirror has not copied yet")
                : Optional.empty();
    }

    private static String name(String group, boolean share) {
        if (group.startsWith(EngineResources.QUERY_PREFIX)) {
            return "the query whose id ends in _"
                    + group.substring(EngineResources.QUERY_PREFIX.length()).replaceFirst("_query$", "");
        }
        return (share ? "the queue " : "the group ") + UserText.quoted(group);
    }
}
