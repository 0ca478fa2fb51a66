/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.backup;

import static io.sluice.system.connect.ConnectNode.JSON;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.summingLong;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.system.backup.Teller.Entry;
import io.sluice.system.broker.Backoff;
import io.sluice.system.clients.Command;
import io.sluice.system.cluster.Folders;
import io.sluice.system.connect.ConnectNode;
import io.sluice.system.connect.LoadedCli;
import io.sluice.system.connect.TestPlugin;
import io.sluice.testing.OwnThread;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Transactions move money while a query sums it and connectors run. Then all disks are lost in the middle of a backup. */
@Tag("connect")
class BankRestoreIT {
    private static final String PASSWORD = "the-password-of-the-teller";
    private static final String PENDING = "bank.pending";
    private static final String BALANCES = "BALANCES";
    private static final String NUMBERS = "bank.numbers";
    private static final int FIRST_NEW_TRANSFER = 1_000_000;
    private static final String QUERY = """
            CREATE STREAM ledger (account INT, amount BIGINT) WITH (kafka_topic = 'bank.ledger', value_format = 'JSON');
            CREATE TABLE balances AS
              SELECT account, AS_VALUE(account) AS id, SUM(amount) AS total FROM ledger GROUP BY account;""";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private HaltingBucket bucket;
    private SecuredNodes nodes;

    /** The transfers that were under way when the last complete backup began and ended. */
    private record Window(int first, int last) {}

    @BeforeEach
    void start() throws IOException {
        bucket = new HaltingBucket(folder.resolve("bucket"));
        LoadedCli.run(ConnectNode.command(
                "security", "init", folder.resolve("secure").toString(), "--host", "localhost,localhost,localhost"));
        startNodes(false);
    }

