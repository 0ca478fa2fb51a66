/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.schemas;

import static io.sluice.cli.command.TopicsCommand.ordered;
import static io.sluice.cli.command.TopicsCommand.plural;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.cli.command.Confirmation;
import io.sluice.cli.command.Output;
import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.RemoteRegistry;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sluice schemas ...}. */
@Command(
        name = "schemas",
        description = "Register and manage schemas: Avro, Protobuf and JSON Schema.",
        subcommands = {ListCommand.class, ShowCommand.class, ConfigureCommand.class})
public final class SchemasCommand {
    private static final String TAKE_OVER = "/v1/schemas/take-over?dryRun=";

    @Command(description = "Add a schema to a subject, as its next version.")
    void register(
            @Mixin RegistryOptions options,
            @Mixin Output output,
            @Mixin NewSchema schema,
            @Option(names = "--id", paramLabel = "N", description = "In the mode IMPORT: the id.") Integer id,
            @Option(names = "--version", paramLabel = "N", description = "In the mode IMPORT: the version.")
                    Integer version)
            throws Exception {
        ObjectNode body = schema.body().put("id", id).put("version", version).removeNulls();
        RemoteRegistry registry = options.registry();
        List<Integer> before = registry.versions(schema.subject(), false);
        JsonNode registered = registry.call("POST", schema.path(), body);
        int number = registered.path("version").asInt();
        output.say((before.contains(number)
                        ? schema.subject() + " has this schema already"
                        : "registered " + schema.subject())
                + ": version " + number + ", id " + registered.path("id"));
        output.printedJson(registered);
    }

    @Command(description = "Test whether a schema is compatible with a subject. The exit code is 1 if it is not.")
    int check(@Mixin RegistryOptions options, @Mixin Output output, @Mixin NewSchema schema) throws Exception {
        ObjectNode body = schema.body();
        RemoteRegistry registry = options.registry();
        JsonNode answer = registry.call("POST", "/compatibility" + schema.path(), body);
        boolean compatible = answer.path("is_compatible").asBoolean();
        List<String> messages =
                answer.path("messages").valueStream().map(JsonNode::asText).toList();
        if (registry.versions(schema.subject(), false).isEmpty()) {
            output.warn(registry.unknown(schema.subject()) + ", so any valid schema is compatible");
        }
        output.say((compatible ? "compatible with " : "not compatible with ") + schema.subject());
        messages.forEach(message -> output.say("  " + message));
        output.printedJson(ordered("subject", schema.subject(), "compatible", compatible, "messages", messages));
        return compatible ? 0 : CommandFailure.FAILED;
    }

    @Command(description = "Delete a subject or one version. Their records stay readable, except with --permanent.")
    void delete(
            @Mixin RegistryOptions options,
            @Mixin Output output,
            @Mixin Confirmation confirmation,
            @Parameters(paramLabel = "SUBJECT") String subject,
            @Option(names = "--version", paramLabel = "N", description = "Only this version.") Integer version,
            @Option(names = "--permanent", description = "Also remove the schemas, unless another subject has them.")
                    boolean permanent)
            throws Exception {
        String path = RemoteRegistry.path("/subjects", subject) + (version == null ? "" : "/versions/" + version);
        RemoteRegistry registry = options.registry();
        List<Integer> all = registry.requireVersions(subject, version, permanent);
        List<Integer> versions = version == null ? all : List.of(version);
        String what = RemoteRegistry.inWords(versions) + " of " + subject + (permanent ? " permanently" : "");
        confirmation.ask(
                "delete " + what + (permanent ? ", which can make records unreadable" + inTopic(subject) : ""));
        // The soft delete must come first, and answers 404 if it has happened already.
        registry.ifFound("DELETE", path);
        if (permanent) {
            registry.call("DELETE", path + "?permanent=true", null);
        }
        output.say("deleted " + what);
        output.printedJson(ordered("subject", subject, "versions", versions, "permanent", permanent));
    }

    /** Serializers name a subject after its topic. */
    private static String inTopic(String subject) {
        String topic = subject.replaceFirst("-(key|value)$", "");
        return topic.equals(subject) ? "" : ", such as any in the topic " + topic;
    }

    @Command(
            name = "take-over",
            description = "Become the owner of the topic _schemas, which another registry has written.")
    void takeOver(
            @Mixin RegistryOptions options,
            @Mixin Output output,
            @Mixin Confirmation confirmation,
            @Option(names = "--dry-run", description = "Only list what Sluice cannot serve fully.") boolean dryRun)
            throws Exception {
        RemoteRegistry registry = options.registry();
        JsonNode answer = registry.call("POST", TAKE_OVER + true, null);
        answer.path("warnings").forEach(warning -> output.warn(warning.asText()));
        if (isOurs(answer)) {
            output.warn("Sluice owns the registry already, so this only completes a take-over that was interrupted");
        }
        if (dryRun) {
            output.say("would take over " + contents(answer));
        } else {
            confirmation.ask(
                    "take over " + contents(answer) + ", and no other registry or mirror can then write to _schemas");
            answer = registry.call("POST", TAKE_OVER + false, null);
            output.say("took over " + contents(answer));
        }
        output.printedJson(answer);
    }

    static boolean isOurs(JsonNode answer) {
        return answer.path("owner").asText().equals("sluice");
    }

    private static String contents(JsonNode answer) {
        return plural(answer.path("subjects").asLong(), "subject") + " with "
                + plural(answer.path("versions").asLong(), "version");
    }
}
