/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import static io.sluice.cli.command.TopicsCommand.plural;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** Says what must still happen before applications can switch to the copy, in one line for each cause. */
final class Conditions {
    static final String CREATE_AGAIN = "run sluice mirror create again";
    private static final int NAMES_MAX = 10;

    private Conditions() {}

    /** @param isIgnored users who log in without a stored password, or are no longer needed */
    static List<String> unmet(Survey survey, Predicate<String> isIgnored) {
        var integrity = new Integrity(survey);
        List<String> lines = new ArrayList<>(integrity.faults());
        Set<String> damaged = integrity.damaged();
        survey.topics().values().stream()
                .filter(topic -> !damaged.contains(topic.name()))
                .forEach(topic -> topic(survey, topic).ifPresent(lines::add));
        add(
                lines,
                "users without a password here",
                survey.acls().missingUsers(survey.users()).stream().filter(isIgnored.negate()),
                "add them with sluice security user set, or name them in --ignore-users");
        add(
                lines,
                "open transactions in the source",
                partitions(survey, damaged, progress -> progress.stableEnd() < progress.end()),
                "stop their producers, and wait until the transactions end");
        add(
                lines,
                "records that are not copied yet",
                partitions(survey, damaged, progress -> progress.waitingSince().isPresent()),
                "stop the producers, and wait");
        Set<String> groups = survey.groups().keySet();
        add(
                lines,
                "groups with members in the source",
                groups.stream().filter(group -> survey.groups().get(group).hasMembers()),
                "stop their consumers");
        add(
                lines,
                "groups with members in this cluster",
                groups.stream().filter(survey.activeHere()::contains),
                "stop their consumers");
        return lines;
    }

    /** What the source's clients have done between two surveys. */
    static List<String> changes(Survey before, Survey after) {
        List<String> lines = new ArrayList<>();
        add(
                lines,
                "partitions that still grow in the source",
                after.progress().keySet().stream()
                        .filter(partition -> !before.progress().containsKey(partition)
                                || before.progress().get(partition).end()
                                        != after.progress().get(partition).end())
                        .map(TopicPartition::toString),
                "stop their producers");
        // Consumers that assign their partitions themselves are no members.
        add(
                lines,
                "groups that still commit in the source",
                after.groups().keySet().stream()
                        .filter(group -> !after.groups()
                                .get(group)
                                .equals(before.groups().get(group))),
                "stop their consumers");
        return lines;
    }

    /** {@code a, b and 7 more}. */
    static String some(Collection<String> names) {
        String shown = names.stream().sorted().limit(NAMES_MAX).collect(Collectors.joining(", "));
        return names.size() > NAMES_MAX ? shown + " and " + (names.size() - NAMES_MAX) + " more" : shown;
    }

    private static Optional<String> topic(Survey survey, Topic topic) {
        Topic copy = survey.copies().get(topic.name());
        String name = survey.mirror().copyOf(topic.name());
        if (copy == null) {
            return Optional.of(name + " does not exist here; " + CREATE_AGAIN);
        }
        if (copy.partitions() != topic.partitions()) {
            return Optional.of(name + " has " + plural(copy.partitions(), "partition") + " here and "
                    + topic.partitions() + " in the source; "
                    + (copy.partitions() < topic.partitions() ? CREATE_AGAIN : "add partitions there"));
        }
        Map<String, String> missing = new TopicSettings(topic, copy).missing();
        if (missing.isEmpty() || survey.mirror().kind() != Mirror.Kind.MIGRATE) {
            return Optional.empty();
        }
        return Optional.of(name + " lacks the source's "
                + some(missing.entrySet().stream().map(Object::toString).toList()) + "; " + CREATE_AGAIN);
    }

    private static Stream<String> partitions(Survey survey, Set<String> damaged, Predicate<Survey.Progress> condition) {
        return survey.progress().entrySet().stream()
                .filter(partition -> !damaged.contains(partition.getKey().topic()))
                .filter(partition -> condition.test(partition.getValue()))
                .map(partition -> partition.getKey().toString());
    }

    private static void add(List<String> lines, String what, Stream<String> names, String remedy) {
        List<String> all = names.toList();
        if (!all.isEmpty()) {
            lines.add(what + ": " + some(all) + "; " + remedy);
        }
    }
}
