/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.group;

import io.sluice.actors.share.CoordinatorTerm;
import io.sluice.actors.share.ShareStates;
import io.sluice.log.ErrorCode;
import java.util.Collection;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Looks the share state up when it is used, because the service that keeps it is opened after the group coordinators. */
public record DeferredShareStates(Supplier<ShareStates> states) implements ShareStates {
    @Override
    public CompletableFuture<ErrorCode> initialize(
            String group, CoordinatorTerm term, int stateEpoch, UUID topicId, Map<Integer, Long> startOffsets) {
        return states.get().initialize(group, term, stateEpoch, topicId, startOffsets);
    }

    @Override
    public CompletableFuture<ErrorCode> delete(
            String group, CoordinatorTerm term, int stateEpoch, UUID topicId, Collection<Integer> partitions) {
        return states.get().delete(group, term, stateEpoch, topicId, partitions);
    }

    @Override
    public CompletableFuture<ErrorCode> forgetCreation(String group) {
        return states.get().forgetCreation(group);
    }
}
