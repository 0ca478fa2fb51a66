/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Connection;
import java.io.Console;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.errors.ResourceNotFoundException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code sluice security user ...}. A password is never an argument, because other users can see the arguments of a process. */
@Command(name = "user", description = "List, create, change and delete users.")
final class UserCommand {
    private static final List<ScramMechanism> MECHANISMS =
            List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512);
    private static final int ITERATIONS = 4096;

    @Command(description = "List the users that are stored in the cluster.")
    void list(@Mixin Connection connection, @Mixin Output output) throws Exception {
        try (Admin admin = connection.admin()) {
            Table table = new Table("USER", "MECHANISMS");
            List<Map<String, Object>> json = new ArrayList<>();
            new TreeMap<>(connection.await(admin.describeUserScramCredentials().all())).forEach((name, user) -> {
                List<String> mechanisms = user.credentialInfos().stream()
                        .map(info -> info.mechanism().mechanismName())
                        .sorted()
                        .toList();
                table.row(name, String.join(", ", mechanisms));
                json.add(TopicsCommand.ordered("user", name, "mechanisms", mechanisms));
            });
            output.print(json, table, "no users");
        }
    }

    @Command(
            aliases = {"create", "add"},
            description =
                    "Create a user or change a password. Asks for the password, or reads the first line of standard input.")
    void set(@Mixin Connection connection, @Mixin Output output, @Parameters(paramLabel = "NAME") String name)
            throws Exception {
        boolean unchanged;
        try (Admin admin = connection.admin()) {
            String password = password(name);
            unchanged = PasswordCheck.isSet(connection, admin, name, password, MECHANISMS);
            if (!unchanged) {
                for (ScramMechanism mechanism : ownLast(connection)) {
                    var info = new ScramCredentialInfo(mechanism, ITERATIONS);
                    alter(connection, admin, new UserScramCredentialUpsertion(name, info, password));
                }
            }
        }
        if (!output.printedJson(Map.of("user", name))) {
            output.say(unchanged ? name + " has this password already" : "set the password of " + name);
        }
    }

    @Command(description = "Delete a user with the ACLs that allow it something, and end its sessions.")
    void delete(@Mixin Connection connection, @Mixin Output output, @Parameters(paramLabel = "NAME") String name)
            throws Exception {
        try (Admin admin = connection.admin()) {
            var user = connection.await(
                    admin.describeUserScramCredentials(List.of(name)).description(name));
            List<UserScramCredentialAlteration> all = user.credentialInfos().stream()
                    .<UserScramCredentialAlteration>map(info -> new UserScramCredentialDeletion(name, info.mechanism()))
                    .toList();
            connection.await(admin.alterUserScramCredentials(all).all());
        } catch (ResourceNotFoundException e) {
            throw CommandFailure.failed("there is no user " + name, e);
        }
        if (!output.printedJson(Map.of("deleted", name))) {
            output.say("deleted user " + name);
        }
    }

    /** Each change ends the user's connections, and a command that changes its own user must log in again for the next. */
    private static List<ScramMechanism> ownLast(Connection connection) {
        // PLAIN is checked against the credential for SHA-256.
        ScramMechanism own = "SCRAM-SHA-512".equals(connection.configured().get("sasl.mechanism"))
                ? ScramMechanism.SCRAM_SHA_512
                : ScramMechanism.SCRAM_SHA_256;
        return MECHANISMS.stream().sorted(Comparator.comparing(own::equals)).toList();
    }

    /** Kafka's protocol allows one new credential for each user in a request. */
    private static void alter(Connection connection, Admin admin, UserScramCredentialAlteration change)
            throws Exception {
        connection.await(admin.alterUserScramCredentials(List.of(change)).all());
    }

    private static String password(String name) throws IOException {
        String password = ProgressLine.isTerminal("in") ? ask(name) : TextFile.firstLine("standard input", System.in);
        if (password == null || password.isEmpty()) {
            throw CommandFailure.usage("the password is empty: type it, or pass it on standard input");
        }
        return password;
    }

    @SuppressWarnings("SystemConsoleNull") // there is no console if the output is redirected
    private static String ask(String name) {
        Console console = System.console();
        if (console == null) {
            throw CommandFailure.usage(
                    "can't ask for the password while the output is redirected: pass it on standard input");
        }
        char[] typed = console.readPassword("Password for %s: ", name);
        if (typed == null || !Arrays.equals(typed, console.readPassword("Repeat it: "))) {
            throw CommandFailure.usage("the passwords differ; nothing was changed");
        }
        return new String(typed);
    }
}
