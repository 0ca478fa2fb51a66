/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.leader;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.Signal;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import io.sluice.actors.dispatch.PartitionCaller;
import io.sluice.actors.download.Downloads;
import io.sluice.actors.partition.DataWaiter;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.read.DamagedOffsets;
import io.sluice.actors.share.AcquiredRange;
import io.sluice.actors.share.ShareConfig;
import io.sluice.actors.share.ShareRequest;
import io.sluice.actors.share.ShareResponse;
import io.sluice.actors.share.core.DeliveryWindow;
import io.sluice.actors.share.core.Demand;
import io.sluice.actors.share.core.Progress;
import io.sluice.actors.share.core.StateRange;
import io.sluice.actors.share.dead.DeadLetters;
import io.sluice.actors.share.state.StateCoordinators;
import io.sluice.actors.share.state.StateRequest;
import io.sluice.actors.share.state.StateResponse;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogView;
import io.sluice.log.NotCachedException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The actor of one share partition: a shell around a {@link DeliveryWindow}. It reads the stored state, which fences earlier leaders, and then serves its
 * {@link ShareHandle}. It stops when the leadership ends, when the stored state is replaced, or when it is not used. The next request starts a new one.
 */
final class SharePartition extends AbstractOnMessageBehavior<SharePartition.Command> {
    private static final Logger LOG = LoggerFactory.getLogger(SharePartition.class);
    private static final long TICK_MS = 2_000;
    private static final long IDLE_MS = 300_000;
    private static final long LOAD_TIMEOUT_MS = 10_000;

    /** Without other writes, the state is checked this often, in case the notice of a reset was lost. */
    private static final long VERIFY_MS = 30_000;

    /** So many bytes are in the page cache before a fetch begins. It ends where they do. */
    private static final int CACHED_BYTES = 1 << 20;

    private static final long RETRY_MIN_MS = 25;
    private static final long RETRY_MAX_MS = 1_000;
    private static final int DEAD_LETTER_FAILURES_BEFORE_WARNING = 6;

    /** The window while groups are at their memory limit. Consumers continue, and finished records free memory. */
    private static final int LOW_MEMORY_SPAN = 100;

    sealed interface Command {}

    enum Task implements Command {
        SERVE,
        DATA_AVAILABLE,
        AWAIT_AGAIN,
        DOWNLOAD_ENDED,
        LOAD_ENDED,
        TICK,
        READ,
        WRITE,
        RETRY_DEAD_LETTERS
    }

    private record Positioned(Long initialOffset, Throwable failure) implements Command {}

    private record StateAnswered(StateResponse response) implements Command {}

    private record DeadLettersEnded(DeadLetters letters, DeadLetters.Written result) implements Command {}

    private final ShareHandle handle;
    private final PartitionHandle partition;
    private final ShareContext node;
    private final Runnable unregister;
    private final ActorRef<Command> self;
    private final TimerScheduler<Command> timers;
    private final DataWaiter dataWaiter;
    private final WindowGauges gauges;
    private final Progress loaded = new Progress();
    private final CheckedRange checked = new CheckedRange();

    /** Null while loading. */
    private DeliveryWindow window;

    private long initialOffset;
    private long readOffset;
    private long incarnation;
    private long nowMs;
    private long usedMs;
    private long verifiedMs;
    private long tickAtMs = Long.MAX_VALUE;
    private int stateFailures;
    private int deadLetterFailures;
    private boolean sendsDeadLetters;
    private boolean waitsForDisk;

    /** What {@link #dataWaiter} is registered for; null if it is not registered. */
    private LogView.Bound awaited;

    private long awaitedOffset;

    /** The first offset that waits for a download, if there is one. */
    private long missingOffset = DeliveryWindow.NONE;

    private SharePartition(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            ShareHandle handle,
            ShareContext node,
            Runnable unregister) {
        super(context);
        this.self = context.getSelf();
        this.timers = timers;
        this.handle = handle;
        this.partition = handle.partition;
        this.node = node;
        this.unregister = unregister;
        this.dataWaiter = available -> tell(Task.DATA_AVAILABLE);
        this.gauges = new WindowGauges(node.metrics());
        this.usedMs = node.clock().millis();
        handle.attach(self);
        context.pipeToSelf(OffsetReset.initialOffset(handle, node, usedMs, LOAD_TIMEOUT_MS), Positioned::new);
    }

