/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** A grant function that fails, against a node that refuses the grant "old" and says at once that others expire. */
class GrantRenewalIT implements FakeServer.Script, SubscriptionListener {
    private final List<String> events = new CopyOnWriteArrayList<>();

    @Override
    public int onHandshake(String path, Map<String, String> headers) {
        events.add(path + " " + headers.get("authorization"));
        return headers.get("authorization").endsWith("old") ? 401 : 101;
    }

    @Override
    public void onFrame(FakeServer.Connection connection, JsonNode frame) throws IOException {
        if (frame.has("ticket")) {
            events.add(frame.get("ticket").asText());
            connection.send(FakeTopics.error("FORBIDDEN", true));
        } else {
            connection.send(FakeTopics.frame("expiring"));
        }
    }

    @Override
    public void onWarning(SluiceException warning) {
        events.add(warning.code());
    }

    /** Returns the code with which the subscription ends. After the last outcome the function throws. */
    private String subscribe(String... outcomes) throws Exception {
        Iterator<String> grants = Arrays.asList(outcomes).iterator();
        try (FakeServer server = new FakeServer(this);
                SluiceClient client = SluiceClient.builder(server.address())
                        .backOff(Duration.ofMillis(1), Duration.ofMillis(1))
                        .retries(3)
                        .grant(grants::next)
                        .build()) {
            TestSubscriber subscriber = new TestSubscriber(0);
            client.subscribe(Subscribe.to("orders").listener(this)).subscribe(subscriber);
            return subscriber.code();
        }
    }

    @Test
    void aNewGrantIsFetchedAfterAFailureAfterA401AndBeforeExpiry() throws Exception {
        subscribe("<p>", "sluice-grant.old", "sluice-grant.1", "sluice-grant.2");

        assertThat(events)
                .containsExactly(
                        "NO_GRANT",
                        "/v1/subscribe Bearer sluice-grant.old",
                        "/v1/subscribe Bearer sluice-grant.1",
                        "sluice-grant.2");
    }

    @Test
    void aFunctionThatThrowsIsReportedAtEachRetry() throws Exception {
        assertThat(subscribe()).isEqualTo("CONNECTION_LOST");
        assertThat(events).hasSize(4).containsOnly("NO_GRANT");
    }

    @Test
    void nullEndsTheStream() throws Exception {
        assertThat(subscribe("sluice-grant.1", null)).isEqualTo("REFUSED");
    }
}
