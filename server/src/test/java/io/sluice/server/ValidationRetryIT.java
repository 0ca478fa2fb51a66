/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.partition.AppendValidator;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.AppendResult.Rejected;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.node.Node;
import io.sluice.node.Service;
import io.sluice.node.ServiceContext;
import io.sluice.node.TopicValidation;
import io.sluice.settings.BrokerSettings;
import io.sluice.testing.NodeSettings;
import io.sluice.testing.Patience;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Idempotent producers and a validator that cannot always decide. */
@Tag("slow")
class ValidationRetryIT {
    private static Broker broker;

    /** Refuses the first, third, fifth and seventh append to each partition with a retriable error. */
    private static final class Undecided implements Service, Service.Instance, TopicValidation {
        @Override
        public List<InternalTopic> topics() {
            return List.of();
        }

        @Override
        public Service.Instance open(Node node, ServiceContext context) {
            return this;
        }

        @Override
        public Optional<AppendValidator> validator(TopicInfo topic) {
            AtomicInteger appends = new AtomicInteger();
            return Optional.of(batches -> {
                boolean refused = Set.of(1, 3, 5, 7).contains(appends.incrementAndGet());
                return CompletableFuture.supplyAsync(
                        () -> refused ? new Rejected(AppendValidator.RETRY, "later") : batches.check(record -> null));
            });
        }
    }

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        List<Wiring.Part> parts = new ArrayList<>(Wiring.STANDARD.parts());
        parts.add(0, new Wiring.Part(new Undecided(), http -> List::of));
        broker = Broker.start(
                BrokerSettings.parse(NodeSettings.of(Map.of(
                        "log.dirs", data.toString(),
                        "listeners", "PLAINTEXT://127.0.0.1:0",
                        "sluice.http.listen", "none"))),
                new Wiring(parts),
                () -> {});
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrap()))) {
            admin.createTopics(List.of(new NewTopic("t", 2, (short) 1))).all().get();
        }
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @Test
    void kafkasProducerWritesEachRecordOnceAndInOrder() throws Exception {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", broker.bootstrap(), "batch.size", 1, "retry.backoff.ms", 1);
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            List<Future<RecordMetadata>> sent = Stream.generate(
                            () -> producer.send(new ProducerRecord<>("t", 0, null, new byte[100])))
                    .limit(20)
                    .toList();

            for (int i = 0; i < sent.size(); i++) {
                assertThat(sent.get(i).get().offset()).isEqualTo(i);
            }
        }
    }

    @Test
    void theSecondBatchOfANewProducerDoesNotOvertakeTheFirst() {
        PartitionHandle leader = broker.node()
                .leader(broker.node().metadata().topic("t").orElseThrow().id(), 1);

        List<AppendResult> results =
                IntStream.range(0, 10).mapToObj(i -> append(leader, i % 2)).toList();

        assertThat(results.subList(0, 8)).hasOnlyElementsOfType(Rejected.class);
        assertThat(results.subList(8, 10)).hasOnlyElementsOfType(AppendResult.Appended.class);
    }

    private static AppendResult append(PartitionHandle leader, int sequence) {
        CompletableFuture<AppendResult> result = new CompletableFuture<>();
        ByteBuffer batch = BatchBuilder.create()
                .producer(7, (short) 0, sequence)
                .add(0, null, null)
                .build();
        leader.append(batch, AppendOrigin.CLIENT, (short) 1, 1_000, result::complete);
        return Patience.resultOf(result);
    }
}
