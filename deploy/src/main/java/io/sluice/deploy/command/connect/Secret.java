/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.command.connect;

import io.sluice.deploy.command.CommandFailure;
import io.sluice.deploy.command.FirstLine;
import io.sluice.deploy.command.ProgressLine;
import java.io.Console;
import java.io.IOException;

/** Gets a password without the command line, which other users of the machine can see. */
final class Secret {
    static final String VARIABLE = "SLUICE_CONNECT_PASSWORD";

    private Secret() {}

    /** From the environment, a prompt or the first line of standard input. Empty if there is none. */
    @SuppressWarnings("SystemConsoleNull") // before Java 22 there is no console if the output is redirected
    static String read(String prompt) throws IOException {
        String inherited = System.getenv(VARIABLE);
        if (inherited != null) {
            return inherited;
        }
        if (!ProgressLine.isTerminal("in")) {
            return FirstLine.read("standard input", System.in);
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

    /** The value for {@code --secret}. */
    static String ofSetting(String key) throws IOException {
        String value = read(key);
        if (value.isEmpty()) {
            throw CommandFailure.usage("--secret " + key
                    + ": the value is empty; type it, or pass it on standard input or in " + VARIABLE);
        }
        return value;
    }
}
