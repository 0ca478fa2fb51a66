/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.broker.SluiceProcess;
import io.sluice.system.clients.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Follows docs/guides/moving-from-kafka.md, from a cluster with logins, ACLs, transactions, a compacted topic and running groups. */
final class Migration implements AutoCloseable {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String OLD_PASSWORD = "secret-of-the-source";
    private static final String NEW_PASSWORD = "secret-of-the-copy";
    private static final String MONTH_MS = "2592000000";
    private static final List<String> TOPICS = List.of("orders", "device-heartbeats");
    private static final int PRICES_A_ROUND = 200;

    /** The group {@code cache} has stopped before this price. */
    private static final int NEXT_PRICE = 150;

    private static final AclBinding READ = acl(AclOperation.READ);
    private static final AclBinding WRITE = acl(AclOperation.WRITE);
    private static final ClientQuotaEntity ALICE = new ClientQuotaEntity(Map.of("user", "alice"));

    private final long start = System.currentTimeMillis() - Duration.ofDays(10).toMillis();
    private final String source;
    private final MirrorPeer old;
    private final MirrorPeer sluice;
    private final ConnectNode node;
    private final GuideCommands guide;
    private final Path oldLogin;
    private final Path newLogin;
    private final List<MirrorPeer.Stored> billed = new ArrayList<>();
    private int orders;
    private int prices;

    Migration(Path folder, String source, ConnectNode node) throws IOException {
        this.source = source;
        this.node = node;
        old = new MirrorPeer(source, login(OLD_PASSWORD));
        sluice = new MirrorPeer(node.bootstrap(), login(NEW_PASSWORD));
        oldLogin = save(folder.resolve("old.properties"), login(OLD_PASSWORD));
        newLogin = save(folder.resolve("new.properties"), login(NEW_PASSWORD));
        guide = new GuideCommands(
                "moving-from-kafka.md", Map.of("kafka1:9092", source, "old.properties", oldLogin.toString()));
    }

    /** Kafka and Sluice both understand these. */
    static Map<String, String> settingsOfSource() {
        Map<String, String> settings = secured(OLD_PASSWORD);
        settings.put("log.retention.ms", MONTH_MS);
        return settings;
    }

    static SluiceProcess.Builder target(Path data) {
        Map<String, String> settings = secured(NEW_PASSWORD);
        // The usual default, which is shorter than the age of the records that are copied.
        settings.put("log.retention.hours", "168");
        return ConnectNode.builder(data, settings);
    }

    void run() throws Exception {
        // Given
        fill();
        try (var billing = old.consumer(Map.of("group.id", "billing", "max.poll.records", 70));
                var shop = old.producer(Map.of("transactional.id", "shop"))) {
            shop.initTransactions();
            writeOrders(shop);
            billing.subscribe(List.of("orders"));
            bill(billing);

            // When the mirror starts, while the applications go on
            assertThat(type(guide.command("mirror create").with("--yes")).run(""))
                    .anyMatch(line -> line.matches("User:alice +allow +write +topic +orders .*"))
                    .anyMatch(line -> line.matches("passwords cannot be copied.*: alice"));
            writeOrders(shop);
            bill(billing);
            await().until(() -> sluice.read("prices").size() > 0);
            writePrices();
            shop.beginTransaction();
            shop.send(new ProducerRecord<>("orders", 1, "open", "open")).get();
            assertItIsTooEarly();
            shop.abortTransaction();
        }
        type(guide.command("security user set")).run("wonderland\n");
        await("compaction").until(() -> old.read("prices").size() < PRICES_A_ROUND);
        awaitCopy();
        List<String> status = LoadedCli.run(type(guide.command("mirror status").with("--quiet-for", "0")));
        await("no lag, although aborted records follow the last copy")
                .pollInterval(Duration.ofMillis(500))
                .until(() -> LoadedCli.run(type(ConnectNode.command("connect", "list", "--json")))
                        .toString()
                        .matches(".*\"ageMs\" ?: ?0\\b.*"));
        List<String> finish = LoadedCli.run(type(guide.command("mirror finish").with("--quiet-for", "0")));

        // Then
        assertThat(status)
                .endsWith("safe to switch")
                .noneMatch(line -> line.matches(".*(without their ids|Deleted).*"));
        assertThat(finish)
                .contains("verified orders: 2,001 records")
                .filteredOn(line -> line.endsWith("exactly"))
                .hasSize(3);
        assertThat(old.admin().listGroups().all().get())
                .noneMatch(group -> group.groupId().startsWith("__mirror-"));
        assertEverythingHasMoved();
        guide.assertAllWereUsed();
    }

