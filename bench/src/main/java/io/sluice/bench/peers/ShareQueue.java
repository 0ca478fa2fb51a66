/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.peers;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** A share group on one partition, with Kafka's Java clients. A worker sends its acknowledgements with its next fetch. */
final class ShareQueue implements Jobs.Queue {
    private final String name;
    private final KafkaProducer<byte[], byte[]> producer;

    ShareQueue(Server server, Consumer<byte[]> work) throws InterruptedException, ExecutionException {
        Topic topic = Topic.create(server, 1);
        name = topic.name();
        var earliest =
                new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
        topic.admin()
                .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, name), List.of(earliest)))
                .all()
                .get();
        producer = new KafkaProducer<>(
                server.client(Map.of("linger.ms", 0)), new ByteArraySerializer(), new ByteArraySerializer());
        for (int i = 0; i < Jobs.WORKERS; i++) {
            var worker = new Thread(() -> work(server, work), "worker-" + i);
            worker.setDaemon(true);
            worker.start();
        }
    }

    private void work(Server server, Consumer<byte[]> work) {
        Map<String, Object> settings = server.client(
                Map.of("group.id", name, "share.acknowledgement.mode", "explicit", "max.poll.records", Jobs.PREFETCH));
        try (var consumer =
                new KafkaShareConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(name));
            while (!Thread.interrupted()) {
                for (ConsumerRecord<byte[], byte[]> job : consumer.poll(Duration.ofSeconds(1))) {
                    work.accept(job.value());
                    consumer.acknowledge(job);
                }
            }
        }
    }

    @Override
    public void send(byte[] job) {
        var unused = producer.send(new ProducerRecord<>(name, job));
    }
}
