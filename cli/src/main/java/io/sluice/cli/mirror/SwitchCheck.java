/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import static io.sluice.cli.command.TopicsCommand.plural;

import io.sluice.cli.command.Output;
import io.sluice.cli.connection.CommandFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import picocli.CommandLine.Option;

/** The check that {@code status} and {@code finish} share: whether applications can switch to the copy. */
final class SwitchCheck {
    @Option(names = "--verify", description = "Also compare the records. This reads all of them, in both clusters.")
    private boolean verifies;

    @Option(
            names = "--quiet-for",
            paramLabel = "SECONDS",
            defaultValue = "10",
            description = "How long the source must not grow (default: ${DEFAULT-VALUE}).")
    private int quietSeconds;

    @Option(
            names = "--ignore-users",
            paramLabel = "USER",
            split = ",",
            description = "Users in ACLs who need no stored password here: names or regular expressions.")
    private List<String> ignoredUsers;

    @Option(
            names = "--trust-names",
            description = "Do not compare topics that were copied without their ids: none was created again.")
    private boolean trustsNames;

    @Option(
            names = "--trust-settings",
            description = "Accept copies that cannot be checked, because settings such as transforms may alter them.")
    private boolean trustsSettings;

    /** The topics that the check cannot vouch for. */
    Set<String> unchecked(Survey survey) {
        return verifies ? Set.of() : new Integrity(survey).altered();
    }

    boolean verifies() {
        return verifies;
    }

    /**
     * What users should know, although it prevents no switch.
     *
     * @param isChecked whether the command calls {@link #unmet}
     */
    List<String> notes(Survey survey, boolean isChecked) {
        var integrity = new Integrity(survey);
        List<String> notes = new ArrayList<>();
        integrity.missed().ifPresent(notes::add);
        Set<String> unidentified = integrity.unidentified();
        if (!unidentified.isEmpty() && !verifies && (trustsNames || !isChecked)) {
            notes.add("Copied without topic ids: " + Conditions.some(unidentified)
                    + ". Only --verify can tell whether they were created again.");
        }
        Set<String> unchecked = unchecked(survey);
        if (!unchecked.isEmpty() && (trustsSettings || !isChecked)) {
            notes.add("Not checked for lost records, because the mirror's settings may alter them: "
                    + Conditions.some(unchecked) + ".");
        }
        return notes;
    }

    /** What is still missing. It waits and verifies only if nothing else is. */
    List<String> unmet(Survey survey, Supplier<Survey> again, Cluster source, Cluster here, Output output) {
        if (quietSeconds < 0) {
            throw CommandFailure.usage("--quiet-for: must be at least 0");
        }
        List<String> unmet = new ArrayList<>(Conditions.unmet(survey, ignored()));
        Set<String> unchecked = unchecked(survey);
        if (!unchecked.isEmpty() && !trustsSettings) {
            unmet.add("topics that transforms, auto.offset.reset or isolation.level may have altered: "
                    + Conditions.some(unchecked)
                    + "; compare them with --verify, or check them yourself and add --trust-settings");
        }
        if (!unmet.isEmpty()) {
            return unmet;
        }
        long quietUntil = System.nanoTime() + Duration.ofSeconds(quietSeconds).toNanos();
        List<String> differences = differences(survey, source, here, output);
        while (System.nanoTime() - quietUntil < 0) {
            LockSupport.parkNanos(quietUntil - System.nanoTime());
        }
        unmet = unmetSince(survey, again.get());
        return unmet.isEmpty() ? differences : unmet;
    }

    /** The same without waiting, after a check that has passed. */
    List<String> unmetSince(Survey before, Survey now) {
        return Stream.concat(Conditions.changes(before, now).stream(), Conditions.unmet(now, ignored()).stream())
                .toList();
    }

    private Predicate<String> ignored() {
        return ignoredUsers == null
                ? user -> false
                : Selection.of("--ignore-users", ignoredUsers).matcher();
    }

    private List<String> differences(Survey survey, Cluster source, Cluster here, Output output) {
        var integrity = new Integrity(survey);
        Set<String> unidentified = trustsNames ? Set.of() : integrity.unidentified();
        if (!verifies && !unidentified.isEmpty()) {
            output.say("comparing topics that were copied without their ids: " + Conditions.some(unidentified)
                    + "; if none was ever created again, --trust-names saves the time");
        }
        List<String> differences = new ArrayList<>();
        for (Topic topic : survey.topics().values()) {
            if (!verifies && !unidentified.contains(topic.name())) {
                continue;
            }
            Map<TopicPartition, Log> originals = source.logs(topic.topicPartitions());
            Map<TopicPartition, Log> copies =
                    here.logs(survey.copies().get(topic.name()).topicPartitions());
            long compared = 0;
            int before = differences.size();
            for (TopicPartition partition : topic.topicPartitions()) {
                var verification = new Verification(new RecordSearch(
                        originals.get(partition), copies.get(survey.mirror().copyOf(partition))));
                Verification.Result result =
                        topic.compacts() ? verification.keys(topic.expires()) : verification.records();
                result.difference().ifPresent(how -> differences.add(partition + " differs from its copy: " + how));
                compared += result.compared();
            }
            if (differences.size() == before) {
                output.say("verified " + topic.name() + ": " + plural(compared, topic.compacts() ? "key" : "record"));
            } else if (unidentified.contains(topic.name())) {
                differences.add(
                        topic.name() + " may have been created again; " + integrity.remedy(List.of(topic.name())));
            }
        }
        return differences;
    }
}
