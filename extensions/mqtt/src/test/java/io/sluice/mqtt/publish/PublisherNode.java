/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.publish;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import akka.stream.javadsl.Sink;
import io.sluice.actors.subscription.StartPosition;
import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.actors.subscription.SubscriptionRequest;
import io.sluice.cluster.metadata.Controller.NewTopic;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.log.AppendResult.Rejected;
import io.sluice.log.ErrorCode;
import io.sluice.log.batch.Record;
import io.sluice.log.batch.RecordView;
import io.sluice.mqtt.route.NodeRoutes;
import io.sluice.node.Node;
import io.sluice.node.Service;
import io.sluice.node.ServiceContext;
import io.sluice.node.SluiceNode;
import io.sluice.node.TopicValidation;
import io.sluice.testing.Patience;
import io.sluice.testing.node.Nodes;
import io.sluice.testing.node.Readiness;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** A node whose topics refuse values that begin with "bad", and whose verdicts a test can delay or change. */
final class PublisherNode implements Service, AutoCloseable {
    final SluiceNode node;
    final NodeRoutes routes;
    volatile ServiceContext context;
    volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);
    volatile UnaryOperator<Rejected> verdicts = UnaryOperator.identity();

    PublisherNode(Path data, Map<String, String> settings) {
        node = Nodes.start(Nodes.options(data, settings).withServices(List.of(this)));
        routes = new NodeRoutes(node);
    }

    @Override
    public Map<String, Function<String, Optional<String>>> clusterSettings() {
        return NodeRoutes.clusterSettings();
    }

    @Override
    public Instance open(Node opened, ServiceContext given) {
        context = given;
        TopicValidation validation = topic ->
                Optional.of(batches -> gate.thenApply(open -> verdicts.apply(batches.check(PublisherNode::problem))));
        return new Instance() {
            @Override
            public List<?> parts() {
                return List.of(validation);
            }
        };
    }

    private static String problem(RecordView record) {
        String value = text(record.value());
        return value.startsWith("bad") ? value + " is invalid" : null;
    }

    static String text(ByteBuffer bytes) {
        return UTF_8.decode(bytes.duplicate()).toString();
    }

    NodePublisher publisher() {
        return new NodePublisher(node, context, routes);
    }

    void create(String name, int partitions, Map<String, String> configs) {
        var topic = new NewTopic(name, partitions, (short) 1, List.of(), configs);
        assertThat(Patience.resultOf(node.controller().createTopics(List.of(topic), false, 90_000)))
                .allMatch(result -> result.error() == ErrorCode.NONE);
        Readiness.awaitTopic(List.of(node), name);
    }

    TopicInfo topic(String name) {
        return node.metadata().topic(name).orElseThrow();
    }

    /** The batches of all partitions, as a subscription gets them. */
    List<SubscriptionEvent.Records> read(String name) {
        TopicInfo topic = topic(name);
        long count = topic.partitions().stream()
                .mapToLong(
                        each -> node.leader(topic.id(), each.partition()).view().highWatermark())
                .sum();
        long[] seen = {0};
        return Patience.resultOf(node.subscriptions()
                .internal()
                .subscribe(SubscriptionRequest.of(StartPosition.earliest(), name))
                .collectType(SubscriptionEvent.Records.class)
                .takeWhile(
                        batch -> {
                            seen[0] += batch.records().size();
                            return seen[0] < count;
                        },
                        true)
                .runWith(Sink.seq(), context.system()));
    }

    List<String> values(String name) {
        return read(name).stream()
                .flatMap(batch -> batch.records().stream())
                .map(Record::value)
                .map(PublisherNode::text)
                .toList();
    }

    @Override
    public void close() {
        Nodes.stop(List.of(node));
    }
}