    @AfterEach
    void stop() {
        nodes.close();
        bucket.close();
    }

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void theSumsAreRightAndEverythingContinues() throws Exception {
        // Given
        openBank();
        String rights = nodes.run("security acl list");
        Window saved;
        try (Teller teller = new Teller(asTeller(), 0)) {
            await().pollInterval(Backoff.INTERVAL)
                    .until(() -> !read(BALANCES).isEmpty() && !read(NUMBERS).isEmpty());
            nodes.run("backup create first");
            teller.awaitMoreTransfers();
            saved = backUpDuringAnOpenTransaction(teller);
            nodes.run("backup delete first --yes");
            teller.awaitMoreTransfers();
            killAllNodesDuringABackup();
        }
        Folders.delete(folder.resolve("disks"));
        // The kill may have torn the sink's last line.
        Files.writeString(folder.resolve("journal"), "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);

        // When
        startNodes(true);

        // Then
        assertThat(JSON.readTree(nodes.run("backup list --json")).get("backups").findValuesAsText("name"))
                .containsExactly("second");
        List<Entry> restored = assertWholeTransfers(saved);
        awaitBalances(restored);
        assertThat(read(PENDING)).isEmpty();
        assertUsersAndRights(rights);
        assertEverythingContinues(restored);
        nodes.run("backup create third");
        nodes.run("backup verify third");
        nodes.run("cluster scrub");
        assertNoCredentialInTheBucket();
    }

    private void startNodes(boolean restore) throws IOException {
        Map<String, String> settings = new HashMap<>(bucket.settings());
        settings.putAll(Map.of(
                "sluice.tier.restore", Boolean.toString(restore),
                "sluice.backup.key", "a-key-that-only-the-operator-of-the-bank-has",
                "sluice.backup.pause.max.ms", "20000",
                "sluice.tier.upload.ms", "1000",
                "log.retention.check.interval.ms", "1000"));
        nodes = new SecuredNodes(folder.resolve("disks"), folder.resolve("secure"), settings);
        nodes.start();
    }

    private void openBank() throws IOException {
        nodes.run("topics create " + Teller.LEDGER + " --partitions " + Teller.PARTITIONS);
        nodes.run("topics create " + PENDING + " --partitions 1");
        nodes.run("topics create " + NUMBERS + " --partitions 1 --config remote.storage.enable=true");
        var query = CompletableFuture.runAsync(() -> nodes.run("sql -e", QUERY), OwnThread::start);
        nodes.command("security user set teller").run(PASSWORD + "\n");
        nodes.run("security acl add teller --operation all --topic bank. --transactional-id bank. --prefixed");
        createConnector(
                "counter",
                TestPlugin.source(
                        NUMBERS,
                        "count",
                        "1000000",
                        "interval.ms",
                        "100",
                        "sluice.user",
                        "teller",
                        "password",
                        PASSWORD));
        createConnector(
                "journal",
                TestPlugin.sink(
                        Teller.LEDGER,
                        folder.resolve("journal"),
                        "sluice.user",
                        "teller",
                        "value.converter",
                        "org.apache.kafka.connect.storage.StringConverter"));
        query.join();
    }

    private void createConnector(String name, Map<String, String> settings) throws IOException {
        Path file = Files.writeString(folder.resolve(name + ".json"), JSON.writeValueAsString(settings));
        nodes.run("connect create " + name + " --file", file.toString());
    }

    /** That transaction has a topic of its own, because it would stop the query. */
    private Window backUpDuringAnOpenTransaction(Teller teller) throws Exception {
        try (var slow = Teller.producer(asTeller(), "bank.slow")) {
            slow.beginTransaction();
            slow.send(new ProducerRecord<>(PENDING, "debit")).get();
            int first = teller.current();
            nodes.run("backup create second");
            Window window = new Window(first, teller.current());
            slow.send(new ProducerRecord<>(PENDING, "credit")).get();
            slow.commitTransaction();
            return window;
        }
    }

    private void killAllNodesDuringABackup() {
        // The ledger alone needs a part and an index for each partition.
        bucket.haltAfter(2 * Teller.PARTITIONS);
        Command create = nodes.command("backup create killed");
        var result = CompletableFuture.supplyAsync(() -> LoadedCli.tryRun(create), OwnThread::start);
        await().until(() -> bucket.hasHalted() || result.isDone());
        assertThat(result).isNotDone();
        assertThat(nodes.run("backup list")).contains("creating killed");
        nodes.close();
        bucket.release();
        assertThat(result.join().exitCode()).as("%s", result.join()).isEqualTo(1);
    }

    private List<Entry> assertWholeTransfers(Window saved) throws IOException {
        List<Entry> ledger = ledger();
        int last = ledger.stream().mapToInt(Entry::transfer).max().orElseThrow();
        assertThat(last).as("the last restored transfer").isLessThanOrEqualTo(saved.last());
        List<Entry> expected = Teller.committed(0, Math.max(saved.first(), last + 1));
        assertThat(ledger).containsExactlyInAnyOrderElementsOf(expected);
        return expected;
    }

    private void awaitBalances(List<Entry> entries) {
        Map<Integer, Long> expected = entries.stream().collect(groupingBy(Entry::account, summingLong(Entry::amount)));
        await().pollInterval(Backoff.INTERVAL).untilAsserted(() -> {
            Map<Integer, Long> balances = new HashMap<>();
            for (String value : read(BALANCES)) {
                var row = JSON.readTree(value);
                balances.put(row.required("ID").asInt(), row.required("TOTAL").asLong());
            }
            assertThat(balances).isEqualTo(expected);
        });
    }

    private void assertUsersAndRights(String rights) {
        assertThat(nodes.run("security acl list")).isEqualTo(rights);
        assertThat(read(asTeller(), Teller.LEDGER)).isNotEmpty();
        assertThatThrownBy(() -> read(asTeller(), BALANCES)).isInstanceOf(TopicAuthorizationException.class);
        assertThatThrownBy(() -> read(nodes.as("teller", "mistyped"), Teller.LEDGER))
                .isInstanceOf(SaslAuthenticationException.class);
    }

    /** No request has reached Connect or SQL since the restore, so they must have started by themselves. */
    private void assertEverythingContinues(List<Entry> restored) throws Exception {
        int counted = read(NUMBERS).size();
        List<Entry> all = new ArrayList<>(restored);
        try (Teller teller = new Teller(asTeller(), FIRST_NEW_TRANSFER);
                var other = Teller.producer(asTeller(), "bank.other")) {
            teller.awaitMoreTransfers();
            teller.finish();
            all.addAll(Teller.committed(FIRST_NEW_TRANSFER, teller.current()));
            other.beginTransaction();
            other.send(new ProducerRecord<>(PENDING, "new")).get();
            other.commitTransaction();
        }
        await().pollInterval(Backoff.INTERVAL)
                .untilAsserted(() -> assertThat(read(PENDING)).containsExactly("new"));
        await().pollInterval(Backoff.INTERVAL)
                .untilAsserted(() -> assertThat(ledger()).containsExactlyInAnyOrderElementsOf(all));
        awaitBalances(all);
        await().pollInterval(Backoff.INTERVAL)
                .untilAsserted(() -> assertThat(Files.readAllLines(folder.resolve("journal")))
                        .containsAll(all.stream().map(Entry::json).toList()));
        List<String> numbers =
                await().pollInterval(Backoff.INTERVAL).until(() -> read(NUMBERS), now -> now.size() > counted);
        assertThat(numbers)
                .isEqualTo(IntStream.range(0, numbers.size())
                        .mapToObj(Integer::toString)
                        .toList());
    }

    /** The class of a connector stands for all its settings. */
    private void assertNoCredentialInTheBucket() throws IOException {
        nodes.close();
        bucket.close();
        try (Stream<Path> objects = Files.walk(folder.resolve("bucket"))) {
            assertThat(objects.filter(Files::isRegularFile))
                    .isNotEmpty()
                    .allSatisfy(object -> assertThat(object)
                            .content(StandardCharsets.ISO_8859_1)
                            .doesNotContain(PASSWORD, TestPlugin.SOURCE));
        }
    }

    private Map<String, Object> asTeller() {
        return nodes.as("teller", PASSWORD);
    }

    private List<Entry> ledger() throws IOException {
        return List.of(JSON.readValue("[" + String.join(",", read(Teller.LEDGER)) + "]", Entry[].class));
    }

    private List<String> read(String topic) {
        return read(nodes.asAdmin(), topic);
    }

    /** The values that are committed now. */
    private static List<String> read(Map<String, Object> client, String topic) {
        client.putAll(Map.of(
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "none",
                "fetch.max.wait.ms",
                50,
                "max.poll.records",
                100_000));
        try (var consumer = new KafkaConsumer<>(client, new StringDeserializer(), new StringDeserializer())) {
            List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                    .map(one -> new TopicPartition(topic, one.partition()))
                    .toList();
            consumer.assign(partitions);
            partitions.forEach(partition -> consumer.seek(partition, 0));
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            List<String> values = new ArrayList<>();
            await("the end of " + topic).pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                return partitions.stream().allMatch(partition -> consumer.position(partition) >= ends.get(partition));
            });
            return values;
        }
    }
}
