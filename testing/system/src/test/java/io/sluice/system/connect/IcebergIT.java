/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.clients.Command;
import io.sluice.system.clients.Installed;
import io.sluice.system.clients.Postgres;
import io.sluice.testing.SeaweedFs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** The plugin {@code iceberg} writes to S3, with its catalog in PostgreSQL, as docs/reference/connect-worker.md shows. */
@Tag("connect")
@Tag("soak")
class IcebergIT {
    private static final int RECORDS = 20_000;

    /** With its keys and region in the settings, the AWS SDK has no reason to search for them; this forbids it too. */
    private static final String NO_METADATA_SERVICE = "-Daws.disableEc2Metadata=true";

    private static final String SETTINGS = """
            connector.class=org.apache.iceberg.connect.IcebergSinkConnector
            topics=orders
            iceberg.tables=shop.orders
            iceberg.tables.auto-create-enabled=true
            iceberg.control.commit.interval-ms=2000
            iceberg.control.commit.timeout-ms=5000
            iceberg.catalog.type=jdbc
            iceberg.catalog.uri=jdbc:postgresql://127.0.0.1:%s/lake
            iceberg.catalog.jdbc.user=iceberg
            iceberg.catalog.jdbc.password=word-of-the-catalog
            iceberg.catalog.warehouse=s3://%s/
            iceberg.catalog.io-impl=org.apache.iceberg.aws.s3.S3FileIO
            iceberg.catalog.client.region=us-east-1
            iceberg.catalog.s3.endpoint=%s
            iceberg.catalog.s3.path-style-access=true
            iceberg.catalog.s3.access-key-id=%s
            iceberg.catalog.s3.secret-access-key=%s
            """;

    @Test
    void everyRecordIsInTheTableOnce(@TempDir Path data, @TempDir Path database, @TempDir Path storage)
            throws Exception {
        // Given
        ConnectNode.command("connect", "install", "iceberg", "--data", data.toString())
                .within(Duration.ofMinutes(10))
                .run("");
        Map<String, String> worker =
                Map.of("sluice.connect.java.options", ConnectNode.QUICK_JVM + " " + NO_METADATA_SERVICE);
        try (var postgres = new Postgres(database);
                var s3 = new SeaweedFs(storage, "Admin");
                var node = ConnectNode.start(data, worker)) {
            postgres.sql("postgres", "CREATE USER iceberg PASSWORD 'word-of-the-catalog';");
            postgres.sql("postgres", "CREATE DATABASE lake OWNER iceberg;");
            Path settings = Files.writeString(
                    storage.resolve("lake.properties"),
                    SETTINGS.formatted(
                            postgres.port(),
                            SeaweedFs.BUCKET,
                            s3.endpoint(),
                            SeaweedFs.ACCESS_KEY,
                            SeaweedFs.SECRET_KEY));
            sluice(node, "", "topics", "create", "orders", "--partitions", "3");
            String orders = IntStream.range(0, RECORDS)
                    .mapToObj(id -> "{\"id\": " + id + ", \"item\": \"" + item(id) + "\"}\n")
                    .collect(Collectors.joining());
            sluice(node, orders, "produce", "orders");

            // When
            sluice(node, "", "connect", "create", "lake", "--file", settings.toString());

            // Then
            await("a commit to the table")
                    .pollInterval(Duration.ofSeconds(1))
                    .failFast(() -> assertThat(
                                    node.get("/connect/connectors/lake/status").body())
                            .doesNotContain("FAILED"))
                    .until(() -> committed(postgres));
            List<String> rows = await("all rows").until(() -> read(node, settings), read -> read.size() >= RECORDS);
            assertThat(rows.stream().sorted().toList())
                    .isEqualTo(IntStream.range(0, RECORDS)
                            .mapToObj(id -> id + " " + item(id))
                            .sorted()
                            .toList());
            assertThat(node.get("/connect/connectors/lake").body() + node.workerLog())
                    .doesNotContain(SeaweedFs.SECRET_KEY, "word-of-the-catalog");
        }
    }

    private static String item(int id) {
        return "item-" + id % 100;
    }

    private static void sluice(ConnectNode node, String input, String... words) {
        ConnectNode.command(words).with("--bootstrap", node.bootstrap()).run(input);
    }

    /** Asks the catalog, because the reader takes seconds to start. */
    private static boolean committed(Postgres postgres) {
        return postgres.sql("lake", "SELECT to_regclass('iceberg_tables') IS NOT NULL;")
                        .contains("t")
                && !postgres.sql("lake", "SELECT 1 FROM iceberg_tables WHERE previous_metadata_location IS NOT NULL;")
                        .isEmpty();
    }

    private static List<String> read(ConnectNode node, Path settings) throws Exception {
        Path slf4j = Path.of(LoggerFactory.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        return Command.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString())
                .with(ConnectNode.QUICK_JVM.split(" ", -1))
                .with(NO_METADATA_SERVICE, "-cp", node.plugins().resolve("iceberg") + "/*:" + slf4j)
                .with(Installed.program("iceberg/ReadTable.java").toString(), settings.toString())
                .run("");
    }
}
