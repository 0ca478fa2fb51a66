/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.share;

import io.sluice.actors.share.CoordinatorTerm;
import io.sluice.actors.share.ShareAccess;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.ShareRequest;
import io.sluice.actors.share.ShareStates;
import io.sluice.actors.share.state.StateAccess;
import io.sluice.actors.share.state.StateRequest;
import io.sluice.log.ErrorCode;
import java.util.Collection;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;

/** Initializes and deletes share state, and then tells the leaders of the partitions, so that they stop using the old state. */
public record StateChanges(StateAccess states, ShareAccess partitions) implements ShareStates {
    private static final int NOTICE_TIMEOUT_MS = 3_000;

    @Override
    public CompletableFuture<ErrorCode> initialize(
            String group, CoordinatorTerm term, int stateEpoch, UUID topicId, Map<Integer, Long> startOffsets) {
        return changeAll(
                startOffsets.keySet(),
                partition -> new StateRequest.Initialize(
                        new ShareKey(group, topicId, partition), term, stateEpoch, startOffsets.get(partition)));
    }

    @Override
    public CompletableFuture<ErrorCode> delete(
            String group, CoordinatorTerm term, int stateEpoch, UUID topicId, Collection<Integer> deleted) {
        return changeAll(
                deleted,
                partition -> new StateRequest.Delete(new ShareKey(group, topicId, partition), term, stateEpoch));
    }

    private CompletableFuture<ErrorCode> changeAll(Collection<Integer> changed, IntFunction<StateRequest> request) {
        CompletableFuture<ErrorCode> all = CompletableFuture.completedFuture(ErrorCode.NONE);
        for (int partition : changed) {
            all = all.thenCombine(
                    change(request.apply(partition)), (first, next) -> first == ErrorCode.NONE ? next : first);
        }
        return all;
    }

    /** A leader that misses the notice finds out with its next write. */
    private CompletionStage<ErrorCode> change(StateRequest request) {
        return states.ask(request)
                .thenCompose(response -> response.error() == ErrorCode.NONE
                        ? partitions
                                .ask(new ShareRequest.Verify(request.key()), NOTICE_TIMEOUT_MS)
                                .thenApply(told -> ErrorCode.NONE)
                        : CompletableFuture.completedFuture(response.error()));
    }
}
