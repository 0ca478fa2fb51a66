/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.sluice.actors.share.ShareAccess;
import io.sluice.actors.share.ShareRequest;
import io.sluice.actors.subscription.engine.StoredBatches;
import io.sluice.kafka.testing.Cluster;
import io.sluice.log.LogView;
import io.sluice.log.batch.Records;
import io.sluice.queues.share.ShareGroups;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kafka's share consumer against one node. */
@Timeout(180)
class ShareConsumerIT {
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Map<String, Object> EXPLICIT = Map.of("share.acknowledgement.mode", "explicit");

    private static Cluster cluster;
    private static Admin admin;

    private WorkQueue queue;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        cluster = WorkQueue.start(
                folder,
                1,
                Map.of(
                        "errors.deadletterqueue.auto.create.topics.enable",
                        "true",
                        "log.cleaner.backoff.ms",
                        "100",
                        "log.retention.check.interval.ms",
                        "100"));
        admin = cluster.admin();
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    @BeforeEach
    void createQueue() throws Exception {
        queue = new WorkQueue(cluster, admin, 1);
    }

    @Test
    void twoConsumersOfOnePartitionGetEachRecordOnce() throws Exception {
        queue.from(0);
        Map<String, Object> five = Map.of("max.poll.records", 5, "share.acquire.mode", "record_limit");

        try (var ann = queue.consumer(five);
                var bob = queue.consumer(five)) {
            List<Long> offsets = new ArrayList<>();
            while (admin.describeShareGroups(List.of(queue.name))
                            .all()
                            .get()
                            .get(queue.name)
                            .members()
                            .size()
                    < 2) {
                ann.poll(POLL);
                bob.poll(POLL);
            }
            queue.produce(0, 10);
            while (offsets.size() < 10) {
                bob.poll(POLL).forEach(record -> offsets.add(record.offset()));
                ann.poll(POLL).forEach(record -> offsets.add(record.offset()));
            }
            ann.commitSync();
            bob.commitSync();
            assertThat(offsets).hasSize(10).doesNotHaveDuplicates();
        }

        queue.awaitProgress(10, 0);
    }

    @Test
    void aRecordThatIsReleasedFiveTimesBecomesADeadLetter() throws Exception {
        queue.from(0).withDeadLetters().produce(0, 1);

        try (var consumer = queue.consumer(EXPLICIT)) {
            for (short count = 1; count <= 5; count++) {
                var record = poll(consumer, 1).get(0);
                assertThat(record.deliveryCount()).contains(count);
                consumer.acknowledge(record, AcknowledgeType.RELEASE);
            }
            commit(consumer);
        }

        queue.awaitProgress(1, 0);
        assertThat(queue.deadLetters())
                .extracting(ConsumerRecord::value, letter -> WorkQueue.header(letter, "delivery.count"))
                .containsExactly(tuple("job-0", "5"));
    }

    @Test
    void aReleasedRecordWaitsForTheBackoffOfItsGroup() throws Exception {
        queue.from(0).with("share.retry.backoff.ms", "200").produce(0, 1);

        try (var consumer = queue.consumer(EXPLICIT)) {
            var record = poll(consumer, 1).get(0);
            for (long backoffMs : List.of(200L, 400L)) {
                long releasedMs = System.currentTimeMillis();
                consumer.acknowledge(record, AcknowledgeType.RELEASE);
                record = poll(consumer, 1).get(0);

                assertThat(System.currentTimeMillis() - releasedMs).isGreaterThanOrEqualTo(backoffMs);
            }
            assertThat(record.deliveryCount()).contains((short) 3);
        }
    }

    @Test
    void aRenewedRecordStaysWithItsConsumer() throws Exception {
        queue.from(0).produce(0, 1);

        try (var consumer = queue.consumer(EXPLICIT)) {
            consumer.acknowledge(poll(consumer, 1).get(0), AcknowledgeType.RENEW);
            var renewed = poll(consumer, 1).get(0);
            assertThat(renewed.deliveryCount()).contains((short) 1);
            consumer.acknowledge(renewed);
            commit(consumer);
        }

        queue.awaitProgress(1, 0);
    }

    @Test
    void aGroupStartsAtTheEndButReadsNewPartitionsFromTheBeginning() throws Exception {
        queue.produce(0, 3);
        try (var consumer = queue.consumer(Map.of())) {
            pollUntilStartIs(consumer, 3);

            admin.createPartitions(Map.of(queue.name, NewPartitions.increaseTo(2)))
                    .all()
                    .get();
            queue.produce(1, 2);

            assertThat(poll(consumer, 2))
                    .extracting(ConsumerRecord::partition, ConsumerRecord::offset)
                    .containsExactly(tuple(1, 0L), tuple(1, 1L));
        }
    }

