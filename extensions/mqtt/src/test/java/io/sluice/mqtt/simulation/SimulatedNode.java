/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.simulation;

import io.sluice.actors.subscription.engine.SubscriptionEngine;
import io.sluice.log.ErrorCode;
import io.sluice.mqtt.MqttLimits;
import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.client.NodeParts;
import io.sluice.mqtt.feed.Feed;
import io.sluice.mqtt.feed.StoredMessage;
import io.sluice.mqtt.message.Message;
import io.sluice.mqtt.message.Reason;
import io.sluice.mqtt.message.TopicFilter;
import io.sluice.mqtt.publish.Publisher;
import io.sluice.mqtt.session.Owner;
import io.sluice.mqtt.session.RequestRepeater;
import io.sluice.mqtt.session.SessionRequest;
import io.sluice.mqtt.session.SessionResponse;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** One process of a node: its lagging feed, its writes, and its requests to the coordinator. */
final class SimulatedNode implements Feed, Publisher, RequestRepeater.Transport {
    static final int RECEIVE_MAX = 4;

    private static final MqttLimits LIMITS =
            new MqttLimits(100, 100, 10_000, 1 << 20, RECEIVE_MAX, 100, 3_600, 0, 0, 0);

    final Owner.NodeProcess process;
    final NodeParts parts;
    boolean alive = true;

    private final Simulation world;
    private final Scheduler time;
    private final Executor reader;
    private final Executor writer;
    private final Executor relay;
    private final int[] positions;
    private final Map<Subscriber, Set<TopicFilter>> filters = new LinkedHashMap<>();
    private final TreeMap<String, StoredMessage> retained = new TreeMap<>();

    /** The clock of the requests jumps, so that some are given up within a short run. */
    private long skippedMs;

    SimulatedNode(Simulation world, int id) {
        this.world = world;
        this.time = world.time;
        this.process = new Owner.NodeProcess(id, world.nextId());
        this.reader = time.link();
        this.writer = time.link();
        this.relay = time.link();
        this.positions = new int[world.log.ids.size()];
        for (int partition = 0; partition < positions.length; partition++) {
            int end = world.log.partitions.get(partition).size();
            positions[partition] = time.below(end + 1);
            world.log.partitions.get(partition).subList(0, positions[partition]).stream()
                    .filter(Objects::nonNull)
                    .forEach(this::pass);
            follow(partition, end);
        }
        this.parts = new NodeParts(
                this,
                this,
                new RequestRepeater(this, () -> Instant.ofEpochMilli(time.nowMs + skippedMs)),
                LIMITS,
                world.metrics,
                SubscriptionEngine.ofNothing().memory(),
                this::run,
                () -> Instant.ofEpochMilli(timeOfDayMs()),
                () -> new UUID(0, world.nextId()));
    }

    private long timeOfDayMs() {
        return switch (world.mistake) {
            case EXPIRES_A_MESSAGE_EARLY -> time.nowMs + 1_000;
            case DELIVERS_AN_EXPIRED_MESSAGE -> 0;
            default -> time.nowMs;
        };
    }

    void run(Runnable task) {
        time.after(0, () -> {
            if (alive) {
                task.run();
            }
        });
    }

    void follow(int partition, int end) {
        reader.execute(() -> {
            while (positions[partition] < end) {
                StoredMessage next = world.log.partitions.get(partition).get(positions[partition]++);
                if (next != null) {
                    pass(next);
                }
            }
        });
    }

    private void pass(StoredMessage stored) {
        if (stored.message().retain()) {
            boolean keepsOld = world.mistake == Mistake.KEEPS_A_REPLACED_RETAINED_MESSAGE;
            retained.merge(stored.message().topic(), stored, (old, next) -> keepsOld ? old : next);
        }
        filters.forEach((subscriber, own) -> {
            if (own.stream().anyMatch(each -> each.matches(stored.message().topic()))) {
                run(() -> subscriber.offer(stored));
            }
        });
    }

