/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.feed;

import static io.sluice.mqtt.feed.Samples.filters;
import static io.sluice.mqtt.feed.Samples.message;
import static io.sluice.mqtt.feed.Samples.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.Behavior;
import akka.stream.javadsl.Sink;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.subscription.StartPosition;
import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.actors.subscription.SubscriptionRequest;
import io.sluice.actors.transaction.TransactionRequest;
import io.sluice.actors.transaction.TransactionResponse;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.Controller;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.log.ErrorCode;
import io.sluice.log.batch.Record;
import io.sluice.mqtt.MqttLimits;
import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.feed.Checkpoint.Progress;
import io.sluice.mqtt.feed.Feed.Subscriber;
import io.sluice.mqtt.feed.MessageLog.Chunk;
import io.sluice.mqtt.message.Message;
import io.sluice.mqtt.message.MessageProperties;
import io.sluice.mqtt.message.TopicFilter;
import io.sluice.mqtt.route.NodeRoutes;
import io.sluice.mqtt.route.Routes;
import io.sluice.node.Node;
import io.sluice.node.Service;
import io.sluice.node.ServiceContext;
import io.sluice.node.SluiceNode;
import io.sluice.node.produce.Acks;
import io.sluice.node.produce.ProducerIdentity;
import io.sluice.node.produce.ProducerRecord;
import io.sluice.node.produce.TransactionalProducer;
import io.sluice.testing.Patience;
import io.sluice.testing.node.Nodes;
import io.sluice.testing.node.Readiness;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The feed of one node. Each test has its own topic, whose name is also the first level of its MQTT topics. */
class NodeFeedIT {
    private static final int TIMEOUT_MS = (int) Patience.WITHIN.toMillis();
    private static final String ROUTES = "old/#=old,atomic/#=atomic,again/#=again,grown/#=grown,cut/#=cut,kept/#=kept";

    private static final long A_MINUTE_MS = 60_000;

    /** The feed's time of day moves only when a test moves it. */
    private static final AtomicLong NOW_MS = new AtomicLong(1_790_000_000_000L);

    @TempDir
    static Path data;

    private static SluiceNode node;
    private static NodeFeed feed;
    private static NodeRoutes routes;
    private static ServiceContext context;
    private static MeterRegistry meters;

    private static final class FeedService implements Service {
        @Override
        public List<InternalTopic> topics() {
            return List.of(NodeFeed.TOPIC);
        }

        @Override
        public Instance open(Node opened, ServiceContext given) {
            context = new ServiceContext(
                    given.options().withClock(() -> Instant.ofEpochMilli(NOW_MS.get())),
                    given.tree(),
                    given.peers(),
                    given.leaderships(),
                    given.images(),
                    given.controller(),
                    given.partitions(),
                    given.rules(),
                    given.remoteLogs(),
                    given.background(),
                    given.controllers(),
                    given.tier(),
                    given.restoreGate());
            routes = new NodeRoutes(opened);
            feed = new NodeFeed(opened, context, routes, MqttLimits.of(opened.settings()));
            return new Instance() {
                @Override
                public Optional<Behavior<Void>> at(PartitionHandle leader) {
                    return feed.at(leader);
                }

                @Override
                public void started(Scheduler scheduler) {
                    feed.started(scheduler);
                }
            };
        }
    }

    private static final class Client implements Subscriber {
        private static final Executor DIRECT = Runnable::run;
        final List<String> payloads = new CopyOnWriteArrayList<>();

        /** An offer runs in the feed's actor, so this stops the reader. */
        volatile CompletableFuture<Void> mayGoOn = CompletableFuture.completedFuture(null);

        Client(String filter) {
            CompletableFuture<Map<PartitionId, Long>> changed = new CompletableFuture<>();
            feed.change(this, filters(filter), List.of(), changed::complete);
            Patience.resultOf(changed);
        }

        @Override
        public Executor executor() {
            return DIRECT;
        }

        @Override
        public void offer(StoredMessage message) {
            payloads.add(text(message));
            mayGoOn.join();
        }

        List<String> until(String last) {
            await().until(() -> payloads.contains(last));
            return payloads;
        }
    }

    private static void open(String setting) {
        meters = new SimpleMeterRegistry();
        node = Nodes.start(Nodes.options(data, Map.of(NodeRoutes.SETTING, setting, "num.partitions", "1"))
                .withServices(List.of(new FeedService()))
                .withMetrics(meters));
    }

