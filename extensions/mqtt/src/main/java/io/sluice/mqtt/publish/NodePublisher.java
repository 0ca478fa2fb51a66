/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.publish;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.log.ErrorCode;
import io.sluice.mqtt.message.Message;
import io.sluice.mqtt.message.Reason;
import io.sluice.mqtt.route.NodeRoutes;
import io.sluice.mqtt.route.RefusedMessages;
import io.sluice.mqtt.route.Routes;
import io.sluice.mqtt.route.Target;
import io.sluice.node.Node;
import io.sluice.node.ServiceContext;
import io.sluice.node.produce.IdempotentProducer;
import io.sluice.node.produce.KeyPartitioner;
import io.sluice.node.produce.PartitionProducer;
import io.sluice.node.produce.ProduceException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Writes the messages of all connections of a node, with one queue and one idempotent producer for each partition. */
public final class NodePublisher implements Publisher {
    static final String LINGER = "sluice.mqtt.publish.linger.ms";

    /** The session waits meanwhile, and its client sends the message again anyway. */
    private static final Duration ONCE_GIVE_UP_AFTER = Duration.ofSeconds(20);

    private final Node node;
    private final ServiceContext context;
    private final NodeRoutes routes;
    private final WaitingWrites waiting;
    private final Executor dispatcher;
    private final InstantSource clock;
    private final long lingerMs;
    private final Map<String, TopicQueues> topics = new ConcurrentHashMap<>();

    public NodePublisher(Node node, ServiceContext context, NodeRoutes routes) {
        this.node = node;
        this.context = context;
        this.routes = routes;
        this.waiting = new WaitingWrites(node.settings().longValue(WaitingWrites.SETTING), context.meters());
        this.dispatcher = context.system().executionContext();
        this.clock = context.steadyClock();
        this.lingerMs = node.settings().longValue(LINGER);
    }

    @Override
    public void publish(Message message, Executor executor, Consumer<Reason> result) {
        Routes current = routes.current();
        Target target = current.target(message.topic());
        add(target.topic(), new Write(current.record(message, target), executor, result));
    }

    @Override
    public void keepRefused(Message message, Reason reason, Executor executor, Consumer<Reason> result) {
        add(RefusedMessages.TOPIC, new Write(RefusedMessages.record(message, reason), executor, result));
    }

    private void add(String topic, Write write) {
        if (waiting.admit(write)) {
            topics.computeIfAbsent(topic, name -> new TopicQueues(name)).add(write);
        }
    }

    @Override
    public int partitionOf(Message message) {
        Target target = routes.current().target(message.topic());
        return node.metadata()
                .topic(target.topic())
                .map(topic -> partitionOf(target.key().getBytes(UTF_8), topic))
                .orElse(0);
    }

    private static int partitionOf(byte[] key, TopicInfo topic) {
        int count = topic.partitions().size();
        return count == 1 ? 0 : KeyPartitioner.of(key, count);
    }

    @Override
    public void publishOnce(
            Message message,
            String producer,
            long sequence,
            int partition,
            Executor executor,
            Consumer<Reason> result) {
        var named = new IdempotentProducer(IdempotentProducer.SINGLE_RUN_PREFIX + producer, sequence);
        Routes current = routes.current();
        Target target = current.target(message.topic());
        Write write = new Write(current.record(message, target), executor, result);
        if (!waiting.admit(write)) {
            return;
        }
        var unused = routes.create(target.topic())
                .thenCompose(created -> {
                    TopicInfo topic = node.metadata().topic(target.topic()).orElseThrow(() -> deleted(target.topic()));
                    // The topic or the route may have been replaced since the partition was chosen.
                    int chosen = partition < topic.partitions().size()
                            ? partition
                            : partitionOf(write.record().key(), topic);
                    return producer(topic, chosen).appendOnce(write.record(), named, ONCE_GIVE_UP_AFTER);
                })
                .whenComplete(
                        (failure, thrown) -> waiting.finish(List.of(write), only -> thrown == null ? failure : thrown));
    }

    private PartitionProducer producer(TopicInfo topic, int partition) {
        return new PartitionProducer(node.producer(), topic, partition, context.system(), clock);
    }

    /** All partitions write at the same instants, so that one response brings a reader the records of them all. */
    private void afterLinger(Runnable write) {
        long delayMs = lingerMs - Math.floorMod(clock.millis(), lingerMs);
        CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS, dispatcher)
                .execute(write);
    }

    private static ProduceException deleted(String topic) {
        return new ProduceException(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "The topic " + topic + " has been deleted.");
    }

    /** The queues of the topic that has a name now. */
    private final class TopicQueues {
        private final String name;
        private final List<PartitionQueue> partitions = new ArrayList<>();
        private UUID id;

        /** Not null while the topic is being created. Later writes wait here too, to keep their order. */
        private List<Write> early;

        TopicQueues(String name) {
            this.name = name;
        }

        synchronized void add(Write write) {
            if (early != null) {
                early.add(write);
                return;
            }
            TopicInfo topic = node.metadata().topic(name).orElse(null);
            if (topic != null) {
                enqueue(topic, write);
            } else {
                early = new ArrayList<>(List.of(write));
                var unused = routes.create(name).whenComplete((created, failure) -> created(failure));
            }
        }

        private synchronized void created(Throwable failure) {
            List<Write> writes = early;
            early = null;
            TopicInfo topic = node.metadata().topic(name).orElse(null);
            if (topic != null) {
                writes.forEach(write -> enqueue(topic, write));
            } else {
                Throwable cause = failure == null ? deleted(name) : failure;
                waiting.finish(writes, place -> cause);
            }
        }

        private void enqueue(TopicInfo topic, Write write) {
            if (!topic.id().equals(id)) {
                id = topic.id();
                partitions.clear();
            }
            int partition = partitionOf(write.record().key(), topic);
            while (partitions.size() <= partition) {
                partitions.add(null);
            }
            if (partitions.get(partition) == null) {
                partitions.set(
                        partition,
                        new PartitionQueue(
                                name + "-" + partition,
                                producer(topic, partition),
                                waiting,
                                dispatcher,
                                lingerMs == 0 ? dispatcher : NodePublisher.this::afterLinger));
            }
            partitions.get(partition).add(write);
        }
    }
}
