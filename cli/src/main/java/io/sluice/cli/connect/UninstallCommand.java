/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connect;

import io.sluice.cli.command.LocalNode;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code sluice connect uninstall}: the reverse of {@link InstallCommand}. */
@Command(
        name = "uninstall",
        description = "Remove a plugin from the node on this machine.",
        footer = {"", "Connectors that need the plugin keep their settings and offsets, but fail until it is back."})
public final class UninstallCommand implements Callable<Integer> {
    @Parameters(paramLabel = "PLUGIN", description = "The name of the plugin.")
    private String plugin;

    @Mixin
    private LocalNode node;

    @Spec
    private CommandSpec command;

    @Override
    public Integer call() throws Exception {
        String folder = node.folders().plugins().toString();
        return InstallProgram.run(List.of("uninstall", folder, plugin), command.commandLine());
    }
}
