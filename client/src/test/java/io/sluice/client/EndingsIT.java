/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.concurrent.RunnableScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** However a stream ends while its subscriber is busy, nothing follows the end, and no socket or timer stays. */
class EndingsIT {
    private static final String ELEMENT = "element";

    enum Kind {
        SUBSCRIPTION,
        TABLE,
        QUEUE,
        QUERY;

        FakeServer.Script script() {
            return switch (this) {
                case SUBSCRIPTION, QUEUE -> new FakeTopics(Map.of("orders", 1), 10, null);
                case TABLE -> new FakeTable();
                case QUERY -> new FakeQueries(true);
            };
        }

        Flow.Publisher<?> open(SluiceClient client) {
            return switch (this) {
                case SUBSCRIPTION -> client.subscribe(Subscribe.to("orders"));
                case TABLE -> client.table(Subscribe.to("orders"));
                case QUEUE -> client.queue("workers", "orders");
                case QUERY -> client.query("SELECT", Map.of("rows", 1_000_000));
            };
        }
    }

    enum Ending {
        CANCEL,
        CLOSE,
        ERROR,
        REVOCATION
    }

    /** Stays in its first {@code onNext} until it is released, so that further elements wait in the client. */
    private static final class BusySubscriber implements Flow.Subscriber<Object> {
        final List<String> signals = new CopyOnWriteArrayList<>();
        final CompletableFuture<Void> busy = new CompletableFuture<>();
        final CompletableFuture<Void> released = new CompletableFuture<>();
        volatile LivePublication<?> stream;

        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            stream = (LivePublication<?>) subscription;
            subscription.request(20);
        }

        @Override
        public void onNext(Object element) {
            signals.add(ELEMENT);
            busy.complete(null);
            released.join();
        }

        @Override
        public void onError(Throwable error) {
            signals.add(((SluiceException) error).code());
        }

        @Override
        public void onComplete() {
            signals.add("complete");
        }
    }

    static Stream<Arguments> cases() {
        return Stream.of(Kind.values())
                .flatMap(kind -> Stream.of(Ending.values()).map(ending -> Arguments.of(kind, ending)));
    }

    @ParameterizedTest
    @MethodSource("cases")
    @SuppressWarnings("try") // Closing the client is one of the endings.
    void aStreamWithWaitingElementsEnds(Kind kind, Ending ending) throws Exception {
        FakeServer.Script script = kind.script();
        CompletableFuture<FakeServer.Connection> node = new CompletableFuture<>();
        try (FakeServer server = new FakeServer((connection, frame) -> {
                    node.complete(connection);
                    script.onFrame(connection, frame);
                });
                SluiceClient client = SluiceClient.connect(server.address())) {
            // Given
            BusySubscriber subscriber = new BusySubscriber();
            kind.open(client).subscribe(subscriber);
            subscriber.busy.get();

            // When
            switch (ending) {
                case CANCEL -> subscriber.stream.cancel();
                case CLOSE -> client.close();
                case ERROR -> node.get().sendText("no frame");
                case REVOCATION -> node.get().send(FakeTopics.error("FORBIDDEN", true));
            }
            subscriber.released.complete(null);

            // Then
            await().until(() -> subscriber.stream.isOver() && server.openConnections() == 0);
            assertSignals(ending, subscriber.signals);
            assertThat(((ScheduledThreadPoolExecutor) subscriber.stream.settings.timer()).getQueue())
                    .noneMatch(timer -> ((RunnableScheduledFuture<?>) timer).isPeriodic());
        }
    }

    /** An error of the node comes behind what the node had sent before it. */
    private static void assertSignals(Ending ending, List<String> signals) {
        List<String> rest = signals.stream().dropWhile(ELEMENT::equals).toList();
        switch (ending) {
            case CANCEL -> assertThat(signals).containsExactly(ELEMENT);
            case CLOSE -> assertThat(signals).containsExactly(ELEMENT, SluiceException.CLOSED);
            case ERROR -> assertThat(rest).containsExactly(SluiceException.PROTOCOL_ERROR);
            case REVOCATION -> assertThat(rest).containsExactly("FORBIDDEN");
        }
    }
}
