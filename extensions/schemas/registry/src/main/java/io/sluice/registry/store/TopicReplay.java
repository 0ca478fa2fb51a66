/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import akka.event.Logging;
import akka.stream.KillSwitches;
import akka.stream.RestartSettings;
import akka.stream.SharedKillSwitch;
import akka.stream.javadsl.RestartSource;
import akka.stream.javadsl.Sink;
import io.sluice.actors.subscription.StartPosition;
import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.actors.subscription.SubscriptionRequest;
import io.sluice.log.batch.Record;
import io.sluice.node.Node;
import io.sluice.node.ServiceContext;
import io.sluice.registry.subject.RegistryException;
import io.sluice.schemas.SchemaException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Replays the committed records of one {@code _schemas} topic into an image. Thread-safe. */
final class TopicReplay {
    private static final Logger LOG = LoggerFactory.getLogger(TopicReplay.class);

    private record Waiter(long offset, CompletableFuture<Boolean> reached) {}

    private final Node node;
    private final UUID topicId;
    private final RegistryLimits limits;
    private final SharedKillSwitch stop = KillSwitches.shared(SchemasTopic.NAME);
    private final Set<Waiter> waiters = ConcurrentHashMap.newKeySet();
    private final AtomicLong skipped = new AtomicLong();

    private volatile RegistryImage image = RegistryImage.EMPTY;
    private volatile long nextOffset;
    private volatile boolean stopped;
    private volatile String lastFailure = "";

    TopicReplay(Node node, UUID topicId, RegistryLimits limits) {
        this.node = node;
        this.topicId = topicId;
        this.limits = limits;
    }

    void start(ServiceContext context) {
        SubscriptionRequest all = SubscriptionRequest.of(StartPosition.earliest(), SchemasTopic.NAME);
        RestartSettings backoff = RestartSettings.create(Duration.ofMillis(100), Duration.ofSeconds(5), 0)
                .withLogSettings(RestartSettings.createLogSettings(Logging.DebugLevel()));
        RestartSource.withBackoff(
                        backoff,
                        () -> node.subscriptions().internal().subscribe(all).mapError(Throwable.class, this::logOnce))
                .via(stop.flow())
                .filter(event -> event.partition() == 0)
                .to(Sink.foreachAsync(1, event -> CompletableFuture.runAsync(() -> apply(event), context.background())))
                .run(context.system());
    }

    /** Damage without a good copy fails every attempt in the same way. */
    private Throwable logOnce(Throwable failure) {
        if (!failure.toString().equals(lastFailure)) {
            lastFailure = failure.toString();
            LOG.warn("The registry can't read {}, and keeps trying: {}", SchemasTopic.NAME, failure.getMessage());
        }
        return failure;
    }

    void stop() {
        stopped = true;
        stop.shutdown();
        wake();
    }

    UUID topicId() {
        return topicId;
    }

    RegistryImage image() {
        return image;
    }

    long skipped() {
        return skipped.get();
    }

    CompletableFuture<Boolean> reach(long offset) {
        Waiter waiter = new Waiter(offset, new CompletableFuture<>());
        waiters.add(waiter);
        wake();
        return waiter.reached()
                .completeOnTimeout(false, limits.value(RegistryLimits.TIMEOUT_MS), TimeUnit.MILLISECONDS)
                .whenComplete((done, failure) -> waiters.remove(waiter));
    }

    private void wake() {
        waiters.forEach(waiter -> {
            if (waiter.offset() <= nextOffset || stopped) {
                waiter.reached().complete(!stopped);
            }
        });
    }

    /** A subscription that had to start again repeats what was already applied. */
    private void apply(SubscriptionEvent event) {
        RegistryImage next = image;
        if (event instanceof SubscriptionEvent.Records read) {
            for (Record record : read.records()) {
                next = record.offset() < nextOffset ? next : replay(record, next);
            }
        }
        if (!stopped && fits(next)) {
            image = next;
            nextOffset = Math.max(nextOffset, event.nextOffset());
            wake();
        }
    }

    /** Nobody checks what another registry writes, and it must not fill the heap of every node. */
    private boolean fits(RegistryImage next) {
        try {
            if (SchemasTopic.isForeign(node.metadata())) {
                limits.requireRoom(next);
            }
            return true;
        } catch (RegistryException full) {
            LOG.error("This node reads no more of {} until it restarts. {}", SchemasTopic.NAME, full.getMessage());
            stop();
            return false;
        }
    }

    private RegistryImage replay(Record record, RegistryImage before) {
        try {
            return new StoredRecord(text(record.key()), text(record.value())).applyTo(before);
        } catch (SchemaException | NumberFormatException unreadable) {
            if (skipped.getAndIncrement() == 0) {
                LOG.warn(
                        "Skipped the record {} of {}; further ones are only counted. {}",
                        record.offset(),
                        SchemasTopic.NAME,
                        unreadable.getMessage());
            }
            return before;
        }
    }

    private static String text(ByteBuffer buffer) {
        if (buffer == null) {
            return null;
        }
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return new String(bytes, UTF_8);
    }
}
