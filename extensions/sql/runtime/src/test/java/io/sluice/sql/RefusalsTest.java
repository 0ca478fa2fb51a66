/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Runs the statements in {@code refusals.txt}. Each is refused with its cause. */
class RefusalsTest {
    private static final String SOURCES = """
            CREATE STREAM s (k STRING KEY, a INT, b STRING, m MAP<STRING, INT>) WITH (kafka_topic = 's1', format = 'JSON');
            CREATE STREAM r (k STRING KEY, a INT) WITH (kafka_topic = 'r1', format = 'JSON');
            CREATE TABLE t (k STRING PRIMARY KEY, a INT) WITH (kafka_topic = 't1', format = 'JSON');
            CREATE SOURCE STREAM fixed (a INT) WITH (kafka_topic = 'fixed1', format = 'JSON');
            CREATE STREAM copy AS SELECT k, a FROM s;
            CREATE TABLE counts AS SELECT b, COUNT(*) AS n FROM s GROUP BY b;
            """;

    @TestFactory
    Stream<DynamicTest> eachStatementIsRefusedWithItsCause() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/refusals.txt")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> DynamicTest.dynamicTest(line, () -> {
                    String[] parts = line.split("\\s+==> ", 2);
                    Planning planning = new Planning(Limits.DEFAULT);
                    planning.run(SOURCES);

                    assertThatThrownBy(() -> planning.run(parts[0]), parts[0].replace("%", "%%"))
                            .isInstanceOf(SqlException.class)
                            .hasMessageContaining(parts[1]);
                }));
    }
}
