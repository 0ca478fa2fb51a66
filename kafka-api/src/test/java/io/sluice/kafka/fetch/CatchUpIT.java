/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.kafka.testing.Batches;
import io.sluice.kafka.testing.Cluster;
import io.sluice.kafka.testing.RawClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Readers that have more to read than a response holds. Each test has its own topic. */
@Timeout(value = 4, unit = TimeUnit.MINUTES)
@Tag("slow")
class CatchUpIT {
    private static final short BY_ID = 17;
    private static final int BATCH_BYTES = 10_000;

    private static Cluster cluster;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        cluster = Cluster.start(folder, 1, id -> Map.of());
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /** The same number of records for each partition, and each record a batch by itself if {@code batchBytes} is small. */
    private void produce(String topic, int partitions, int records, int recordBytes, int batchBytes) throws Exception {
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrap(), "batch.size", batchBytes),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            for (int i = 0; i < records; i++) {
                for (int partition = 0; partition < partitions; partition++) {
                    sent.add(producer.send(new ProducerRecord<>(topic, partition, null, new byte[recordBytes])));
                }
            }
        }
        for (Future<RecordMetadata> record : sent) {
            record.get();
        }
    }

    /** Reads until every partition has given so many records, each the next one. */
    private void consumeAll(String topic, int partitions, int records, Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", cluster.bootstrap());
        long[] next = new long[partitions];
        try (KafkaConsumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(all, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            List<TopicPartition> assigned = IntStream.range(0, partitions)
                    .mapToObj(i -> new TopicPartition(topic, i))
                    .toList();
            consumer.assign(assigned);
            consumer.seekToBeginning(assigned);
            for (int read = 0; read < partitions * records; ) {
                for (ConsumerRecord<byte[], byte[]> each : consumer.poll(Duration.ofSeconds(1))) {
                    assertThat(each.offset()).isEqualTo(next[each.partition()]++);
                    read++;
                }
            }
        }
        assertThat(next).containsOnly(records);
    }

    @Test
    void aConsumerWithDefaultSettingsReadsManyPartitions() throws Exception {
        // Given more than fetch.max.bytes in all, and more than max.partition.fetch.bytes in each
        cluster.topic("many", 64, 1);
        produce("many", 64, 120, BATCH_BYTES, 16_384);

        // When, then
        consumeAll("many", 64, 120, Map.of());
    }

    @Test
    void aConsumerWithLittleRoomReadsEveryPartition() throws Exception {
        cluster.topic("orders", 8, 1);
        produce("orders", 8, 10, BATCH_BYTES, 1);
        consumeAll("orders", 8, 10, Map.of("fetch.max.bytes", 12_000));
        consumeAll("orders", 8, 10, Map.of("max.partition.fetch.bytes", 100));
    }

    @Test
    void aBatchThatDoesNotFitStaysForTheNextResponse() throws Exception {
        // Given
        Uuid topic = cluster.topic("pair", 2, 1).topicId();
        produce("pair", 2, 2, BATCH_BYTES, 1);
        int batch = Batches.ofSize(BATCH_BYTES).sizeInBytes();

        try (RawClient client = cluster.member(1).client()) {
            // When there is room for one batch, or the second partition may give next to nothing
            for (FetchRequestData request :
                    List.of(fetch(topic, 12_000, 1 << 20), fetch(topic, 1 << 20, 100), fetch(topic, 100, 100))) {
                List<PartitionData> answers = client.call(request, new FetchResponseData(), BY_ID)
                        .responses()
                        .get(0)
                        .partitions();

                // Then
                assertThat(answers).extracting(PartitionData::errorCode).containsOnly((short) 0);
                assertThat(batches(answers.get(0))).first().isEqualTo(batch);
                assertThat(answers.get(1).records().sizeInBytes()).isZero();
                assertThat(answers.get(1).highWatermark()).isEqualTo(2);
            }
        }
    }

    private static FetchRequestData fetch(Uuid topicId, int maxBytes, int partitionMaxBytes) {
        FetchTopic topic = new FetchTopic().setTopicId(topicId);
        for (int partition = 0; partition < 2; partition++) {
            topic.partitions()
                    .add(new FetchRequestData.FetchPartition()
                            .setPartition(partition)
                            .setPartitionMaxBytes(partitionMaxBytes));
        }
        return new FetchRequestData()
                .setMinBytes(1)
                .setMaxBytes(maxBytes)
                .setSessionEpoch(-1)
                .setTopics(List.of(topic));
    }

    /** Sizes of the whole batches. */
    private static List<Integer> batches(PartitionData partition) {
        List<Integer> sizes = new ArrayList<>();
        for (RecordBatch batch : ((MemoryRecords) partition.records()).batches()) {
            sizes.add(batch.sizeInBytes());
        }
        return sizes;
    }
}
