/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import static io.sluice.cli.command.TopicsCommand.ordered;

import io.sluice.cli.command.Output;
import io.sluice.cli.command.Table;
import io.sluice.cli.connect.ConnectOptions;
import io.sluice.cli.connection.CommandFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclBinding;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sluice mirror finish}. It deletes the mirror last, so it can be run again after any failure. */
@Command(name = "finish", description = "Check the copy, stop the mirror, and give each group its exact offsets.")
final class FinishCommand implements Callable<Integer> {
    private static final String OTHER_OFFSETS =
            "Offsets that are kept elsewhere (Flink, Spark, local state of Kafka Streams) are not valid in the copy.";

    @Mixin
    private ConnectOptions options;

    @Mixin
    private SourceOptions from;

    @Mixin
    private SwitchCheck check;

    @Mixin
    private Output output;

    @Parameters(paramLabel = "NAME")
    private String name;

    @Option(
            names = "--force",
            description = "For a source that is lost: check nothing, and keep the offsets that were translated last.")
    private boolean isForced;

    @Override
    public Integer call() throws Exception {
        if (isForced && check.verifies()) {
            throw CommandFailure.usage("--force does not read the source, so it cannot --verify");
        }
        MirrorConnectors connectors = new MirrorConnectors(options.client(), name);
        MirrorConnectors.State state = connectors.state();
        Mirror mirror = connectors.mirror();
        try (Cluster here = Cluster.here(options.connection())) {
            if (isForced) {
                List<String> active = new Checkpoints(mirror, here).apply(copy -> true);
                List<String> notes = notesOfForce(mirror, active);
                connectors.sourceGroup().map(SourceGroup::reminder).ifPresent(notes::add);
                connectors.delete(here);
                report(List.of(), notes);
                return 0;
            }
            try (Cluster source = from.open(options.connection(), mirror)) {
                finish(mirror, source, here, connectors, state);
            }
        }
        return 0;
    }

    private void finish(
            Mirror mirror, Cluster source, Cluster here, MirrorConnectors connectors, MirrorConnectors.State state) {
        Supplier<Survey> surveys = () -> Survey.take(mirror, source, here, connectors);
        Survey checked = surveys.get();
        refuseIfAny(check.unmet(checked, surveys, source, here, output), state);
        List<GroupMove> moves = GroupMove.plan(checked, source, here);
        List<String> aborted = AbortedRecords.notes(moves, here);

        // MirrorMaker must not write offsets after ours. Translating takes time, so the check is repeated.
        connectors.stop();
        Survey survey = surveys.get();
        List<String> unmet = check.unmetSince(checked, survey);
        if (!unmet.isEmpty()) {
            connectors.resume();
            refuseIfAny(unmet, state);
        }

        moves.forEach(move -> here.commit(move.group(), move.offsets()));
        Map<String, Map<String, String>> settings = new HashMap<>();
        survey.copies()
                .forEach((topic, copy) -> settings.put(
                        copy.name(), new TopicSettings(survey.topics().get(topic), copy).atFinish()));
        here.configure(settings);
        List<AclBinding> acls = survey.acls().atFinish(survey.topics().keySet(), survey.allTopics());
        here.add(acls);
        AccessCopy.show(acls, output);

        List<String> notes = new ArrayList<>();
        moves.forEach(move -> notes.addAll(move.notes()));
        notes.addAll(aborted);
        notes.addAll(check.notes(survey, true));
        List<String> shareGroups = source.shareGroups();
        notes.add("Share groups are not copied" + (shareGroups.isEmpty() ? "." : ": " + Conditions.some(shareGroups)));
        List<String> streamsGroups = source.streamsGroups().stream()
                .filter(survey.groups()::containsKey)
                .toList();
        if (!streamsGroups.isEmpty()) {
            notes.add("Settings such as streams.num.standby.replicas are not copied. Use sluice groups configure for: "
                    + Conditions.some(streamsGroups));
        }
        notes.add(OTHER_OFFSETS);
        Optional<SourceGroup> group = connectors.sourceGroup();
        connectors.delete(here);
        group.ifPresent(left -> notes.addAll(left.end(source)));
        report(moves, notes);
    }

    private void refuseIfAny(List<String> unmet, MirrorConnectors.State state) {
        if (!unmet.isEmpty()) {
            output.printedJson(ordered("name", name, "missing", unmet));
            unmet.forEach(output::say);
            throw CommandFailure.failed("the mirror " + name + " is not ready, so nothing was switched"
                    + (state.isRunning() ? "" : "; it is " + state.word() + ", see sluice mirror status"));
        }
    }

    private static List<String> notesOfForce(Mirror mirror, List<String> activeGroups) {
        List<String> notes = new ArrayList<>();
        notes.add("Records that were not copied yet are missing, and consumers will read some records again.");
        notes.add("If a group was rewound in the source, check its offsets: the mirror cannot follow every rewind.");
        if (!activeGroups.isEmpty()) {
            notes.add("Groups with members here keep their offsets: " + Conditions.some(activeGroups));
        }
        notes.add("Consumers without isolation.level=read_committed can read duplicates that the mirror has aborted.");
        notes.add("The copies keep message.timestamp.type=CreateTime.");
        if (mirror.copiesAcls()) {
            notes.add("The right to write to topics was not copied; add it with sluice security acl add.");
        }
        notes.add(OTHER_OFFSETS);
        return notes;
    }

    private void report(List<GroupMove> moves, List<String> notes) {
        Table table = new Table("GROUP", "PARTITIONS", "CONTINUES");
        List<Map<String, Object>> groups = new ArrayList<>();
        for (GroupMove move : moves) {
            table.row(move.group(), move.offsets().size(), move.isExact() ? "exactly" : "too early");
            groups.add(
                    ordered("name", move.group(), "partitions", move.offsets().size(), "exact", move.isExact()));
        }
        if (!output.printedJson(ordered("name", name, "groups", groups, "notes", notes))) {
            if (!table.isEmpty()) {
                table.lines().forEach(output::say);
            }
            notes.forEach(output::say);
            output.say("finished the mirror " + name + "; start the applications on this cluster");
        }
    }
}
