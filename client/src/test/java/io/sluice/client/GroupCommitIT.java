/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GroupCommitIT {
    private static final Subscribe MEMBER =
            Subscribe.to("orders").from(StartFrom.group("g")).limit(3);

    private final FakeTopics orders = new FakeTopics(Map.of("orders", 1), 3, null);
    private FakeServer node;
    private SluiceClient client;

    @BeforeEach
    void start() throws Exception {
        node = new FakeServer(orders);
        client = SluiceClient.builder(node.address()).build();
    }

    @AfterEach
    void stop() throws Exception {
        client.close();
        node.close();
    }

    @Test
    void theEndDoesNotOvertakeAConfirmation() {
        RecordPublisher publisher = client.subscribe(MEMBER);

        publisher.subscribe(new Taking(publisher::commit));

        awaitCommits(1, 2, 3);
    }

    @Test
    void aProgramThatConfirmsNothingIsWarnedAtTheEnd() {
        List<String> warnings = new CopyOnWriteArrayList<>();
        SubscriptionListener listener = new SubscriptionListener() {
            @Override
            public void onWarning(SluiceException warning) {
                warnings.add(warning.code());
            }
        };

        client.subscribe(MEMBER.listener(listener)).subscribe(new Taking(_ -> {}));

        await().untilAsserted(() -> assertThat(warnings).containsExactly(SluiceException.NOT_CONFIRMED));
        awaitCommits();
    }

    @Test
    void forEachConfirmsWhatItsFunctionHasReturnedFrom() {
        var done = client.subscribe(MEMBER).forEach(record -> {
            if (record.offset() == 2) {
                throw new IllegalStateException("out of stock");
            }
        });

        assertThatThrownBy(done::join).hasRootCauseMessage("out of stock");
        awaitCommits(2);
    }

    private void awaitCommits(Integer... offsets) {
        await().untilAsserted(() -> assertThat(orders.received)
                .filteredOn(frame -> frame.has("positions"))
                .map(frame -> frame.at("/positions/orders/0").asInt())
                .containsExactly(offsets));
    }

    private record Taking(Consumer<Record> work) implements Flow.Subscriber<Record> {
        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            subscription.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(Record record) {
            work.accept(record);
        }

        @Override
        public void onError(Throwable error) {}

        @Override
        public void onComplete() {}
    }
}
