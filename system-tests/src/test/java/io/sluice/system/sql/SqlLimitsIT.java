/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.cluster.Clusters;
import io.sluice.testing.QuickJvm;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The limits that only a node has, each with a small value. The module {@code sql} tests those of statements and rows. */
@Tag("soak")
@Tag("sql")
class SqlLimitsIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static SqlNode sql;

    @BeforeAll
    static void start() throws Exception {
        sql = new SqlNode(CLUSTERS.start(1, builder -> builder.voters(1)
                        .set("sluice.sql.java.options", QuickJvm.OPTIONS)
                        .set("sluice.sql.request.bytes.max", 200_000)
                        .set("sluice.sql.statements.max", 5)
                        .set("sluice.sql.catalog.bytes.max", 300_000)
                        .set("sluice.sql.queries.per.user.max", 1)
                        .set("sluice.sql.result.bytes.max", 150_000))
                .node(1));
        sql.run(
                "CREATE STREAM notes (at BIGINT, text STRING) WITH (kafka_topic = 'notes', partitions = 1, value_format = 'JSON', timestamp = 'at')");
    }

    @Test
    void aScriptHasAMostNumberOfStatementsAndBytes() throws Exception {
        assertThat(sql.refusal("SHOW TYPES;".repeat(5))).isEqualTo("accepted");
        assertThat(sql.refusal("SHOW TYPES;".repeat(6))).contains("statements.max");
        assertThat(sql.refusal("SHOW TYPES;" + " ".repeat(199_000))).isEqualTo("accepted");
        assertThat(sql.refusal("SHOW TYPES;" + " ".repeat(200_000))).contains("request.bytes.max");
        assertThat(sql.send("SELECT :a, :a, :a FROM notes", Map.of("a", "x".repeat(70_000)))
                        .path("detail")
                        .asText())
                .contains("request.bytes.max");
    }

    @Test
    void aFullCatalogStillLetsOneDrop() throws Exception {
        String create = "CREATE TYPE t%d /* " + "x".repeat(110_000) + " */ AS INT";
        sql.run(create.formatted(1));
        sql.run(create.formatted(2));

        assertThat(sql.refusal(create.formatted(3))).contains("catalog.bytes.max");

        sql.run("DROP TYPE t1; DROP TYPE t2");
    }

    @Test
    void anAnswerIsRefusedAndNotCut() throws Exception {
        sql.run("CREATE STREAM long (text STRING) WITH (kafka_topic = 'long', partitions = 1, value_format = 'JSON')");
        for (int i = 0; i < 2; i++) {
            sql.run("INSERT INTO long VALUES ('" + "x".repeat(80_000) + "')");
        }

        assertThat(sql.rows("SELECT * FROM long LIMIT 1")).hasSize(1);
        assertThat(sql.refusal("SELECT * FROM long")).contains("result.bytes.max");
    }

    @Test
    void aUserHasAMostNumberOfQueriesAndOneSurvivesATimeFromTheFuture() throws Exception {
        sql.run("CREATE TABLE counted AS SELECT text, COUNT(*) AS n FROM notes GROUP BY text");

        assertThat(sql.send("CREATE STREAM second AS SELECT * FROM notes", Map.of())
                        .path("status")
                        .asInt())
                .isEqualTo(429);

        sql.run("INSERT INTO notes (ROWTIME, at, text) VALUES (1, 99999999999999, 'a')");
        sql.awaitRows("SELECT * FROM counted", "['a',1]");
        await().until(() -> sql.query("COUNTED").path("lag").asInt(1) == 0);
    }
}
