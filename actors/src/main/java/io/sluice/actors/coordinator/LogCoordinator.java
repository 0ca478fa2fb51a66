/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.coordinator;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.PostStop;
import akka.actor.typed.Signal;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import io.sluice.actors.DispatcherNames;
import io.sluice.actors.dispatch.PartitionCaller;
import io.sluice.actors.partition.AppendReply;
import io.sluice.actors.partition.DataWaiter;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.DamagedRangeException;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogCorruptException;
import io.sluice.log.LogView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The coordinator of one partition of an internal topic: a thin shell around a {@link Shard}. It runs at the
 * partition's leader and lives as long as the leadership.
 *
 * <p>It first loads the partition, on a dispatcher that may block; requests meanwhile are answered {@code COORDINATOR_LOAD_IN_PROGRESS}. Then
 * every request goes to the shard, whose events are appended (several requests' together while an append is under way) and whose answers
 * are given when their events are committed. If an append fails the shard is thrown away and loaded again, so what clients were
 * told and what is in the log never differ.
 */
final class LogCoordinator<E, S extends Shard<E>> extends AbstractOnMessageBehavior<LogCoordinator.Command<S>> {
    private static final Duration RELOAD_DELAY_MIN = Duration.ofMillis(100);
    private static final Duration RELOAD_DELAY_MAX = Duration.ofSeconds(5);
    private static final Duration APPEND_RETRY_DELAY = Duration.ofMillis(20);
    /** A timer that is later than this tells of a process that stood still. */
    private static final long STALL_MS = 2_000;

    private static final Duration STALL_GRACE = Duration.ofSeconds(3);
    private static final long TICK_DELAY_MAX_MS = 3_600_000;
    private static final short ACKS_ALL = -1;
    private static final long NEVER = Long.MAX_VALUE;

    sealed interface Command<S> {}

    /** A request that is answered once; equal only to itself. */
    static final class Question<S> implements Command<S> {
        private final ShardInput<S> request;
        private final Consumer<ErrorCode> refuse;

        Question(ShardInput<S> request, Consumer<ErrorCode> refuse) {
            this.request = request;
            this.refuse = refuse;
        }

        void refuse(ErrorCode error) {
            refuse.accept(error);
        }
    }

    /** An input without an answer. */
    record Notice<S>(ShardInput<S> input, boolean keptWhileLoading) implements Command<S> {}

    /** The result of something that the shard of this term has started. */
    private record Result<S>(ShardInput<S> input, int term, boolean endsWrite) implements Command<S> {}

    private record LoadEnded<S>(int term, boolean complete, Throwable failure) implements Command<S> {}

    private record Wake<S>(Task task) implements Command<S> {}

    private enum Task {
        TICK,
        RETRY_APPEND,
        LOAD_MORE,
        RELOAD
    }

    private final CoordinatorKind<E, S> kind;
    private final PartitionHandle partition;
    private final InstantSource clock;
    private final ActorRef<Command<S>> self;
    private final TimerScheduler<Command<S>> timers;
    private final Executor loadExecutor;
    private final CoordinatorInbox<S> inbox;
    private final EventLog<E> eventLog;
    private final DataWaiter waiter;
    private final List<ShardInput<S>> afterLoad = new ArrayList<>();
    /** Null unless loading. */
    private ShardLoader<E, S> loader;
    /** Null while loading. */
    private S shard;

    private Host host;
    /** Counts the shards, so that results for an earlier one are ignored. */
    private int term;
    /** The append in progress; null if there is none. */
    private ByteBuffer batch;
    /** The writes of any term that the partition has not answered yet. */
    private int writes;
    /** Why the shard must be discarded when the current message is handled; usually null. */
    private AppendResult.Rejected failure;

    private long batchDeadlineMs;
    private long confirmation;
    private long confirmationDeadlineMs = NEVER;
    private Duration reloadDelay = RELOAD_DELAY_MIN;
    private long tickAtMs = NEVER;
    private boolean stalled;

    private LogCoordinator(
            ActorContext<Command<S>> context,
            TimerScheduler<Command<S>> timers,
            CoordinatorInbox<S> inbox,
            CoordinatorKind<E, S> kind,
            PartitionHandle partition,
            InstantSource clock) {
        super(context);
        this.self = context.getSelf();
        this.timers = timers;
        this.inbox = inbox;
        this.kind = kind;
        this.partition = partition;
        this.clock = clock;
        this.loadExecutor =
                context.getSystem().dispatchers().lookup(DispatcherSelector.fromConfig(DispatcherNames.BACKGROUND));
        this.eventLog = new EventLog<>(kind.format(), kind.limits().maxBatchBytes());
        this.waiter = available -> self.tell(new Wake<>(Task.LOAD_MORE));
        beginLoad();
    }

    /** Creates the behaviour, which passes its inbox to {@code register} when it starts. */
    static <E, S extends Shard<E>> Behavior<Command<S>> create(
            CoordinatorKind<E, S> kind,
            PartitionHandle partition,
            InstantSource clock,
            Consumer<CoordinatorInbox<S>> register) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            CoordinatorInbox<S> inbox =
                    new CoordinatorInbox<>(context.getSelf(), kind.meters().waitingRequests());
            register.accept(inbox);
            return new LogCoordinator<>(context, timers, inbox, kind, partition, clock);
        }));
    }

    @Override
    public Behavior<Command<S>> onMessage(Command<S> message) {
        if (message instanceof Question<S> question) {
            onQuestion(question);
        } else if (message instanceof Result<S> result) {
            onResult(result);
        } else if (message instanceof Wake<S> wake) {
            onWake(wake.task());
        } else if (message instanceof Notice<S> notice) {
            onNotice(notice);
        } else if (message instanceof LoadEnded<S> ended) {
            onLoadEnded(ended);
        }
        if (shard != null && failure == null) {
            settle();
        }
        return failure == null ? this : onWriteFailed();
    }

    @Override
    public Behavior<Command<S>> onSignal(Signal signal) {
        if (signal instanceof PostStop) {
            inbox.close();
            drop(ErrorCode.NOT_COORDINATOR);
        }
        return this;
    }

    // inputs

    private void onQuestion(Question<S> question) {
        if (!inbox.take(question)) {
            return;
        } else if (shard == null) {
            question.refuse(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
        } else if (eventLog.parked() >= kind.limits().maxPendingRequests()) {
            kind.meters().refusedRequests().increment();
            question.refuse(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        } else {
            question.request.applyTo(shard, clock.millis());
        }
    }

    private void onResult(Result<S> result) {
        if (result.endsWrite()) {
            writes--;
        }
        if (shard != null && result.term() == term) {
            result.input().applyTo(shard, clock.millis());
        }
    }

    private void onNotice(Notice<S> notice) {
        if (shard != null) {
            notice.input().applyTo(shard, clock.millis());
        } else if (notice.keptWhileLoading()) {
            afterLoad.add(notice.input());
        }
    }

    private void onWake(Task task) {
        switch (task) {
            case TICK -> onTick();
            case RETRY_APPEND -> append();
            case LOAD_MORE -> continueLoad();
            case RELOAD -> beginLoad();
        }
    }

    private void schedule(Task task, Duration delay) {
        timers.startSingleTimer(task, new Wake<>(task), delay);
    }

    private void onTick() {
        long nowMs = clock.millis();
        long lateMs = nowMs - tickAtMs;
        tickAtMs = NEVER;
        if (shard != null && lateMs >= STALL_MS && !stalled) {
            // Requests that were sent during the pause, such as heartbeats, must be handled before any timeout.
            stalled = true;
            getContext()
                    .getLog()
                    .warn("Extending the timeouts of {}: this process was paused for {} ms", kind.subject(), lateMs);
            tickAtMs = nowMs;
            schedule(Task.TICK, STALL_GRACE);
        } else if (shard != null) {
            stalled = false;
            if (confirmationDeadlineMs <= nowMs) {
                onConfirmed(confirmation, false);
            }
            shard.advance(nowMs);
        }
    }

    /** Carries out the effects of the shard, and sets the timer for its next deadline. */
    private void settle() {
        for (Effects<E> effects = shard.drain(); !effects.isEmpty(); effects = shard.drain()) {
            eventLog.accept(effects);
        }
        if (eventLog.canAppend()) {
            batch = eventLog.nextBatch(clock.millis());
            batchDeadlineMs = clock.millis() + kind.limits().commitTimeoutMs();
            append();
        }
        if (eventLog.beginConfirmation()) {
            confirm();
        }
        long deadlineMs = Math.min(shard.nextDeadlineMs(), confirmationDeadlineMs);
        long nowMs = clock.millis();
        // A deadline from the log may be long past, or further away than a timer allows.
        long delayMs = Math.max(1, Math.min(deadlineMs - nowMs, TICK_DELAY_MAX_MS));
        if (deadlineMs < tickAtMs && nowMs + delayMs < tickAtMs) {
            tickAtMs = nowMs + delayMs;
            schedule(Task.TICK, Duration.ofMillis(delayMs));
        }
    }

    // proof of leadership

    private void confirm() {
        Host asking = host;
        long number = ++confirmation;
        confirmationDeadlineMs = clock.millis() + kind.limits().commitTimeoutMs();
        partition.confirmLeads(leads -> asking.tell((current, nowMs) -> onConfirmed(number, leads)));
    }

    private void onConfirmed(long number, boolean leads) {
        if (number == confirmation) {
            confirmationDeadlineMs = NEVER;
            eventLog.confirmed(leads);
        }
    }

    // appending

    private void append() {
        host.write(
                reply -> partition.append(
                        batch.duplicate(),
                        AppendOrigin.COORDINATOR,
                        ACKS_ALL,
                        kind.limits().commitTimeoutMs(),
                        reply),
                result -> (current, nowMs) -> onAppendEnded(result, nowMs));
    }

    private void onAppendEnded(AppendResult result, long nowMs) {
        if (!(result instanceof AppendResult.Rejected rejected)) {
            batch = null;
            reloadDelay = RELOAD_DELAY_MIN;
            eventLog.committed();
        } else if (rejected.error() == ErrorCode.NOT_ENOUGH_REPLICAS && nowMs < batchDeadlineMs) {
            // Nothing was appended: the mailbox is full, or replicas are missing at this moment.
            schedule(Task.RETRY_APPEND, APPEND_RETRY_DELAY);
        } else {
            failure = rejected;
        }
    }

    private Behavior<Command<S>> onWriteFailed() {
        AppendResult.Rejected rejected = failure;
        failure = null;
        getContext()
                .getLog()
                .warn(
                        "Could not write changes, reloading the {} partition={} error={}: {}",
                        kind.subject(),
                        partition.partition(),
                        rejected.error(),
                        rejected.message());
        drop(answerTo(rejected.error()));
        if (rejected.error() == ErrorCode.NOT_LEADER_OR_FOLLOWER) {
            return Behaviors.stopped();
        }
        timers.cancelAll();
        kind.meters().reloads().increment();
        reloadLater();
        return this;
    }

    /** What clients are told when an append has failed: to try again, to look for another coordinator, or that it is hopeless. */
    private static ErrorCode answerTo(ErrorCode appendError) {
        return switch (appendError) {
            case NOT_LEADER_OR_FOLLOWER, KAFKA_STORAGE_ERROR -> ErrorCode.NOT_COORDINATOR;
            case MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE, INVALID_RECORD, CORRUPT_MESSAGE ->
                ErrorCode.UNKNOWN_SERVER_ERROR;
            default -> ErrorCode.COORDINATOR_NOT_AVAILABLE;
        };
    }

    /** Forgets the shard; whoever waits is told so. */
    private void drop(ErrorCode error) {
        batch = null;
        confirmationDeadlineMs = NEVER;
        eventLog.fail(error);
        if (shard != null) {
            shard.dispose(error);
            shard.drain().answers().forEach(answer -> answer.fail(error));
            shard = null;
        }
        if (loader != null) {
            loader = null;
            partition.cancel(waiter);
        }
    }

    /** Twice as late each time, until an append has succeeded. */
    private void reloadLater() {
        schedule(Task.RELOAD, reloadDelay);
        Duration twice = reloadDelay.multipliedBy(2);
        reloadDelay = twice.compareTo(RELOAD_DELAY_MAX) < 0 ? twice : RELOAD_DELAY_MAX;
    }

    // loading

    private void beginLoad() {
        if (writes > 0) {
            // A write that reaches the log after loading has begun would be missing from the shard.
            reloadLater();
            return;
        }
        host = new Host(++term);
        loader = new ShardLoader<>(
                partition,
                kind.format(),
                kind.newShard().apply(host),
                kind.limits().loadBufferBytes(),
                clock.millis());
        continueLoad();
    }

    private void continueLoad() {
        ShardLoader<E, S> current = loader;
        int loadTerm = term;
        if (current == null) {
            return;
        }
        CompletableFuture<Boolean> load = CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return current.load();
                    } catch (IOException e) {
                        throw new CompletionException(e);
                    }
                },
                loadExecutor);
        getContext()
                .pipeToSelf(
                        load, (complete, thrown) -> new LoadEnded<>(loadTerm, Boolean.TRUE.equals(complete), thrown));
    }

    private void onLoadEnded(LoadEnded<S> ended) {
        if (loader == null || ended.term() != term) {
            return;
        } else if (ended.failure() != null && ended.failure().getCause() instanceof LogCorruptException corrupt) {
            if (!(corrupt instanceof DamagedRangeException)) {
                getContext()
                        .getLog()
                        .warn(
                                "Loading {} waits for a repair partition={}: {}",
                                kind.subject(),
                                partition.partition(),
                                corrupt.getMessage());
            }
            loader = null;
            reloadLater();
        } else if (ended.failure() != null) {
            getContext()
                    .getLog()
                    .error(
                            "Could not load {}, retrying later partition={}",
                            kind.subject(),
                            partition.partition(),
                            ended.failure());
            loader = null;
            reloadLater();
        } else if (ended.complete()) {
            activate();
        } else {
            partition.await(waiter, loader.offset(), LogView.Bound.HIGH_WATERMARK);
        }
    }

    private void activate() {
        shard = loader.shard();
        long nowMs = clock.millis();
        getContext()
                .getLog()
                .debug(
                        "Loaded {} partition={} events={} ms={}",
                        kind.subject(),
                        partition.partition(),
                        loader.events(),
                        nowMs - loader.beganMs());
        loader = null;
        tickAtMs = NEVER;
        stalled = false;
        shard.begin(nowMs);
        afterLoad.forEach(input -> input.applyTo(shard, nowMs));
        afterLoad.clear();
    }

    /** The host of one term's shard. */
    private final class Host implements ShardHost<S> {
        private final int shardTerm;

        Host(int shardTerm) {
            this.shardTerm = shardTerm;
        }

        @Override
        public PartitionHandle partition() {
            return partition;
        }

        @Override
        public void tell(ShardInput<S> input) {
            deliver(new Result<>(input, shardTerm, false));
        }

        @Override
        public void write(Consumer<AppendReply> write, Function<AppendResult, ShardInput<S>> then) {
            writes++;
            write.accept(result -> deliver(new Result<>(then.apply(result), shardTerm, true)));
        }

        @Override
        public void reload(AppendResult.Rejected cause) {
            failure = cause;
        }

        private void deliver(Result<S> result) {
            PartitionCaller.send(true, () -> self.tell(result));
        }
    }
}