    static Behavior<Command> create(ShareHandle handle, ShareContext node, Runnable unregister) {
        return Behaviors.setup(context ->
                Behaviors.withTimers(timers -> new SharePartition(context, timers, handle, node, unregister)));
    }

    @Override
    public Behavior<Command> onMessage(Command message) {
        nowMs = node.clock().millis();
        if (message instanceof Task task) {
            onTask(task);
        } else if (message instanceof StateAnswered answered) {
            onStateAnswered(answered.response());
        } else if (message instanceof DeadLettersEnded ended) {
            onDeadLettersEnded(ended.letters(), ended.result());
        } else if (message instanceof Positioned positioned) {
            onPositioned(positioned);
        }
        if (partition.isClosed()) {
            close(ErrorCode.NOT_LEADER_OR_FOLLOWER, null);
        }
        if (handle.refusal() != null) {
            return Behaviors.stopped();
        } else if (window != null) {
            serve();
            settle();
        }
        return this;
    }

    @Override
    public Behavior<Command> onSignal(Signal signal) {
        if (signal instanceof PostStop) {
            close(ErrorCode.NOT_LEADER_OR_FOLLOWER, null);
        }
        return this;
    }

    // requests

    Fetched fetch(Demand demand) {
        usedMs = nowMs;
        LogScan scan = new LogScan(partition, partition.view(), window, demand, checked);
        Fetched fetched = scan.run(nowMs);
        if (scan.missing() != null) {
            if (missingOffset == DeliveryWindow.NONE) {
                CompletableFuture<?> unused =
                        Downloads.await(scan.missing().download()).thenRun(() -> tell(Task.DOWNLOAD_ENDED));
            }
            missingOffset = scan.missing().offset();
        }
        publish();
        return fetched;
    }

    void acknowledge(ShareRequest.Acknowledge request, Consumer<ShareResponse> reply) {
        window.acknowledge(request.owner(), request.acknowledgements(), nowMs, done -> publishAndReply(reply, done));
    }

    void release(ShareRequest.Release request, Consumer<ShareResponse> reply) {
        window.release(request.owner(), request.unused());
        publishAndReply(reply, ShareResponse.Done.OK);
    }

    void redrive(ShareRequest.Redrive request, Consumer<ShareResponse> reply) {
        usedMs = nowMs;
        if (!request.validateOnly() && node.memoryFull().getAsBoolean()) {
            node.metrics().refusedForMemory.increment();
            reply.accept(request.failed(
                    ErrorCode.POLICY_VIOLATION, "The groups of this node are at sluice.group.memory.max.bytes."));
        } else {
            window.redrive(request, nowMs, done -> publishAndReply(reply, done));
        }
    }

    void undo(ShareRequest.Undo request, Consumer<ShareResponse> reply) {
        window.undo(request.owner(), request.ranges());
        publishAndReply(reply, ShareResponse.Done.OK);
    }

    void verify(Consumer<ShareResponse> reply) {
        window.writes().requireWrite();
        window.writes().whenCommitted(nowMs, outcome -> reply.accept(ShareResponse.Done.OK));
    }

    void describe(Consumer<ShareResponse> reply) {
        Progress.Summary summary = window.summary(partition.view().logStartOffset());
        reply.accept(SharePartitions.described(
                partition, window.config(), summary, window.acquired(), window.delays(), window.retries()));
    }

    /** A fetch that follows the reply must see the records that the request has made available. */
    private void publishAndReply(Consumer<ShareResponse> reply, ShareResponse response) {
        publish();
        reply.accept(response);
    }

    /** Consumers wait for a download as they wait for new records. */
    private void publish() {
        long next = window.nextOffset();
        handle.publish(next == missingOffset ? DeliveryWindow.NONE : next, window.config());
    }

    private void serve() {
        int span = node.limits().windowRecords();
        window.configure(config(), node.memoryFull().getAsBoolean() ? Math.min(span, LOW_MEMORY_SPAN) : span);
        long missed = window.advance(nowMs, partition.view().logStartOffset());
        if (missed > 0) {
            node.onMissed().accept(handle.key, missed);
        }
        serveWaiters();
        for (ShareHandle.Call call = handle.peekCall(); call != null; call = handle.peekCall()) {
            // Later calls wait too: a release must not overtake a fetch of its owner.
            if (call.reads() && !ensureCached()) {
                break;
            }
            handle.nextCall().run().accept(this);
        }
        serveWaiters();
    }

