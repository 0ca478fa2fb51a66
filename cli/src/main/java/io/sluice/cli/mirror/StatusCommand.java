/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import static io.sluice.cli.command.TopicsCommand.ordered;

import io.sluice.cli.command.Output;
import io.sluice.cli.command.Table;
import io.sluice.cli.connect.ConnectOptions;
import io.sluice.cli.connection.CommandFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code sluice mirror status}. */
@Command(
        name = "status",
        description =
                "Show how far a mirror has come. Exit code 0 if a migration is safe to switch, or another mirror runs.")
final class StatusCommand implements Callable<Integer> {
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

    @Override
    public Integer call() throws Exception {
        MirrorConnectors connectors = new MirrorConnectors(options.client(), name);
        MirrorConnectors.State state = connectors.state();
        Mirror mirror = connectors.mirror();
        output.say(name + " from " + mirror.from() + ": " + state.word()
                + (state.error() == null ? "" : ": " + state.error()));
        try (Cluster source = from.open(options.connection(), mirror);
                Cluster here = Cluster.here(options.connection())) {
            Supplier<Survey> surveys = () -> Survey.take(mirror, source, here, connectors);
            Survey survey = surveys.get();
            Map<String, Object> json = ordered("name", name, "state", state.word(), "error", state.error());
            showAges(survey, json);
            boolean isChecked = mirror.kind() == Mirror.Kind.MIGRATE || check.verifies();
            List<String> notes = check.notes(survey, isChecked);
            notes.forEach(output::say);
            json.put("notes", notes);
            if (!isChecked) {
                List<String> faults = new Integrity(survey).faults();
                json.put("missing", faults);
                output.printedJson(json);
                faults.forEach(output::say);
                return state.isRunning() && faults.isEmpty() ? 0 : CommandFailure.FAILED;
            }
            List<String> unmet = check.unmet(survey, surveys, source, here, output);
            boolean isSafe = unmet.isEmpty() && check.unchecked(survey).isEmpty();
            json.putAll(ordered("safe", isSafe, "missing", unmet));
            output.printedJson(json);
            String ready = isSafe ? "safe to switch" : "ready, but not all records were checked";
            output.say(unmet.isEmpty() ? ready : "not ready:");
            unmet.forEach(line -> output.say("  " + line));
            return unmet.isEmpty() ? 0 : CommandFailure.FAILED;
        }
    }

    private void showAges(Survey survey, Map<String, Object> json) {
        long now = System.currentTimeMillis();
        Table table = new Table("TOPIC", "PARTITIONS", "OLDEST RECORD NOT COPIED");
        List<Map<String, Object>> topics = new ArrayList<>();
        long oldest = 0;
        for (Topic topic : survey.topics().values()) {
            Duration age = survey.age(topic, now);
            String copy = survey.mirror().copyOf(topic.name());
            table.row(copy, topic.partitions(), age.isZero() ? "none" : words(age));
            topics.add(ordered("name", copy, "partitions", topic.partitions(), "ageMs", age.toMillis()));
            oldest = Math.max(oldest, age.toMillis());
        }
        table.lines().forEach(output::say);
        json.putAll(ordered("ageMs", oldest, "topics", topics));
    }

    static String words(Duration age) {
        if (age.toMinutes() < 2) {
            return String.format(Locale.ROOT, "%.1f s", age.toMillis() / 1000.0);
        }
        if (age.toHours() < 2) {
            return age.toMinutes() + " min";
        }
        return age.toDays() < 2 ? age.toHours() + " h" : age.toDays() + " days";
    }
}
