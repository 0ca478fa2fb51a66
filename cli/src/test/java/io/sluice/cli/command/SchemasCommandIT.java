/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cli.Cli;
import io.sluice.cli.Cli.Said;
import io.sluice.cli.connection.PropertiesFile;
import io.sluice.server.Broker;
import io.sluice.settings.BrokerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code sluice schemas} and {@code --value schema}, with TLS and a login, on a node without Connect. */
@Isolated("System.out is where consume writes")
@Tag("slow")
class SchemasCommandIT {
    private static final String AVRO = """
            // a comment
            {"type": "record", "name": "Item",
             "fields": [{"name": "name", "type": "string", "default": "Größe"}, {"name": "count", "type": "long"}]}
            """;
    private static final Map<String, String> BY_ENDING = Map.of("avsc", AVRO, "proto", """
            syntax = "proto2"; // a comment
            message Item { optional string name = 1 [default = "Größe"]; optional int64 count = 2; }
            """, "json", """
            // a comment
            {"type": "object", "properties": {"name": {"default": "Größe"}, "count": {"type": "integer"}}}
            """);
    private static final String ITEM = "{\"name\":\"ä\",\"count\":9007199254740993}";

    @TempDir
    private static Path folder;

    private static Broker broker;

    @BeforeAll
    static void start() {
        Cli.succeeded(Cli.offline("", "security", "init", folder + "/secure"));
        Map<String, String> settings =
                new HashMap<>(PropertiesFile.read("", folder.resolve("secure/broker.properties")));
        settings.putAll(Map.of(
                "listeners", "SASL_SSL://127.0.0.1:0",
                "sluice.http.listen", "https://127.0.0.1:0",
                "sluice.connect.enable", "false",
                "sluice.authentication.timeout.ms", "90000",
                "log.dirs", folder + "/data"));
        broker = Broker.start(BrokerSettings.parse(settings));
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @Test
    void theNodeSaysWhereTheRegistryIs() {
        register("found", AVRO);

        Said said = new Cli(broker.bootstrap()).run("", "schemas", "list", "found", login());

        assertThat(Cli.succeeded(said).out()).containsPattern("\nfound +AVRO +1 +\\d+ +BACKWARD +READWRITE\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"avsc", "proto", "json"})
    void aFileIsTheSameSchemaHoweverItWasSaved(String ending) throws IOException {
        String text = BY_ENDING.get(ending);
        Path file = Files.writeString(folder.resolve("saved." + ending), text);
        String subject = "saved/" + ending;
        out("", "schemas register " + subject, file.toString());

        for (byte[] saved : List.of(
                ("\uFEFF" + text.replace("\n", "\r\n")).getBytes(UTF_8),
                text.replace('\n', '\r').getBytes(UTF_16),
                out("", "schemas show --raw " + subject).getBytes(UTF_8))) {
            assertThat(out(
                            "",
                            "schemas register " + subject,
                            Files.write(file, saved).toString()))
                    .startsWith(subject + " has this schema already: version 1");
        }
    }

    @Test
    void importsAreFoundByTheirPathOrAReference() {
        out("syntax = 'proto3'; message A { int32 n = 1; }", "schemas register shop/a.proto - --type protobuf");
        out("syntax = 'proto3'; message B { bool b = 1; }", "schemas register other - --type protobuf");
        out(
                "syntax = 'proto3'; import 'shop/a.proto'; import 'b.proto'; message C { A a = 1; B b = 2; }",
                "schemas register nested-value - --type protobuf -r b.proto=other:1");
        String line = "{\"a\":{\"n\":1},\"b\":{\"b\":true}}\n";

        out("\uFEFF" + line.replace("\n", "\r\n\r\n"), "produce nested --value schema");

        assertThat(out("", "consume nested --value schema")).isEqualTo(line);
        assertThat(out("", "schemas show nested-value")).contains("b.proto is version 1 of other");
    }

    @Test
    void aBadLineIsNamedAndNothingIsWritten() {
        register("bad-value", AVRO);

        Map.of("{\"count\": true}", "$.count", "pen", "text needs quotes", "{", "jq -c", "k|", "is empty")
                .forEach((line, cause) -> assertThat(run(ITEM + "\n" + line, "produce bad --value schema -k |")
                                .err())
                        .hasLineCount(1)
                        .contains("line 2: ", cause, "nothing was written"));

        assertThat(broker.node().metadata().topic("bad")).isEmpty();
        assertThat(run(ITEM, "produce none --value schema").err()).contains("none-value does not exist");
    }

    @Test
    void anExportKeepsItsSchemasAndWhatCannotBeDecoded() {
        // Given a record of an older version, a tombstone, and a record without a schema
        out("{\"type\": \"number\"}", "schemas register mixed-key - --type json");
        int id = register("mixed-value", AVRO);
        register("mixed-value", AVRO.replace("}]", "}, {\"name\": \"new\", \"type\": \"int\", \"default\": 0}]"));
        out("0.12345678901234567890|" + ITEM + "\n2|null\n", "produce mixed -k | --key schema --value-schema " + id);
        out("hi\n", "produce mixed");
        Said export = Cli.succeeded(run("", "consume mixed --key schema --value schema --json"));

        // When
        out(export.out(), "produce copy --format json --key schema --value schema");

        // Then
        assertThat(export.out()).contains(ITEM + ",\"valueSchema\":" + id, "\"valueBase64\":\"aGk=\",\"valueError\":");
        assertThat(export.err()).hasLineCount(1).contains("offset 2: the value is printed as base64");
        assertThat(out("", "consume copy --key schema --value schema --format {key}|{value}")
                        .lines())
                .containsExactly("0.12345678901234567890|" + ITEM, "2|", "|aGk=");
        assertThat(run(export.out(), "produce copy --format json").err()).contains("keySchema needs --key schema");
    }

    @Test
    void aSchemaInAHeaderIsReadAndNotWrittenTwice() {
        byte[] header = {0, 0, 0, 0, (byte) register("headed-value", "\"int\"")};
        out(
                "{\"valueBase64\":\"Dg==\",\"headers\":[{\"key\":\"__value_schema_id\",\"valueBase64\":\""
                        + Base64.getEncoder().encodeToString(header) + "\"}]}",
                "produce headed --format json");

        out(out("", "consume headed --value schema --json"), "produce headed --value schema --format json");

        assertThat(out("", "consume headed --value schema")).isEqualTo("7\n7\n");
    }

    @Test
    void withoutARegistryConsumeFailsAfterTheRecordsThatNeedNone() {
        out("hi\n\0\0\0\0\0\n", "produce cut");
        String wrong = "--http=https://" + broker.http().orElseThrow() + "/wrong";

        Said said = new Cli(broker.bootstrap()).run("", "consume", "cut", "--value=schema", wrong, login());

        assertThat(said.out()).isEqualTo("aGk=\n");
        assertThat(said.err()).contains("cannot get a schema");
        assertThat(said.exitCode()).isEqualTo(1);
    }

    @Test
    void checkFollowsTheLevel() {
        String check = "schemas check level - --type avro";
        assertThat(Cli.succeeded(run("\"long\"", check)).err()).contains("level does not exist");
        assertThat(run("\"lung\"", check).exitCode()).isEqualTo(1);
        register("level", "\"long\"");

        assertThat(out("", "schemas configure level --compatibility forward --mode readonly"))
                .contains("= FORWARD", "= READONLY");
        assertThat(out("\"int\"", check)).isEqualTo("compatible with level\n");

        assertThat(out("", "schemas configure level --default mode,compatibility"))
                .contains("= BACKWARD", "= READWRITE");
        Said refused = run("\"int\"", check + " --json");
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.out()).containsIgnoringWhitespaces("\"compatible\": false, \"messages\": [\"");
    }

    @Test
    void onlyAPermanentDeleteEndsAnId() {
        int id = register("gone-value", "\"boolean\"");
        assertThat(run("", "schemas delete gone").err()).contains("did you mean gone-value?");
        assertThat(run("", "schemas delete gone-value").exitCode()).isEqualTo(2);

        out("", "schemas delete gone-value --version 1 --yes");
        assertThat(out("", "schemas list --deleted")).isEqualTo("SUBJECT\ngone-value\n");
        assertThat(out("", "schemas show --raw --id " + id)).isEqualTo("\"boolean\"\n");

        assertThat(run("", "schemas delete gone-value --permanent").err()).contains("any in the topic gone;");
        assertThat(out("", "schemas delete gone-value --permanent --yes"))
                .isEqualTo("deleted version 1 of gone-value permanently\n");
        assertThat(run("", "schemas show --id " + id).exitCode()).isEqualTo(1);
    }

    @Test
    void anImportStatesItsNumbers() {
        out("", "schemas configure imported --mode import");

        assertThat(out("\"double\"", "schemas register imported - --type avro --id 100 --version 3"))
                .isEqualTo("registered imported: version 3, id 100\n");
    }

    @Test
    void aTakeOverNeedsConfirmation() {
        register("owned", "\"int\"");
        new Cli(broker.bootstrap()).out("topics", "configure", "_schemas", "sluice.schemas.owner=other", login());

        Said dryRun = run("", "schemas take-over --dry-run");
        Said unconfirmed = run("", "schemas take-over");

        assertThat(out("", "schemas take-over --yes")).startsWith("took over ");
        assertThat(dryRun.out()).startsWith("would take over ");
        assertThat(unconfirmed.exitCode()).isEqualTo(2);
        assertThat(run("", "schemas take-over --dry-run").err()).contains("Sluice owns the registry already");
    }

    private static int register(String subject, String avro) {
        return Integer.parseInt(out(avro, "schemas register " + subject + " - --type avro")
                .strip()
                .replaceFirst(".* id ", ""));
    }

    private static String out(String stdin, String words, String... more) {
        return Cli.succeeded(run(stdin, words, more)).out();
    }

    private static Said run(String stdin, String words, String... more) {
        List<String> all = new ArrayList<>(List.of(words.split(" ", -1)));
        all.addAll(List.of(more));
        all.addAll(List.of(
                login(), "--timeout=90", "--http=https://" + broker.http().orElseThrow()));
        return new Cli(broker.bootstrap()).run(stdin, all.toArray(String[]::new));
    }

    private static String login() {
        return "--client-config=" + folder.resolve("secure/client.properties");
    }
}
