/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.schemas;

import static io.sluice.cli.command.TopicsCommand.ordered;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.cli.command.Output;
import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.RemoteRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sluice schemas configure}. Its options are enums, so that a typing error is refused before the first change. */
@Command(name = "configure", description = "Show or change the compatibility level and the mode.")
final class ConfigureCommand implements Callable<Integer> {
    enum Level {
        BACKWARD,
        BACKWARD_TRANSITIVE,
        FORWARD,
        FORWARD_TRANSITIVE,
        FULL,
        FULL_TRANSITIVE,
        NONE
    }

    enum Policy {
        STRICT,
        LENIENT
    }

    enum Mode {
        READWRITE,
        READONLY,
        IMPORT
    }

    enum Setting {
        COMPATIBILITY,
        MODE
    }

    @Mixin
    private RegistryOptions options;

    @Mixin
    private Output output;

    @Parameters(arity = "0..1", paramLabel = "SUBJECT")
    private String subject;

    @Option(names = "--global", description = "Instead of a subject: for all that have no setting of their own.")
    private boolean global;

    @Option(names = "--compatibility", paramLabel = "LEVEL", description = "${COMPLETION-CANDIDATES}.")
    private Level level;

    @Option(
            names = "--policy",
            paramLabel = "POLICY",
            description = "For JSON Schema: STRICT, or LENIENT, which allows new optional properties in open objects.")
    private Policy policy;

    @Option(
            names = "--normalize",
            arity = "1",
            paramLabel = "true|false",
            description = "Always use the normal form of a schema.")
    private Boolean normalizes;

    @Option(names = "--mode", paramLabel = "MODE", description = "${COMPLETION-CANDIDATES}.")
    private Mode mode;

    @Option(names = "--force", description = "Allow the mode IMPORT although there are schemas.")
    private boolean force;

    @Option(
            names = "--default",
            paramLabel = "KEY",
            split = ",",
            description = "Reset mode, or compatibility together with the policy and --normalize.")
    private List<Setting> defaults = new ArrayList<>();

    @Override
    public Integer call() throws Exception {
        if (global == (subject != null)) {
            throw CommandFailure.usage("give either SUBJECT or --global");
        }
        RemoteRegistry registry = options.registry();
        // READONLY forbids the other changes, so it begins after them and ends before them.
        if (mode == Mode.READONLY) {
            changeConfig(registry);
            changeMode(registry);
        } else {
            changeMode(registry);
            changeConfig(registry);
        }
        show(registry);
        return 0;
    }

    private void changeMode(RemoteRegistry registry) {
        if (mode != null) {
            registry.call("PUT", path("/mode") + "?force=" + force, Map.of("mode", mode));
        } else if (defaults.contains(Setting.MODE)) {
            registry.ifFound("DELETE", path("/mode"));
        }
    }

    private void changeConfig(RemoteRegistry registry) {
        if (defaults.contains(Setting.COMPATIBILITY)) {
            registry.ifFound("DELETE", path("/config"));
        }
        Map<String, Object> changes =
                ordered("compatibility", level, "compatibilityPolicy", policy, "normalize", normalizes);
        changes.values().removeIf(Objects::isNull);
        if (!changes.isEmpty()) {
            registry.call("PUT", path("/config"), changes);
        }
    }

    private void show(RemoteRegistry registry) {
        JsonNode config = registry.get(path("/config") + "?defaultToGlobal=true");
        Map<String, Object> settings = ordered(
                "compatibility", config.path("compatibilityLevel").asText(),
                "policy", config.path("compatibilityPolicy").asText(Policy.STRICT.name()),
                "normalize", config.path("normalize").asBoolean(),
                "mode",
                        registry.get(path("/mode") + "?defaultToGlobal=true")
                                .path("mode")
                                .asText());
        settings.forEach((key, value) -> output.say(key + " = " + value));
        output.printedJson(settings);
        if (!global && registry.versions(subject, false).isEmpty()) {
            output.warn(registry.unknown(subject) + "; these settings will apply when it does");
        }
    }

    private String path(String route) {
        return global ? route : RemoteRegistry.path(route, subject);
    }
}
