/* SPDX-License-Identifier: Apache-2.0 */
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.sluice.client.Produce;
import io.sluice.client.Record;
import io.sluice.client.RecordSubscriber;
import io.sluice.client.SluiceClient;
import io.sluice.client.StartFrom;
import io.sluice.client.Subscribe;
import io.sluice.deploy.testing.Bootstrap;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.deploy.testing.SluiceTest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** The class of docs/guides/testing.md, with something to do, and the client of docs/guides/clients.md. */
@SluiceTest(config = "num.partitions=3")
class OrdersTest {
    @Test
    void noEngineIsOnTheClassPath() {
        for (String name : List.of(
                "org/apache/kafka/connect/connector/Connector.class",
                "io/sluice/connect/worker/WorkerMain.class",
                "io/sluice/connect/install/InstallMain.class",
                "io/sluice/connectors/jdbc/JdbcSinkConnector.class")) {
            assertNull(OrdersTest.class.getClassLoader().getResource(name), name);
        }
    }

    @Test
    void anOrderArrives(@Bootstrap String bootstrap, SluiceBroker broker) throws Exception {
        // Given
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            admin.createTopics(List.of(new NewTopic("orders", java.util.Optional.empty(), java.util.Optional.empty())))
                    .all()
                    .get(30, TimeUnit.SECONDS);
        }
        CompletableFuture<String> arrived = new CompletableFuture<>();
        try (SluiceClient client = SluiceClient.connect(broker.http().orElseThrow().toString());
                SubmissionPublisher<Record> publisher = new SubmissionPublisher<>()) {
            RecordSubscriber orders = client.produce(Produce.to("orders"));
            publisher.subscribe(orders);

            // When
            publisher.submit(Record.of("orders", "key", "an order"));
            publisher.close();
            assertEquals(1, orders.done().toCompletableFuture().get(30, TimeUnit.SECONDS));
            client.subscribe(Subscribe.to("orders").from(StartFrom.earliest()).limit(1))
                    .subscribe(new First(arrived));

            // Then
            assertEquals("an order", arrived.get(30, TimeUnit.SECONDS));
        }
    }

    /** This project has no logging implementation, and must not get one. */
    @Test
    void theBrokerLeavesLoggingToTheProject() {
        assertEquals("NOPLoggerFactory", LoggerFactory.getILoggerFactory().getClass().getSimpleName());
    }

    private record First(CompletableFuture<String> arrived) implements Flow.Subscriber<Record> {
        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            subscription.request(1);
        }

        @Override
        public void onNext(Record record) {
            arrived.complete(record.valueAsString());
        }

        @Override
        public void onError(Throwable error) {
            arrived.completeExceptionally(error);
        }

        @Override
        public void onComplete() {}
    }
}