    /** Moves one topic and one group without ACLs, and then another topic with ACLs whose user has no password here. */
    void runInParts() throws Exception {
        // Given
        fill();
        old.commit("monitor", "device-heartbeats", 0);

        // When
        move("first", List.of("--topics", "device-heartbeats", "--groups", "connect-.*", "--no-acls"), List.of());

        // Then
        assertThat(sluice.topics()).containsExactly("device-heartbeats");
        assertThat(sluice.offsets("connect-archive")).hasSize(1);
        assertThat(sluice.offsets("monitor")).isEmpty();
        assertThat(acls()).isEmpty();
        move("second", List.of("--topics", "orders"), List.of("--ignore-users", "alice"));
        assertThat(sluice.read("orders")).isNotEmpty().isEqualTo(old.read("orders"));
        assertThat(acls()).containsExactlyInAnyOrder(READ, WRITE);
    }

    private void move(String name, List<String> selection, List<String> check) {
        String[] login = {"--from-config", oldLogin.toString()};
        LoadedCli.run(type(ConnectNode.command("mirror", "create", name, "--migrate", "--yes", "--from", source))
                .with(login)
                .with(selection.toArray(String[]::new)));
        Command finish = type(ConnectNode.command("mirror", "finish", name, "--quiet-for", "0"))
                .with(login)
                .with(check.toArray(String[]::new));
        await().untilAsserted(() -> {
            Command.Result result = LoadedCli.tryRun(finish);
            assertThat(result.exitCode()).as("%s", result).isZero();
        });
    }

    /** Commands as the administrator of the new cluster. */
    Command type(Command command) {
        return command.with("--bootstrap", node.bootstrap(), "--client-config", newLogin.toString());
    }

    Path oldLogin() {
        return oldLogin;
    }

    private void fill() throws Exception {
        old.create("orders", 3, Map.of("max.message.bytes", "3000000"));
        old.create("device-heartbeats", 1, Map.of("message.timestamp.type", "LogAppendTime"));
        old.create(
                "prices",
                1,
                Map.of("cleanup.policy", "compact", "segment.ms", "100", "min.cleanable.dirty.ratio", "0.01"));
        old.admin().createAcls(List.of(READ, WRITE)).all().get();
        var quota = new ClientQuotaAlteration.Op("producer_byte_rate", 1e6);
        old.admin()
                .alterClientQuotas(List.of(new ClientQuotaAlteration(ALICE, List.of(quota))))
                .all()
                .get();
        try (var producer = old.producer(Map.of("enable.idempotence", false))) {
            producer.send(new ProducerRecord<>("orders", 0, start, "large", "x".repeat(2_000_000)))
                    .get();
            producer.send(new ProducerRecord<>("device-heartbeats", null, "alive"))
                    .get();
        }
        writePrices();
        old.commit("cache", "prices", NEXT_PRICE);
        old.commit("connect-archive", "device-heartbeats", 1);
    }

    /** 1,000 committed records, and an aborted transaction after every second one. */
    private void writeOrders(KafkaProducer<String, String> shop) {
        List<Header> headers = List.of(
                new RecordHeader("trace", new byte[] {0, -1}),
                // The worker hides a secret in this header only if it writes the dead letter itself.
                new RecordHeader("__connect.errors.exception.message", OLD_PASSWORD.getBytes(UTF_8)),
                new RecordHeader("none", null));
        for (int transaction = 0; transaction < 6; transaction++) {
            shop.beginTransaction();
            for (int i = 0; i < 250; i++, orders++) {
                String value = orders % 50 == 0 ? null : "order " + orders;
                var unused = shop.send(
                        new ProducerRecord<>("orders", orders % 3, start + orders, "k" + orders, value, headers));
            }
            shop.flush();
            if (transaction % 3 == 2) {
                shop.abortTransaction();
            } else {
                shop.commitTransaction();
            }
        }
    }

    /** Compaction removes most of them, but not those around the offset of {@code cache}. */
    private void writePrices() {
        try (var producer = old.producer(Map.of("enable.idempotence", false))) {
            for (int i = 0; i < PRICES_A_ROUND; i++, prices++) {
                String key = Math.abs(prices - NEXT_PRICE) < 2 ? "rare " + prices : "item " + prices % 7;
                var unused = producer.send(new ProducerRecord<>("prices", 0, start + prices * 10L, key, "" + prices));
                if (i % 20 == 19) {
                    producer.flush();
                }
            }
        }
    }

