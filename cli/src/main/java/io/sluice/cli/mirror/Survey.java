/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import static io.sluice.cli.command.TopicsCommand.plural;

import io.sluice.cli.connection.CommandFailure;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBinding;

/**
 * Both clusters at one moment, as far as a mirror concerns them.
 *
 * @param allTopics of the source, also those that the mirror leaves out
 * @param copies by the name of the source's topic
 * @param positions of the selected topics, also of partitions that they no longer have
 * @param cut what the {@link SpotCheck} has found
 * @param groups the groups of the source that have offsets in the mirror's topics
 * @param activeHere the groups that have members in this cluster
 */
record Survey(
        Mirror mirror,
        Set<String> allTopics,
        SortedMap<String, Topic> topics,
        Map<String, Topic> copies,
        Map<TopicPartition, Progress> progress,
        Map<TopicPartition, StoredPosition> positions,
        Set<TopicPartition> cut,
        SortedMap<String, Group> groups,
        Set<String> activeHere,
        Acls acls,
        Set<String> users) {
    /**
     * How far a partition is copied.
     *
     * @param stableEnd where its oldest open transaction begins
     * @param lastCopied the source's offset, or -1
     * @param waitingSince the timestamp of the first committed record that is not copied
     * @param copyEnd 0 if there is no copy
     */
    record Progress(long start, long end, long stableEnd, long lastCopied, OptionalLong waitingSince, long copyEnd) {}

    /** A group of the source, with its offsets in the mirror's topics. */
    record Group(boolean hasMembers, Map<TopicPartition, OffsetAndMetadata> offsets) {}

    static Survey take(Mirror mirror, Cluster source, Cluster here, MirrorConnectors connectors) {
        // The positions come first, so that no topic, partition or record in them is newer than what follows.
        Map<TopicPartition, StoredPosition> positions = connectors.positions();
        Set<String> all = source.topicNames();
        SortedMap<String, Topic> topics = source.topics(mirror.select(all));
        Map<String, Topic> copies = here.copies(mirror, topics.keySet());
        positions.keySet().removeIf(partition -> !topics.containsKey(partition.topic()));
        Acls acls = acls(mirror, source, here);
        var survey = new Survey(
                mirror,
                all,
                topics,
                copies,
                progress(mirror, source, here, positions, topics.values(), copies.values()),
                positions,
                Set.of(),
                groups(mirror, source, Set.copyOf(Topic.partitionsOf(topics.values()))),
                here.activeGroups(),
                acls,
                acls.source().isEmpty() ? Set.of() : here.users());
        return survey.with(new SpotCheck(survey, source, here).cut());
    }

    private Survey with(Set<TopicPartition> found) {
        return new Survey(
                mirror, allTopics, topics, copies, progress, positions, found, groups, activeHere, acls, users);
    }

    static Acls acls(Mirror mirror, Cluster source, Cluster here) {
        Collection<AclBinding> acls = mirror.copiesAcls() ? source.acls().orElse(List.of()) : List.of();
        if (acls.isEmpty()) {
            return Acls.NONE;
        }
        return new Acls(
                acls,
                Set.copyOf(here.acls()
                        .orElseThrow(() -> CommandFailure.failed("the source has " + plural(acls.size(), "ACL")
                                + ", but this cluster checks none, so everybody could read the copy; secure it"
                                + " (sluice security init), or create the mirror with --no-acls"))));
    }

    /** The age of the oldest record that is not copied; zero if there is none. */
    Duration age(Topic topic, long nowMillis) {
        return Duration.ofMillis(topic.topicPartitions().stream()
                .flatMapToLong(partition -> progress.get(partition).waitingSince().stream())
                .map(timestamp -> Math.max(1, nowMillis - timestamp))
                .max()
                .orElse(0));
    }

    private static Map<TopicPartition, Progress> progress(
            Mirror mirror,
            Cluster source,
            Cluster here,
            Map<TopicPartition, StoredPosition> positions,
            Collection<Topic> topics,
            Collection<Topic> copies) {
        Map<TopicPartition, Long> lastCopied = new HashMap<>();
        positions.forEach((partition, position) -> lastCopied.put(partition, position.lastCopied()));
        List<TopicPartition> partitions = Topic.partitionsOf(topics);
        // In this order, growth cannot look like an open transaction.
        Map<TopicPartition, Long> ends = source.ends(partitions);
        Map<TopicPartition, Long> stable = source.stableEnds(partitions);
        Map<TopicPartition, Long> copyEnds = here.ends(Topic.partitionsOf(copies));
        Map<TopicPartition, Long> starts = source.starts(partitions);
        Map<TopicPartition, Long> next = new HashMap<>(starts);
        next.replaceAll((partition, start) -> Math.max(start, lastCopied.getOrDefault(partition, -1L) + 1));
        Map<TopicPartition, Long> waiting = source.firstTimestamps(next, stable);
        Map<TopicPartition, Progress> progress = new HashMap<>();
        for (TopicPartition partition : partitions) {
            progress.put(
                    partition,
                    new Progress(
                            starts.get(partition),
                            ends.get(partition),
                            stable.get(partition),
                            lastCopied.getOrDefault(partition, -1L),
                            waiting.containsKey(partition)
                                    ? OptionalLong.of(waiting.get(partition))
                                    : OptionalLong.empty(),
                            copyEnds.getOrDefault(mirror.copyOf(partition), 0L)));
        }
        return progress;
    }

    private static SortedMap<String, Group> groups(Mirror mirror, Cluster source, Set<TopicPartition> partitions) {
        List<String> names = source.consumerGroups().stream()
                .filter(mirror.groups().matcher())
                .filter(Mirror.IGNORED_GROUPS.matcher().negate())
                .toList();
        Set<String> active = source.activeGroups();
        SortedMap<String, Group> groups = new TreeMap<>();
        source.offsets(names).forEach((name, offsets) -> {
            offsets.keySet().retainAll(partitions);
            if (!offsets.isEmpty()) {
                groups.put(name, new Group(active.contains(name), offsets));
            }
        });
        return groups;
    }
}
