/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.feed;

import akka.actor.typed.ActorSystem;
import akka.stream.KillSwitch;
import akka.stream.KillSwitches;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Sink;
import io.sluice.actors.subscription.Isolation;
import io.sluice.actors.subscription.Positions;
import io.sluice.actors.subscription.RecordFilter;
import io.sluice.actors.subscription.SlowReaderPolicy;
import io.sluice.actors.subscription.StartPosition;
import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.actors.subscription.SubscriptionRequest;
import io.sluice.actors.subscription.Subscriptions;
import io.sluice.actors.subscription.TopicIds;
import io.sluice.actors.subscription.TopicSelection;
import io.sluice.mqtt.PartitionId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the committed records of one partition, and starts again at its position after a failure. */
final class LogFollower {
    private static final Logger LOG = LoggerFactory.getLogger(LogFollower.class);
    private static final long RESTART_INTERVAL_MS = 1_000;
    private static final long WARNING_INTERVAL_MS = 30_000;

    /** The next event waits in the actor's mailbox while one is handled. */
    private static final int EVENTS_IN_PROGRESS = 2;

    /** Takes the events, in order and on any thread. */
    @FunctionalInterface
    interface Receiver {
        void receive(LogFollower from, SubscriptionEvent event, Runnable done);
    }

    private final Subscriptions subscriptions;
    private final ActorSystem<?> system;
    private final PartitionId partition;
    private final String topic;
    private final Receiver receiver;
    private final LongAdder failures;
    private volatile long position;
    private volatile Throwable failure;
    private KillSwitch stream;
    private long restartAtMs = Long.MIN_VALUE;
    private long warnAtMs = Long.MIN_VALUE;

    LogFollower(
            Subscriptions subscriptions,
            ActorSystem<?> system,
            PartitionId partition,
            String topic,
            long offset,
            Receiver receiver,
            LongAdder failures) {
        this.subscriptions = subscriptions;
        this.system = system;
        this.partition = partition;
        this.topic = topic;
        this.position = offset;
        this.receiver = receiver;
        this.failures = failures;
        start();
    }

    PartitionId partition() {
        return partition;
    }

    private void start() {
        Positions from = Positions.of(topic, partition.partition(), position)
                .ofTopics(Map.of(topic, TopicIds.text(partition.topicId())));
        stream = subscriptions
                .subscribe(new SubscriptionRequest(
                        List.of(new TopicSelection(topic, Set.of(partition.partition()))),
                        new StartPosition.Offsets(from, StartPosition.earliest()),
                        Isolation.READ_COMMITTED,
                        RecordFilter.ALL,
                        SlowReaderPolicy.PAUSE,
                        SubscriptionRequest.DEFAULT_BUFFER))
                .viaMat(KillSwitches.single(), Keep.right())
                .mapAsync(EVENTS_IN_PROGRESS, this::pass)
                .to(Sink.onComplete(
                        end -> failure = end.isFailure() ? end.failed().get() : null))
                .run(system);
    }

    private CompletionStage<Boolean> pass(SubscriptionEvent event) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        position = event.nextOffset();
        receiver.receive(this, event, () -> done.complete(true));
        return done;
    }

    /** Called regularly by the owner, so that a reader whose topic is gone is stopped before it complains. */
    void tick(long nowMs) {
        Throwable cause = failure;
        if (cause == null || nowMs < restartAtMs) {
            return;
        }
        failure = null;
        failures.increment();
        restartAtMs = nowMs + RESTART_INTERVAL_MS;
        if (nowMs >= warnAtMs) {
            warnAtMs = nowMs + WARNING_INTERVAL_MS;
            LOG.warn(
                    "MQTT could not read, and tries again partition={}-{} offset={}: {}",
                    topic,
                    partition.partition(),
                    position,
                    cause.getMessage());
        }
        start();
    }

    void stop() {
        stream.abort(new CancellationException("the partition is no longer read"));
    }
}
