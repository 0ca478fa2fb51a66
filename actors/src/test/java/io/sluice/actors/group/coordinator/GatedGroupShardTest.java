/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import com.typesafe.config.ConfigFactory;
import io.sluice.actors.group.FakePartition;
import io.sluice.actors.group.GroupRequest;
import io.sluice.actors.group.GroupRequest.FetchOffsets;
import io.sluice.actors.group.GroupRequest.NewOffset;
import io.sluice.actors.group.GroupRequest.PartitionKey;
import io.sluice.actors.group.GroupRequest.TransactionalCommit;
import io.sluice.actors.group.GroupResponse;
import io.sluice.actors.group.GroupResponse.Committed;
import io.sluice.actors.group.GroupResponse.FetchedOffsets;
import io.sluice.actors.group.GroupSettings;
import io.sluice.actors.partition.Enroller.Verdict;
import io.sluice.actors.partition.Enrolment;
import io.sluice.actors.partition.Enrolments;
import io.sluice.actors.partition.TransactionMarker;
import io.sluice.actors.partition.TransactionNumber;
import io.sluice.log.ErrorCode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Offsets, enrolments and markers reach a running coordinator in awkward orders. Its clock moves only when a test moves it. */
@Timeout(90)
class GatedGroupShardTest {
    private static final PartitionKey ORDERS_0 = new PartitionKey("orders", 0);
    private static final Enrolment PRODUCER = new Enrolment("app", 7, (short) 0, Enrolment.Mode.VERIFY);
    private static final int COMMIT_TIMEOUT_MS = 50;
    private static final int MAX_PENDING = 10;
    private static final long NO_OFFSET = -1;
    private static final long UNSTABLE = -2;
    private static final ActorTestKit KIT = ActorTestKit.create(
            ConfigFactory.parseString("sluice.background-dispatcher.executor = thread-pool-executor")
                    .withFallback(ConfigFactory.load("application-test")));

    private final FakePartition partition = new FakePartition(0);
    private final BlockingQueue<Consumer<Verdict>> questions = new LinkedBlockingQueue<>();
    private final AtomicLong nowMs = new AtomicLong();
    private final GroupCoordinatorService service = new GroupCoordinatorService(
            new GroupSettings(
                    100,
                    10_000,
                    10,
                    0,
                    300_000,
                    1_000_000,
                    600_000,
                    4_096,
                    COMMIT_TIMEOUT_MS,
                    1 << 20,
                    1_000_000,
                    MAX_PENDING,
                    1 << 20),
            () -> 1,
            (enrolment, where, reply) -> questions.add(reply),
            () -> Instant.ofEpochMilli(nowMs.get()));
    private final ActorRef<Void> actor = KIT.spawn(service.at(partition).orElseThrow());

    @BeforeEach
    void awaitLoaded() {
        await().pollInterval(Duration.ofMillis(5)).until(() -> heartbeat() == ErrorCode.UNKNOWN_MEMBER_ID);
    }

    @AfterAll
    static void shutdown() {
        KIT.shutdownTestKit();
    }

    private <R extends GroupResponse> CompletableFuture<R> submit(GroupRequest<R> request) {
        CompletableFuture<R> answer = new CompletableFuture<>();
        service.submit(request, answer::complete);
        return answer;
    }

    /** Never waits for the log, so it returns as soon as all earlier messages are handled. */
    private ErrorCode heartbeat() throws Exception {
        return submit(new GroupRequest.Heartbeat("g", 1, "nobody", null)).get().error();
    }

    private Future<ErrorCode> commit(long offset) {
        return submit(new TransactionalCommit(
                        "g",
                        PRODUCER,
                        -1,
                        "",
                        null,
                        List.of(new NewOffset("orders", new UUID(0, 0), 0, offset, -1, ""))))
                .thenApply(Committed::error);
    }

    private void enrol(int transaction) throws InterruptedException {
        questions.take().accept(Verdict.enrolled(new TransactionNumber(0, transaction)));
    }

    private ErrorCode commitIn(int transaction, long offset) throws Exception {
        Future<ErrorCode> answer = commit(offset);
        enrol(transaction);
        return answer.get();
    }

    private Future<ErrorCode> end(int transaction, boolean commit) {
        CompletableFuture<ErrorCode> answer = new CompletableFuture<>();
        service.endTransaction(
                new TransactionMarker(
                        partition.partition(), 1, PRODUCER.producerId(), (short) 0, commit, (short) 1, 0, transaction),
                answer::complete);
        return answer;
    }

    private long stableOffset() throws Exception {
        FetchedOffsets fetched = submit(new FetchOffsets("g", null, true)).get();
        assertThat(fetched.error()).isEqualTo(ErrorCode.NONE);
        if (fetched.unstable().contains(ORDERS_0)) {
            return UNSTABLE;
        }
        return fetched.offsets().isEmpty()
                ? NO_OFFSET
                : fetched.offsets().get(ORDERS_0).offset();
    }

