/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.typesafe.config.ConfigFactory;
import io.sluice.actors.DispatcherNames;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.share.Acknowledgement;
import io.sluice.actors.share.AcquiredRange;
import io.sluice.actors.share.Backoff;
import io.sluice.actors.share.CoordinatorTerm;
import io.sluice.actors.share.QueueStart;
import io.sluice.actors.share.ShareConfig;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.ShareMetrics;
import io.sluice.actors.share.ShareRequest;
import io.sluice.actors.share.ShareResponse;
import io.sluice.actors.share.ShareStates;
import io.sluice.actors.share.core.DeliveryState;
import io.sluice.actors.share.core.Demand;
import io.sluice.actors.share.core.StateRange;
import io.sluice.actors.share.state.MemoryStateLog;
import io.sluice.actors.share.state.StateRequest;
import io.sluice.actors.share.state.StateResponse;
import io.sluice.actors.tree.Branch;
import io.sluice.log.AppendOrigin;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogConfig;
import io.sluice.log.LogView;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.file.NioLogFiles;
import io.sluice.log.partition.PartitionLog;
import io.sluice.log.segment.LogContext;
import io.sluice.log.segment.LogLimits;
import io.sluice.testing.Patience;
import io.sluice.testing.Stubs;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharePartitionTest {
    private static final ActorTestKit KIT =
            ActorTestKit.create(ConfigFactory.parseString(DispatcherNames.PARTITION + ".type = Dispatcher")
                    .withFallback(ConfigFactory.load("application-test")));
    private static final ShareKey KEY = new ShareKey("workers", new UUID(1, 2), 0);
    private static final UUID OWNER = new UUID(3, 4);
    private static final AcquiredRange ALL = new AcquiredRange(0, 2, 1);

    private final MemoryStateLog state = new MemoryStateLog(new AtomicLong()::incrementAndGet);
    private final Queue<ErrorCode> stateFailures = new ConcurrentLinkedQueue<>();
    private final AtomicLong nowMs = new AtomicLong(1_700_000_000_000L);
    private final ShareMetrics metrics = new ShareMetrics();
    private volatile Consumer<StateRequest> beforeAnswer = request -> {};
    private volatile Executor background = Runnable::run;
    private volatile String offsetReset = "earliest";
    private volatile Map<String, Object> leader;
    private PartitionLog log;
    private ShareContext context;
    private SharePartitions shares;

    @TempDir
    Path folder;

    @BeforeEach
    void leadThreeRecords() throws IOException {
        InstantSource clock = () -> Instant.ofEpochMilli(nowMs.get());
        LogContext logs = LogContext.of(new NioLogFiles(), clock, Runnable::run, LogLimits.DEFAULTS);
        log = PartitionLog.open(logs, folder.resolve("0"), LogConfig.DEFAULTS);
        for (int i = 0; i < ALL.size(); i++) {
            log.prepare(
                    BatchBuilder.create().add(nowMs.get(), null, new byte[1]).build(), AppendOrigin.CLIENT, 1);
        }
        log.write();
        log.advanceHighWatermark(Long.MAX_VALUE);
        lead(1);
        resetOffsets(1);
        context = new ShareContext(
                new ShareContext.Limits(1_000, 10, 10, 1, 60_000),
                group -> new ShareConfig(60_000, 5, 100, true, false, offsetReset, false, false, Backoff.NONE),
                key -> QueueStart.NOW,
                this::answer,
                letters -> new CompletableFuture<>(),
                (key, missed) -> {},
                () -> false,
                metrics,
                task -> background.execute(task),
                clock,
                clock);
        shares = new SharePartitions(
                branchOf(KIT), (topic, index) -> Stubs.stub(PartitionHandle.class, leader), context);
    }

    @AfterEach
    void resign() throws IOException {
        leader.put("isClosed", true);
        log.delete();
    }

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    @Test
    void anAcknowledgementIsWrittenAgainUntilItIsStored() {
        acquire();
        stateFailures.addAll(List.of(ErrorCode.NOT_COORDINATOR, ErrorCode.REQUEST_TIMED_OUT));

        assertThat(accept(ALL)).isEqualTo(ErrorCode.NONE);

        assertThat(storedStart()).isEqualTo(3);
        assertThat(metrics.writeRetries.sum()).isEqualTo(2);
    }

    @Test
    void aDeposedLeaderRefusesAnAcknowledgement() {
        acquire();
        call(new StateRequest.Read(KEY, 2, 0, 0));

        assertThat(accept(ALL)).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);

        assertThat(storedStart()).isZero();
    }

    @Test
    void aFailedReadOfTheStateIsRepeated() {
        stateFailures.add(ErrorCode.NOT_COORDINATOR);

        assertThat(acquire().ranges()).containsExactly(ALL);
    }

    @Test
    void aLoadThatTakesTooLongFailsAndTheNextRequestStartsAnother() {
        stateFailures.add(ErrorCode.NOT_COORDINATOR);
        beforeAnswer = request -> nowMs.addAndGet(10_000);

        assertThat(acquire().error()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);

        assertThat(acquire().ranges()).containsExactly(ALL);
    }

    @Test
    void aResetBetweenTwoPagesDiscardsTheFirst() {
        store(LongStream.range(0, StateRange.MAX_PER_MESSAGE)
                .mapToObj(i -> new StateRange(2 * i + 1, 2 * i + 1, DeliveryState.ACKNOWLEDGED, 1))
                .toList());
        beforeAnswer = request -> {
            if (request instanceof StateRequest.Read read && read.fromOffset() > 0) {
                resetOffsets(2);
            }
        };

        assertThat(acquire().error()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);

        assertThat(acquire().ranges()).containsExactly(ALL);
    }

    @Test
    void aResetIsFoundAlthoughItsNoticeWasLost() {
        acquire();
        accept(ALL);
        CompletableFuture<ShareResponse> waiting = submit(new ShareRequest.Await(KEY));
        resetOffsets(2);

        nowMs.addAndGet(30_000);

        assertThat(waiting.join().error()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        assertThat(acquire().ranges()).containsExactly(ALL);
    }

    @Test
    void aStoredDelayIsDescribedAndWakesAWaitingFetchWhenItEnds() {
        store(List.of(new StateRange(0, 2, DeliveryState.AVAILABLE, 1, nowMs.get() + 20, 0)));
        var described =
                (ShareResponse.Described) submit(new ShareRequest.Describe(KEY)).join();
        assertThat(described.delays().records()).isEqualTo(3);
        CompletableFuture<ShareResponse> waiting = submit(new ShareRequest.Await(KEY));
        assertThat(acquire().ranges()).isEmpty();
        assertThat(waiting).isNotDone();
        await().until(() -> metrics.delayed.sum() == 3);

        nowMs.addAndGet(20);

        assertThat(waiting.join()).isEqualTo(ShareResponse.Done.OK);
        assertThat(acquire().ranges()).containsExactly(new AcquiredRange(0, 2, 2));
        await().until(() -> metrics.delayed.sum() == 0);
    }

    @Test
    void oldRecordsAreLoadedByAnotherThreadAndAReleaseDoesNotOvertakeTheirFetch() throws InterruptedException {
        submit(ShareRequest.Acquire.nothing(KEY)).join();
        BlockingQueue<Runnable> loads = new LinkedBlockingQueue<>();
        background = loads::add;
        nowMs.addAndGet(20_000);
        var fetched = submit(new ShareRequest.Acquire(KEY, OWNER, 10, 1 << 20, ShareRequest.GROUP_LOCK, true));
        var released = submit(new ShareRequest.Release(KEY, OWNER, false));
        await().until(() -> !loads.isEmpty());
        assertThat(fetched).isNotDone();

        loads.take().run();

        assertThat(((ShareResponse.Acquired) fetched.join()).ranges()).containsExactly(ALL);
        released.join();
        assertThat(metrics.released.sum()).isEqualTo(ALL.size());
    }

    @Test
    void locksEndWithTheTerm() {
        acquire();

        leader.put("isClosed", true);
        lead(2);

        assertThat(acquire().ranges()).containsExactly(ALL);
    }

    @Test
    void pendingDeadLettersDoNotHoldUpAGroupThatHasNoTopicForThemAnyMore() {
        store(List.of(new StateRange(0, 0, DeliveryState.ARCHIVING, 1)));

        accept(acquire().ranges().get(0));

        assertThat(storedStart()).isEqualTo(3);
    }

    @Test
    void recordsThatCouldNotBeReadAreNotSkipped() {
        LogView view = log.view();
        Object unreadable = Proxy.newProxyInstance(
                LogView.class.getClassLoader(), new Class<?>[] {LogView.class}, (self, method, arguments) -> {
                    if (method.getName().equals("read")) {
                        throw new IOException("Input/output error");
                    }
                    return method.invoke(view, arguments);
                });
        leader.put("view", unreadable);
        assertThat(acquire().error()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);

        leader.put("view", view);

        assertThat(acquire().ranges()).containsExactly(ALL);
    }

    @Test
    void aFailedSearchChoosesNoStartOffset() {
        offsetReset = "by_duration:PT1M";
        background = task -> {
            throw new RejectedExecutionException("the queue is full");
        };

        assertThat(acquire().error()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);

        assertThat(storedStart()).isEqualTo(-1);
    }

    @Test
    void aGroupStartsAtTheEndIfAllRecordsAreOlderThanItsDuration() {
        offsetReset = "by_duration:PT1M";
        nowMs.addAndGet(120_000);

        assertThat(acquire().ranges()).isEmpty();

        assertThat(storedStart()).isEqualTo(3);
    }

    @Test
    void aStateThatCannotBeReadIsNotDescribedAsUnused() {
        stateFailures.add(ErrorCode.NOT_COORDINATOR);

        ShareResponse described = submit(new ShareRequest.Describe(KEY)).join();

        assertThat(described.error()).isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);
    }

    @Test
    void aStoppingBrokerRefusesPendingAndLaterRequests() {
        ActorTestKit broker =
                ActorTestKit.create("stopping", KIT.system().settings().config());
        List<CompletableFuture<ShareResponse>> pending;
        try {
            shares = new SharePartitions(
                    branchOf(broker), (topic, index) -> Stubs.stub(PartitionHandle.class, leader), context);
            acquire();
            beforeAnswer = request -> stateFailures.add(ErrorCode.NOT_COORDINATOR);
            var accepted = List.of(new Acknowledgement(0, 2, Acknowledgement.Type.ACCEPT));
            pending = List.of(
                    submit(new ShareRequest.Await(KEY)), submit(new ShareRequest.Acknowledge(KEY, OWNER, accepted)));
            await().until(() -> metrics.writeRetries.sum() > 0);
        } finally {
            broker.shutdownTestKit();
        }

        assertThat(pending.stream().map(response -> response.join().error()))
                .containsOnly(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        assertThat(acquire().message()).isEqualTo("The broker is stopping.");
        assertThat(shares.size()).isZero();
    }

    @Test
    void aFetchThatFoundTheHandleBeforeItClosedIsRefused() {
        ShareHandle handle = new ShareHandle(KEY, Stubs.stub(PartitionHandle.class, leader), context);
        handle.close(ErrorCode.NOT_LEADER_OR_FOLLOWER, null);
        Queue<Fetched> replies = new ConcurrentLinkedQueue<>();

        handle.fetch(Demand.NOTHING, replies::add);
        assertThat(replies).hasSize(1);
        handle.await(OWNER, new ShareHandle.Waiter(Demand.NOTHING, 1_000, () -> true, replies::add));

        assertThat(replies).hasSize(2).extracting(Fetched::error).containsOnly(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        assertThat(metrics.waiting.sum()).isZero();
    }

    @Test
    void aFormerLeaderDescribesNothing() {
        var terms = new ConcurrentLinkedQueue<>(List.of(Stubs.stub(PartitionHandle.class, leader)));
        shares = new SharePartitions(branchOf(KIT), (topic, index) -> terms.poll(), context);
        beforeAnswer = request -> stateFailures.add(ErrorCode.NOT_COORDINATOR);
        shares.open(KEY);
        CompletableFuture<ShareResponse> whileLoading = submit(new ShareRequest.Describe(KEY));

        leader.put("isClosed", true);

        assertThat(whileLoading.join().error()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void twoFirstRequestsDoNotLockTheSameRecords() {
        Queue<Runnable> overtaking = new ConcurrentLinkedQueue<>();
        overtaking.add(() -> assertThat(acquire().ranges()).containsExactly(ALL));
        shares = new SharePartitions(
                branchOf(KIT),
                (topic, index) -> {
                    if (!overtaking.isEmpty()) {
                        overtaking.remove().run();
                    }
                    return Stubs.stub(PartitionHandle.class, leader);
                },
                context);

        ShareResponse.Acquired overtaken = acquire();

        assertThat(overtaken.error()).isEqualTo(ErrorCode.NONE);
        assertThat(overtaken.ranges()).isEmpty();
    }

    /** Actors are named after the topic, so each test has its own. */
    private void lead(int epoch) {
        var partition = new TopicPartition(KEY.topicId(), folder.getFileName().toString(), 0);
        leader = new ConcurrentHashMap<>(
                Map.of("partition", partition, "leaderEpoch", epoch, "view", log.view(), "isClosed", false));
    }

    private ShareResponse.Acquired acquire() {
        var request = new ShareRequest.Acquire(KEY, OWNER, 10, 1 << 20, ShareRequest.GROUP_LOCK, true);
        return (ShareResponse.Acquired) submit(request).join();
    }

    private ErrorCode accept(AcquiredRange range) {
        var accepted = List.of(new Acknowledgement(range.first(), range.last(), Acknowledgement.Type.ACCEPT));
        return submit(new ShareRequest.Acknowledge(KEY, OWNER, accepted)).join().error();
    }

    private CompletableFuture<ShareResponse> submit(ShareRequest<?> request) {
        CompletableFuture<ShareResponse> response = new CompletableFuture<>();
        shares.submit(request, response::complete);
        return response.orTimeout(Patience.WITHIN.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void resetOffsets(int stateEpoch) {
        call(new StateRequest.Initialize(KEY, new CoordinatorTerm(0, 1), stateEpoch, ShareStates.BY_RESET_POLICY));
    }

    private void store(List<StateRange> ranges) {
        long incarnation = call(new StateRequest.Read(KEY, 1, 0, 0)).incarnation();
        call(new StateRequest.Write(KEY, 1, incarnation, ranges));
    }

    private long storedStart() {
        return call(new StateRequest.Summarize(KEY, 0)).summary().startOffset();
    }

    private CompletionStage<StateResponse> answer(StateRequest request) {
        beforeAnswer.accept(request);
        ErrorCode failure = stateFailures.poll();
        return CompletableFuture.completedFuture(failure == null ? call(request) : StateResponse.of(failure));
    }

    private synchronized StateResponse call(StateRequest request) {
        return state.call(request);
    }

    private static Branch branchOf(ActorTestKit kit) {
        return new Branch(kit.system(), kit::spawn, Branch.OnFailure.STOP_CHILD, _ -> {});
    }
}
