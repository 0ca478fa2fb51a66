/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.kafka.testing.Cluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The JDK's flight recorder tells which threads wait for a force. */
@Tag("slow")
class ForcingThreadsIT {
    private static final String TOPIC = "orders";

    @Test
    void noActorAndNoNetworkThreadForces(@TempDir Path folder) throws Exception {
        Path events = folder.resolve("forces.jfr");
        try (Cluster cluster = Cluster.start(folder, 3, id -> Map.of());
                Recording recording = new Recording()) {
            // When
            recording.enable("jdk.FileForce").withoutThreshold().withStackTrace();
            recording.start();
            int leader = cluster.topic(TOPIC, 1, 3).partitions().get(0).leader().id();
            write(cluster);
            deleteRecords(cluster);
            cluster.member(leader).stop();
            write(cluster);
            cluster.member(leader).start();
            write(cluster);
            stopForcing(cluster);
            write(cluster);
            beginSegments(cluster, "forced", "always");
            beginSegments(cluster, "unforced", "os");
            recording.dump(events);
        }

        // Then
        List<RecordedEvent> forces = RecordingFile.readAllEvents(events);
        assertThat(forces).anyMatch(force -> thread(force).contains("partition-disk-dispatcher"));
        assertThat(forces.stream()
                        .filter(force -> thread(force).matches(".*(-io-|partition-dispatcher|default-dispatcher).*")
                                || isInAnActor(force))
                        .map(ForcingThreadsIT::describe)
                        .distinct())
                .isEmpty();
    }

    private static void write(Cluster cluster) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrap());
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < 10; i++) {
                producer.send(new ProducerRecord<>(TOPIC, "order " + i)).get();
            }
        }
    }

    /** The records of a new topic are so far apart in time that each begins a segment. */
    private static void beginSegments(Cluster cluster, String topic, String flush) throws Exception {
        cluster.create(
                new NewTopic(topic, 1, (short) 3).configs(Map.of("log.flush", flush, "min.insync.replicas", "3")));
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrap());
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (int month = 0; month < 3; month++) {
                long timestamp = Duration.ofDays(30L * month).toMillis();
                producer.send(new ProducerRecord<>(topic, 0, timestamp, "key", "value"))
                        .get();
            }
        }
    }

    private static void deleteRecords(Cluster cluster) throws Exception {
        try (Admin admin = cluster.admin()) {
            admin.deleteRecords(Map.of(new TopicPartition(TOPIC, 0), RecordsToDelete.beforeOffset(5)))
                    .all()
                    .get();
        }
        // The followers hear of the new start with the next records.
        write(cluster);
    }

    private static void stopForcing(Cluster cluster) throws Exception {
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, TOPIC);
        var change = new AlterConfigOp(new ConfigEntry("log.flush", "os"), AlterConfigOp.OpType.SET);
        try (Admin admin = cluster.admin()) {
            admin.incrementalAlterConfigs(Map.of(topic, List.of(change))).all().get();
            await().until(() -> admin.describeConfigs(List.of(topic))
                    .all()
                    .get()
                    .get(topic)
                    .get("log.flush")
                    .value()
                    .equals("os"));
        }
    }

    private static boolean isInAnActor(RecordedEvent force) {
        return force.getStackTrace().getFrames().stream()
                .anyMatch(frame -> frame.getMethod().getType().getName().startsWith("akka.actor."));
    }

    private static String thread(RecordedEvent force) {
        return force.getThread().getJavaName();
    }

    private static String describe(RecordedEvent force) {
        return force.getStackTrace().getFrames().stream()
                .map(frame -> frame.getMethod().getType().getName() + "."
                        + frame.getMethod().getName())
                .filter(method -> method.startsWith("io.sluice"))
                .collect(Collectors.joining("\n  ", thread(force) + "\n  ", "\n"));
    }
}
