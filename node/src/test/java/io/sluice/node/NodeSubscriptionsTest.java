/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node;

import static io.sluice.node.SluiceNodeTest.append;
import static io.sluice.node.SluiceNodeTest.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.japi.Pair;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.SinkQueueWithCancel;
import io.sluice.actors.group.GroupRequest.FetchOffsets;
import io.sluice.actors.group.GroupRequest.PartitionKey;
import io.sluice.actors.group.GroupResponse.FetchedOffsets;
import io.sluice.actors.subscription.Positions;
import io.sluice.actors.subscription.StartPosition;
import io.sluice.actors.subscription.SubscriptionControl;
import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.actors.subscription.SubscriptionEvent.Records;
import io.sluice.actors.subscription.SubscriptionException;
import io.sluice.actors.subscription.SubscriptionException.Code;
import io.sluice.actors.subscription.SubscriptionRequest;
import io.sluice.cluster.metadata.Controller.NewPartitions;
import io.sluice.cluster.metadata.Controller.TopicResult;
import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.node.assembly.NodeStart;
import io.sluice.settings.BrokerSettings;
import io.sluice.testing.NodeSettings;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Subscriptions to topics of a whole node. Each test has a topic of its own, and only one uses a group. */
class NodeSubscriptionsTest {
    @TempDir
    private static Path data;

    private static ActorTestKit kit;
    private static SluiceNode node;

    @BeforeAll
    static void startNode() throws Exception {
        kit = ActorTestKit.create("NodeSubscriptionsTest");
        node = start(data, Map.of());
    }

    private static SluiceNode start(Path folder, Map<String, String> settings) throws Exception {
        return await(NodeStart.start(NodeOptions.of(BrokerSettings.parse(NodeSettings.of(settings)), folder)));
    }

    @AfterAll
    static void stop() throws Exception {
        kit.shutdownTestKit();
        await(node.stop());
    }

    private static Pair<SubscriptionControl, SinkQueueWithCancel<SubscriptionEvent>> subscribe(
            SubscriptionRequest request) {
        return subscribe(node, request);
    }

    private static Pair<SubscriptionControl, SinkQueueWithCancel<SubscriptionEvent>> subscribe(
            SluiceNode at, SubscriptionRequest request) {
        return at.subscriptions()
                .subscribe(request)
                .toMat(Sink.<SubscriptionEvent>queue(), Keep.both())
                .run(kit.system());
    }

    private static List<String> values(SinkQueueWithCancel<SubscriptionEvent> queue, int count) throws Exception {
        List<String> values = new ArrayList<>();
        while (values.size() < count) {
            if (await(queue.pull()).orElseThrow() instanceof Records records) {
                records.records()
                        .forEach(record -> values.add(StandardCharsets.UTF_8
                                .decode(record.value().duplicate())
                                .toString()));
            }
        }
        return values;
    }

    @Test
    void aTopicIsReadFromItsBeginningWhileItIsWritten() throws Exception {
        // Given
        TopicResult topic = SluiceNodeTest.create(node, "orders", 2);
        append(node.leader(topic.id(), 0), "a", "b");

        // When
        Pair<SubscriptionControl, SinkQueueWithCancel<SubscriptionEvent>> subscription =
                subscribe(SubscriptionRequest.of(StartPosition.earliest(), "orders"));
        List<String> before = values(subscription.second(), 2);
        append(node.leader(topic.id(), 1), "c");

        // Then
        assertThat(before).containsExactly("a", "b");
        assertThat(values(subscription.second(), 1)).containsExactly("c");
        assertThat(subscription.first().positions()).isEqualTo(Positions.parse("orders:0=2,1=1"));
    }

    @Test
    void partitionsThatATopicGetsLaterAreRead() throws Exception {
        // Given
        TopicResult topic = SluiceNodeTest.create(node, "growing", 1);
        Pair<SubscriptionControl, SinkQueueWithCancel<SubscriptionEvent>> subscription =
                subscribe(SubscriptionRequest.of(StartPosition.latest(), "growing"));
        await(subscription.first().started());

        // When
        await(node.controller().createPartitions(List.of(new NewPartitions("growing", 3, List.of())), false, 10_000));
        append(node.leader(topic.id(), 2), "a");

        // Then
        assertThat(values(subscription.second(), 1)).containsExactly("a");
        Awaitility.await()
                .untilAsserted(() ->
                        assertThat(subscription.first().positions()).isEqualTo(Positions.parse("growing:0=0,1=0,2=1")));
    }

