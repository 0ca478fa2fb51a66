/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.lag;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.group.GroupRequest.PartitionKey;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.replication.RemoteLogs.Answer;
import io.sluice.actors.replication.RemoteLogs.Question;
import io.sluice.actors.replication.RemoteLogs.Read;
import io.sluice.actors.subscription.PartitionDirectory;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogView.Bound;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The ends of a partition that another broker leads. */
class BacklogsTest implements PartitionDirectory {
    private final Backlogs backlogs = new Backlogs(this, (broker, question) -> answer(question), Runnable::run);
    private boolean leaderIsNew;

    private CompletableFuture<Answer> answer(Question question) {
        long end = question.bound() == Bound.HIGH_WATERMARK ? 9 : 7;
        return CompletableFuture.completedFuture(
                leaderIsNew && ((Read) question).offset() == Read.COMMITTED_END
                        ? Answer.failed(ErrorCode.NOT_LEADER_OR_FOLLOWER)
                        : new Answer(ErrorCode.NONE, 1, 2, end, 10, Answer.NOT_FOUND, null, () -> {}));
    }

    @Override
    public Topic topic(String name) {
        return new Topic(new UUID(1, 1), name, 1);
    }

    @Override
    public boolean exists(UUID topicId) {
        return true;
    }

    @Override
    public PartitionHandle handle(UUID topicId, int partition) {
        return null;
    }

    @Override
    public boolean isPlacedHere(UUID topicId, int partition) {
        return false;
    }

    @Override
    public Leader leader(UUID topicId, int partition) {
        return new Leader(7, 1);
    }

    @Test
    void theLeaderTellsTheEnds() {
        assertThat(backlogs.ends("t", 0)).isCompletedWithValue(new Backlogs.Ends(2, 9, 7));
        assertThat(backlogs.stableEnd("t", 0)).isCompletedWithValue(7L);
    }

    @Test
    void aLeaderThatDoesNotKnowWhatIsCommittedTellsNoEnd() {
        leaderIsNew = true;

        assertThat(backlogs.ends("t", 0)).isCompletedWithValue(null);
        assertThat(backlogs.stableEnd("t", 0)).isCompletedWithValue(null);
    }

    @Test
    void theLagsIncludeThePartitionOfSuchALeader() {
        leaderIsNew = true;

        var lags = new LagReader(backlogs).read(List.of(new LagReader.Position("g", new PartitionKey("t", 0), 9)));

        assertThat(lags.join()).extracting(GroupLag::topic).containsExactly("t");
    }
}
