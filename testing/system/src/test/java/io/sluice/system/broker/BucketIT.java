/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.testing.SeaweedFs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The distribution keeps a topic's history in a real S3 server. */
@Tag("soak")
class BucketIT {
    private static final TopicPartition HISTORY = new TopicPartition("history", 0);
    private static final int RECORDS = 5_000;

    @Test
    void recordsThatLeftTheDiskAreReadFromTheBucket(@TempDir Path data, @TempDir Path storage) throws Exception {
        try (SeaweedFs s3 = new SeaweedFs(storage);
                SluiceProcess sluice = start(data, s3);
                Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", sluice.bootstrap()))) {
            // Given
            Map<String, String> tiered =
                    Map.of("remote.storage.enable", "true", "local.retention.ms", "1", "segment.bytes", "1048576");
            admin.createTopics(List.of(new NewTopic(HISTORY.topic(), 1, (short) 1).configs(tiered)))
                    .all()
                    .get();
            produce(sluice);
            await().untilAsserted(() -> assertThat(admin.listOffsets(Map.of(HISTORY, OffsetSpec.earliestLocal()))
                            .partitionResult(HISTORY)
                            .get()
                            .offset())
                    .as("the first offset on disk. The broker said:%n%s", sluice.output())
                    .isEqualTo(RECORDS));

            // When
            List<String> values = consume(sluice);

            // Then
            assertThat(values)
                    .isEqualTo(IntStream.range(0, RECORDS)
                            .mapToObj(BucketIT::value)
                            .toList());
            assertThat(data.resolve("tier")).as("the default store").doesNotExist();
            ConfigResource broker = new ConfigResource(
                    ConfigResource.Type.BROKER,
                    "" + admin.describeCluster().controller().get().id());
            Config config = admin.describeConfigs(List.of(broker), new DescribeConfigsOptions().includeSynonyms(true))
                    .all()
                    .get()
                    .get(broker);
            assertThat(config.get("sluice.tier.s3.endpoint").value()).isEqualTo(s3.endpoint());
            // An entry's own toString hides what is marked as sensitive.
            assertThat(config.entries().stream()
                            .flatMap(entry -> Stream.concat(
                                    Stream.of(entry.value()),
                                    entry.synonyms().stream().map(ConfigEntry.ConfigSynonym::value))))
                    .doesNotContain(SeaweedFs.ACCESS_KEY, SeaweedFs.SECRET_KEY);
            assertThat(sluice.output()).contains("ready").doesNotContain(SeaweedFs.ACCESS_KEY, SeaweedFs.SECRET_KEY);
        }
    }

    private static SluiceProcess start(Path data, SeaweedFs s3) throws IOException {
        SluiceProcess.Builder sluice = SluiceProcess.in(data)
                .javaOptions(JvmOptions.SLUICE + " -Daws.disableEc2Metadata=true")
                .option("--log-level", "debug")
                .set("sluice.tier.upload.ms", 500)
                .set("log.retention.check.interval.ms", 200);
        s3.settings("some/prefix").forEach(sluice::set);
        return sluice.start();
    }

    private static void produce(SluiceProcess sluice) throws Exception {
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", sluice.bootstrap()),
                new StringSerializer(),
                new StringSerializer())) {
            for (int number = 0; number < RECORDS; number++) {
                var unused = producer.send(new ProducerRecord<>(HISTORY.topic(), value(number)));
            }
        }
    }

    private static List<String> consume(SluiceProcess sluice) {
        Map<String, Object> settings = Map.of("bootstrap.servers", sluice.bootstrap(), "auto.offset.reset", "none");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(HISTORY));
            consumer.seekToBeginning(List.of(HISTORY));
            List<String> values = new ArrayList<>();
            await().pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                return values.size() >= RECORDS;
            });
            return values;
        }
    }

    private static String value(int number) {
        return "%08d".formatted(number).repeat(100);
    }
}
