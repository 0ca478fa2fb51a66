/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.share.CoordinatorTerm;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.ShareStates;
import io.sluice.actors.share.core.DeliveryState;
import io.sluice.actors.share.core.Progress;
import io.sluice.actors.share.core.StateRange;
import io.sluice.log.ErrorCode;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StateShardTest {
    private static final ShareKey KEY = new ShareKey("workers", new UUID(1, 2), 0);
    private static final CoordinatorTerm TERM = new CoordinatorTerm(0, 3);
    private static final CoordinatorTerm NEXT_TERM = new CoordinatorTerm(0, 4);

    private final MemoryStateLog state = new MemoryStateLog(new AtomicLong()::incrementAndGet);
    private long incarnation;

    @BeforeEach
    void initializeAndRead() {
        state.call(new StateRequest.Initialize(KEY, TERM, 5, ShareStates.BY_RESET_POLICY));
        incarnation = state.call(new StateRequest.Read(KEY, 1, 10, 0)).incarnation();
    }

    @Test
    void theFirstReadChoosesTheStartOffsetAndALaterOneFencesIt() {
        StateResponse read = state.call(new StateRequest.Read(KEY, 2, 99, 0));

        state.crash(0, 0);
        assertThat(read.summary().startOffset()).isEqualTo(10);
        assertThat(accept(10)).isEqualTo(ErrorCode.FENCED_LEADER_EPOCH);
        assertThat(state.call(new StateRequest.Read(KEY, 1, 0, 0)).error()).isEqualTo(ErrorCode.FENCED_LEADER_EPOCH);
    }

    @Test
    void aPartitionIsStartedAsLongAsItHasPendingDeadLetters() {
        var rejected = new StateRange(10, 10, DeliveryState.ARCHIVING, 1);
        state.call(new StateRequest.Write(KEY, 1, incarnation, List.of(rejected)));

        state.shard().advance(StateShard.START_INTERVAL_MS);
        assertThat(state.started).as("its leader may have changed").containsExactly(KEY);
        state.crash(0, StateShard.START_INTERVAL_MS);
        assertThat(state.started).as("by the next coordinator").hasSize(2);
        accept(10);
        state.shard().advance(2L * StateShard.START_INTERVAL_MS);
        assertThat(state.started).as("no more").hasSize(2);
    }

    @Test
    void repeatedAndLateRequestsOfTheCoordinatorChangeNothing() {
        accept(10);

        assertThat(state.call(new StateRequest.Initialize(KEY, TERM, 5, 0)).error())
                .isEqualTo(ErrorCode.NONE);
        assertThat(state.call(new StateRequest.Initialize(KEY, TERM, 4, 0)).error())
                .isEqualTo(ErrorCode.FENCED_STATE_EPOCH);
        state.call(new StateRequest.Delete(KEY, TERM, 4));

        assertThat(summary().startOffset()).isEqualTo(11);
    }

    @Test
    void aRecreatedGroupFencesTheWriterOfTheOldOne() {
        state.call(new StateRequest.Delete(KEY, TERM, 5));
        state.call(new StateRequest.Initialize(KEY, TERM, 1, 10));

        assertThat(accept(10)).isEqualTo(ErrorCode.FENCED_STATE_EPOCH);
    }

    @Test
    void aDeposedCoordinatorCannotChangeARecreatedGroup() {
        state.call(new StateRequest.Delete(KEY, NEXT_TERM, 6));
        state.call(new StateRequest.Initialize(KEY, NEXT_TERM, 1, 77));
        state.crash(0, 0);

        state.call(new StateRequest.Delete(KEY, TERM, 5));
        StateResponse late = state.call(new StateRequest.Initialize(KEY, TERM, 5, 0));

        assertThat(late.error()).isEqualTo(ErrorCode.FENCED_STATE_EPOCH);
        assertThat(summary().startOffset()).isEqualTo(77);
    }

    @Test
    void aRecreatedGroupReplacesWhatADeposedCoordinatorLeftBehind() {
        state.call(new StateRequest.Initialize(KEY, NEXT_TERM, 1, 77));

        assertThat(summary().startOffset()).isEqualTo(77);
    }

    @Test
    void theNextCoordinatorMayRepeatAnInitialization() {
        accept(10);

        assertThat(state.call(new StateRequest.Initialize(KEY, NEXT_TERM, 5, 0)).error())
                .isEqualTo(ErrorCode.NONE);
        assertThat(summary().startOffset()).isEqualTo(11);
    }

    @Test
    void pruningLeavesOneSnapshotAndThenWritesNothing() {
        accept(10);
        accept(12);

        prune(1);
        int size = state.log.size();
        prune(2);

        assertThat(state.log).hasSize(size);
        assertThat(state.logStart).isEqualTo(size - 1);
        state.crash(0, 0);
        assertThat(summary()).isEqualTo(new Progress.Summary(11, 1, 0, 0, 11));
    }

    @Test
    void aDeletedTopicLeavesNeitherRecordsNorMemory() {
        accept(12);

        state.shard().topicDeleted(KEY.topicId());
        prune(1);

        assertThat(state.logStart).isEqualTo(state.log.size());
        assertThat(state.metrics.memoryBytes.sum()).isZero();
    }

    @Test
    void theDeletionOfAnotherTopicKeepsTheState() {
        state.shard().topicDeleted(new UUID(8, 9));

        assertThat(summary().startOffset()).isEqualTo(10);
    }

    @Test
    void atTheMemoryLimitOnlyNewPartitionsAreRefused() {
        state.memoryFull = true;

        assertThat(state.call(new StateRequest.Initialize(new ShareKey("new", KEY.topicId(), 0), TERM, 1, 0))
                        .error())
                .isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        assertThat(accept(10)).isEqualTo(ErrorCode.NONE);
    }

    private void prune(long round) {
        state.shard().advance(round * MemoryStateLog.PRUNE_MS);
        state.commit();
        state.commit();
    }

    private ErrorCode accept(long offset) {
        List<StateRange> ranges = List.of(new StateRange(offset, offset, DeliveryState.ACKNOWLEDGED, 1));
        return state.call(new StateRequest.Write(KEY, 1, incarnation, ranges)).error();
    }

    private Progress.Summary summary() {
        return state.call(new StateRequest.Summarize(KEY, 0)).summary();
    }
}
