/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.cut;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.actors.partition.DataWaiter;
import io.sluice.cluster.sharding.FakeLeader;
import io.sluice.log.LogView;
import java.lang.reflect.Proxy;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** What a leader must show before its pinned end counts. The test plays its replicas. */
class PartitionCutTest {
    private final Leader leader = new Leader();

    @Test
    void theEndCountsOnlyWhenItIsCommittedAndTheEpochIsConfirmed() {
        CompletableFuture<Void> confirmed = PartitionCut.confirm(leader, 5);
        leader.commit(4);
        assertThat(leader.confirmation).isNull();
        leader.commit(5);
        assertThat(confirmed).isNotDone();

        leader.confirmation.accept(true);

        assertThat(confirmed).isCompleted();
    }

    @Test
    void aLeaderThatLearnsOfItsSuccessorFailsThoughAllIsCommitted() {
        CompletableFuture<Void> confirmed = PartitionCut.confirm(leader, 0);

        leader.confirmation.accept(false);

        assertThat(confirmed).isCompletedExceptionally();
    }

    @Test
    void theConfirmationOfALaterEpochDoesNotCount() {
        CompletableFuture<Void> confirmed = PartitionCut.confirm(leader, 0);
        leader.closed = true;

        leader.confirmation.accept(true);

        assertThatThrownBy(confirmed::join).hasMessageContaining("the leader of topic-0 has changed");
    }

    private static final class Leader extends FakeLeader {
        long highWatermark;
        boolean closed;
        DataWaiter waiter;
        Consumer<Boolean> confirmation;

        Leader() {
            super(new UUID(7, 7), 0);
        }

        void commit(long offset) {
            highWatermark = offset;
            waiter.dataAvailable(partition());
        }

        @Override
        public LogView view() {
            return (LogView) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {LogView.class}, (view, method, arguments) -> {
                        assertThat(method.getName()).isEqualTo("highWatermark");
                        return highWatermark;
                    });
        }

        @Override
        public boolean isClosed() {
            return closed;
        }

        @Override
        public void await(DataWaiter next, long offset, LogView.Bound bound) {
            waiter = next;
        }

        @Override
        public void confirmLeads(Consumer<Boolean> reply) {
            confirmation = reply;
        }
    }
}