    @BeforeAll
    static void start() {
        open(ROUTES);
        create("old");
        publish("old/1", "history");
        assertThat(node.metadata().topics()).doesNotContainKeys("mqtt", NodeFeed.TOPIC.topic());
        Patience.resultOf(feed.start());
    }

    @AfterAll
    static void stop() {
        Nodes.stop(List.of(node));
    }

    private static PartitionId create(String topic) {
        Patience.resultOf(routes.create(topic));
        Readiness.awaitTopic(List.of(node), topic);
        return partition(topic);
    }

    private static PartitionId partition(String topic) {
        return new PartitionId(node.metadata().topic(topic).orElseThrow().id(), 0);
    }

    private static void publish(String mqttTopic, String payload) {
        write(mqttTopic, payload, 0, ProducerRecord.NOW, null);
    }

    private static void write(
            String mqttTopic, String payload, int partition, long timestampMs, ProducerIdentity producer) {
        write(message(mqttTopic, payload, true), partition, timestampMs, producer);
    }

    /** Writes as a node does for its client, whatever the routes are by now. */
    private static void publishAsClient(String mqttTopic, String payload) {
        var message = new Message(mqttTopic, payload.getBytes(UTF_8), 1, true, "client", MessageProperties.NONE);
        write(message, 0, NOW_MS.get(), null);
    }

    private static void write(Message message, int partition, long timestampMs, ProducerIdentity producer) {
        String name = message.topic().substring(0, message.topic().indexOf('/'));
        Routes own = Routes.parse("#=" + name);
        ProducerRecord made = own.record(message, own.target(message.topic()));
        var record = new ProducerRecord(partition, timestampMs, made.key(), made.value(), made.headers());
        TopicInfo topic = node.metadata().topic(name).orElseThrow();
        Patience.resultOf(
                node.producer().prepare(topic, List.of(record), producer).send(Acks.ALL, TIMEOUT_MS));
    }

    private static double count(String metric) {
        return meters.get("sluice.mqtt." + metric).functionCounter().count();
    }

    /** @param value null for the routes that the node was started with */
    private static void route(String value) {
        var op = new Controller.ConfigOp(
                NodeRoutes.SETTING, value == null ? Controller.Operation.DELETE : Controller.Operation.SET, value);
        var change = new Controller.ConfigChange(Controller.ResourceType.BROKER, "", false, List.of(op));
        assertThat(Patience.resultOf(node.controller().alterConfigs(List.of(change), false)))
                .allMatch(result -> result.error() == ErrorCode.NONE);
        // The feed must have seen the change before a test moves the clock.
        Patience.resultOf(context.controller().catchUp());
    }

    private static <R extends TransactionResponse> R ask(TransactionRequest<R> request) {
        return await().until(
                        () -> Patience.resultOf(node.transactionAccess().ask(request, TIMEOUT_MS)),
                        response -> response.error() == ErrorCode.NONE);
    }

    private static void deleteRecords(PartitionId partition, long before) {
        CompletableFuture<ErrorCode> deleted = new CompletableFuture<>();
        node.leader(partition.topicId(), 0).deleteRecords(before, (error, start) -> deleted.complete(error));
        assertThat(Patience.resultOf(deleted)).isEqualTo(ErrorCode.NONE);
    }

    private static void awaitCheckpoint(PartitionId partition, long position) {
        Patience.resultOf(node.subscriptions()
                .subscribe(SubscriptionRequest.of(StartPosition.earliest(), NodeFeed.TOPIC.topic()))
                .mapConcat(
                        event -> event instanceof SubscriptionEvent.Records found ? found.records() : List.<Record>of())
                .filter(record ->
                        new RetainedRecords().read(record.key(), record.value()) instanceof Checkpoint checkpoint
                                && new Progress(0, position)
                                        .equals(checkpoint.partitions().get(partition)))
                .runWith(Sink.head(), context.system()));
    }

    @Test
    void whatWasWrittenBeforeTheFirstUseIsNoMessage() {
        Client client = new Client("old/#");

        publish("old/2", "new");

        assertThat(client.until("new")).containsExactly("new");
        assertThat(feed.retained("old/1")).isNull();
        assertThat(feed.origin(partition("old"))).isOne();
        assertThat(feed.positions()).containsKey(partition("mqtt"));
    }

