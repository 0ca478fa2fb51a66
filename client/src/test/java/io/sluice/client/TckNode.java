/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.reactivestreams.tck.TestEnvironment;

/** A node and a client for the specification's tests. */
final class TckNode implements AutoCloseable {
    private final FakeServer reading = new FakeServer(new FakeTopics(Map.of("orders", 1), 3, null));
    private final FakeServer writing = new FakeServer(new FakeProducing(2, null));
    private final FakeServer sql = new FakeServer(new FakeQueries(true));
    private final FakeServer changing = new FakeServer(new FakeTable());
    private final SluiceClient watcher =
            SluiceClient.builder(changing.address()).window(1, 1).build();
    private final SluiceClient querier = client(sql);
    private final SluiceClient reader = client(reading);
    private final SluiceClient writer = client(writing);

    /** The first connection of a JVM loads a thousand classes: not within the time of a test. */
    TckNode() {
        TestSubscriber first = new TestSubscriber(1);
        publisher(1).subscribe(first);
        first.end.orTimeout(60, TimeUnit.SECONDS).join();
    }

    private static SluiceClient client(FakeServer server) {
        return SluiceClient.builder(server.address())
                .backOff(Duration.ofMillis(1), Duration.ofMillis(20))
                .build();
    }

    /** Signals come over sockets, on a machine that may be busy. */
    static TestEnvironment environment() {
        return new TestEnvironment(10_000, 100, 20) {
            @Override
            public <T> ManualSubscriber<T> newManualSubscriber(
                    org.reactivestreams.Publisher<T> publisher, long timeoutMs) throws InterruptedException {
                var subscriber = new PatientSubscriber<T>(this);
                subscribe(publisher, subscriber, timeoutMs);
                return subscriber;
            }
        };
    }

    /** The TCK waits for an error for only one polling interval, whatever its timeout. This subscriber waits for the whole timeout. */
    private static final class PatientSubscriber<T> extends TestEnvironment.ManualSubscriberWithSubscriptionSupport<T> {
        private final CompletableFuture<Void> failed = new CompletableFuture<>();

        PatientSubscriber(TestEnvironment environment) {
            super(environment);
        }

        @Override
        public void onError(Throwable cause) {
            super.onError(cause);
            failed.complete(null);
        }

        @Override
        public <E extends Throwable> E expectError(Class<E> expected, long timeoutMs, long pollMs, String message)
                throws Exception {
            failed.get(timeoutMs, TimeUnit.MILLISECONDS);
            return super.expectError(expected, timeoutMs, pollMs, message);
        }
    }

    RecordPublisher publisher(long elements) {
        return reader.subscribe(
                Subscribe.to("orders").from(StartFrom.earliest()).limit(elements));
    }

    DeliveryPublisher queue(String topic, long elements) {
        return reader.queue("workers", Subscribe.to(topic).limit(elements));
    }

    RowPublisher query(String text, long elements) {
        return querier.query(text, Map.of("rows", elements));
    }

    TablePublisher table(String topic, long elements) {
        return watcher.table(Subscribe.to(topic).limit(elements));
    }

    RecordPublisher failing() {
        return reader.subscribe(Subscribe.to("nothing"));
    }

    RecordSubscriber subscriber() {
        return writer.produce(Produce.to("orders"));
    }

    static Record element(int number) {
        return new Record("any", -1, -1, -1, null, new byte[] {(byte) number}, List.of());
    }

    @Override
    public void close() {
        watcher.close();
        changing.close();
        querier.close();
        sql.close();
        reader.close();
        writer.close();
        reading.close();
        writing.close();
    }
}
