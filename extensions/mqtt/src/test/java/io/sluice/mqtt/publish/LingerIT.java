/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.publish;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.mqtt.message.Message;
import io.sluice.mqtt.message.MessageProperties;
import io.sluice.mqtt.message.Reason;
import io.sluice.node.produce.PartitionProducer;
import io.sluice.node.produce.ProducerRecord;
import io.sluice.node.produce.ProducerStream;
import io.sluice.testing.Patience;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LingerIT {
    private static final int LINGER_MS = 200;

    @TempDir
    static Path data;

    private static PublisherNode shared;

    private final Queue<Runnable> lingering = new ConcurrentLinkedQueue<>();

    @BeforeAll
    static void start() {
        shared = new PublisherNode(data, Map.of(NodePublisher.LINGER, Integer.toString(LINGER_MS)));
    }

    @AfterAll
    static void stop() {
        shared.close();
    }

    @Test
    void aClientThatWaitsForEachAnswerGetsOneForEachLinger() {
        // Given
        NodePublisher publisher = shared.publisher();
        publishAndWait(publisher);
        long began = System.nanoTime();

        // When
        for (int i = 0; i < 4; i++) {
            publishAndWait(publisher);
        }

        // Then
        assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThan(Duration.ofMillis(2 * LINGER_MS));
        assertThat(shared.values("mqtt")).hasSize(5);
    }

    @Test
    void writesThatArriveDuringTheLingerShareABatch() {
        // Given
        List<CompletableFuture<Reason>> results = add("shared", 3, 10);

        // When
        lingering.remove().run();

        // Then
        assertThat(results).map(Patience::resultOf).containsOnly(Reason.SUCCESS);
        assertThat(lingering).isEmpty();
    }

    @Test
    void fullBatchesDoNotLinger() {
        // Given
        List<CompletableFuture<Reason>> results = add("backlog", 6, ProducerStream.BATCH_BYTES_MAX / 2);

        // When
        lingering.remove().run();

        // Then
        assertThat(results).map(Patience::resultOf).containsOnly(Reason.SUCCESS);
        assertThat(lingering).isEmpty();
    }

    private static void publishAndWait(NodePublisher publisher) {
        var result = new CompletableFuture<Reason>();
        var message = new Message("a/b", "one".getBytes(UTF_8), 1, false, "client", MessageProperties.NONE);
        publisher.publish(message, Runnable::run, result::complete);
        assertThat(Patience.resultOf(result)).isEqualTo(Reason.SUCCESS);
    }

    private List<CompletableFuture<Reason>> add(String topic, int count, int bytes) {
        shared.create(topic, 1, Map.of());
        var system = shared.context.system();
        var producer = new PartitionProducer(
                shared.node.producer(), shared.topic(topic), 0, system, shared.context.steadyClock());
        var waiting = new WaitingWrites(Long.MAX_VALUE, shared.context.meters());
        var queue = new PartitionQueue(topic, producer, waiting, system.executionContext(), lingering::add);
        var record = new ProducerRecord(0, System.currentTimeMillis(), null, new byte[bytes], List.of());
        List<CompletableFuture<Reason>> results =
                Stream.generate(CompletableFuture<Reason>::new).limit(count).toList();
        results.forEach(result -> queue.add(new Write(record, Runnable::run, result::complete)));
        return results;
    }
}
