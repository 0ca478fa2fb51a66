/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cli.Cli;
import io.sluice.cli.Cli.Said;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Isolated("Cli replaces System.out")
class SqlCommandTest {
    private static final String END = "event: end\ndata: {}\n\n";

    private MockSqlNode node;

    @BeforeEach
    void start() throws IOException {
        node = new MockSqlNode();
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private Said sql(String stdin, String... words) {
        return new Cli("unused:1")
                .run(
                        stdin,
                        Stream.concat(Stream.of("sql", "--http", node.url()), Stream.of(words))
                                .toArray(String[]::new));
    }

    @Test
    void onlyASemicolonOutsideQuotesAndCommentsEndsAStatement() {
        assertThat(Statement.split("-- it's; no\n a 'x'';' `;` \";\" /* ; */;; /*/;*/ b -- end"))
                .extracting(Statement::text)
                .containsExactly("a 'x'';' `;` \";\" /* ; */;", "b");
        assertThat(Statement.split("a 'b; /* c;")).noneMatch(Statement::isEnded);
        assertThat(Statement.split("/* a;")).containsExactly(new Statement("/* a;", 0, false));
    }

    @Test
    void aScriptKeepsItsSettingsAndGoesOnAfterALiveQuery() {
        node.answer(200, "{\"results\": [], \"settings\": {\"a\": \"1\"}, \"variables\": {\"b\": \"2\"}}");
        node.events(
                MockSqlNode.LIVE + "event: rows\ndata: {\"rows\":[{\"values\":[\"pen\",null],\"deleted\":true}]}\n\n"
                        + END,
                false);
        node.done("dropped");

        Said said = Cli.succeeded(sql("SET 'a' = '1'; select * FROM t EMIT CHANGES LIMIT 1; DROP TABLE t"));

        assertThat(said.out()).isEqualTo("""
                item                     n
                pen                      1
                pen                   null  (deleted)
                dropped
                """);
        assertThat(node.requests().subList(1, 3))
                .allMatch(body -> body.contains("\"settings\":{\"a\":\"1\"},\"variables\":{\"b\":\"2\"}"));
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, \uFEFF", "UTF-16LE, \uFEFF", "UTF-16BE, \uFEFF", "UTF-8, ''"})
    void aMistakeIsShownAtItsPlaceInTheFile(String encoding, String mark, @TempDir Path folder) throws IOException {
        String script = (mark == null ? "" : mark) + "-- one\r\nSHOW TYPES; INSERT\r\n\t'\u00e9' oops;\r\nSHOW TYPES;";
        Path file = Files.writeString(folder.resolve("a.sql"), script, Charset.forName(encoding));
        node.done("first");
        node.answer(400, "{\"detail\": \"Not here.\", \"line\": 2, \"column\": 6}");

        Said said = sql("", "-f", file.toString());

        assertThat(said.err()).endsWith("a.sql, line 3, column 6: Not here.\n   '\u00e9' oops;\n       ^\n");
        assertThat(said.exitCode()).isEqualTo(1);
        assertThat(node.requests()).hasSize(2);
    }

    @Test
    void aScriptInLatin1IsRefusedBeforeItRuns(@TempDir Path folder) throws IOException {
        String script = "SHOW TYPES; -- f\u00fcr alle\nINSERT '\u00e9';";
        Path file = Files.writeString(folder.resolve("a.sql"), script, StandardCharsets.ISO_8859_1);

        Said said = sql("", "-f", file.toString());

        assertThat(said.err()).endsWith("a.sql: line 2 is not UTF-8; save the file as UTF-8\n");
        assertThat(node.requests()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"--timeout=90", "--json"})
    void valuesCannotControlTheTerminal(String option) {
        node.events(MockSqlNode.LIVE.replace("pen", "\\u001b[2J\\n\u009b\u202e") + END, true);

        Said said = Cli.succeeded(sql("", "-e", "PRINT t", option));

        assertThat(said.out()).containsIgnoringCase("\\u001b[2J\\n\\u009b\\u202e");
    }

    @Test
    void jsonHasALineForEachRow() {
        node.events(MockSqlNode.LIVE + END, true);

        assertThat(sql("", "-e", "SELECT", "--json").out())
                .isEqualTo("{\"row\":{\"item\":\"pen\",\"n\":1},\"key\":\"p\"}\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "12345678901234567890.10 | 12345678901234567890.10",
                "007 | \"007\"",
                "12e45 | \"12e45\"",
                "\"7\" | \"7\"",
                "[1,null] | [1,null]",
                "\"a\",\"sql\":\"b\" | \"\\\"a\\\",\\\"sql\\\":\\\"b\\\"\"",
                "a=b'; c | \"a=b'; c\""
            })
    void aParameterTravelsApartFromTheText(String given, String sent) {
        node.done("inserted");

        Cli.succeeded(sql("", "-e", "INSERT :v", "--param", "v=" + given));

        assertThat(node.requests()).containsExactly("{\"parameters\":{\"v\":" + sent + "},\"sql\":\"INSERT :v\"}");
    }

    @ParameterizedTest
    @CsvSource({
        "'', the connection to the node broke",
        "'event: problem\ndata: {\"detail\":\"No right.\"}\n\n', No right."
    })
    void aQueryThatIsCutOffFails(String last, String cause) {
        node.events(MockSqlNode.LIVE + last, true);

        Said said = sql("SELECT * FROM t EMIT CHANGES");

        assertThat(said.out()).contains("pen");
        assertThat(said.err()).contains(cause);
        assertThat(said.exitCode()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE SINK CONNECTOR c WITH ('pin' = 'Mark3d');",
                "create sink /* c */ connector c with (\n'pin' = 'a';Mark3d');",
                "CREATE SINK CONECTOR c ('connector.class' = 'A', 'pin' = 'Mark3d');"
            })
    void theSettingsOfAConnectorAreNotShownWithAMistake(String script) {
        node.answer(400, "{\"detail\": \"No.\", \"line\": " + script.lines().count() + ", \"column\": 9}");

        Said said = sql(script);

        assertThat(said.err()).contains("No.", "***").doesNotContain("Mark3d");
    }

    @Test
    void aStatementThatMayHaveRunIsNotRepeated() {
        node.answer(504, "{\"detail\": \"Not confirmed.\"}");
        node.done("inserted");

        Said said = sql("INSERT INTO t VALUES (1)");

        assertThat(said.err()).contains("Not confirmed.");
        assertThat(node.requests()).hasSize(1);
    }
}
