/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.schemas;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.cli.command.Output;
import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.RemoteRegistry;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sluice schemas show}. */
@Command(name = "show", description = "Print a schema: a version of a subject, or the one with an id.")
final class ShowCommand implements Callable<Integer> {
    @Mixin
    private RegistryOptions options;

    @Mixin
    private Output output;

    @Parameters(arity = "0..1", paramLabel = "SUBJECT")
    private String subject;

    @Option(names = "--version", paramLabel = "N", description = "Default: the latest.")
    private Integer version;

    @Option(names = "--id", paramLabel = "N", description = "The id that a record has, instead of a subject.")
    private Integer id;

    @Option(names = "--raw", description = "Print only the schema, for a file.")
    private boolean raw;

    @Override
    public Integer call() throws Exception {
        if (id == null ? subject == null : subject != null || version != null) {
            throw CommandFailure.usage("give either SUBJECT [--version N] or --id N");
        }
        if (id == null) {
            showVersion(options.registry());
        } else {
            showId(options.registry());
        }
        return 0;
    }

    private void showVersion(RemoteRegistry registry) {
        List<Integer> versions = registry.requireVersions(subject, version, false);
        ObjectNode schema = registry.get(
                        RemoteRegistry.path("/subjects", subject) + "/versions/" + Objects.toString(version, "latest"))
                .deepCopy();
        print(
                schema.putPOJO("versions", versions),
                name(schema),
                Stream.of("the subject has " + RemoteRegistry.inWords(versions)));
    }

    private void showId(RemoteRegistry registry) {
        ObjectNode schema = registry.get("/schemas/ids/" + id).deepCopy();
        JsonNode uses = registry.get("/schemas/ids/" + id + "/versions");
        print(
                schema.put("id", id).set("usedAs", uses),
                "schema",
                uses.valueStream().map(use -> "used as " + name(use)));
    }

    private void print(JsonNode schema, String title, Stream<String> notes) {
        if (output.printedJson(schema)) {
            return;
        }
        if (!raw) {
            output.say(title + "  (" + schema.path("schemaType").asText("AVRO") + ", id " + schema.path("id") + ")");
            notes.forEach(note -> output.say("  " + note));
            schema.path("references")
                    .forEach(one -> output.say("  " + one.path("name").asText() + " is " + name(one)));
        }
        String text = schema.path("schema").asText();
        JsonNode tree = SchemaFile.tree(text);
        output.say(tree.isMissingNode() ? text.strip() : tree.toPrettyString());
    }

    private static String name(JsonNode version) {
        return "version " + version.path("version") + " of "
                + version.path("subject").asText();
    }
}
