/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.group;

import io.sluice.kafka.testing.Cluster;
import io.sluice.kafka.testing.RawClient;
import io.sluice.node.SluiceNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** A real node with a real listener, and an administrator's client. */
final class GroupBroker implements AutoCloseable {
    private final Cluster cluster;
    final Admin admin;

    GroupBroker(Path data, Map<String, String> config) throws IOException {
        this(Cluster.start(data, 1, id -> config));
    }

    GroupBroker(Cluster cluster) {
        this.cluster = cluster;
        admin = cluster.admin();
    }

    String bootstrap() {
        return cluster.bootstrap();
    }

    RawClient client() throws IOException {
        return cluster.member(1).client();
    }

    double metric(String name) {
        return cluster.member(1).metric(name);
    }

    /** How often groups have begun to rebalance since the start. */
    long rebalances() {
        return node().groups().metrics().rebalances().sum();
    }

    /** How many members were taken out of their groups because they had fallen silent. */
    long expiredSessions() {
        return node().groups().metrics().expiredSessions().sum();
    }

    SluiceNode node() {
        return cluster.member(1).node();
    }

    void topic(String name, int partitions) throws Exception {
        cluster.create(new NewTopic(name, partitions, (short) 1));
    }

    /** {@code count} records of {@code topic}, spread over its partitions: values "0", "1", ... */
    void produce(String topic, int from, int count) throws Exception {
        try (Producer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap(), "linger.ms", "5"),
                new StringSerializer(),
                new StringSerializer())) {
            List<java.util.concurrent.Future<?>> sent = new ArrayList<>();
            for (int i = from; i < from + count; i++) {
                sent.add(producer.send(new ProducerRecord<>(topic, "k" + i, Integer.toString(i))));
            }
            for (var each : sent) {
                each.get(90, TimeUnit.SECONDS);
            }
        }
    }

    @Override
    public void close() throws IOException {
        admin.close();
        cluster.close();
    }
}
