/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.cluster.Clusters;
import io.sluice.system.cluster.TestCluster;
import io.sluice.testing.LiveFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Random faults seldom change a byte that a consumer gets, because the node leaves only its newest records unchecked.
 * Here a real consumer meets one.
 */
@Tag("slow")
class WrongCrcIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static TestCluster cluster;

    private final Recorder recorder = new Recorder();
    private TopicPartition partition;
    private RecordingReader reader;

    @BeforeAll
    static void start() {
        cluster = CLUSTERS.start(1, builder -> builder.set("auto.create.topics.enable", true));
    }

    @BeforeEach
    void writeARecordAndDamageIt(TestInfo test) throws Exception {
        partition = new TopicPartition(test.getTestMethod().orElseThrow().getName(), 0);
        var options = new Workload.Options(cluster.bootstrap(), partition.topic(), 1, 1, 1, 0);
        reader = new RecordingReader("reader", IsolationLevel.READ_COMMITTED, options, recorder);
        Map<String, Object> config = Map.of("bootstrap.servers", cluster.bootstrap());
        try (var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.send(RecordingProducer.record(partition, "value")).get();
        }
        flipLastByte();
    }

    @AfterEach
    void stop() throws InterruptedException {
        reader.stop();
    }

    @Test
    void anAllowedWrongCrcIsReadAgainUntilItIsRight() throws IOException {
        recorder.allowWrongCrcs();
        readUntilItFails();

        flipLastByte();

        await().until(() -> reader.position(partition) == 1);
        assertThat(recorder.errors()).isEmpty();
    }

    @Test
    void anyOtherIsAnErrorThatNamesItsCause() {
        readUntilItFails();

        assertThat(recorder.errors()).first().asString().contains("at offset 0 is invalid", "stored crc");
    }

    private void readUntilItFails() {
        reader.start();
        await().until(() -> recorder.wrongCrcs() > 0 || !recorder.errors().isEmpty());
    }

    private void flipLastByte() throws IOException {
        Path segment = LiveFiles.below(cluster.node(1).data().resolve("topics/" + partition.topic())).stream()
                .filter(file -> file.toString().endsWith(".log"))
                .findFirst()
                .orElseThrow();
        try (var file = new RandomAccessFile(segment.toFile(), "rw")) {
            file.seek(file.length() - 1);
            int last = file.read();
            file.seek(file.length() - 1);
            file.write(~last);
        }
    }
}
