/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.http;

import static io.sluice.server.http.BackupStore.KEY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.testing.Patience;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Grants on a node that may have missed their revocation. */
@Tag("slow")
class UnknownRevocationsIT {
    private static final Rest REST = new Rest();

    @TempDir
    Path folder;

    @Test
    void aRestoreRevivesNoGrant() throws Exception {
        // Given
        BackupStore store = new BackupStore(folder);
        String revoked;
        try (SluiceBroker first = store.start("first", KEY)) {
            BackupStore.createTopic(first, "orders", Map.of());
            revoked = grant(first);
            BackupStore.backUp(first, "before");
            REST.ask(first, "POST", "/v1/grants/revocations", "{\"subject\": \"ann\"}", 204);
        }

        // When
        try (SluiceBroker second = store.start("second", KEY, "sluice.tier.restore=true")) {
            // Then
            assertThat(read(second, revoked).statusCode()).isEqualTo(401);
            await().until(() -> read(second, grant(second)).statusCode() == 200);
        }
    }

    @Test
    void aNodeWithoutAMajorityAcceptsNoGrant() throws Exception {
        // Given
        List<SluiceBroker> brokers = ThreeBrokers.start(
                folder,
                (builder, index) ->
                        builder.config("sluice.cluster.heartbeat.pause.ms", index == 0 ? "10000" : "90000"));
        SluiceBroker last = brokers.getFirst();
        try {
            ThreeBrokers.topic(brokers, "orders", 3);
            String grant = grant(last);
            await().until(() -> read(last, grant).statusCode() == 200);

            // When
            ThreeBrokers.stop(brokers.subList(1, 3));

            // Then
            var refusal = await().until(
                            () -> read(last, grant), response -> response.body().contains("lost contact"));
            assertThat(refusal.statusCode()).isEqualTo(503);
        } finally {
            ThreeBrokers.stop(brokers);
        }
    }

    private static String grant(SluiceBroker broker) throws Exception {
        String body = """
                {"subject": "ann", "lifetime_ms": 3600000, "read": [{"topic": "orders", "all": true}]}""";
        return REST.ask(broker, "POST", "/v1/grants", body, 201).get("grant").asText();
    }

    private static HttpResponse<String> read(SluiceBroker broker, String grant) throws Exception {
        var request = HttpRequest.newBuilder(
                        broker.http().orElseThrow().resolve("/v1/topics/orders/partitions/0/records"))
                .header("Authorization", "Bearer " + grant)
                .timeout(Patience.WITHIN);
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        }
    }
}
