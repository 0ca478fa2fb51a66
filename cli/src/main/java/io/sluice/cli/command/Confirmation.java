/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.cli.connection.CommandFailure;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.util.Locale;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** For commands that destroy what nobody can bring back: they ask a person on a terminal, and want {@code --yes} from a script. */
public final class Confirmation {
    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask for confirmation.")
    private boolean yes;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    /**
     * Returns if it may be done, and fails otherwise.
     *
     * @param what it will do, as in "delete 12 records of orders"
     */
    public void ask(String what) throws IOException {
        if (yes) {
            return;
        }
        if (!ProgressLine.isTerminal("in") || !ProgressLine.isTerminal("err")) {
            throw CommandFailure.usage("this will " + what + "; add --yes to confirm");
        }
        PrintWriter err = command.commandLine().getErr();
        err.print("This will " + what + ". Continue? [y/N] ");
        err.flush();
        String answer = new BufferedReader(new InputStreamReader(System.in, UTF_8)).readLine();
        if (answer == null || !answer.strip().toLowerCase(Locale.ROOT).matches("y|yes")) {
            throw CommandFailure.failed("cancelled, nothing was changed");
        }
    }
}
