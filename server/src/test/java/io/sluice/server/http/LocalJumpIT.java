/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.http;

import static io.sluice.log.OffsetJumps.SIZE;
import static io.sluice.server.http.BackupStore.admin;
import static io.sluice.server.http.BackupStore.backUp;
import static io.sluice.server.http.BackupStore.createTopic;
import static io.sluice.server.http.BackupStore.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.subscription.Isolation;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.testing.node.Readiness;
import java.io.DataInputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After the restore of a whole backup, no reader skips a record. JSON is written with single quotes. */
@Tag("slow")
class LocalJumpIT {
    private static final Rest REST = new Rest();
    private static final TopicPartition PAY = new TopicPartition("pay", 0);

    /** The lost cluster has gone on after the backup, with other leaders. */
    private static final OffsetAndMetadata LOST = new OffsetAndMetadata(50, Optional.of(9), "");

    @Test
    void readersAndANewReplicaCrossTheJump(@TempDir Path folder) throws Exception {
        // Given a group and a queue that have finished the first of two records
        BackupStore store = new BackupStore(folder);
        try (SluiceBroker first = store.start("first");
                var member = consumer(first)) {
            createTopic(first, "pay", Map.of());
            createTopic(first, "grown", Map.of());
            write(first, "pay", "a");
            write(first, "pay", "b");
            member.commitSync(Map.of(
                    PAY, new OffsetAndMetadata(1, Optional.of(leader(first).leaderEpoch()), "")));
            ask(first, "PATCH", "", "{'configs':{'share.auto.offset.reset':'earliest'}}", 200);
            String lease = lease(first).findValue("lease").asText();
            ask(first, "POST", "/acks", "{'lease':'" + lease + "','topic':'pay','partition':0,'accept':[[0,0]]}", 200);
            backUp(first, "one");
        }

        // When
        List<SluiceBroker> brokers = ThreeBrokers.start(
                folder.resolve("second"), (builder, index) -> store.configure(builder, "sluice.tier.restore=true"));
        try {
            assertAnIdleReaderReachesTheEnd(brokers.get(0));
            write(brokers.get(0), "pay", "c");
            SluiceBroker newReplica = move(brokers);

            // Then
            assertKafkaConsumersContinue(newReplica);
            assertThat(firstBatchFrom(2, newReplica)).isEqualTo(SIZE + 1);
            for (SluiceBroker broker : brokers) {
                assertSubscribersContinue(broker);
            }
            assertTheQueueContinues(newReplica);
            assertAnAddedPartitionJumpsOnlyInARestoredTopic(brokers);
        } finally {
            ThreeBrokers.stop(brokers);
        }
    }

    private static void assertAnIdleReaderReachesTheEnd(SluiceBroker broker) {
        try (var reader = consumer(broker)) {
            reader.assign(List.of(PAY));
            reader.seek(PAY, 2);
            await().pollInSameThread()
                    .until(() -> reader.poll(Duration.ofMillis(100)).isEmpty() && reader.position(PAY) == SIZE + 2);
        }
    }

    private static SluiceBroker move(List<SluiceBroker> brokers) throws Exception {
        SluiceBroker target = brokers.stream()
                .filter(broker -> leader(broker) == null)
                .findFirst()
                .orElseThrow();
        try (Admin admin = admin(target)) {
            var replicas = new NewPartitionReassignment(List.of(brokers.indexOf(target) + 1));
            admin.alterPartitionReassignments(Map.of(PAY, Optional.of(replicas)))
                    .all()
                    .get();
            await("the move")
                    .until(() -> admin.listPartitionReassignments()
                                    .reassignments()
                                    .get()
                                    .isEmpty()
                            && leader(target) != null);
        }
        Readiness.awaitTopic(
                brokers.stream().map(broker -> broker.broker().node()).toList(), "pay");
        return target;
    }

    private static void assertAnAddedPartitionJumpsOnlyInARestoredTopic(List<SluiceBroker> brokers) throws Exception {
        SluiceBroker broker = brokers.get(0);
        var added = new TopicPartition("grown", 1);
        createTopic(broker, "new", Map.of());
        try (Admin admin = admin(broker);
                var producer = BackupStore.producer(broker, Map.of());
                var survivor = consumer(broker)) {
            var three = Optional.of(new NewPartitionReassignment(List.of(1, 2, 3)));
            admin.alterPartitionReassignments(Map.of(new TopicPartition("grown", 0), three))
                    .all()
                    .get();
            admin.createPartitions(Map.of("grown", NewPartitions.increaseTo(2), "new", NewPartitions.increaseTo(2)))
                    .all()
                    .get();
            assertThat(producer.send(new ProducerRecord<>("new", 1, "", "x"))
                            .get()
                            .offset())
                    .isZero();
            assertThat(producer.send(new ProducerRecord<>("grown", 1, "", "x"))
                            .get()
                            .offset())
                    .isEqualTo(SIZE);
            producer.send(new ProducerRecord<>("grown", 1, "", "y")).get();

            survivor.assign(List.of(added));
            survivor.seek(added, 1);
            List<String> values = new ArrayList<>();
            await().pollInSameThread().until(() -> {
                survivor.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                return values.contains("y");
            });
            assertThat(values).containsExactly("x", "y");
        }
    }

