/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.schemas;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.cli.command.Output;
import io.sluice.cli.command.Table;
import io.sluice.cli.connection.NodeClient;
import io.sluice.cli.connection.RemoteRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sluice schemas list}. */
@Command(name = "list", description = "List the subjects, each with its latest version.")
final class ListCommand implements Callable<Integer> {
    private static final int PAGE_SIZE = 1000;

    @Mixin
    private RegistryOptions options;

    @Mixin
    private Output output;

    @Parameters(arity = "0..1", paramLabel = "TEXT", description = "Only the subjects that have this in their name.")
    private String search = "";

    @Option(names = "--deleted", description = "List the names of the soft-deleted subjects instead.")
    private boolean deleted;

    @Override
    public Integer call() throws Exception {
        if (deleted) {
            listDeleted(options.registry());
        } else {
            list(options.registry());
        }
        return 0;
    }

    private void list(RemoteRegistry registry) {
        List<JsonNode> subjects = new ArrayList<>();
        JsonNode page;
        do {
            page = registry.get("/v1/subjects?search=" + NodeClient.segment(search) + "&offset=" + subjects.size()
                    + "&limit=" + PAGE_SIZE);
            page.path("subjects").forEach(subjects::add);
        } while (!page.path("subjects").isEmpty()
                && subjects.size() < page.path("total").asInt());

        Table table = new Table("SUBJECT", "TYPE", "VERSION", "ID", "COMPATIBILITY", "MODE");
        for (JsonNode subject : subjects) {
            table.row(Stream.of("name", "type", "version", "id", "compatibility", "mode")
                    .map(member -> subject.path(member).asText())
                    .toArray());
        }
        output.print(
                subjects,
                table,
                search.isEmpty()
                        ? "no subjects yet: sluice schemas register SUBJECT FILE"
                        : "no subject matches " + search);
        if (!SchemasCommand.isOurs(page)) {
            output.warn("another registry owns _schemas, so Sluice only follows it; see sluice schemas take-over");
        }
    }

    private void listDeleted(RemoteRegistry registry) {
        Set<String> live = Set.copyOf(registry.subjects(false));
        List<String> names = registry.subjects(true).stream()
                .filter(name -> !live.contains(name))
                .filter(name -> name.toLowerCase(Locale.ROOT).contains(search.toLowerCase(Locale.ROOT)))
                .toList();
        Table table = new Table("SUBJECT");
        names.forEach(table::row);
        output.print(names, table, "no deleted subjects");
    }
}
