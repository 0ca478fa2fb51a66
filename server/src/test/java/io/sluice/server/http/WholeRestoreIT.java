/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.http;

import static io.sluice.server.http.BackupStore.KEY;
import static io.sluice.server.http.BackupStore.admin;
import static io.sluice.server.http.BackupStore.backUp;
import static io.sluice.server.http.BackupStore.createTopic;
import static io.sluice.server.http.BackupStore.producer;
import static io.sluice.server.http.BackupStore.read;
import static io.sluice.server.http.BackupStore.write;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.transaction.TransactionCoordinators;
import io.sluice.actors.transaction.record.Transaction;
import io.sluice.actors.transaction.record.TransactionEvent;
import io.sluice.actors.transaction.record.TransactionRecords;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.LogSlice;
import io.sluice.log.LogView;
import io.sluice.log.OffsetJumps;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.batch.Record;
import io.sluice.log.batch.Records;
import io.sluice.testing.Patience;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster is lost several times, and comes back from whole backups. */
@Tag("slow")
class WholeRestoreIT {
    private static final Rest REST = new Rest();
    private static final TopicPartition PLAIN = new TopicPartition("plain", 0);
    private static final int IMPORTED = 2_000_000_000;

    @TempDir
    Path folder;

    @Test
    void everythingComesBackAsOfTheBackup() throws Exception {
        // Given two backups, and what was written after them
        BackupStore store = new BackupStore(folder);
        try (SluiceBroker first = store.start("first", KEY)) {
            fill(first);
            backUp(first, "older");
            backUpDuringTransactions(first);
            write(first, "plain", "lost");
            upload(first, "newer");
            REST.ask(first, "PUT", "/mode/imported", "{\"mode\":\"IMPORT\"}", 200);
            register(first, "imported", ",\"id\":" + IMPORTED);
            store.awaitSchemas(first, saved -> saved.highestId() == IMPORTED);
        }
        assertThat(store.objectsWith("alice-the-user".getBytes(UTF_8))).isEmpty();

        // When three nodes with other defaults restore the newest one, then
        List<SluiceBroker> second = ThreeBrokers.start(
                folder.resolve("second"),
                (builder, index) -> store.configure(builder, KEY, "sluice.tier.restore=true", "log.retention.ms=1"));
        try {
            assertNewestBackup(second.get(1));
            createTopic(second.get(1), "replicated", Map.of("retention.ms", "-1"));
            write(second.get(1), "replicated", "thrice");
            backUp(second.get(1), "of-three");
        } finally {
            ThreeBrokers.stop(second);
        }

        // When one node restores the backup of those three, then
        try (SluiceBroker third = store.start("third", KEY, "sluice.tier.restore=true")) {
            assertThat(write(third, "replicated", "once")).isEqualTo(2 * OffsetJumps.SIZE + 1);
            assertThat(read(third, "replicated")).containsExactly("thrice", "once");
            assertThat(read(third, "tiered")).containsExactly("history", "after");
            assertThat(read(third, "plain")).containsExactly("a", "decided", "again");
        }

        // When a node that asks for logins restores the older one, then
        String cluster;
        try (SluiceBroker fourth = store.start(
                        "fourth",
                        KEY,
                        "sluice.tier.restore=older",
                        "listener.security.protocol.map=PLAINTEXT:SASL_PLAINTEXT",
                        "sasl.enabled.mechanisms=SCRAM-SHA-256",
                        "sluice.security.bootstrap.users=SCRAM-SHA-256=[name=first,password=unused]");
                var alice = producer(
                        fourth,
                        Map.of(
                                "security.protocol",
                                "SASL_PLAINTEXT",
                                "sasl.mechanism",
                                "SCRAM-SHA-256",
                                "sasl.jaas.config",
                                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"alice-the-user\" password=\"secret\";"))) {
            assertThat(alice.send(new ProducerRecord<>("plain", "b")).get().offset())
                    .isEqualTo(3 * OffsetJumps.SIZE + 1);
            assertThat(metadata(fourth).security().users().names()).containsExactly("alice-the-user");
            cluster = metadata(fourth).clusterId();
        }

        // When the objects that the first restore has kept are put back, then the newer tiered records are still there
        Path objects = folder.resolve("store/" + cluster);
        Files.move(objects.resolve("backup"), folder.resolve("replaced"));
        Files.move(objects.resolve("restores/1/backup"), objects.resolve("backup"));
        try (SluiceBroker fifth = store.start("fifth", "sluice.tier.restore=" + cluster + "/tiered")) {
            assertThat(read(fifth, "tiered")).containsExactly("history", "newer");
            assertThat(write(fifth, "tiered", "last")).isEqualTo(4 * OffsetJumps.SIZE + 2);
        }
    }

