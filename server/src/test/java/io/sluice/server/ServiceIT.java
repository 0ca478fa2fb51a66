/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.cluster.metadata.Controller;
import io.sluice.connect.ConnectService;
import io.sluice.engine.supervisor.Engine;
import io.sluice.http.route.Json;
import io.sluice.settings.BrokerSettings;
import io.sluice.testing.NodeSettings;
import io.sluice.testing.Patience;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A service from outside the node's modules needs one line of wiring. */
@Tag("slow")
class ServiceIT {
    private static Broker broker;

    @BeforeAll
    static void start(@TempDir Path data) {
        broker = start(data, withExample());
    }

    private static Wiring withExample() {
        List<Wiring.Part> parts = new ArrayList<>(Wiring.STANDARD.parts());
        parts.add(new Wiring.Part(new ExampleService(), new ExampleService()));
        return new Wiring(parts);
    }

    private static Broker start(Path data, Wiring wiring) {
        return Broker.start(
                BrokerSettings.parse(NodeSettings.of(Map.of(
                        "log.dirs", data.toString(),
                        "listeners", "PLAINTEXT://127.0.0.1:0",
                        "sluice.http.listen", "127.0.0.1:0",
                        "example.topic.num.partitions", "3"))),
                wiring,
                () -> {});
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static HttpResponse<String> send(Broker to, String method, String path) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://" + to.http().orElseThrow() + path))
                .version(HttpClient.Version.HTTP_1_1)
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
        return HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
    }

    @Test
    void itsSettingsShapeItsTopicAndItsRouteSeesItsCoordinators() throws Exception {
        Patience.resultOf(broker.node().controller().internalTopic(ExampleService.TOPIC, 90_000));

        await().untilAsserted(() ->
                assertThat(send(broker, "GET", "/v1/example").body()).contains("\"coordinators\":3"));
        assertThat(broker.node().metadata().topic("__example").orElseThrow().configs())
                .containsEntry("cleanup.policy", "compact")
                .containsEntry("segment.bytes", "2097152");
        assertThat(send(broker, "DELETE", "/v1/topics/__example").body()).contains("Internal topics can't be deleted");
    }

    @Test
    void aClientsTopicThatIsOlderThanTheServiceGetsNoCoordinator(@TempDir Path data) throws Exception {
        // Given
        var topic = new Controller.NewTopic(ExampleService.TOPIC.topic(), 1, (short) 1, List.of(), Map.of());
        try (Broker before = start(data, Wiring.STANDARD)) {
            Patience.resultOf(before.node().controller().createTopics(List.of(topic), false, 90_000));
        }

        // When
        try (Broker after = start(data, withExample())) {
            UUID id = after.node().metadata().topic(topic.name()).orElseThrow().id();
            await().until(() -> after.node().leader(id, 0) != null);

            // Then
            assertThat(send(after, "GET", "/v1/example").body()).contains("\"coordinators\":0");
            assertThat(send(after, "DELETE", "/v1/topics/__example").statusCode())
                    .isEqualTo(204);
        }
    }

    @Test
    void aBrokerWithoutADistributionSaysWhyItRunsNoConnectors() {
        Engine worker = broker.node().service(ConnectService.class).engine();

        CompletionStage<?> running = worker.awaitRunning();

        assertThatThrownBy(running.toCompletableFuture()::join)
                .hasRootCauseMessage(
                        "This broker can't run connectors, because it has no"
                                + " lib/connect/sluice-connect-worker.jar: start a node from Sluice's archive, package or image.");
    }

    @Test
    void itsRouteIsInTheOpenApiFileBesideTheOthers() throws Exception {
        assertThat(Json.MAPPER
                        .readTree(send(broker, "GET", "/v1/openapi.json").body())
                        .path("paths")
                        .fieldNames())
                .toIterable()
                .contains("/v1/topics", "/v1/queues/{group}", "/v1/example");
    }
}
