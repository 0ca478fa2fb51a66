/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.broker.SluiceProcess;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The console in headless Chromium, under a path prefix, with more topics and groups than fit on one page. */
@Tag("browser")
@Timeout(420)
class BrowserLargeClusterIT {
    private static final int CHECKS = 16;
    private static final int PAGE = 200;

    private static void prepare(String bootstrap) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            admin.createTopics(Stream.concat(
                                    IntStream.range(0, PAGE).mapToObj(i -> new NewTopic("app." + i, 1, (short) 1)),
                                    Stream.of("emails", "ledger", "orders")
                                            .map(name -> new NewTopic(name, 2, (short) 1)))
                            .toList())
                    .all()
                    .get();
            admin.alterConsumerGroupOffsets("..", Map.of(new TopicPartition("app.0", 0), new OffsetAndMetadata(0)))
                    .all()
                    .get();
        }
    }

    @Test
    void nothingIsHidden(@TempDir Path data) throws Exception {
        // Given
        try (SluiceProcess node = SluiceProcess.in(data)
                        .set("offsets.topic.num.partitions", 1)
                        .set("transaction.state.log.num.partitions", 1)
                        .set("share.coordinator.state.topic.num.partitions", 1)
                        .start();
                var producer = new KafkaProducer<>(
                        Map.<String, Object>of(
                                "bootstrap.servers", node.bootstrap(),
                                "transactional.id", "open",
                                "transaction.timeout.ms", "600000"),
                        new StringSerializer(),
                        new StringSerializer())) {
            prepare(node.bootstrap());
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("ledger", 1, "k", "not committed"))
                    .get();

            // When
            Command.Result result = BrowserConsoleIT.browser("large.cjs", node.http(), BrowserConsoleIT.images())
                    .tryRun("");

            // Then
            assertThat(result.lines()).as("%s", result).hasSize(CHECKS).allMatch(line -> line.startsWith("ok "));
        }
    }
}