    @Override
    public void change(
            Subscriber subscriber,
            Collection<TopicFilter> added,
            Collection<TopicFilter> removed,
            Consumer<Map<PartitionId, Long>> changed) {
        Set<TopicFilter> own = filters.computeIfAbsent(subscriber, none -> new HashSet<>());
        reader.execute(() -> {
            if (filters.containsKey(subscriber)) {
                own.removeAll(removed);
                own.addAll(added);
                Map<PartitionId, Long> from = positions();
                run(() -> changed.accept(from));
            }
        });
    }

    @Override
    public void leave(Subscriber subscriber) {
        filters.remove(subscriber);
    }

    @Override
    public Map<PartitionId, Long> positions() {
        Map<PartitionId, Long> all = new LinkedHashMap<>();
        world.log.ids.forEach(id -> all.put(id, (long) positions[id.partition()]));
        return Collections.unmodifiableMap(all);
    }

    @Override
    public CompletionStage<Chunk> read(PartitionId partition, long offset) {
        return world.log.read(partition, offset);
    }

    @Override
    public CompletionStage<Void> start() {
        return CompletableFuture.completedStage(null);
    }

    @Override
    public long origin(PartitionId partition) {
        return 0;
    }

    @Override
    public boolean admitsRetained(Message message) {
        return true;
    }

    @Override
    public StoredMessage nextRetained(TopicFilter filter, String afterTopic) {
        return retained.tailMap(afterTopic, false).values().stream()
                .filter(each -> filter.matches(each.message().topic()))
                .skip(world.mistake == Mistake.SKIPS_A_RETAINED_MESSAGE ? 1 : 0)
                .findFirst()
                .orElse(null);
    }

    @Override
    public StoredMessage retained(String topic) {
        return retained.get(topic);
    }

    @Override
    public int partitionOf(Message message) {
        return world.log.partitionOf(message);
    }

    @Override
    public int partitionOf(SessionRequest.OfClient request) {
        return 0;
    }

    @Override
    public void publish(Message message, Executor executor, Consumer<Reason> result) {
        boolean early = world.mistake == Mistake.ACKNOWLEDGES_BEFORE_THE_COMMIT;
        write(message, null, 0, early, reason -> executor.execute(() -> result.accept(reason)));
    }

    @Override
    public void keepRefused(Message message, Reason reason, Executor executor, Consumer<Reason> result) {
        executor.execute(() -> result.accept(Reason.SUCCESS));
    }

    @Override
    public void publishOnce(
            Message message,
            String producer,
            long sequence,
            int partition,
            Executor executor,
            Consumer<Reason> result) {
        long number = world.mistake == Mistake.GIVES_A_REPEAT_A_NEW_SEQUENCE ? world.nextId() : sequence;
        write(message, producer, number, false, reason -> executor.execute(() -> result.accept(reason)));
    }

    /** @param early whether to report success at once, which is a mistake */
    void write(Message message, String producer, long sequence, boolean early, Consumer<Reason> result) {
        if (early) {
            result.accept(Reason.SUCCESS);
        }
        world.log.write(writer, message, producer, sequence, early ? ignored -> {} : result);
    }

    @Override
    public CompletableFuture<SessionResponse> send(SessionRequest request) {
        CompletableFuture<SessionResponse> result = new CompletableFuture<>();
        boolean lost = time.fault(request instanceof SessionRequest.Connect ? 15 : 4);
        if (lost) {
            SessionResponse timeout = world.mistake == Mistake.REPEATS_A_CONNECT_WHOSE_ANSWER_WAS_LOST
                    ? SessionResponse.Failed.PUT_OFF
                    : new SessionResponse.Failed(ErrorCode.REQUEST_TIMED_OUT);
            time.after(time.below(Scheduler.SLOW_MS), () -> result.complete(timeout));
        }
        if (!lost || time.fault(70)) {
            relay.execute(() -> world.coordinator.submit(request, response -> {
                if (!lost) {
                    time.after(time.latencyMs(), () -> result.complete(response));
                }
            }));
        }
        return result;
    }

    @Override
    public void schedule(long delayMs, Runnable task) {
        skippedMs += time.fault(10) ? 60_000 : 0;
        time.after(delayMs + time.below(500), () -> run(task));
    }

    @Override
    public boolean isAlive(Owner.NodeProcess other) {
        return world.nodes.get(other.node()).process.equals(other);
    }
}
