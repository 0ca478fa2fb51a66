/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connection;

import io.sluice.settings.NearestName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;

/** What somebody most likely meant who typed a word that a command does not know. */
final class Intention {
    /** What the same thing is called in Kafka's tools, and elsewhere. */
    private static final Map<String, String> OTHER_NAMES = Map.of(
            "-p", "--kafka",
            "--port", "--kafka",
            "--listeners", "--kafka",
            "-d", "--data",
            "--log-dirs", "--data",
            "--id", "--node",
            "--node-id", "--node",
            "--bootstrap-server", "--bootstrap");

    private Intention() {}

    /** A name that the command knows; empty if none is near. */
    static Optional<String> of(String typed, CommandLine command) {
        List<String> known = new ArrayList<>(command.getSubcommands().keySet());
        command.getCommandSpec().options().stream()
                .filter(option -> !option.hidden())
                .forEach(option -> known.addAll(List.of(option.names())));
        String other = OTHER_NAMES.get(typed);
        if (other != null && known.contains(other)) {
            return Optional.of(other);
        }
        // all options of one letter are near each other, and mean different things
        known.removeIf(name -> name.length() == 2 && !name.equalsIgnoreCase(typed));
        return NearestName.of(typed, known);
    }
}