    @Test
    void abortedRecordsAreNeitherOfferedNorRetainedNorRead() {
        PartitionId partition = create("atomic");
        Client client = new Client("atomic/#");
        var id = ask(new TransactionRequest.Init("writer", TIMEOUT_MS, -1, (short) -1));
        ask(new TransactionRequest.Add(
                "writer",
                id.producerId(),
                id.producerEpoch(),
                List.of(node.leader(partition.topicId(), 0).partition()),
                false));
        write(
                "atomic/1",
                "aborted",
                0,
                ProducerRecord.NOW,
                new TransactionalProducer("writer", id.producerId(), id.producerEpoch()));
        publish("atomic/2", "plain");

        ask(new TransactionRequest.End("writer", id.producerId(), id.producerEpoch(), false, false));

        assertThat(client.until("plain")).containsExactly("plain");
        assertThat(feed.retained("atomic/1")).isNull();
        assertThat(Patience.resultOf(feed.read(partition, 0)).messages())
                .map(Samples::text)
                .containsExactly("plain");
    }

    @Test
    void aTopicThatIsCreatedAgainIsReadFromItsStart() {
        Client client = new Client("again/#");
        PartitionId first = create("again");
        publish("again/1", "first");
        client.until("first");

        Patience.resultOf(node.controller().deleteTopics(List.of(first.topicId()), TIMEOUT_MS));
        PartitionId second = create("again");
        publish("again/2", "second");

        assertThat(client.until("second")).containsExactly("first", "second");
        assertThat(feed.retained("again/1")).isNull();
        assertThat(feed.positions()).containsKey(second).doesNotContainKey(first);
        assertThat(Patience.resultOf(feed.read(first, 0))).isEqualTo(new Chunk(List.of(), Long.MAX_VALUE, false));
    }

    @Test
    void aNewPartitionIsReadFromItsStart() {
        create("grown");
        Client client = new Client("grown/#");

        Patience.resultOf(node.controller()
                .createPartitions(List.of(new Controller.NewPartitions("grown", 2, List.of())), false, TIMEOUT_MS));
        write("grown/1", "early", 1, 1, null);

        assertThat(client.until("early")).containsExactly("early");
    }

