/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.testing.Requirement;
import io.sluice.testing.ReservedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs queries in a PostgreSQL of its own, which Debian's {@code pg_virtualenv} starts and removes. */
record Database(Path folder) {
    private static final ObjectMapper JSON =
            new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    /** For each query an object with its only {@code value}, or with an {@code error}. */
    List<JsonNode> answers(List<String> queries) throws IOException, InterruptedException {
        Requirement.check("Debian's PostgreSQL", Requirement.succeeds("sh", "-c", "command -v pg_virtualenv"));
        List<String> script = new ArrayList<>(Files.readAllLines(Path.of("src/test/resources/postgres/dialect.sql")));
        queries.forEach(query -> script.add("SELECT attempt($query$" + query + "$query$);"));
        Path in = Files.write(folder.resolve("script.sql"), script);
        Path out = folder.resolve("answers.json");
        Path log = folder.resolve("psql.log");
        ProcessBuilder psql = new ProcessBuilder(
                        "pg_virtualenv",
                        "-t",
                        "-c",
                        "--locale=C.UTF-8",
                        "-o",
                        "fsync=off",
                        "-o",
                        "jit=off",
                        "psql",
                        "-XqAt",
                        "-v",
                        "ON_ERROR_STOP=1",
                        "-f",
                        in.toString(),
                        "-o",
                        out.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        psql.environment().put("PGPORT", Integer.toString(ReservedPorts.next()));
        psql.environment().put("PGCLIENTENCODING", "UTF8");
        int code = psql.start().waitFor();
        assertThat(code).as("%s", Files.readString(log)).isZero();
        List<JsonNode> answers = JSON.readerFor(JsonNode.class)
                .<JsonNode>readValues(out.toFile())
                .readAll();
        assertThat(answers).hasSameSizeAs(queries);
        return answers;
    }
}