    @Test
    void aGroupCanStartAtAnAge() throws Exception {
        long nowMs = InstantSource.system().millis();
        queue.produce(
                2, index -> new ProducerRecord<>(queue.name, 0, index == 0 ? nowMs - 7_200_000 : nowMs, null, "job"));

        try (var consumer =
                queue.with("share.auto.offset.reset", "by_duration:PT1H").consumer(Map.of())) {
            assertThat(poll(consumer, 1)).extracting(ConsumerRecord::offset).containsExactly(1L);
        }
    }

    @ParameterizedTest
    @CsvSource({"read_committed, bce", "read_uncommitted, abcde"})
    void theStartOffsetPassesMarkersAndAbortedRecords(String isolation, String expected) throws Exception {
        try (var producer = queue.producer(Map.of("transactional.id", queue.name))) {
            producer.initTransactions();
            for (String value : List.of("a", "b", "c", "d", "e")) {
                producer.beginTransaction();
                var sent = producer.send(new ProducerRecord<>(queue.name, value));
                producer.flush();
                sent.get();
                if ("ad".contains(value)) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                }
            }
        }

        try (var consumer =
                queue.from(0).with("share.isolation.level", isolation).consumer(Map.of())) {
            assertThat(poll(consumer, expected.length()).stream()
                            .map(ConsumerRecord::value)
                            .collect(Collectors.joining()))
                    .isEqualTo(expected);
            pollUntilStartIs(consumer, 10);
        }
    }

    @Test
    void theStartOffsetPassesWhatCompactionHasRemoved() throws Exception {
        queue.set(ConfigResource.Type.TOPIC, queue.name, "cleanup.policy", "compact");
        queue.set(ConfigResource.Type.TOPIC, queue.name, "max.compaction.lag.ms", "1");
        queue.produce(0, 5);
        queue.produce(0, 5);
        queue.produce(0, 2);
        queue.produce(1, index -> new ProducerRecord<>(queue.name, "last", "job"));
        await().until(() -> firstStoredOffset() == 7);

        try (var consumer = queue.from(0).consumer(Map.of())) {
            assertThat(poll(consumer, 6)).extracting(ConsumerRecord::offset).containsExactly(7L, 8L, 9L, 10L, 11L, 12L);
            pollUntilStartIs(consumer, 13);
        }
    }

    @Test
    void aDeletedGroupStartsAgain() throws Exception {
        queue.from(1).produce(0, 3);
        try (var consumer = queue.consumer(Map.of())) {
            poll(consumer, 2);
            commit(consumer);
            assertThatThrownBy(() -> queue.from(0)).hasCauseInstanceOf(GroupNotEmptyException.class);
        }

        await().ignoreExceptions()
                .untilAsserted(
                        () -> admin.deleteShareGroups(List.of(queue.name)).all().get());

        try (var consumer = queue.with("share.auto.offset.reset", "earliest").consumer(Map.of())) {
            assertThat(poll(consumer, 3)).extracting(ConsumerRecord::offset).containsExactly(0L, 1L, 2L);
        }
    }

    private long firstStoredOffset() throws IOException {
        LogView view = cluster.member(1).node().leader(queue.key().topicId(), 0).view();
        for (long offset = 0; ; offset++) {
            var records = Records.in(StoredBatches.read(view, offset, 1, LogView.Bound.HIGH_WATERMARK)
                            .bytes())
                    .iterator();
            if (records.hasNext()) {
                return records.next().offset();
            }
        }
    }

    private void pollUntilStartIs(KafkaShareConsumer<String, String> consumer, long offset) throws Exception {
        ShareAccess access = cluster.member(1).node().service(ShareGroups.class).access();
        while (access.ask(new ShareRequest.Describe(queue.key()), 90_000).get().startOffset() != offset) {
            assertThat(consumer.poll(POLL)).isEmpty();
        }
    }

    private static List<ConsumerRecord<String, String>> poll(KafkaShareConsumer<String, String> consumer, int atLeast) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        while (records.size() < atLeast) {
            consumer.poll(POLL).forEach(records::add);
        }
        return records;
    }

    private static void commit(KafkaShareConsumer<String, String> consumer) {
        assertThat(consumer.commitSync().values()).containsExactly(Optional.empty());
    }
}
