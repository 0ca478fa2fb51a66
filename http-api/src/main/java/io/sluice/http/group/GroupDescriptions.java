/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.group;

import io.sluice.actors.group.GroupRequest.Describe;
import io.sluice.actors.group.GroupRequest.FetchOffsets;
import io.sluice.actors.group.GroupRequest.PartitionKey;
import io.sluice.actors.group.GroupResponse.CommittedOffset;
import io.sluice.actors.group.GroupResponse.Described;
import io.sluice.actors.group.GroupResponse.DescribedMember;
import io.sluice.actors.group.GroupType;
import io.sluice.http.route.Caller;
import io.sluice.node.lag.Backlog;
import io.sluice.node.lag.Backlogs;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A group as a response shows it. Lag is counted in records (up to the high watermark) and in seconds: for how long the first record that is not consumed has
 * been there, by the time of its batch. A partition that nobody can be asked about has no lag in the answer, rather than a wrong one.
 */
final class GroupDescriptions {
    private static final double MS_PER_SECOND = 1_000;

    private final GroupCoordination groups;
    private final Supplier<Backlogs> backlogs;
    private final QueueBacklogs queues;
    private final InstantSource clock;

    GroupDescriptions(
            GroupCoordination groups, Supplier<Backlogs> backlogs, QueueBacklogs queues, InstantSource clock) {
        this.groups = groups;
        this.backlogs = backlogs;
        this.queues = queues;
        this.clock = clock;
    }

    /** @param wanted the topics whose offsets and assignments are shown, if the caller may describe them */
    CompletionStage<Map<String, Object>> describe(Caller caller, String group, Predicate<String> wanted) {
        Predicate<String> allowed = topic -> caller.may(Operation.DESCRIBE, Resource.topic(topic));
        Predicate<String> topics = wanted.and(allowed);
        return groups.ask(new Describe(group))
                .thenCompose(described -> progress(described, topics)
                        .thenApply(partitions -> description(caller, described, topics, partitions))
                        .thenCompose(description -> described.type() == GroupType.STREAMS
                                ? groups.describeStreams(group)
                                        .thenApply(streams ->
                                                new StreamsDetails(streams, allowed, wanted).addTo(description))
                                : CompletableFuture.completedFuture(description)));
    }

    /** Whether a description names any topic. */
    static boolean hasTopics(Map<String, Object> description) {
        return !entries(description, "offsets").isEmpty()
                || !entries(description, "backlog").isEmpty()
                || entries(description, "topology").stream().anyMatch(StreamsDetails::hasInputs)
                || entries(description, "members").stream()
                        .anyMatch(member -> !Map.of().equals(member.get("assigned")));
    }

    /** How many partitions were asked about for a description. A subtopology counts as one. */
    static int partitions(Map<String, Object> description) {
        return entries(description, "offsets").size()
                + entries(description, "backlog").size()
                + entries(description, "topology").size();
    }

    @SuppressWarnings("unchecked")
    static List<Map<String, Object>> entries(Map<String, Object> description, String name) {
        return (List<Map<String, Object>>) description.getOrDefault(name, List.of());
    }

    private CompletionStage<List<Map<String, Object>>> progress(Described group, Predicate<String> topics) {
        return group.type() == GroupType.SHARE
                ? queues.of(group.groupId(), topics)
                : groups.ask(new FetchOffsets(group.groupId(), null))
                        .thenCompose(fetched -> offsets(group, topics, fetched.offsets()));
    }

    private Map<String, Object> description(
            Caller caller, Described group, Predicate<String> topics, List<Map<String, Object>> partitions) {
        Map<String, Object> description = new LinkedHashMap<>();
        description.put("group", group.groupId());
        description.put("type", group.type().label());
        description.put("state", group.state());
        description.put("protocolType", group.protocolType());
        description.put("assignor", group.protocolName());
        description.put(
                "members",
                group.members().stream().map(member -> member(topics, member)).toList());
        if (group.type() == GroupType.SHARE) {
            description.put("offsets", List.of());
            description.put("backlog", partitions);
        } else {
            description.put(
                    "offsets",
                    partitions.stream()
                            .filter(entry -> entry.containsKey("offset"))
                            .toList());
        }
        description.put(
                "lag",
                partitions.stream()
                        .mapToLong(offset -> offset.get("lag") instanceof Long lag ? lag : 0)
                        .sum());
        description.put(
                "lagSeconds",
                partitions.stream()
                        .mapToDouble(offset -> offset.get("lagSeconds") instanceof Double seconds ? seconds : 0)
                        .max()
                        .orElse(0));
        if (caller.may(Operation.DESCRIBE_CONFIGS, Resource.group(group.groupId()))) {
            description.put("configs", groups.configs(group.groupId()));
        }
        caller.addOperations(Resource.group(group.groupId()), description);
        return description;
    }

    private static Map<String, Object> member(Predicate<String> topics, DescribedMember member) {
        Map<String, Object> entry = new LinkedHashMap<>();
        entry.put("id", member.memberId());
        entry.put("instanceId", member.instanceId());
        entry.put("clientId", member.clientId());
        entry.put("host", member.clientHost());
        Map<String, List<Integer>> assigned =
                new TreeMap<>(Assignment.parse(member.assignment().array()));
        assigned.keySet().removeIf(topics.negate());
        entry.put("assigned", assigned);
        return entry;
    }

    private CompletionStage<List<Map<String, Object>>> offsets(
            Described group, Predicate<String> topics, Map<PartitionKey, CommittedOffset> committed) {
        List<PartitionKey> keys = Stream.concat(
                        committed.keySet().stream(), Assignment.uncommitted(group, committed.keySet()).stream())
                .filter(key -> topics.test(key.topic()))
                .sorted(Comparator.comparing(PartitionKey::topic).thenComparing(PartitionKey::partition))
                .toList();
        List<CompletableFuture<Map<String, Object>>> entries = new ArrayList<>();
        keys.forEach(key -> entries.add(entry(key, committed.get(key)).toCompletableFuture()));
        return CompletableFuture.allOf(entries.toArray(CompletableFuture[]::new))
                .thenApply(all -> entries.stream().map(CompletableFuture::join).toList());
    }

    /** @param committed null for a partition that only counts towards the lag */
    private CompletionStage<Map<String, Object>> entry(PartitionKey key, CommittedOffset committed) {
        Map<String, Object> entry = new LinkedHashMap<>();
        entry.put("topic", key.topic());
        entry.put("partition", key.partition());
        long offset = committed == null ? 0 : committed.offset();
        if (committed != null) {
            entry.put("offset", committed.offset());
            entry.put("committed", committed.commitTimeMs());
            entry.put("metadata", committed.metadata());
        }
        return backlogs.get().from(key.topic(), key.partition(), offset).thenApply(backlog -> {
            boolean known = backlog != null;
            entry.put("end", known ? backlog.highWatermark() : null);
            entry.put("lag", known ? backlog.records(offset) : null);
            entry.put("lagSeconds", known ? seconds(backlog) : null);
            return entry;
        });
    }

    private Double seconds(Backlog backlog) {
        return backlog.sinceMs() == Backlog.NOTHING
                ? 0.0
                : Math.max(0, clock.millis() - backlog.sinceMs()) / MS_PER_SECOND;
    }
}
