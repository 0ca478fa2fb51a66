/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connect;

import io.sluice.cli.command.ProgressLine;
import io.sluice.cli.command.TextFile;
import io.sluice.cli.connection.CommandFailure;
import io.sluice.connect.secret.DeclaredPasswords;
import io.sluice.settings.ConfigKey;
import java.io.Console;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Gets a password without the command line, which other users of the machine can see. */
final class Secret {
    static final String VARIABLE = "SLUICE_CONNECT_PASSWORD";

    private Secret() {}

    /** From the environment, a prompt or the first line of standard input. Empty if there is none. */
    @SuppressWarnings("SystemConsoleNull") // there is no console if the output is redirected
    static String read(String prompt) throws IOException {
        String inherited = System.getenv(VARIABLE);
        if (inherited != null) {
            return inherited;
        }
        if (!ProgressLine.isTerminal("in")) {
            return TextFile.firstLine("standard input", System.in);
        }
        Console console = System.console();
        if (console == null) {
            throw CommandFailure.usage("can't ask for the password while the output is redirected: pass it on"
                    + " standard input, or in " + VARIABLE);
        }
        char[] typed = console.readPassword("%s: ", prompt);
        if (typed == null) {
            throw CommandFailure.failed("cancelled, nothing was changed");
        }
        return new String(typed);
    }

    /** The changes for {@code --secret}: the value, and the list that makes the node encrypt it whatever its name is. */
    static Map<String, String> ofSetting(String key, Map<String, String> settings) throws IOException {
        String value = read(key);
        if (value.isEmpty()) {
            throw CommandFailure.usage("--secret " + key
                    + ": the value is empty; type it, or pass it on standard input or in " + VARIABLE);
        }
        Set<String> listed = new TreeSet<>(ConfigKey.elements(settings.get(DeclaredPasswords.LISTED)));
        listed.add(key);
        return Map.of(key, value, DeclaredPasswords.LISTED, String.join(",", listed));
    }
}