    /** Whether the next records can be read without waiting for the disk. If not, another thread loads them. */
    private boolean ensureCached() {
        LogView view = partition.view();
        long offset = Math.max(window.nextOffset(), view.logStartOffset());
        if (view.isCached(offset, CACHED_BYTES)) {
            return true;
        }
        if (!waitsForDisk) {
            waitsForDisk = true;
            LogView.Bound bound = window.config().bound();
            node.background().execute(() -> {
                try {
                    view.load(offset, CACHED_BYTES, bound);
                } finally {
                    tell(Task.LOAD_ENDED);
                }
            });
        }
        return false;
    }

    private void serveWaiters() {
        // Read first: records that arrive after the check below must wake this actor.
        long end = window.config().endOf(partition.view());
        publish();
        while (handle.hasRecords()) {
            if (!handle.hasWaiters() || !ensureCached()) {
                return;
            }
            ShareHandle.Waiter waiter = handle.nextWaiter(handle.availableBytes());
            if (waiter == null) {
                break;
            }
            waiter.reply().accept(fetch(waiter.demand()));
        }
        if (window.nextOffset() != DeliveryWindow.NONE
                && awaited != window.config().bound()) {
            awaited = window.config().bound();
            awaitedOffset = end;
            partition.await(dataWaiter, end, awaited);
        }
    }

    /** Starts what the window wants done, and sets the timer. */
    private void settle() {
        if (!sendsDeadLetters && window.hasDeadLetters()) {
            sendDeadLetters();
        }
        if (window.writes().begin()) {
            write();
        }
        gauges.update(window);
        long dueMs = Math.min(window.nextDeadlineMs(), nowMs + Math.min(window.untilDueMs(), TICK_MS));
        if (dueMs < tickAtMs) {
            tickAtMs = dueMs;
            timers.startSingleTimer(Task.TICK, Duration.ofMillis(Math.max(1, dueMs - nowMs)));
        }
    }

    private void onTask(Task task) {
        switch (task) {
            case SERVE -> {}
            case DATA_AVAILABLE -> onDataAvailable();
            case AWAIT_AGAIN -> awaited = null;
            case DOWNLOAD_ENDED -> missingOffset = DeliveryWindow.NONE;
            case LOAD_ENDED -> waitsForDisk = false;
            case TICK -> onTick();
            case READ -> read();
            case WRITE -> write();
            case RETRY_DEAD_LETTERS -> sendsDeadLetters = false;
        }
    }

    private void onDataAvailable() {
        if (window.config().endOf(partition.view()) > awaitedOffset) {
            awaited = null;
        } else {
            // The partition has too many waiters, and would answer at once again.
            retry(Task.AWAIT_AGAIN, 0);
        }
    }

    private void onTick() {
        tickAtMs = Long.MAX_VALUE;
        if (handle.wasAwaited() || !window.isIdle()) {
            usedMs = nowMs;
        }
        if (nowMs - usedMs >= IDLE_MS) {
            close(ErrorCode.NOT_LEADER_OR_FOLLOWER, null);
        } else if (nowMs - verifiedMs >= VERIFY_MS) {
            window.writes().requireWrite();
        }
    }

    // the stored state

    private void onPositioned(Positioned positioned) {
        Throwable failure =
                positioned.failure() instanceof CompletionException wrapped ? wrapped.getCause() : positioned.failure();
        if (failure == null) {
            initialOffset = positioned.initialOffset();
            read();
        } else if (failure instanceof NotCachedException) {
            close(ErrorCode.KAFKA_STORAGE_ERROR, "The search for share.auto.offset.reset waits for the object store.");
        } else {
            onSearchFailed(failure);
        }
    }

    private void onSearchFailed(Throwable failure) {
        LogView view = partition.view();
        DamagedOffsets damage = DamagedOffsets.report(partition, view.logStartOffset(), failure);
        if (damage != null) {
            close(Fetched.damaged(partition.partition(), damage));
        } else if (Downloads.isDamage(failure, view, view.logStartOffset())) {
            close(Fetched.DAMAGED);
        } else {
            LOG.error("Could not apply share.auto.offset.reset {}: {}", name(), failure.toString());
            close(ErrorCode.KAFKA_STORAGE_ERROR, "The broker could not find the offset for share.auto.offset.reset.");
        }
    }