    @Test
    void markerIsAppliedAndAnsweredOnlyWhenItIsCommitted() throws Exception {
        commitIn(1, 42);
        partition.hold();
        Future<ErrorCode> ended = end(1, true);
        assertThat(stableOffset()).isEqualTo(UNSTABLE);
        assertThat(ended).isNotDone();

        partition.release();

        assertThat(ended.get()).isEqualTo(ErrorCode.NONE);
        assertThat(stableOffset()).isEqualTo(42);
    }

    @Test
    void markerDoesNotOvertakeOffsetsThatWaitForTheLog() throws Exception {
        partition.hold();
        Future<ErrorCode> first = commit(1);
        enrol(1);
        Future<ErrorCode> second = commit(2);
        enrol(1);
        Future<ErrorCode> ended = end(1, true);
        heartbeat();

        partition.release();

        assertThat(List.of(first.get(), second.get(), ended.get())).containsOnly(ErrorCode.NONE);
        KIT.stop(actor);
        KIT.spawn(service.at(partition).orElseThrow());
        awaitLoaded();
        assertThat(stableOffset()).isEqualTo(2);
    }

    @Test
    void abortDuringTheEnrolmentLeavesNothingPending() throws Exception {
        Future<ErrorCode> committed = commit(42);
        end(1, false).get();

        enrol(1);

        assertThat(committed.get()).isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        assertThat(stableOffset()).isEqualTo(NO_OFFSET);
    }

    @Test
    void markerOfThePreviousTransactionDoesNotVoidTheEnrolment() throws Exception {
        Future<ErrorCode> committed = commit(42);
        end(1, true).get();

        enrol(2);

        assertThat(committed.get()).isEqualTo(ErrorCode.NONE);
        assertThat(stableOffset()).isEqualTo(UNSTABLE);
    }

    @Test
    void repeatedMarkerThatIsBeingWrittenDoesNotCommitTheNextOffsets() throws Exception {
        partition.hold();
        Future<ErrorCode> repeated = end(1, true);
        Future<ErrorCode> committed = commit(42);
        enrol(2);

        partition.release();

        assertThat(repeated.get()).isEqualTo(ErrorCode.NONE);
        assertThat(committed.get()).isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        assertThat(stableOffset()).isEqualTo(NO_OFFSET);
    }

    @Test
    void lateMarkerIsIgnoredEvenAfterAReload() throws Exception {
        commitIn(2, 42);
        partition.rejectNext(ErrorCode.REQUEST_TIMED_OUT);
        assertThat(commitIn(2, 43)).isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        awaitLoaded();

        assertThat(end(1, true).get()).isEqualTo(ErrorCode.NONE);

        assertThat(stableOffset()).isEqualTo(UNSTABLE);
    }

    @ParameterizedTest
    @CsvSource({"REQUEST_TIMED_OUT, 1", "TRANSACTION_COORDINATOR_FENCED, 0", "NOT_LEADER_OR_FOLLOWER, 0"})
    void failedMarkerCausesAReloadOnlyIfItMayBeInTheLog(ErrorCode error, int reloads) throws Exception {
        commitIn(1, 42);
        partition.rejectNext(error);

        assertThat(end(1, true).get()).isEqualTo(error);

        awaitLoaded();
        assertThat(stableOffset()).isEqualTo(UNSTABLE);
        assertThat(service.metrics().reloads().sum()).isEqualTo(reloads);
    }

    @Test
    void commitsThatWaitForTheirEnrolmentAreLimitedInNumberAndTime() throws Exception {
        List<Future<ErrorCode>> waiting =
                IntStream.range(0, MAX_PENDING).mapToObj(this::commit).toList();
        assertThat(commit(99).get()).isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        assertThat(waiting).noneMatch(Future::isDone);

        nowMs.addAndGet(Enrolments.WAIT_MAX_MS);

        for (Future<ErrorCode> each : waiting) {
            assertThat(each.get()).isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        }
        enrol(1);
        assertThat(stableOffset()).as("after the late verdict").isEqualTo(NO_OFFSET);
        assertThat(commitIn(1, 42)).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void stoppedCoordinatorAnswersWaitingCommitsAndMarkers() throws Exception {
        partition.hold();
        Future<ErrorCode> committed = commit(42);
        Future<ErrorCode> ended = end(1, true);
        heartbeat();

        KIT.stop(actor);

        assertThat(committed.get()).isEqualTo(ErrorCode.NOT_COORDINATOR);
        assertThat(ended.get()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        assertThat(end(1, true).get()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void coordinatorThatIsCutOffReportsNoStableOffsets() throws Exception {
        partition.cutOff();
        Future<FetchedOffsets> stable = submit(new FetchOffsets("g", null, true));
        assertThat(submit(new FetchOffsets("g", null)).get().error()).isEqualTo(ErrorCode.NONE);

        nowMs.addAndGet(COMMIT_TIMEOUT_MS);

        assertThat(stable.get().error()).isEqualTo(ErrorCode.NOT_COORDINATOR);
    }
}
