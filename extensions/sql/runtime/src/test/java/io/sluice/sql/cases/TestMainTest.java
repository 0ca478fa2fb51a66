/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.cases;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The runner notices each kind of difference, and reads files as people save them. */
class TestMainTest {
    private static final String CASE = """
            {"name": "käse",
             "statements": ["CREATE STREAM s (k INT KEY, d DECIMAL(4, 2), x DOUBLE) WITH (kafka_topic = 's', partitions = 1, format = 'JSON')",
                            "CREATE STREAM o AS SELECT * FROM s"],
             "refused": "DROP STREAM s",
             "sources": [{"name": "o", "kind": "stream", "columns": "k INT KEY, d DECIMAL(4, 2), x DOUBLE"}],
             "inputs": [{"topic": "s", "key": 1, "value": {"d": 1.5, "x": 0.25}, "timestamp": 7, "headers": [{"key": "h", "value": "AQ=="}]},
                        {"topic": "s", "key": 2, "value": {"x": 3}}],
             "outputs": [{"topic": "O", "key": 1, "value": {"D": 1.50, "X": 0.2500001}, "timestamp":7, "headers":[{"key":"h","value":"AQ=="}]},
                         {"topic": "O", "key": 2, "value": {"D": null, "X": 3}}],
             "queries": [{"sql": "SELECT k FROM o", "columns": "k INTEGER", "rows": [[2], [1]]}, {"sql": "SELECT k FROM o LIMIT 1", "count": 1}]}
            """;

    @TempDir
    private Path folder;

    private final StringWriter printed = new StringWriter();

    private int run(byte[] content, String match) throws Exception {
        Path file = Files.write(folder.resolve("cases.jsonl"), content);
        return TestMain.run(List.of(file), match, null, new PrintWriter(printed), new PrintWriter(printed));
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, false", "UTF-8, true", "UTF-16LE, true", "UTF-16BE, true"})
    void aFileFromWindowsPasses(String encoding, boolean marked) throws Exception {
        String text = (marked ? "\uFEFF" : "") + (CASE + "\n" + CASE.replace("\n", "")).replace("\n", "\r\n");

        int code = run(text.getBytes(Charset.forName(encoding)), "");

        assertThat(printed.toString().lines()).containsExactly("PASS käse", "PASS käse", "2 passed, 0 failed");
        assertThat(code).isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "1.50|1.5|record of O number 1",
                "0.2500001|0.25001|record of O number 1",
                "\"timestamp\":7|\"timestamp\":8|\"timestamp\":7",
                "\"value\":\"AQ==\"|\"value\":null|AQ==",
                "\"O\", \"key\": 2|\"O\", \"key\": 3|record of O number 2",
                "\"D\": null, |~~|record of O number 2",
                "\"O\", \"key\": 2|\"s\", \"key\": 2|Did not expect",
                "\"O\"|\"o\"|Did you mean O?",
                "DROP STREAM s|DROP STREAM o; DROP STREAM s|should be refused is accepted",
                "DROP STREAM s|SHOW STREAMS|A case cannot run SHOW",
                "SELECT * FROM s|SELECT * FROM z|Statement 2 is refused at line 1, column 34: There is no stream or table Z",
                "\"stream\"|\"table\"|O is a stream",
                "x DOUBLE\"|x INT\"|other columns of O",
                "k INTEGER|k BIGINT|columns of 'SELECT k FROM o'",
                "[[2], [1]]|[[2], [2]]|no other is equal",
                "\"count\": 1|\"count\": 2|Expected 2 rows",
                "\"x\": 3|\"x\": true|The first error of a row: s-0 at offset 1: 'true' is no DOUBLE",
            })
    void aDifferenceFailsOnlyItsCase(String right, String wrong, String reason) throws Exception {
        int code = run((CASE.replace(right, wrong) + CASE).getBytes(UTF_8), "");

        List<String> lines = printed.toString().lines().toList();
        assertThat(lines).hasSize(3).endsWith("PASS käse", "1 passed, 1 failed");
        assertThat(lines.get(0)).startsWith("FAIL käse: ").contains(reason);
        assertThat(code).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "{\"name\": \"a\", \"output\": []}|line 1: the member output is unknown",
                "{\"statements\": []}|the member name is missing",
                "{\"name\": \"a\", \"statements\": \"DROP STREAM s\"}|the member statements has the wrong type",
                "{\"name\": \"a\", \"inputs\": [], \"inputs\": []}|Duplicate field",
                "[{\"name\": \"a\"}]|without an array",
                "{\"name\": \"a\",|not valid JSON",
                "{\"name\": \"käse\"}|not UTF-8",
                "{\"name\": \"a\", \"topics\": [{\"name\": \"t\", \"partitions\": 0}]}|at least one partition",
                "{\"name\": \"a\", \"queries\": [{\"sql\": \"\", \"count\": 0, \"rows\": []}]}|either a count or rows",
                "~~|has no case",
            })
    void anUnreadableFileGivesOneLine(String content, String cause) throws Exception {
        int code = run(content.getBytes(StandardCharsets.ISO_8859_1), "");

        assertThat(printed.toString().lines())
                .singleElement()
                .asString()
                .startsWith("sluice: " + folder)
                .contains(cause);
        assertThat(code).isEqualTo(2);
    }

    @Test
    void onlyMatchingCasesRun() throws Exception {
        run((CASE + "{\"name\": \"brot\"}").getBytes(UTF_8), "ro");

        assertThat(printed.toString().lines()).containsExactly("PASS brot", "1 passed, 0 failed");
    }

    @Test
    void aMatchWithoutACaseIsNoSuccess() throws Exception {
        assertThat(run(CASE.getBytes(UTF_8), "milk")).isEqualTo(2);
    }

    @Test
    void aCrashIsAFailure() throws Exception {
        Optional<String> failure = TestMain.contained(
                () -> {
                    throw new StackOverflowError();
                },
                Duration.ofMinutes(1));

        assertThat(failure).get().asString().startsWith("Internal error: java.lang.StackOverflowError");
    }

    @Test
    void aCaseHasTheLargeStackOfARequest() throws Exception {
        assertThat(TestMain.contained(() -> recurse(80_000), Duration.ofMinutes(1)))
                .isEmpty();
    }

    private static Optional<String> recurse(int calls) {
        return calls == 0 ? Optional.empty() : recurse(calls - 1);
    }

    @Test
    void aHangIsAFailure() throws Exception {
        Optional<String> failure = TestMain.contained(
                () -> {
                    new CountDownLatch(1).await();
                    return Optional.empty();
                },
                Duration.ZERO);

        assertThat(failure).get().asString().contains("has not ended");
    }
}
