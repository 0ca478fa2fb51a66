/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static io.sluice.cli.command.TopicsCommand.ordered;

import io.sluice.cli.connection.Connection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sluice groups configure GROUP [KEY=VALUE...]}. */
@Command(
        name = "configure",
        description = "Show or change the settings of a group or a queue. It need not exist yet.",
        footer = {
            "",
            "Create a queue that starts at the oldest record:",
            "  sluice groups configure billing share.auto.offset.reset=earliest",
            "",
            "Give each task of a streams group a standby:",
            "  sluice groups configure wordcount streams.num.standby.replicas=1"
        })
final class GroupConfigureCommand implements Callable<Integer> {

    @Mixin
    private Connection connection;

    @Mixin
    private Output output;

    @Parameters(index = "0", paramLabel = "GROUP")
    private String group;

    @Parameters(index = "1..*", arity = "0..*", paramLabel = "KEY=VALUE", description = "Settings to change.")
    private Map<String, String> set;

    @Option(
            names = "--default",
            paramLabel = "KEY",
            description = "Reset this setting to its default. Can be repeated.")
    private List<String> unset;

    @Option(names = "--all-configs", description = "Include settings that have their default value.")
    private boolean allConfigs;

    @Override
    public Integer call() throws Exception {
        try (Admin admin = connection.admin()) {
            Configs configs = Configs.ofGroup(connection, admin, group);
            Map<String, String> own = configs.alter(Configs.changes(set, unset));
            Map<String, String> shown = new TreeMap<>(allConfigs ? configs.describe(true) : Map.of());
            shown.putAll(own);
            if (!output.printedJson(ordered("group", group, "configs", shown))) {
                shown.forEach((key, value) -> output.say(key + " = " + value));
            }
            if (shown.isEmpty()) {
                output.say(group + " has only default settings; --all-configs shows them");
            }
        }
        return 0;
    }
}