    private void read() {
        ask(new StateRequest.Read(handle.key, partition.leaderEpoch(), initialOffset, readOffset));
    }

    private void write() {
        ask(new StateRequest.Write(
                handle.key,
                partition.leaderEpoch(),
                incarnation,
                window.writes().current()));
    }

    private void ask(StateRequest request) {
        node.states().ask(request).thenAccept(response -> tell(new StateAnswered(response)));
    }

    private void onStateAnswered(StateResponse response) {
        if (response.error() == ErrorCode.NONE) {
            stateFailures = 0;
            verifiedMs = nowMs;
            if (window == null) {
                onPage(response);
            } else {
                window.writes().committed();
            }
        } else if (response.error() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
            close(response.error(), "The partition has not been assigned to the share group.");
        } else if (response.isFenced()) {
            close(
                    ErrorCode.NOT_LEADER_OR_FOLLOWER,
                    "The partition has a new leader, or the group's offsets were reset.");
        } else if (window != null) {
            node.metrics().writeRetries.increment();
            retry(Task.WRITE, ++stateFailures);
        } else if (nowMs - usedMs < LOAD_TIMEOUT_MS) {
            retry(Task.READ, ++stateFailures);
        } else {
            LOG.warn("Could not read {} {}: {}", StateCoordinators.TOPIC, name(), response.error());
            close(ErrorCode.KAFKA_STORAGE_ERROR, StateCoordinators.TOPIC + " is not available: " + response.error());
        }
    }

    private void onPage(StateResponse page) {
        if (readOffset > 0 && page.incarnation() != incarnation) {
            onStateAnswered(StateResponse.of(ErrorCode.FENCED_STATE_EPOCH));
            return;
        }
        incarnation = page.incarnation();
        loaded.merge(page.summary().startOffset(), page.ranges());
        if (page.ranges().size() < StateRange.MAX_PER_MESSAGE) {
            window = new DeliveryWindow(
                    loaded, config(), node.limits().windowRecords(), node.metrics(), node.timeOfDay()::millis);
        } else {
            readOffset = page.ranges().get(page.ranges().size() - 1).last() + 1;
            read();
        }
    }

    // dead letters

    private void sendDeadLetters() {
        ShareConfig config = window.config();
        if (!config.keepsDeadLetters()) {
            window.archive(window.deadLetters(), DeliveryWindow.NONE);
            return;
        }
        sendsDeadLetters = true;
        List<AcquiredRange> ranges = window.deadLetters();
        DeadLetters letters = new DeadLetters(
                handle.key.group(),
                partition.partition(),
                config.copyDeadLetters(),
                config.deliveryLimit(),
                window.redrivesOf(ranges.get(0).first()),
                ranges);
        node.deadLetters().send(letters).thenAccept(result -> tell(new DeadLettersEnded(letters, result)));
    }

    private void onDeadLettersEnded(DeadLetters letters, DeadLetters.Written result) {
        if (result.problem() == null) {
            sendsDeadLetters = false;
            deadLetterFailures = 0;
            window.archive(letters.ranges(), result.nextOffset());
            return;
        }
        node.metrics().deadLetterRetries.increment();
        if (++deadLetterFailures == DEAD_LETTER_FAILURES_BEFORE_WARNING) {
            LOG.warn("Could not write dead letters, retrying {}: {}", name(), result.problem());
        }
        retry(Task.RETRY_DEAD_LETTERS, deadLetterFailures);
    }

    private void retry(Task task, int failures) {
        long delayMs = Math.min(RETRY_MAX_MS, RETRY_MIN_MS << Math.min(failures, Byte.SIZE));
        timers.startSingleTimer(task, Duration.ofMillis(delayMs));
    }

    private void tell(Command message) {
        PartitionCaller.send(true, () -> self.tell(message));
    }

    private ShareConfig config() {
        return node.configs().apply(handle.key.group());
    }

    private String name() {
        return "group=" + handle.key.group() + " partition=" + partition.partition();
    }

    private void close(ErrorCode error, String message) {
        close(Fetched.failed(error, message));
    }

    private void close(Fetched reason) {
        if (handle.refusal() != null) {
            return;
        }
        unregister.run();
        gauges.clear();
        handle.close(reason);
        partition.cancel(dataWaiter);
        if (window != null) {
            window.writes().fail(reason.error());
        }
    }
}
