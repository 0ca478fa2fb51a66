/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.kafka.testing.Cluster;
import io.sluice.kafka.testing.RawClient;
import io.sluice.node.SluiceNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** A whole node with the listeners of a test. It also has the plain listener {@code ADMIN}. */
final class SecuredBroker implements AutoCloseable {
    /** Added to the clock by which sessions expire. */
    final AtomicLong clockOffsetMs = new AtomicLong();

    final SluiceNode node;
    final Admin admin;
    private final Cluster cluster;

    /** @param listeners like {@code NAME:PROTOCOL,NAME:PROTOCOL} */
    SecuredBroker(Path data, String listeners, Map<String, String> more) throws IOException {
        String all = "ADMIN:PLAINTEXT," + listeners;
        Map<String, String> values = new HashMap<>(more);
        values.put("listener.security.protocol.map", all);
        values.put("listeners", all.replaceAll(":\\w+", "://127.0.0.1:0"));
        values.put("sluice.authentication.timeout.ms", "600000");
        cluster = new Cluster(data, 1, id -> values)
                .withListeners(options -> options.withClock(() -> Instant.now().plusMillis(clockOffsetMs.get())))
                .start();
        node = cluster.member(1).node();
        admin = Admin.create(clientSettings("ADMIN", Map.of()));
    }

    InetSocketAddress address(String name) {
        return cluster.member(1).listener().address(name);
    }

    RawClient client(String name) throws IOException {
        return new RawClient(address(name));
    }

    Map<String, Object> clientSettings(String name, Map<String, String> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("bootstrap.servers", "127.0.0.1:" + address(name).getPort());
        settings.put(
                "security.protocol",
                node.settings().security().listener(name).protocol().name());
        return settings;
    }

    KafkaProducer<byte[], byte[]> producer(String name, Map<String, String> more) {
        return new KafkaProducer<>(clientSettings(name, more), new ByteArraySerializer(), new ByteArraySerializer());
    }

    /** Creates a topic with one partition and waits until it is served. */
    TopicPartition topic(String name) throws Exception {
        cluster.topic(name, 1, 1);
        return new TopicPartition(name, 0);
    }

    long endOffset(TopicPartition partition) throws Exception {
        return admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                .partitionResult(partition)
                .get()
                .offset();
    }

    double metric(String name, String... tags) {
        return cluster.member(1).meters().find(name).tags(tags).meters().stream()
                .mapToDouble(meter -> meter.measure().iterator().next().getValue())
                .sum();
    }

    /** Sends a request that needs a login, and checks its response. */
    static MetadataResponseData assertServed(RawClient client) throws IOException {
        MetadataResponseData response = client.call(new MetadataRequestData(), new MetadataResponseData(), (short) 9);
        assertThat(response.brokers()).hasSize(1);
        return response;
    }

    static void assertNotServed(RawClient client) {
        assertThatThrownBy(() -> assertServed(client))
                .isInstanceOf(IOException.class)
                .isNotInstanceOf(SocketTimeoutException.class);
    }

    @Override
    public void close() {
        admin.close();
        cluster.close();
    }
}
