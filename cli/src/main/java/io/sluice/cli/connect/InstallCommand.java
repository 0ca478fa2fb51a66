/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connect;

import io.sluice.cli.command.LocalNode;
import io.sluice.cli.connection.CommandFailure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code sluice connect install}: writes files and talks to no broker, so only those who may write to a node's folder can add code to it. */
@Command(
        name = "install",
        description = "Install plugins for the node on this machine, or replace them.",
        footer = {
            "",
            "Run it for every node of a cluster. A running node restarts its connectors to load the plugin.",
            "mysql and --with mysql download MySQL's driver, which is under the GPL."
        })
public final class InstallCommand implements Callable<Integer> {
    @Parameters(
            paramLabel = "PLUGIN",
            arity = "1..*",
            description =
                    "postgres, mysql, iceberg, file, jdbc, elasticsearch or mongodb; GROUP:ARTIFACT:VERSION in a Maven repository; or a zip, tar.gz, jar or folder.")
    private List<String> plugins;

    @Option(
            names = "--with",
            paramLabel = "LIBRARY",
            description =
                    "Add a library to the plugin: the JDBC driver mysql or postgres, GROUP:ARTIFACT:VERSION, or a file; can be repeated.")
    private List<String> libraries = List.of();

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Name of the plugin (default: that of the artifact or file, without the version).")
    private String name;

    @Option(
            names = "--maven-settings",
            paramLabel = "FILE",
            description = "Repositories, mirrors, proxies and logins for downloads (default: ~/.m2/settings.xml).")
    private Path mavenSettings;

    @Option(names = "--max-bytes", paramLabel = "N", description = "Limit for the unpacked plugin (default: 2 GiB).")
    private Long maxBytes;

    @Mixin
    private LocalNode node;

    @Spec
    private CommandSpec command;

    @Override
    public Integer call() throws Exception {
        if (plugins.size() > 1 && (name != null || !libraries.isEmpty())) {
            throw CommandFailure.usage("--name and --with apply to one plugin; install the plugins one by one");
        }
        LocalNode.Folders folders = node.folders();
        for (String plugin : plugins) {
            List<String> words =
                    new ArrayList<>(List.of("install", folders.plugins().toString(), plugin));
            libraries.forEach(library -> add(words, "--with", library));
            add(words, "--name", name);
            add(words, "--maven-settings", mavenSettings);
            add(words, "--max-bytes", maxBytes);
            int exitCode = InstallProgram.run(words, command.commandLine());
            if (exitCode != 0) {
                return exitCode;
            }
        }
        if (folders.isUnused()) {
            command.commandLine()
                    .getErr()
                    .println("sluice: no node has used " + folders.data()
                            + " yet; if your node has another data folder, install again with its --data or --config");
        }
        return 0;
    }

    private static void add(List<String> words, String option, Object value) {
        if (value != null) {
            words.addAll(List.of(option, value.toString()));
        }
    }
}