    @Test
    void aGroupIsReachedThoughItsTopicWasNotThere() throws Exception {
        // Given
        TopicResult topic = SluiceNodeTest.create(node, "grouped", 2);
        append(node.leader(topic.id(), 1), "a");

        // When
        Pair<SubscriptionControl, SinkQueueWithCancel<SubscriptionEvent>> subscription =
                subscribe(SubscriptionRequest.of(
                        new StartPosition.Group("readers", StartPosition.earliest(), false, "test"), "grouped"));
        List<String> values = values(subscription.second(), 1);
        await(subscription.first().commit(subscription.first().positions()));
        FetchedOffsets committed = await(node.groupAccess().ask(new FetchOffsets("readers", null), 10_000));

        // Then
        assertThat(values).containsExactly("a");
        assertThat(committed.offsets().get(new PartitionKey("grouped", 1)).offset())
                .isEqualTo(1);
    }

    @Test
    void aTopicThatIsDeletedEndsItsSubscription() throws Exception {
        // Given
        TopicResult topic = SluiceNodeTest.create(node, "doomed", 1);
        append(node.leader(topic.id(), 0), "a");
        SinkQueueWithCancel<SubscriptionEvent> events = subscribe(
                        SubscriptionRequest.of(StartPosition.earliest(), "doomed"))
                .second();
        values(events, 1);

        // When
        await(node.controller().deleteTopics(List.of(topic.id()), 10_000));

        // Then
        assertRefused(events, Code.TOPIC_DELETED, "topic 'doomed' was deleted");
    }

    @Test
    void theSnapshotOfATopicThatWasCreatedAgainHasNoOldKeys() throws Exception {
        // Given
        SubscriptionRequest request = SubscriptionRequest.of(StartPosition.snapshot(), "again");
        TopicResult topic = createWithKey("again", "old");
        values(subscribe(request).second(), 1);

        // When
        await(node.controller().deleteTopics(List.of(topic.id()), 10_000));
        createWithKey("again", "new");

        // Then
        assertThat(values(subscribe(request).second(), 1)).containsExactly("new");
    }

    private static TopicResult createWithKey(String name, String key) throws Exception {
        TopicResult topic = SluiceNodeTest.create(node, name, 1);
        byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
        BatchBuilder batch = BatchBuilder.create().add(InstantSource.system().millis(), bytes, bytes);
        CompletableFuture<AppendResult> result = new CompletableFuture<>();
        node.leader(topic.id(), 0).append(batch.build(), AppendOrigin.CLIENT, (short) -1, 10_000, result::complete);
        await(result);
        return topic;
    }

    @Test
    void theLimitsAreThoseOfTheConfiguration(@TempDir Path folder) throws Exception {
        SluiceNode limited = start(folder, Map.of("sluice.subscriptions.max", "1"));
        try {
            // Given
            SluiceNodeTest.create(limited, "orders", 1);
            SubscriptionRequest request = SubscriptionRequest.of(StartPosition.latest(), "orders");
            await(subscribe(limited, request).first().started());

            // When
            SinkQueueWithCancel<SubscriptionEvent> second =
                    subscribe(limited, request).second();

            // Then
            assertRefused(
                    second,
                    Code.TOO_MANY_SUBSCRIPTIONS,
                    "this node already runs 1 subscriptions, the most allowed (sluice.subscriptions.max)");
        } finally {
            await(limited.stop());
        }
    }

    private static void assertRefused(SinkQueueWithCancel<SubscriptionEvent> events, Code code, String message) {
        assertThatThrownBy(() -> await(events.pull()))
                .isInstanceOf(ExecutionException.class)
                .cause()
                .isInstanceOfSatisfying(
                        SubscriptionException.class,
                        refused -> assertThat(refused.code()).isEqualTo(code))
                .hasMessage(message);
    }
}