    private static void fill(SluiceBroker broker) throws Exception {
        createTopic(broker, "plain", Map.of());
        createTopic(broker, "empty", Map.of());
        createTopic(broker, "compacted", Map.of("cleanup.policy", "compact"));
        createTopic(broker, "tiered", Map.of("remote.storage.enable", "true", "local.retention.ms", "1"));
        write(broker, "plain", "a");
        upload(broker, "history");
        register(broker, "amount", "");
        try (Admin admin = admin(broker)) {
            admin.alterConsumerGroupOffsets("readers", Map.of(PLAIN, new OffsetAndMetadata(1)))
                    .all()
                    .get();
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            "alice-the-user", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), "secret")))
                    .all()
                    .get();
            var change = new AlterConfigOp(new ConfigEntry("max.connections", "777"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), List.of(change)))
                    .all()
                    .get();
        }
    }

    private static void backUpDuringTransactions(SluiceBroker broker) throws Exception {
        try (var open = transaction(broker, "open");
                var decided = transaction(broker, "decided")) {
            storeCommitWithoutMarkers(broker, "decided");
            backUp(broker, "newest");
            open.commitTransaction();
            decided.commitTransaction();
        }
    }

    /** The id is also the value of its records, and the group whose offset it commits. */
    @SuppressWarnings("removal")
    private static KafkaProducer<String, String> transaction(SluiceBroker broker, String id) throws Exception {
        var producer = producer(broker, Map.of("transactional.id", id, "transaction.timeout.ms", 600_000));
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("plain", id, id)).get();
        producer.send(new ProducerRecord<>("compacted", id, id)).get();
        producer.sendOffsetsToTransaction(Map.of(PLAIN, new OffsetAndMetadata(1)), new ConsumerGroupMetadata(id));
        return producer;
    }

    /** A running coordinator does not read its log, so it sends no markers for this record. */
    private static void storeCommitWithoutMarkers(SluiceBroker broker, String id) throws Exception {
        TransactionRecords format = new TransactionRecords();
        PartitionHandle log = leader(broker, TransactionCoordinators.TOPIC, TransactionCoordinators.partitionOf(id, 2));
        LogSlice slice = log.view().read(0, 1 << 20, true, LogView.Bound.LOG_END);
        Map<String, Transaction> stored = new HashMap<>();
        for (Record record : Records.in(slice.copy())) {
            TransactionEvent event = format.read(record.key(), record.value());
            stored.put(event.transactionalId(), event.transaction());
        }
        slice.release();
        Transaction ongoing = stored.get(id);
        var decision = new TransactionEvent(id, ongoing.prepared(true, ongoing.identity(), ongoing.updatedMs()));
        var appended = new CompletableFuture<AppendResult>();
        log.append(
                BatchBuilder.create()
                        .add(ongoing.updatedMs(), format.key(decision), format.value(decision))
                        .build(),
                AppendOrigin.COORDINATOR,
                (short) -1,
                (int) Patience.WITHIN.toMillis(),
                appended::complete);
        assertThat(appended.get()).isInstanceOf(AppendResult.Appended.class);
    }

    private static void assertNewestBackup(SluiceBroker broker) throws Exception {
        assertThat(read(broker, "plain")).containsExactly("a", "decided");
        assertThat(read(broker, "compacted")).containsExactly("decided");
        assertThat(read(broker, "tiered")).containsExactly("history");
        assertThat(write(broker, "empty", "first")).isEqualTo(OffsetJumps.SIZE);
        assertThat(write(broker, "tiered", "after")).isEqualTo(OffsetJumps.SIZE + 1);
        assertThat(metadata(broker).brokerConfig(null)).containsEntry("max.connections", "777");
        assertThat(REST.get(broker, "/schemas/ids/1").toString()).contains("amount");
        assertThat(register(broker, "age", "")).isGreaterThan(IMPORTED);
        try (Admin admin = admin(broker)) {
            for (String group : List.of("readers", "decided", "open")) {
                assertThat(admin.listConsumerGroupOffsets(group)
                                .partitionsToOffsetAndMetadata()
                                .get())
                        .as(group)
                        .isEqualTo(group.equals("open") ? Map.of() : Map.of(PLAIN, new OffsetAndMetadata(1)));
            }
            assertThat(admin.listTransactions().all().get()).isEmpty();
        }
        try (var again = transaction(broker, "again")) {
            again.commitTransaction();
        }
    }

    private static void upload(SluiceBroker broker, String value) throws Exception {
        long offset = write(broker, "tiered", value);
        await("the upload")
                .until(() -> leader(broker, "tiered", 0).view().tier().endOffset() > offset);
    }

    private static PartitionHandle leader(SluiceBroker broker, String topic, int partition) {
        return broker.broker()
                .node()
                .leader(metadata(broker).topic(topic).orElseThrow().id(), partition);
    }

    private static MetadataImage metadata(SluiceBroker broker) {
        return broker.broker().node().metadata();
    }

    private static int register(SluiceBroker broker, String name, String members) throws Exception {
        String schema = "{'type':'fixed','name':'" + name + "','size':1}";
        String body = "{\"schema\":\"" + schema.replace("'", "\\\"") + "\"" + members + "}";
        return REST.ask(broker, "POST", "/subjects/" + name + "/versions", body, 200)
                .get("id")
                .asInt();
    }
}
