/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static org.apache.kafka.common.IsolationLevel.READ_COMMITTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the connector of {@code examples/connect}, and compares its topic with the table and with each change to the table. */
final class DebeziumPipeline implements Pipeline {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String DATABASE = "shop";
    private static final String TOPIC = "shop.public.stock";
    private static final String DELETED = "deleted";
    private static final int ITEMS = 20;
    private static final int CHANGES_PER_TRANSACTION = 3;
    private static final double SHARE_OF_DELETES = 0.2;

    private final Random random = new Random(1);
    private final Reference reference;
    private final Postgres postgres;
    private final ConnectWorkers workers;

    /** The quantities that each item has had, in order. */
    private final Map<String, List<String>> history = new TreeMap<>();

    /** Creates the table and the connector, and waits for the snapshot. */
    DebeziumPipeline(Reference reference, Postgres postgres, ConnectWorkers workers) throws IOException {
        this.reference = reference;
        this.postgres = postgres;
        this.workers = workers;
        postgres.sql("postgres", Files.readString(Examples.file("connect/shop.sql")));
        table().forEach((item, quantity) -> history.put(item, new ArrayList<>(List.of(quantity))));
        workers.createConnector(
                JSON.readValue(Examples.file("connect/shop.json").toFile(), ObjectNode.class)
                        .put("database.port", postgres.port())
                        // Transactions are long enough for a kill to hit them.
                        .put("transaction.boundary", "interval")
                        .put("transaction.boundary.interval.ms", "700")
                        .put("poll.interval.ms", "50"));
        await("the snapshot")
                .failFast(this::assertRunning)
                .ignoreExceptionsMatching(Reference::isTemporary)
                .untilAsserted(this::assertOutputMatchesInput);
    }

    @Override
    public String outputTopic() {
        return TOPIC;
    }

    @Override
    public void feed() {
        postgres.sql(
                DATABASE,
                Stream.generate(this::nextChange)
                        .limit(CHANGES_PER_TRANSACTION)
                        .collect(Collectors.joining("\n", "BEGIN;\n", "\nCOMMIT;")));
    }

    private String nextChange() {
        String item = "item-" + random.nextInt(ITEMS);
        List<String> quantities = history.computeIfAbsent(item, key -> new ArrayList<>());
        boolean exists =
                !quantities.isEmpty() && !quantities.get(quantities.size() - 1).equals(DELETED);
        if (exists && random.nextDouble() < SHARE_OF_DELETES) {
            quantities.add(DELETED);
            return "DELETE FROM stock WHERE item = '%s';".formatted(item);
        }
        String quantity = Integer.toString(quantities.size());
        quantities.add(quantity);
        return exists
                ? "UPDATE stock SET quantity = %s WHERE item = '%s';".formatted(quantity, item)
                : "INSERT INTO stock VALUES ('%s', %s);".formatted(item, quantity);
    }

    @Override
    public void kill() {
        workers.killWorkerOfTask();
    }

    @Override
    public void assertRunning() throws IOException, InterruptedException {
        workers.assertTaskHasNotFailed();
    }

    @Override
    public void assertOutputMatchesInput() throws IOException {
        Map<String, List<String>> captured = new TreeMap<>();
        Map<String, String> newest = new TreeMap<>();
        for (ReadRecord record : reference.records(TOPIC, READ_COMMITTED)) {
            String item = JSON.readTree(record.key()).get("item").asText();
            if (record.value() == null) {
                assertThat(newest).as("a tombstone follows a deletion").containsEntry(item, DELETED);
                continue;
            }
            JsonNode row = JSON.readTree(record.value()).get("after");
            String quantity = row.isNull() ? DELETED : row.get("quantity").asText();
            captured.computeIfAbsent(item, key -> new ArrayList<>()).add(quantity);
            newest.put(item, quantity);
        }
        assertThat(captured).as("each change, once and in order").containsExactlyInAnyOrderEntriesOf(history);
        newest.values().removeIf(DELETED::equals);
        assertThat(newest).as("the newest record of each key").isEqualTo(table());
    }

    private Map<String, String> table() {
        return postgres.sql(DATABASE, "SELECT item, quantity FROM stock").stream()
                .map(row -> row.split("\\|", -1))
                .collect(Collectors.toMap(row -> row[0], row -> row[1]));
    }
}
