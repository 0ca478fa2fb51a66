/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import io.sluice.cli.connection.CommandFailure;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * What a mirror copies, and from where. It is stored in the settings of its two connectors.
 *
 * @param sourceId the source's cluster id, because an address can come to mean another cluster
 * @param copiesAcls and quotas
 * @param protocol the source's {@code security.protocol}
 */
record Mirror(
        String name,
        Kind kind,
        String from,
        String sourceId,
        Selection topics,
        Selection groups,
        boolean copiesAcls,
        String protocol) {
    /** Every run of a console consumer leaves a group behind. */
    static final Selection IGNORED_GROUPS = Selection.parse("console-consumer-.*,__.*");

    /** MirrorMaker refuses to copy these. */
    private static final Pattern INTERNAL = Pattern.compile("__.*|\\..*|mm2.*\\.internal|.*\\.checkpoints\\.internal");

    /** How the copies are named, and who will use them. */
    enum Kind {
        MIGRATE,
        KEEP_NAMES,
        PREFIX;

        String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        static Kind of(String word) {
            return valueOf(word.toUpperCase(Locale.ROOT).replace('-', '_'));
        }
    }

    /** A dot would end the prefix. */
    static void checkName(String name) {
        if (!name.matches("[a-zA-Z0-9][\\w-]{0,63}")) {
            throw CommandFailure.usage("\"" + name + "\" cannot name a mirror: use up to 64 letters, digits, - and _,"
                    + " and begin with a letter or digit");
        }
    }

    /** The topics that it copies, out of all topics of the source. The worker's {@code OriginalTopics} has the same rule for copies. */
    SortedSet<String> select(Set<String> all) {
        return all.stream()
                .filter(topics.matcher())
                .filter(topic -> !isInternal(topic))
                .filter(topic -> kind != Kind.PREFIX || !isCopy(topic, all))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The topics of the source that both mirrors write into the same copy. */
    List<String> sharedCopies(Mirror other, Set<String> all) {
        return select(all).stream()
                .filter(other.select(all)::contains)
                .filter(topic ->
                        sourceId.equals(other.sourceId) && copyOf(topic).equals(other.copyOf(topic)))
                .toList();
    }

    static boolean isInternal(String topic) {
        return INTERNAL.matcher(topic).matches();
    }

    private static boolean isCopy(String topic, Set<String> all) {
        int dot = topic.indexOf('.');
        return dot >= 0 && all.contains(checkpointsTopic(topic.substring(0, dot)));
    }

    String copyOf(String topic) {
        return kind == Kind.PREFIX ? name + "." + topic : topic;
    }

    TopicPartition copyOf(TopicPartition partition) {
        return new TopicPartition(copyOf(partition.topic()), partition.partition());
    }

    String checkpointsTopic() {
        return checkpointsTopic(name);
    }

    private static String checkpointsTopic(String mirror) {
        return mirror + ".checkpoints.internal";
    }

    String offsetSyncsTopic() {
        return "mm2-offset-syncs." + name + ".internal";
    }
}
