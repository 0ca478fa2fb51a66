/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Deliveries and sessions against a scripted node. It confirms accept and release, refuses reject, and drops the connection at a renewal. */
@Timeout(300)
class QueueIT {
    private final FakeTopics topics = new FakeTopics(Map.of("orders", 1), 3, null);
    private final FakeServer server = new FakeServer((connection, frame) -> {
        topics.onFrame(connection, frame);
        if (frame.has("accept") || frame.has("release")) {
            connection.send(FakeTopics.frame("acked"));
        } else if (frame.has("reject")) {
            connection.send(FakeTopics.error("ACK_REFUSED", false));
        } else if (frame.has("renew")) {
            connection.cut();
        } else if (frame.has("topics")) {
            connection.send(FakeTopics.NODES.objectNode().put("type", "expiring"));
        }
    });
    private final AtomicInteger tickets = new AtomicInteger();
    private final SluiceClient client = SluiceClient.builder(server.address())
            .ticket(() -> "t" + tickets.incrementAndGet())
            .window(10, 1)
            .build();

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    private CompletableFuture<Void> work(long limit, Consumer<Delivery> work) {
        return client.queue("workers", Subscribe.to("orders").limit(limit)).forEach(work);
    }

    @Test
    void aSubscriberMayWaitForItsAcknowledgement() throws Exception {
        work(3, delivery -> delivery.accept().join()).get();

        assertThat(topics.received)
                .filteredOn(frame -> frame.has("accept"))
                .map(frame -> frame.get("accept").toString())
                .containsExactly("[[0,0]]", "[[1,1]]", "[[2,2]]");
    }

    @Test
    void deliveriesCanBeSettledAfterTheLimitAndEachGetsItsAnswer() throws Exception {
        List<Delivery> held = new CopyOnWriteArrayList<>();
        work(3, held::add).get();

        var refused = held.get(0).reject();
        held.get(1).accept().get();

        assertThatThrownBy(refused::get).hasMessageContaining(SluiceException.ACK_REFUSED);
        assertThatThrownBy(held.get(2).renew()::get).hasMessageContaining(SluiceException.CONNECTION_LOST);
    }

    @Test
    void aReleaseCarriesItsDelay() throws Exception {
        List<Delivery> held = new CopyOnWriteArrayList<>();
        work(1, held::add).get();

        held.get(0).release(Duration.ofSeconds(2)).get();

        assertThat(topics.received).anyMatch(frame -> frame.path("delay").asInt() == 2000);
    }

    @Test
    void workThatThrowsReleasesItsRecordAndFailsEvenAtTheLimit() {
        var done = work(1, delivery -> {
            throw new IllegalStateException("cannot process");
        });

        assertThatThrownBy(done::get).hasMessageContaining("cannot process");
        assertThat(topics.received).anyMatch(frame -> frame.has("release"));
    }

    @Test
    void aWarningIsAnsweredWithANewTicketOnTheSameConnection() {
        client.subscribe(Subscribe.to("orders")).subscribe(new TestSubscriber(1));

        await().until(() -> topics.received.stream()
                .anyMatch(frame -> frame.path("ticket").asText().equals("t2")));
        assertThat(server.accepted).hasValue(1);
    }

    @Test
    void anAcknowledgementAfterTheConnectionHasEndedFails() throws Exception {
        List<Delivery> held = new CopyOnWriteArrayList<>();
        work(1, held::add).get();
        assertThatThrownBy(held.get(0).renew()::get).hasMessageContaining(SluiceException.CONNECTION_LOST);

        var late = held.get(0).accept();

        assertThatThrownBy(late::get).hasMessageContaining(SluiceException.CONNECTION_LOST);
    }
}
