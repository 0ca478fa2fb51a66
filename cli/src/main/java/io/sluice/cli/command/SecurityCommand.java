/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Connection;
import io.sluice.cli.security.ClusterPlan;
import io.sluice.cli.security.HostName;
import io.sluice.cli.security.SecurityFolder;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code sluice security ...}. */
@Command(
        name = "security",
        description = "Create certificates and settings for a secured cluster, manage users and ACLs.",
        subcommands = {UserCommand.class, AclCommand.class, SecurityStatusCommand.class})
public final class SecurityCommand {
    @Spec
    private CommandSpec command;

    @Command(
            description =
                    "Create certificates, an administrator and settings for a secured node or cluster. Needs no broker.")
    void init(
            @Parameters(paramLabel = "DIR", description = "A new or empty folder.") Path folder,
            @Option(
                            names = "--host",
                            paramLabel = "NAME",
                            split = ",",
                            defaultValue = "localhost",
                            description =
                                    "The name or address of each node (default: localhost). Repeat a name for several nodes on one machine.")
                    List<String> hosts,
            @Option(
                            names = "--alias",
                            paramLabel = "NAME",
                            split = ",",
                            description = "More names for the certificate, such as a load balancer or *.example.com.")
                    List<String> aliases) {
        ClusterPlan plan = new ClusterPlan(names("--host", hosts));
        if (plan.size() == 0 || plan.hosts().stream().anyMatch(HostName::isWildcard)) {
            throw CommandFailure.usage("--host: must name each node; use --alias for a wildcard");
        }
        if (folder.toAbsolutePath().toString().contains(",")) {
            throw CommandFailure.usage(folder.toAbsolutePath()
                    + ": the path can't contain a comma, which separates files in the settings");
        }
        var files = new SecurityFolder(folder);
        try {
            if (files.exists()) {
                reportExisting(folder, files.differences(plan, names("--alias", aliases)));
                return;
            }
            files.create(plan, names("--alias", aliases));
        } catch (DirectoryNotEmptyException | NotDirectoryException e) {
            throw CommandFailure.usage(folder + " exists and is not an empty folder: choose another one");
        } catch (IOException | GeneralSecurityException e) {
            throw CommandFailure.failed("can't create " + folder + ": " + reason(e), e);
        }
        printNextSteps(folder, plan);
    }

    private void reportExisting(Path folder, List<String> differences) {
        if (!differences.isEmpty()) {
            throw CommandFailure.usage(folder + " exists already, but " + String.join("; ", differences)
                    + ": choose another folder, or use sluice security renew");
        }
        out().println(folder + " has these certificates and settings already");
    }

    @Command(description = "Replace the certificate of the nodes in a folder that init has created. Needs no broker.")
    void renew(
            @Parameters(paramLabel = "DIR") Path folder,
            @Option(
                            names = {"--host", "--alias"},
                            paramLabel = "NAME",
                            split = ",",
                            description = "Names to add to the certificate.")
                    List<String> more) {
        try {
            Instant end = new SecurityFolder(folder)
                    .renew(names("--host", more))
                    .getNotAfter()
                    .toInstant();
            out().println("renewed node.pem and node.key in " + folder + ", valid until "
                    + LocalDate.ofInstant(end, ZoneOffset.UTC));
            out().println("Copy both to every node. Running nodes load them without a restart.");
        } catch (IOException | GeneralSecurityException e) {
            throw CommandFailure.failed("can't renew the certificate in " + folder + ": " + reason(e), e);
        }
    }

    @Command(
            name = "login-files",
            hidden = true,
            description =
                    "Write first-users and client.properties for a given administrator. The Helm chart runs this in each pod.")
    void loginFiles(
            @Parameters(paramLabel = "DIR") Path folder,
            @Option(
                            names = "--admin",
                            paramLabel = "DIR",
                            required = true,
                            description = "A folder with the files username and password.")
                    Path admin,
            @Option(
                            names = "--ca",
                            paramLabel = "FILE",
                            required = true,
                            description = "The certificates that the client trusts.")
                    Path trusted) {
        try {
            new SecurityFolder(folder)
                    .writeLogin(firstLine(admin.resolve("username")), firstLine(admin.resolve("password")), trusted);
        } catch (IOException | GeneralSecurityException e) {
            throw CommandFailure.failed("can't write the administrator's login: " + reason(e), e);
        }
    }

    private static String firstLine(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            String line = TextFile.firstLine(file.toString(), in);
            if (line.isEmpty()) {
                throw CommandFailure.usage(file + " is empty");
            }
            return line;
        }
    }

    private void printNextSteps(Path folder, ClusterPlan plan) {
        String sluice = "  " + ShellWords.program();
        out().println("created certificates, the user admin and settings in " + folder);
        out().println(
                        plan.size() == 1
                                ? "Stop the node if it is running, and start it with these settings:"
                                : "Copy the folder to the same path on each machine, and start the nodes:");
        for (int node = 1; node <= plan.size(); node++) {
            out().println(sluice + " start --config " + ShellWords.quoted(folder.resolve(plan.fileName(node)))
                    + (plan.size() == 1
                            ? ""
                            : " --data data-" + node + "  # on "
                                    + plan.host(node).text()));
        }
        out().println("Connect as admin:");
        out().println(sluice + " security status --bootstrap " + plan.kafka(1) + " --client-config "
                + ShellWords.quoted(folder.resolve(SecurityFolder.CLIENT_CONFIG)));
        out().println("The console is at https://" + plan.http(1) + ", and the password is in "
                + folder.resolve(SecurityFolder.ADMIN_PASSWORD));
        out().println("A browser warns of the certificate until you import "
                + folder.resolve(SecurityFolder.AUTHORITY_CERTIFICATE) + " as a trusted authority");
    }

    private static List<HostName> names(String option, List<String> typed) {
        try {
            return typed == null ? List.of() : typed.stream().map(HostName::new).toList();
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(option + ": " + e.getMessage());
        }
    }

    private static String reason(Exception e) {
        return e instanceof FileSystemException file && file.getReason() == null
                ? file.getFile() + ": " + Connection.reason(file)
                : e.getMessage();
    }

    private PrintWriter out() {
        return command.commandLine().getOut();
    }
}