    @Test
    void aTopicIsReadOnlyWhileItIsRouted() {
        PartitionId partition = create("late");
        Client client = new Client("late/#");
        write("late/1", "history", 0, 1, null);

        route(ROUTES + ",late/#=late");
        write("late/2", "routed", 0, context.options().clock().millis() + TIMEOUT_MS, null);

        assertThat(client.until("routed")).containsExactly("routed");
        assertThat(text(feed.retained("late/2"))).isEqualTo("routed");
        route(ROUTES);
        NOW_MS.addAndGet(A_MINUTE_MS);
        await().until(() -> !feed.positions().containsKey(partition));
        assertThat(feed.retained("late/2")).isNull();
        assertThat(Patience.resultOf(feed.read(partition, 1)).next()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void aTopicBeginsAtItsRouteHoweverLateTheCoordinatorLooks() {
        // Given
        PartitionId partition = create("slow");
        publishAsClient("slow/1", "first");
        Consumer<ClusterImage> timePasses = image -> {
            if (routes.current().topics().contains("slow")) {
                NOW_MS.addAndGet(A_MINUTE_MS);
            }
        };
        context.images().subscribe(timePasses);

        // When
        route(ROUTES + ",slow/#=slow");

        // Then
        await().until(() -> feed.positions().containsKey(partition));
        context.images().unsubscribe(timePasses);
        assertThat(feed.origin(partition)).isZero();
    }

    @Test
    void aRouteThatIsOlderThanTheCoordinatorsProcessIsCounted() {
        PartitionId partition = create("unseen");
        route(null);
        stop();

        open(ROUTES + ",unseen/#=unseen");

        Patience.resultOf(feed.start());
        await().until(() -> feed.positions().containsKey(partition));
        assertThat(count("feed.late.starts")).isOne();
    }

    @Test
    void aMessageThatIsWrittenWhileItsRouteChangesIsDeliveredButNotRetained() {
        // Given
        PartitionId partition = create("moved");
        route(ROUTES + ",moved/#=moved");
        Client client = new Client("moved/#");
        publishAsClient("moved/1", "before");
        client.until("before");
        double removed = count("retained.unrouted");

        // When
        route(ROUTES);
        write("moved/2", "of another producer", 0, NOW_MS.get(), null);
        publishAsClient("moved/3", "meanwhile");

        // Then
        assertThat(Patience.resultOf(feed.read(partition, 2)).messages())
                .map(Samples::text)
                .containsExactly("meanwhile");
        assertThat(client.until("meanwhile")).containsExactly("before", "meanwhile");
        assertThat(feed.nextRetained(new TopicFilter("moved/#"), "")).isNull();
        assertThat(count("retained.unrouted")).isEqualTo(removed + 2);
    }

    @Test
    void aWaitingMessageWhoseRouteHasChangedIsCounted() {
        // Given
        PartitionId partition = create("waits");
        route(ROUTES + ",waits/#=waits");
        Client client = new Client("waits/#");
        publishAsClient("waits/1", "waiting");
        client.until("waiting");
        route(ROUTES + ",waits/2=waits");
        NOW_MS.addAndGet(A_MINUTE_MS);
        double before = count("feed.reads.skipped");

        // When
        Chunk chunk = Patience.resultOf(feed.read(partition, 0));

        // Then
        assertThat(chunk.messages()).isEmpty();
        assertThat(count("feed.reads.skipped")).isEqualTo(before + 1);
    }

    @Test
    void theReaderGoesOnWhenNoNewerRoutesExplainAMessage() {
        create("forged");
        route(ROUTES + ",forged/2=forged");
        Client client = new Client("forged/#");
        double before = count("feed.unroutable");

        publishAsClient("forged/1", "skipped");
        publishAsClient("forged/2", "routed");

        assertThat(client.until("routed")).containsExactly("routed");
        assertThat(count("feed.unroutable")).isEqualTo(before + 1);
    }

    @Test
    void recordsThatAreUnreadWhenTheirTopicIsNoLongerRoutedAreCounted() {
        // Given
        create("left");
        route(ROUTES + ",left/#=left");
        Client client = new Client("left/#");
        double before = count("feed.abandoned");
        client.mayGoOn = new CompletableFuture<>();
        publishAsClient("left/1", "read");
        client.until("read");
        publishAsClient("left/1", "unread");
        route(ROUTES);
        NOW_MS.addAndGet(A_MINUTE_MS);

        // When
        client.mayGoOn.complete(null);

        // Then
        await().until(() -> count("feed.abandoned") > before);
        assertThat(client.payloads).containsExactly("read");
    }

    @Test
    void aHeaderThatMqttCannotCarryIsCounted() {
        var binary = new Record.Header("trace", ByteBuffer.wrap(new byte[] {-1}));
        double before = count("headers.dropped");

        routes.current().message("mqtt", new Record(0, 0, ByteBuffer.wrap("a".getBytes(UTF_8)), null, List.of(binary)));

        assertThat(count("headers.dropped")).isEqualTo(before + 1);
    }

    @Test
    void aReadReportsDeletedOffsets() {
        PartitionId partition = create("cut");
        Client client = new Client("cut/#");
        List.of("0", "1", "2", "3").forEach(payload -> publish("cut/1", payload));
        client.until("3");

        deleteRecords(partition, 2);

        assertThat(Patience.resultOf(feed.read(partition, 0))).isEqualTo(new Chunk(List.of(), 2, true));
        assertThat(Patience.resultOf(feed.read(partition, 2)).messages())
                .map(Samples::text)
                .containsExactly("2", "3");
    }

    @Test
    void retainedMessagesOutliveTheirRecordsAndARestart() {
        // Given
        PartitionId partition = create("kept");
        String largest = "x".repeat(1_048_000);
        publish("kept/saved", largest);
        publish("kept/removed", "x");
        awaitCheckpoint(partition, 2);
        deleteRecords(partition, 2);
        publish("kept/removed", "");
        publish("kept/unsaved", "y");

        // When
        stop();
        open(ROUTES);
        Patience.resultOf(feed.start());

        // Then
        assertThat(new Client("kept/#").payloads).isEmpty();
        assertThat(largest.equals(text(feed.retained("kept/saved")))).isTrue();
        assertThat(text(feed.nextRetained(new TopicFilter("kept/+"), "kept/saved")))
                .isEqualTo("y");
        assertThat(feed.retained("kept/removed")).isNull();
        assertThat(count("feed.gaps")).isZero();
    }
}
