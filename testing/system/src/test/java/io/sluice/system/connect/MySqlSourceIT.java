/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.system.clients.Command;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The plugin {@code mysql} follows a real server. */
@Tag("connect")
@Tag("soak")
class MySqlSourceIT {
    private static final String PASSWORD = "word-of-the-shop";
    private static final String SHOP = """
            CREATE DATABASE shop;
            CREATE TABLE shop.stock (item VARCHAR(20) PRIMARY KEY, price DECIMAL(6, 2));
            INSERT INTO shop.stock VALUES ('apples', 1.50), ('pears', 2.25);
            CREATE USER debezium IDENTIFIED BY '%s';
            GRANT SELECT, RELOAD, SHOW DATABASES, REPLICATION SLAVE, REPLICATION CLIENT ON *.* TO debezium;
            """.formatted(PASSWORD);

    private final List<String> changes = new ArrayList<>();

    @Test
    void theSnapshotAndEachChangeArriveOnceAlsoAfterARestart(@TempDir Path data, @TempDir Path database)
            throws Exception {
        // Given
        Command.Result installed = ConnectNode.command("connect", "install", "mysql", "--data", data.toString())
                .within(Duration.ofMinutes(10))
                .tryRun("");
        assertThat(installed.exitCode()).as("%s", installed).isZero();
        assertThat(installed.errors()).contains("GPL");
        try (var mysql = new MySql(database);
                var node = ConnectNode.start(data);
                var consumer = consumer(node)) {
            mysql.sql("mysql", SHOP);
            String url = "mysql://debezium@127.0.0.1:" + mysql.port() + "/shop";
            ConnectNode.command("connect", "create", "shop", "--from", url, "--tables", "stock")
                    .with("--bootstrap", node.bootstrap())
                    .run(PASSWORD + "\n");
            consumer.assign(List.of(new TopicPartition("shop.shop.stock", 0)));
            awaitChanges(node, consumer, 2);

            // When
            mysql.sql(
                    "shop", "UPDATE stock SET price = 9 WHERE item = 'apples'; DELETE FROM stock WHERE item = 'pears'");
            awaitChanges(node, consumer, 5);
            // A new task knows the columns only from its schema history, which it reads with a client of its own.
            Command.Result restarted = node.sluice("connect", "restart", "shop");
            assertThat(restarted.exitCode()).as("%s", restarted).isZero();
            mysql.sql("shop", "INSERT INTO stock VALUES ('plums', 0.75)");
            awaitChanges(node, consumer, 6);

            // Then
            assertThat(changes)
                    .containsExactly(
                            "apples r 1.50",
                            "pears r 2.25",
                            "apples u 9.00",
                            "pears d none",
                            "pears tombstone",
                            "plums c 0.75");
            assertThat(node.get("/connect/connectors/shop").body() + node.workerLog())
                    .doesNotContain(PASSWORD);
        }
    }

    private static KafkaConsumer<String, String> consumer(ConnectNode node) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", node.bootstrap(),
                "isolation.level", "read_committed",
                "auto.offset.reset", "earliest");
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    private void awaitChanges(ConnectNode node, KafkaConsumer<String, String> consumer, int count) {
        await(count + " changes").pollInSameThread().until(() -> {
            assertThat(node.get("/connect/connectors/shop/status").body()).doesNotContain("FAILED");
            for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(200))) {
                changes.add(describe(record));
            }
            return changes.size() >= count;
        });
    }

    private static String describe(ConsumerRecord<String, String> record) throws IOException {
        String item = ConnectNode.JSON.readTree(record.key()).path("item").asText();
        if (record.value() == null) {
            return item + " tombstone";
        }
        JsonNode value = ConnectNode.JSON.readTree(record.value());
        return item + " " + value.path("op").asText() + " "
                + value.path("after").path("price").asText("none");
    }
}
