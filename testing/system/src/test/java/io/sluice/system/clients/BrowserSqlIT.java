/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.broker.JvmOptions;
import io.sluice.system.connect.ConnectNode;
import io.sluice.testing.Patience;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The page SQL in headless Chromium, with the real SQL process. The second test uses the process that the first has started. */
@Tag("browser")
@Timeout(420)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BrowserSqlIT {
    private static final String SHOP = """
            ALTER USER postgres PASSWORD 'change-me';
            CREATE TABLE customers (id int PRIMARY KEY, country text);
            CREATE TABLE invoices (id int PRIMARY KEY, customer int, amount numeric(10, 2));
            INSERT INTO customers VALUES (1, 'Norway'), (2, 'Norway'), (3, 'Peru');
            INSERT INTO invoices VALUES (1, 1, 10.50), (2, 2, 2.25), (3, 3, 7);""";

    @TempDir
    static Path data;

    private static ConnectNode node;

    @BeforeAll
    static void start() throws IOException {
        node = ConnectNode.start(
                data,
                Map.of(
                        "sluice.sql.java.options",
                        JvmOptions.SQL,
                        "sluice.http.idle.timeout.ms",
                        Long.toString(Patience.WITHIN.multipliedBy(2).toMillis()),
                        "sluice.sql.lookup.timeout.ms",
                        Long.toString(Patience.WITHIN.toMillis())));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    @Order(1)
    void aUserGoesFromATopicToALiveResult() throws Exception {
        // When
        Command.Result result = BrowserConsoleIT.browser("sql.cjs", node.http(), BrowserConsoleIT.images())
                .tryRun("");

        // Then
        assertThat(result.lines()).as("%s", result).hasSize(9).allMatch(line -> line.startsWith("ok "));
    }

    @Test
    @Order(2)
    void aChangeInPostgresReachesThePageThroughConnectAndAJoin(@TempDir Path database) throws Exception {
        // Given
        Files.createSymbolicLink(
                Files.createDirectories(node.plugins()).resolve("postgres"),
                Installed.folder("connect-plugins").resolve("debezium-3.7.1"));
        try (Postgres postgres = new Postgres(database)) {
            postgres.sql("postgres", SHOP);

            // When
            Command.Result result = BrowserConsoleIT.browser("pipeline.cjs", node.http(), BrowserConsoleIT.images())
                    .withEnvironment("PGHOST", database.toString())
                    .withEnvironment("PGPORT", postgres.port())
                    .tryRun("");

            // Then
            assertThat(result.lines()).as("%s", result).hasSize(5).allMatch(line -> line.startsWith("ok "));
        }
    }
}
