/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.actors.group.GroupAccess;
import io.sluice.actors.group.GroupRequest;
import io.sluice.actors.group.GroupResponse;
import io.sluice.actors.replication.RemoteLogs;
import io.sluice.actors.subscription.engine.SubscriptionEngine;
import io.sluice.log.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A subscription is the only member of a group. The test is its coordinator, and refuses the first commit. */
class GroupMemberTest implements GroupAccess {
    @RegisterExtension
    final LogRigs rigs = new LogRigs();

    private final CompletableFuture<Void> syncAsked = new CompletableFuture<>();
    private final CompletableFuture<Void> commitRefused = new CompletableFuture<>();
    private final CompletableFuture<Void> left = new CompletableFuture<>();
    private volatile CompletableFuture<Void> syncAllowed = CompletableFuture.completedFuture(null);
    private volatile long committed = -1;
    private int generation;

    @Override
    @SuppressWarnings("unchecked")
    public <R extends GroupResponse> CompletableFuture<R> ask(GroupRequest<R> request, int timeoutMs) {
        if (request instanceof GroupRequest.Sync sync) {
            syncAsked.complete(null);
            var synced = new GroupResponse.Synced(
                    ErrorCode.NONE, "consumer", "range", sync.assignments().get("me"));
            return syncAllowed.thenApply(allowed -> (R) synced);
        }
        return CompletableFuture.completedFuture((R) answer(request));
    }

    private GroupResponse answer(GroupRequest<?> request) {
        if (request instanceof GroupRequest.Join join) {
            var me = new GroupResponse.JoinedMember(
                    "me", null, join.protocols().get(0).metadata());
            return new GroupResponse.Joined(
                    ErrorCode.NONE, ++generation, "consumer", "range", "me", false, "me", List.of(me));
        } else if (request instanceof GroupRequest.Commit commit) {
            GroupRequest.NewOffset offset = commit.offsets().get(0);
            if (commitRefused.complete(null)) {
                return new GroupResponse.Committed(ErrorCode.NONE, Map.of(offset.key(), ErrorCode.POLICY_VIOLATION));
            }
            committed = offset.offset();
        } else if (request instanceof GroupRequest.Leave) {
            left.complete(null);
        }
        return request.failed(ErrorCode.NONE);
    }

    private Subscriber join(LogRig log, boolean autoCommit) {
        var engine = new SubscriptionEngine(
                log,
                RemoteLogs.NONE,
                this,
                SubscriptionSettings.DEFAULTS,
                new SubscriptionMeters(),
                log.reads,
                log.reads);
        var group = new StartPosition.Group("g", LogRig.EARLIEST, autoCommit, "test");
        return new Subscriber(engine.subscribe(LogRig.all(group)), log.kit.system());
    }

    @Test
    void aPartitionThatIsAddedDuringARebalanceIsRead() throws Exception {
        LogRig log = rigs.open(1);
        syncAllowed = new CompletableFuture<>();
        Subscriber member = join(log, false);
        syncAsked.get(90, TimeUnit.SECONDS);

        log.grow();
        log.append(1, "new");
        syncAllowed.complete(null);

        assertThat(member.values(1)).containsExactly("new");
        assertThat(member.ends()).isEqualTo(LogRig.positions(0, 1));
    }

    @Test
    void anAutomaticCommitThatWasRefusedIsSentAgain() throws Exception {
        LogRig log = rigs.open(1);
        log.append(0, "a");
        Subscriber member = join(log, true);
        assertThat(member.values(1)).containsExactly("a");
        commitRefused.get(90, TimeUnit.SECONDS);

        member.control.stop();

        left.get(90, TimeUnit.SECONDS);
        assertThat(committed).isEqualTo(1);
    }

    @Test
    void aCommitFailsIfOneOfItsPartitionsIsRefused() throws Exception {
        Subscriber member = join(rigs.open(1), false);

        var commit = member.control.commit(member.started()).toCompletableFuture();

        assertThatThrownBy(() -> commit.get(90, TimeUnit.SECONDS)).hasMessageContaining("POLICY_VIOLATION");
    }
}
