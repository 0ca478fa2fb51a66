/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.core;

import static io.sluice.actors.share.Acknowledgement.Type.ACCEPT;
import static io.sluice.actors.share.Acknowledgement.Type.GAP;
import static io.sluice.actors.share.Acknowledgement.Type.REJECT;
import static io.sluice.actors.share.Acknowledgement.Type.RELEASE;
import static io.sluice.actors.share.Acknowledgement.Type.RENEW;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.share.Acknowledgement;
import io.sluice.actors.share.AcquiredRange;
import io.sluice.actors.share.Backoff;
import io.sluice.actors.share.ShareConfig;
import io.sluice.actors.share.ShareMetrics;
import io.sluice.actors.share.ShareRequest;
import io.sluice.actors.share.ShareResponse;
import io.sluice.actors.share.ShareResponse.Delays;
import io.sluice.actors.share.Suspect;
import io.sluice.log.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DeliveryWindowTest {
    private static final UUID ANN = new UUID(0, 1);
    private static final UUID BOB = new UUID(0, 2);
    private static final int LOCK_MS = 30_000;
    private static final int BATCH = 10;
    private static final int SPAN = 100_000;
    private static final long BEGIN_MS = 1_700_000_000_000L;
    private static final ShareConfig WITH_BACKOFF =
            new ShareConfig(LOCK_MS, 5, 100, true, false, "earliest", false, false, new Backoff(100, 500));

    private Progress stored = new Progress();
    private final List<ErrorCode> replies = new ArrayList<>();
    private DeliveryWindow window;
    private long nowMs;

    @BeforeEach
    void startAtZero() {
        stored.merge(0, List.of());
        window = new DeliveryWindow(stored, config(5, 100, false), SPAN, new ShareMetrics(), () -> BEGIN_MS + nowMs);
    }

    @Test
    void ownersGetDifferentRecords() {
        assertThat(acquire(ANN, 15)).containsExactly(new AcquiredRange(0, 14, 1));
        assertThat(acquire(BOB, 3)).containsExactly(new AcquiredRange(15, 17, 1));
    }

    @Test
    void theLastBatchIsCompletedOnRequest() {
        assertThat(acquire(ANN, 15, true)).containsExactly(new AcquiredRange(0, 19, 1));
    }

    @Test
    void anAcknowledgementAndTheOnesAfterItWaitForTheCommit() {
        acquire(ANN, 10);
        acknowledge(ANN, new Acknowledgement(0, 3, ACCEPT), new Acknowledgement(4, 4, GAP));
        window.writes().begin();
        acknowledge(ANN, new Acknowledgement(5, 9, REJECT));
        assertThat(replies).isEmpty();

        window.writes().committed();

        assertThat(replies).containsExactly(ErrorCode.NONE);
        assertThat(stored.startOffset()).isEqualTo(5);
    }

    @Test
    void aRecordThatIsBeingSavedIsNeitherAvailableNorAcquired() {
        acquire(ANN, 1);
        acknowledge(ANN, new Acknowledgement(0, 0, RELEASE));

        acknowledge(ANN, new Acknowledgement(0, 0, ACCEPT));

        assertThat(replies).containsExactly(ErrorCode.INVALID_RECORD_STATE);
        assertThat(acquire(BOB, 1)).containsExactly(new AcquiredRange(1, 1, 1));
        commit();
        assertThat(acquire(BOB, 2)).containsExactly(new AcquiredRange(0, 0, 2), new AcquiredRange(2, 2, 1));
    }

    @Test
    void aReplyTimesOutButItsWriteContinues() {
        acquire(ANN, 1);
        acknowledge(ANN, new Acknowledgement(0, 0, ACCEPT));

        pass(StateWrites.REPLY_TIMEOUT_MS);

        assertThat(replies).containsExactly(ErrorCode.REQUEST_TIMED_OUT);
        assertThat(stored.startOffset()).isEqualTo(1);
    }

    @Test
    void oneForeignOffsetRefusesTheWholeRequest() {
        acquire(ANN, 5);
        acquire(BOB, 5);

        acknowledge(ANN, new Acknowledgement(0, 1, ACCEPT), new Acknowledgement(4, 5, ACCEPT));

        assertThat(replies).containsExactly(ErrorCode.INVALID_RECORD_STATE);
        assertThat(window.acquired()).isEqualTo(10);
    }

    @Test
    void overlappingReversedAndNegativeRangesAreInvalid() {
        acquire(ANN, 5);

        acknowledge(ANN, new Acknowledgement(0, 1, ACCEPT), new Acknowledgement(1, 2, ACCEPT));
        acknowledge(ANN, new Acknowledgement(2, 1, ACCEPT));
        acknowledge(ANN, new Acknowledgement(Long.MIN_VALUE, Long.MAX_VALUE, ACCEPT));

        assertThat(replies).hasSize(3).containsOnly(ErrorCode.INVALID_REQUEST);
    }

    @Test
    void anExpiredLockCountsAsADeliveryAndCannotBeAcknowledged() {
        acquire(ANN, 5);

        pass(LOCK_MS);

        acknowledge(ANN, new Acknowledgement(0, 4, ACCEPT));
        assertThat(replies).containsExactly(ErrorCode.INVALID_RECORD_STATE);
        assertThat(acquire(BOB, 5)).containsExactly(new AcquiredRange(0, 4, 2));
    }

    @Test
    void aRenewedRecordOutlivesTheRestOfItsRange() {
        acquire(ANN, 3);
        pass(LOCK_MS - 1);

        acknowledge(ANN, new Acknowledgement(1, 1, RENEW));

        pass(1);
        assertThat(acquire(BOB, 2)).containsExactly(new AcquiredRange(0, 0, 2), new AcquiredRange(2, 2, 2));
        assertThat(window.nextDeadlineMs()).isEqualTo(2 * LOCK_MS - 1);
    }

    @Test
    void theDeliveriesOfAnOwnerThatIsGoneCountAndAreStored() {
        acquire(ANN, 5);
        acquire(BOB, 5);

        window.release(ANN, false);

        commit();
        assertThat(stored.ranges(0, 10)).containsExactly(new StateRange(0, 4, DeliveryState.AVAILABLE, 1));
        assertThat(acquire(BOB, 6)).containsExactly(new AcquiredRange(0, 4, 2), new AcquiredRange(10, 10, 1));
    }

    @Test
    void aRecordThatEndsEveryOwnerBecomesADeadLetterAndTheNextIsDelivered() {
        window.configure(config(5, 100, true), SPAN);

        for (int attempt = 0; attempt < 5; attempt++) {
            acquire(ANN, 2);
            window.release(ANN, false);
            commit();
        }

        assertThat(window.deadLetters()).containsExactly(new AcquiredRange(0, 0, 5));
        assertThat(acquire(BOB, 1)).extracting(AcquiredRange::first).containsExactly(1L);
    }

    @Test
    void recordsThatWereNeverSentDoNotCount() {
        acquire(ANN, 2);
        List<AcquiredRange> unsent = acquire(ANN, 3);

        window.undo(ANN, unsent);
        window.release(ANN, false);

        commit();
        assertThat(acquire(BOB, 5)).containsExactly(new AcquiredRange(0, 1, 2), new AcquiredRange(2, 4, 1));
    }

    @Test
    void aLateUndoLeavesLaterDeliveriesAlone() {
        List<AcquiredRange> expired = acquire(ANN, 2);
        pass(LOCK_MS);
        acquire(ANN, 2);
        List<AcquiredRange> foreign = acquire(BOB, 2);

        window.undo(ANN, List.of(expired.get(0), foreign.get(0)));

        assertThat(window.acquired()).isEqualTo(4);
    }

    @Test
    void recordsWhoseLocksWereLostTwiceComeAlone() {
        List<AcquiredRange> deliveries = new ArrayList<>();

        while (stored.startOffset() == 0) {
            deliveries.addAll(acquire(ANN, 10, true));
            pass(LOCK_MS);
        }

        assertThat(deliveries).extracting(AcquiredRange::size).containsExactly(10, 10, 1, 1, 1);
        assertThat(stored.startOffset()).isEqualTo(1);
    }

    @Test
    void aSuspectWaitsForAnOwnerThatAsksForOne() {
        for (int i = 0; i < 2; i++) {
            acquire(ANN, 3);
            pass(LOCK_MS);
        }
        Acquisition busy = new Acquisition(window, new Demand(BOB, 5, 0, true, false, LOCK_MS, 0, false));

        assertThat(busy.take(0, BATCH - 1)).isFalse();
        assertThat(busy.suspect()).isEqualTo(Suspect.WAITS);
    }

    @Test
    void releasedRecordsAreNoSuspectsAndAreNotTakenAlongInTheirLastAttempt() {
        window.configure(config(5, 100, true), SPAN);
        for (int count = 1; count < 5; count++) {
            assertThat(acquire(ANN, 3)).containsExactly(new AcquiredRange(0, 2, count));
            acknowledge(ANN, new Acknowledgement(0, 2, RELEASE));
            commit();
        }
        acquire(ANN, 3);

        window.release(ANN, false);
        commit();

        assertThat(window.deadLetters()).isEmpty();
        assertThat(acquire(BOB, 3)).containsExactly(new AcquiredRange(0, 0, 5));
    }

    @Test
    void onlyWhatAProgramHasGotCountsWhenItLeavesInGoodOrder() {
        acquire(ANN, 4);
        acknowledge(
                ANN,
                new Acknowledgement(0, 0, Acknowledgement.Type.ABANDON),
                new Acknowledgement(1, 1, Acknowledgement.Type.UNUSED));

        window.release(ANN, true);
        commit();

        assertThat(acquire(BOB, 4)).containsExactly(new AcquiredRange(0, 0, 2), new AcquiredRange(1, 3, 1));
    }

    @Test
    void aRedrivenRecordIsDeliveredOnceAlsoByANewLeader() {
        finishTen();

        assertThat(List.of(redrive(3, 0), redrive(3, 0))).containsExactly(false, true);
        failOver();

        assertThat(window.summary(0)).isEqualTo(new Progress.Summary(10, 0, 0, 1, 3));
        assertThat(acquire(BOB, 2)).containsExactly(new AcquiredRange(3, 3, 1), new AcquiredRange(10, 10, 1));
        acknowledge(ANN, new Acknowledgement(3, 3, ACCEPT));
        assertThat(replies).endsWith(ErrorCode.INVALID_RECORD_STATE);
        acknowledge(BOB, new Acknowledgement(3, 3, ACCEPT));
        commit();
        failOver();
        assertThat(redrive(3, 0)).isTrue();
        assertThat(window.nextOffset()).isEqualTo(10);
    }

    @Test
    void aRedrivenRecordThatFailsAgainHasADeadLetterOfItsOwn() {
        finishTen();
        redrive(9, 0);
        acquire(ANN, 2);
        acknowledge(ANN, new Acknowledgement(9, 10, REJECT));
        commit();

        assertThat(window.deadLetters()).containsExactly(new AcquiredRange(9, 9, 1));
        window.archive(window.deadLetters(), DeliveryWindow.NONE);
        commit();

        assertThat(List.of(redrive(9, 0), redrive(9, window.redrivesOf(9)))).containsExactly(true, false);
        assertThat(window.nextOffset()).isEqualTo(9);
    }

    @Test
    void theRedrivesOfDeletedRecordsShareOneRange() {
        finishTen();
        List.of(1, 3, 5).forEach(offset -> redrive(offset, 0));

        for (int step = 0; step < 2; step++) {
            window.advance(nowMs, 8);
            commit();
        }

        assertThat(stored.rangeCount()).isOne();
        assertThat(window.summary(8).lag(10)).isZero();
    }

    private void finishTen() {
        window.configure(config(5, 100, true), SPAN);
        acquire(ANN, 10);
        acknowledge(ANN, new Acknowledgement(0, 9, ACCEPT));
        commit();
    }

    private void failOver() {
        Progress loaded = new Progress();
        loaded.merge(stored.startOffset(), stored.ranges(0, SPAN));
        stored = loaded;
        window = new DeliveryWindow(loaded, window.config(), SPAN, new ShareMetrics(), () -> BEGIN_MS + nowMs);
    }

    /** Returns whether it was a duplicate. */
    private boolean redrive(long offset, int redrives) {
        List<ShareResponse.Redriven> answers = new ArrayList<>();
        window.redrive(new ShareRequest.Redrive(null, offset, redrives, false), nowMs, answers::add);
        commit();
        assertThat(answers.get(0).error()).isEqualTo(ErrorCode.NONE);
        return answers.get(0).duplicate();
    }

    @Test
    void aLoweredLimitArchivesRecordsThatHaveReachedIt() {
        for (int i = 0; i < 2; i++) {
            acquire(ANN, 1);
            pass(LOCK_MS);
        }

        window.configure(config(2, 100, false), SPAN);

        assertThat(acquire(ANN, 1)).containsExactly(new AcquiredRange(1, 1, 1));
        commit();
        assertThat(stored.startOffset()).isEqualTo(1);
    }

    @Test
    void aSlowRecordTakesOneLockAndOnePlaceInTheWindow() {
        window.configure(config(5, 100, false), 150);
        assertThat(acquire(ANN, 500)).containsExactly(new AcquiredRange(0, 99, 1));
        assertThat(window.nextOffset()).isEqualTo(DeliveryWindow.NONE);

        acknowledge(ANN, new Acknowledgement(1, 99, ACCEPT));
        commit();

        assertThat(acquire(BOB, 500)).containsExactly(new AcquiredRange(100, 198, 1));
        assertThat(window.summary(0).lag(200)).isEqualTo(101);
    }

    @Test
    void theBackoffDoublesUpToItsMaximumHoweverADeliveryFails() {
        window.configure(WITH_BACKOFF, SPAN);
        Runnable release = () -> acknowledge(ANN, new Acknowledgement(0, 0, RELEASE));
        List<Long> waited = new ArrayList<>();

        for (Runnable failure : List.of(release, () -> pass(LOCK_MS), () -> window.release(ANN, false), release)) {
            acquire(ANN, 1);
            failure.run();
            commit();
            long failedMs = nowMs;
            while (window.nextOffset() != 0 && nowMs - failedMs < LOCK_MS) {
                pass(1);
            }
            waited.add(nowMs - failedMs);
        }

        assertThat(waited).containsExactly(100L, 200L, 400L, 500L);
    }

    @Test
    void aChosenDelayReplacesTheBackoff() {
        window.configure(WITH_BACKOFF, SPAN);
        acquire(ANN, 2);

        acknowledge(ANN, new Acknowledgement(0, 0, RELEASE, 9_000), new Acknowledgement(1, 1, RELEASE, 0));
        commit();

        assertThat(window.untilDueMs()).isEqualTo(9_000);
        assertThat(acquire(BOB, 1)).containsExactly(new AcquiredRange(1, 1, 2));
    }

    @Test
    void thousandsOfDelayedRecordsHoldUpNoOthersAndTheStateDoesNotGrowBehindThem() {
        window.configure(config(5, 100, false), 3_001);

        for (long offset = 0; offset < 30_000; offset++) {
            assertThat(acquire(ANN, 1)).containsExactly(new AcquiredRange(offset, offset, 1));
            acknowledge(
                    ANN,
                    offset < 3_000
                            ? new Acknowledgement(offset, offset, RELEASE, 1 + offset)
                            : new Acknowledgement(offset, offset, offset % 2 == 0 ? ACCEPT : REJECT));
            commit();
        }

        assertThat(window.delays()).isEqualTo(new Delays(3_000, BEGIN_MS + 1, false, 27_000, 30_000));
        assertThat(stored.rangeCount()).isEqualTo(3_001);
    }

    @Test
    void aWindowFullOfDelayedRecordsSaysSoAndDeliversThoseThatAreDue() {
        window.configure(config(5, 100, false), 10);
        acquire(ANN, 10);
        acknowledge(ANN, new Acknowledgement(0, 8, RELEASE, 900), new Acknowledgement(9, 9, RELEASE, 5));
        commit();
        assertThat(window.delays().windowFull()).isTrue();

        pass(5);

        assertThat(acquire(BOB, 10)).containsExactly(new AcquiredRange(9, 9, 2));
    }

    @Test
    void delayedRecordsThatTheLogHasDeletedAreFinished() {
        acquire(ANN, 5);
        acknowledge(ANN, new Acknowledgement(0, 4, RELEASE, 900));
        commit();

        window.advance(nowMs, 3);
        commit();

        assertThat(stored.startOffset()).isEqualTo(3);
        assertThat(window.delays()).isEqualTo(new Delays(2, BEGIN_MS + 900, false, 0, 5));
        assertThat(window.retries()).containsExactly(3L, 4L);
    }

    @Test
    void deletedRecordsAreFinishedWhenTheirLocksEnd() {
        acquire(ANN, 5);
        window.advance(0, 1_000_000);
        commit();
        assertThat(stored.startOffset()).isZero();

        pass(LOCK_MS);
        window.advance(nowMs, 1_000_000);
        commit();

        assertThat(window.nextOffset()).isEqualTo(1_000_000);
    }

    @Test
    void aNewLeaderFinishesARejectedRecordOnlyAfterItsDeadLetter() {
        window.configure(config(5, 100, true), SPAN);
        acquire(ANN, 3);
        acknowledge(ANN, new Acknowledgement(0, 2, REJECT));
        commit();
        window = new DeliveryWindow(stored, window.config(), SPAN, new ShareMetrics(), () -> BEGIN_MS + nowMs);

        window.archive(window.deadLetters(), 2);
        commit();

        assertThat(stored.startOffset()).isEqualTo(2);
        assertThat(window.deadLetters()).containsExactly(new AcquiredRange(2, 2, 1));
        assertThat(window.nextOffset()).isEqualTo(3);
    }

    @Test
    void theMostFragmentedWindowIsWrittenInPartsAndFreesItsMemory() {
        long empty = window.memoryBytes();
        window.configure(config(5, SPAN, false), SPAN);
        acquire(ANN, SPAN);

        for (int first : List.of(1, 0)) {
            for (long offset = first; offset < SPAN; offset += 2) {
                acknowledge(ANN, new Acknowledgement(offset, offset, ACCEPT));
            }
            commit();
            assertThat(window.memoryBytes()).isLessThan(10_000_000);
        }

        assertThat(stored.startOffset()).isEqualTo(SPAN);
        assertThat(window.memoryBytes()).isEqualTo(empty);
    }

    private static ShareConfig config(int limit, int locks, boolean deadLetters) {
        return new ShareConfig(LOCK_MS, limit, locks, true, false, "earliest", deadLetters, false, Backoff.NONE);
    }

    private List<AcquiredRange> acquire(UUID owner, int records) {
        return acquire(owner, records, false);
    }

    private List<AcquiredRange> acquire(UUID owner, int records, boolean wholeBatches) {
        Acquisition acquisition =
                new Acquisition(window, new Demand(owner, records, 0, true, wholeBatches, LOCK_MS, 0, true));
        while (acquisition.next() != DeliveryWindow.NONE) {
            long base = acquisition.next() / BATCH * BATCH;
            acquisition.take(base, base + BATCH - 1);
        }
        return acquisition.finish(nowMs);
    }

    private void acknowledge(UUID owner, Acknowledgement... acknowledgements) {
        window.acknowledge(owner, List.of(acknowledgements), nowMs, done -> replies.add(done.error()));
    }

    private void pass(int ms) {
        nowMs += ms;
        window.advance(nowMs, 0);
        commit();
    }

    private void commit() {
        while (window.writes().begin()) {
            assertThat(window.writes().current()).hasSizeLessThanOrEqualTo(StateRange.MAX_PER_MESSAGE);
            window.writes().committed();
        }
    }
}