    private void bill(KafkaConsumer<String, String> billing) {
        int wanted = billed.size() + 600;
        await().pollInSameThread().pollInterval(Duration.ofMillis(1)).until(() -> {
            billing.poll(Duration.ofMillis(100)).forEach(record -> billed.add(MirrorPeer.Stored.of(record)));
            return billed.size() >= wanted;
        });
        billing.commitSync();
    }

    private void assertItIsTooEarly() throws Exception {
        Command.Result early = LoadedCli.tryRun(type(guide.command("mirror finish")));

        assertThat(early.exitCode()).as("%s", early).isEqualTo(1);
        assertThat(String.join("\n", early.lines()))
                .as("%s", early)
                .contains(
                        "users without a password here: alice;",
                        "open transactions in the source: orders-1;",
                        "groups with members in the source: billing;");
        assertThat(acls()).containsExactly(READ);
    }

    private void awaitCopy() {
        await().untilAsserted(() -> {
            assertThat(sluice.read("prices"))
                    .last()
                    .extracting(MirrorPeer.Stored::value)
                    .isEqualTo("" + (prices - 1));
            for (String topic : TOPICS) {
                assertThat(sluice.read(topic)).hasSameSizeAs(old.read(topic));
            }
        });
    }

    private void assertEverythingHasMoved() throws Exception {
        for (String topic : TOPICS) {
            assertThat(sluice.read(topic)).isEqualTo(old.read(topic));
        }
        List<MirrorPeer.Stored> unbilled = new ArrayList<>(old.read("orders"));
        unbilled.removeAll(new HashSet<>(billed));
        assertThat(sluice.unread("orders", "billing")).isNotEmpty().isEqualTo(unbilled);
        assertThat(sluice.unread("prices", "cache").get(0).value()).isEqualTo("" + NEXT_PRICE);
        assertThat(sluice.unread("device-heartbeats", "connect-archive")).isEmpty();
        assertThat(sluice.offsets("cache").values())
                .extracting(OffsetAndMetadata::metadata)
                .containsExactly("of cache");

        assertThat(sluice.topics()).containsExactlyInAnyOrder("orders", "prices", "device-heartbeats");
        assertThat(sluice.setting("orders", "retention.ms")).isEqualTo(MONTH_MS);
        assertThat(sluice.setting("device-heartbeats", "message.timestamp.type"))
                .isEqualTo("LogAppendTime");
        assertThat(acls()).containsExactlyInAnyOrder(READ, WRITE);
        assertThat(sluice.admin()
                        .describeClientQuotas(ClientQuotaFilter.all())
                        .entities()
                        .get())
                .isEqualTo(Map.of(ALICE, Map.of("producer_byte_rate", 1e6)));
        assertThat(old.topics()).as("nothing was written to the source").isEqualTo(sluice.topics());
        assertThat(node.workerLog() + node.process().output()).doesNotContain(OLD_PASSWORD, "cannot list its topics");
    }

    private Collection<AclBinding> acls() throws Exception {
        return sluice.admin().describeAcls(AclBindingFilter.ANY).values().get();
    }

    private static AclBinding acl(AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
                new AccessControlEntry("User:alice", "*", operation, AclPermissionType.ALLOW));
    }

    private static Map<String, String> secured(String password) {
        Map<String, String> settings = new HashMap<>();
        settings.put("listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT");
        settings.put("inter.broker.listener.name", "PLAINTEXT");
        settings.put("sasl.enabled.mechanisms", "PLAIN");
        settings.put("sasl.mechanism.inter.broker.protocol", "PLAIN");
        settings.put(
                "listener.name.plaintext.plain.sasl.jaas.config",
                PLAIN + "username=\"root\" password=\"%s\" user_root=\"%s\";".formatted(password, password));
        settings.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        settings.put("super.users", "User:root");
        settings.put("log.cleaner.backoff.ms", "100");
        return settings;
    }

    private static Map<String, String> login(String password) {
        return Map.of(
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "PLAIN",
                "sasl.jaas.config", PLAIN + "username=\"root\" password=\"" + password + "\";");
    }

    /** As Notepad saves it. */
    private static Path save(Path file, Map<String, String> settings) throws IOException {
        return Files.writeString(
                file,
                settings.entrySet().stream()
                        .map(Object::toString)
                        .collect(Collectors.joining("\r\n", "\uFEFF", "\r\n")));
    }

    @Override
    public void close() {
        old.close();
        sluice.close();
    }
}
