/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.backup.catalog.BackupInfo;
import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Connection;
import io.sluice.cli.connection.HttpAddress;
import io.sluice.cli.connection.NodeClient;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code sluice backup ...}. The nodes do the work, so it goes on if the command ends. */
@Command(
        name = "backup",
        description = "Create, list, verify and delete backups of a running cluster.",
        footer = {"", "sluice start --restore builds a cluster from a backup."})
public final class BackupCommand {
    private static final String PATH = "/v1/backups";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    @Command(description = "Back up the whole cluster to sluice.tier.store, and wait until that is done.")
    void create(
            @Mixin Connection connection,
            @Mixin HttpAddress http,
            @Mixin Output output,
            @Parameters(paramLabel = "NAME", arity = "0..1", description = "Its name (default: the time in UTC).")
                    String name)
            throws Exception {
        Map<String, String> body = body(name);
        NodeClient client = client(connection, http);
        JsonNode job = finish(client, client.call("POST", PATH, body), output);
        JsonNode backup = job.path("backup");
        output.say("created " + summary(backup) + ", " + bytes(backup, "uploadedBytes")
                + " uploaded; writes paused for " + job.path("pauseMs") + " ms");
    }

    @Command(description = "List the complete backups, the oldest first.")
    void list(@Mixin Connection connection, @Mixin HttpAddress http, @Mixin Output output) throws Exception {
        JsonNode answer = client(connection, http).get(PATH);
        Table table = new Table("NAME", "TIME", "TOPICS", "SIZE", "UPLOADED", "NOTES");
        for (JsonNode backup : answer.path("backups")) {
            table.row(
                    backup.path("name").asText(),
                    Instant.ofEpochMilli(backup.path("time").asLong()).truncatedTo(ChronoUnit.SECONDS),
                    backup.path("topics").asInt(),
                    bytes(backup, "bytes"),
                    bytes(backup, "uploadedBytes"),
                    Stream.of("damaged", "scheduled", "encrypted")
                            .filter(note -> backup.path(note).asBoolean())
                            .collect(Collectors.joining(", ")));
        }
        output.print(answer, table, "no complete backup; sluice backup create takes one");
        if (answer.has("running")) {
            output.say(progress(answer.get("running")));
        }
    }

    @Command(
            description =
                    "Read a whole backup from the store and check it. Exit code 1 if it is damaged or was not checked.")
    void verify(
            @Mixin Connection connection,
            @Mixin HttpAddress http,
            @Mixin Output output,
            @Parameters(paramLabel = "NAME", arity = "0..1", description = "The backup (default: the newest).")
                    String name)
            throws Exception {
        Map<String, String> body = body(name);
        NodeClient client = client(connection, http);
        JsonNode job = finish(client, client.call("POST", PATH + "/verify", body), output);
        output.say("verified " + summary(job.path("backup")) + ", no damage");
    }

    @Command(description = "Delete a backup. The other backups stay complete.")
    void delete(
            @Mixin Connection connection,
            @Mixin HttpAddress http,
            @Mixin Output output,
            @Mixin Confirmation confirmation,
            @Parameters(paramLabel = "NAME", description = "The backup.") String name)
            throws Exception {
        confirmation.ask("delete the backup " + valid(name));
        NodeClient client = client(connection, http);
        finish(client, client.call("DELETE", PATH + "/" + name, null), output);
        output.say("deleted " + name);
    }

    private static NodeClient client(Connection connection, HttpAddress http) throws Exception {
        return new NodeClient(http.find(connection, "backups", "sluice.backup.interval.ms"), Duration.ZERO);
    }

    private static Map<String, String> body(String name) {
        return name == null ? Map.of() : Map.of("name", valid(name));
    }

    private static String valid(String name) {
        if (!BackupInfo.isValidName(name)) {
            throw CommandFailure.usage(
                    "NAME: must have up to " + BackupInfo.NAME_LENGTH_MAX
                            + " letters, digits, '.', '_' and '-', begin with a letter or digit, and not be true, false or tiered");
        }
        return name;
    }

    /** Returns the job if it has succeeded. */
    private static JsonNode finish(NodeClient client, JsonNode started, Output output) {
        JsonNode job = follow(client, started.path("id").asText());
        output.printedJson(job);
        job.path("warnings").forEach(warning -> output.warn(warning.asText()));
        if (!job.path("state").asText().equals("succeeded")) {
            throw CommandFailure.failed(job.path("error").asText());
        }
        return job;
    }

    /** A job may take any time. The timeout limits only the wait for each answer. */
    private static JsonNode follow(NodeClient client, String id) {
        try (ProgressLine line = ProgressLine.onTerminal()) {
            while (true) {
                JsonNode job = client.get(PATH + "/jobs/" + NodeClient.segment(id));
                if (!job.path("state").asText().equals("running")) {
                    return job;
                }
                line.show(progress(job));
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            }
        } catch (CommandFailure lost) {
            throw CommandFailure.failed(
                    "the result is unknown, so check sluice backup list: " + lost.getMessage(), lost);
        }
    }

    private static String progress(JsonNode job) {
        String doing = switch (job.path("kind").asText()) {
            case "create" -> "creating ";
            case "verify" -> "verifying ";
            default -> "deleting ";
        };
        String figures = ": " + job.path("partitionsDone") + " of " + job.path("partitions") + " partitions, "
                + bytes(job, "bytes");
        return doing
                + job.path("name").asText("a backup")
                + (job.path("partitions").asInt() == 0 ? "" : figures);
    }

    private static String summary(JsonNode backup) {
        return backup.path("name").asText() + ": "
                + TopicsCommand.plural(backup.path("topics").asInt(), "topic") + ", " + bytes(backup, "bytes");
    }

    private static String bytes(JsonNode object, String member) {
        return Table.bytes(object.path(member).asLong());
    }
}
