/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli;

import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code sluice completion}: the script that completes commands and options. The build puts it into the distribution. */
@Command(
        name = "completion",
        description =
                "Print the script that lets bash and zsh complete commands and options. To load it: source <(sluice completion)")
final class CompletionCommand implements Callable<Integer> {
    @Spec
    private CommandSpec command;

    @Override
    public Integer call() {
        command.commandLine().getOut().print(AutoComplete.bash("sluice", SluiceCommand.commandLine("")));
        command.commandLine().getOut().flush();
        return 0;
    }
}