    private static void assertKafkaConsumersContinue(SluiceBroker broker) {
        try (var member = consumer(broker);
                var survivor = consumer(broker)) {
            member.subscribe(List.of("pay"));
            survivor.assign(List.of(PAY));
            survivor.seek(PAY, LOST);
            assertThat(readToEnd(member)).containsExactly("b", "c");
            assertThat(readToEnd(survivor)).containsExactly("c");
        }
    }

    private static void assertSubscribersContinue(SluiceBroker broker) throws Exception {
        assertThat(REST.send(broker, "GET", "/v1/topics/pay/stream?limit=1&positions=pay:0%3D" + LOST.offset(), null)
                        .body())
                .contains("\"value\":\"c\"");
        assertThat(new Readers(REST, broker, "pay", Isolation.READ_COMMITTED).all(3))
                .allSatisfy((way, read) -> assertThat(read).as(way).containsExactly("a", "b", "c"));
    }

    /** The new record does not wait until the restored one is finished. */
    private static void assertTheQueueContinues(SluiceBroker broker) throws Exception {
        assertThat(lease(broker).findValuesAsText("value")).containsExactly("b");
        assertThat(lease(broker).findValuesAsText("value")).containsExactly("c");
        await().untilAsserted(() -> {
            JsonNode queue = REST.get(broker, "/v1/queues/work");
            assertThat(queue.get("waiting").asLong() + queue.get("inDelivery").asLong())
                    .isEqualTo(2);
        });
    }

    /** Kafka's own consumer would not show whether an answer has had only an empty batch. */
    private static long firstBatchFrom(long offset, SluiceBroker broker) throws Exception {
        short version = 11;
        var header = new RequestHeader(ApiKeys.FETCH, version, "test", 1);
        var wanted = new FetchRequest.PartitionData(Uuid.ZERO_UUID, offset, -1, 1 << 20, Optional.empty());
        ByteBuffer request = FetchRequest.Builder.forConsumer(version, 0, 0, Map.of(PAY, wanted))
                .build()
                .serializeWithHeader(header);
        URI address = URI.create("//" + broker.bootstrap());
        try (Socket socket = new Socket(address.getHost(), address.getPort())) {
            socket.getOutputStream()
                    .write(ByteBuffer.allocate(Integer.BYTES + request.remaining())
                            .putInt(request.remaining())
                            .put(request)
                            .array());
            var in = new DataInputStream(socket.getInputStream());
            var response = (FetchResponse)
                    AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), header);
            return FetchResponse.recordsOrFail(
                            response.data().responses().get(0).partitions().get(0))
                    .batches()
                    .iterator()
                    .next()
                    .baseOffset();
        }
    }

    private static List<String> readToEnd(KafkaConsumer<String, String> consumer) {
        List<String> values = new ArrayList<>();
        await().pollInSameThread().until(() -> {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
            return values.contains("c");
        });
        return values;
    }

    /** It fails where another would reset its position. */
    private static KafkaConsumer<String, String> consumer(SluiceBroker broker) {
        return new KafkaConsumer<>(
                Map.<String, Object>of(
                        "bootstrap.servers",
                        broker.bootstrap(),
                        "group.id",
                        "readers",
                        "auto.offset.reset",
                        "none",
                        "enable.auto.commit",
                        false,
                        "isolation.level",
                        "read_committed",
                        "fetch.max.wait.ms",
                        50),
                new StringDeserializer(),
                new StringDeserializer());
    }

    private static JsonNode lease(SluiceBroker broker) {
        return await("a record of the queue")
                .until(
                        () -> ask(broker, "POST", "/lease", "{'topics':['pay'],'lock':60000}", 200),
                        answer -> answer.findValue("value") != null);
    }

    private static JsonNode ask(SluiceBroker broker, String method, String path, String body, int status)
            throws Exception {
        return REST.ask(broker, method, "/v1/queues/work" + path, body.replace('\'', '"'), status);
    }

    private static PartitionHandle leader(SluiceBroker broker) {
        var node = broker.broker().node();
        return node.leader(node.metadata().topic("pay").orElseThrow().id(), 0);
    }
}
