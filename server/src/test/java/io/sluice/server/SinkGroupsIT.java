/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server;

import static io.sluice.security.engine.EngineResources.CONNECT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.node.security.EngineClaim;
import io.sluice.security.access.Access;
import io.sluice.security.engine.DerivedLogins;
import io.sluice.settings.BrokerSettings;
import io.sluice.testing.NodeSettings;
import io.sluice.testing.Patience;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No other client can change the group of a sink, on a node without logins. */
@Tag("slow")
class SinkGroupsIT {
    private static final String CONFIGS = "__connect_configs";
    private static final Map<TopicPartition, OffsetAndMetadata> RESET =
            Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0));

    private final HttpClient http = HttpClient.newHttpClient();

    @TempDir
    private Path folder;

    private Broker broker;

    @AfterEach
    void stop() {
        http.shutdownNow();
        broker.close();
    }

    @Test
    void aNodeWithoutHttpRefusesAResetInATransaction() throws Exception {
        startWithSink(() -> {});
        await().untilAsserted(() ->
                assertThat(broker.node().security().sinkGroups().sinksOf("own")).containsExactly("archive"));

        try (var producer = producer(anonymous(), "reset");
                var consumer = new KafkaConsumer<>(
                        Map.of("bootstrap.servers", broker.bootstrap(), "group.id", "own"),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            producer.beginTransaction();

            assertThatThrownBy(() -> producer.sendOffsetsToTransaction(RESET, consumer.groupMetadata()))
                    .isInstanceOf(GroupAuthorizationException.class);
        }
    }

    @Test
    void clientsRetryUntilARestartedNodeHasReadTheSinks() throws Exception {
        // Given a sink behind an open transaction, at which the restarted node stops reading
        startWithSink(() -> {
            var crashed = producer(engine(), CONNECT.transactionalId());
            crashed.beginTransaction();
            var unused = crashed.send(new ProducerRecord<>(CONFIGS, "other", "{}"));
            crashed.flush();
            crashed.close(Duration.ZERO);
        });
        broker.close();
        start("127.0.0.1:0");
        try (Admin admin = Admin.create(anonymous())) {
            var reset = admin.alterConsumerGroupOffsets("own", RESET).all();
            var other = admin.alterConsumerGroupOffsets("other", RESET).all();
            String commit = "{\"group\": \"own\", \"positions\": {\"orders\": {\"0\": 0}}}";
            assertThat(List.of(send("DELETE", "/v1/groups/own", ""), send("POST", "/v1/transactions", commit)))
                    .allSatisfy(response -> {
                        assertThat(response.body()).contains(Access.UNDECIDED);
                        assertThat(response.statusCode()).isEqualTo(503);
                    });
            assertThat(errorOfJoining("own")).contains("COORDINATOR_NOT_AVAILABLE", Access.UNDECIDED);

            // When the next worker aborts that transaction
            producer(engine(), CONNECT.transactionalId()).close();

            // Then
            assertThatThrownBy(reset::get).hasCauseInstanceOf(GroupAuthorizationException.class);
            assertThat(other).succeedsWithin(Patience.WITHIN);
            assertThat(send("DELETE", "/v1/groups/own", "").statusCode()).isEqualTo(403);
            assertThat(errorOfJoining("own")).contains("FORBIDDEN");
        }
    }

    private void start(String httpAddress) {
        broker = Broker.start(BrokerSettings.parse(NodeSettings.of(Map.of(
                "listeners",
                "PLAINTEXT://127.0.0.1:0",
                "sluice.http.listen",
                httpAddress,
                "log.dirs",
                folder.toString()))));
    }

    private void startWithSink(Runnable beforeSink) throws Exception {
        start("none");
        new EngineClaim(broker.node(), CONNECT).claim().toCompletableFuture().join();
        beforeSink.run();
        try (Admin admin = Admin.create(anonymous());
                var producer = new KafkaProducer<>(engine(), new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1)))
                    .all()
                    .get();
            String sink = "{\"properties\": {\"topics\": \"orders\", \"consumer.override.group.id\": \"own\"}}";
            producer.send(new ProducerRecord<>(CONFIGS, "connector-archive", sink))
                    .get();
        }
    }

    private Map<String, Object> engine() {
        DerivedLogins logins = broker.node().security().derivedLogins();
        return new HashMap<>(logins.clientProperties(logins.ofEngine(CONNECT)));
    }

    private Map<String, Object> anonymous() {
        return new HashMap<>(Map.of("bootstrap.servers", broker.bootstrap()));
    }

    private static KafkaProducer<String, String> producer(Map<String, Object> client, String transactionalId) {
        client.put("transactional.id", transactionalId);
        client.put("transaction.timeout.ms", (int) Duration.ofMinutes(10).toMillis());
        var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
        producer.initTransactions();
        return producer;
    }

    private HttpResponse<String> send(String method, String path, String json) throws Exception {
        var request = HttpRequest.newBuilder(
                        URI.create("http://" + broker.http().orElseThrow() + path))
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(json));
        return http.send(request.build(), BodyHandlers.ofString());
    }

    private String errorOfJoining(String group) {
        var error = new CompletableFuture<String>();
        var listener = new WebSocket.Listener() {
            @Override
            public CompletionStage<?> onText(WebSocket socket, CharSequence frame, boolean last) {
                if (frame.toString().contains("\"error\"")) {
                    error.complete(frame.toString());
                }
                return WebSocket.Listener.super.onText(socket, frame, last);
            }
        };
        WebSocket socket = http.newWebSocketBuilder()
                .buildAsync(URI.create("ws://" + broker.http().orElseThrow() + "/v1/subscribe"), listener)
                .join();
        String subscribe = """
                {"type": "subscribe", "id": "a", "topics": ["orders"], "from": {"group": "%s"}}""";
        socket.sendText(subscribe.formatted(group), true).join();
        return assertThat(error).succeedsWithin(Patience.WITHIN).actual();
    }
}
