/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.testing.node;

import io.sluice.actors.group.GroupCoordinators;
import io.sluice.actors.group.GroupPlacement;
import io.sluice.actors.group.GroupRequest;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.state.StateCoordinators;
import io.sluice.actors.share.state.StateRequest;
import io.sluice.actors.transaction.TransactionCoordinators;
import io.sluice.actors.transaction.TransactionRequest;
import io.sluice.cluster.Node;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.share.ShareGroups;
import io.sluice.log.ErrorCode;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Sends a coordinator a request that changes nothing. */
final class CoordinatorProbe {
    private static final Set<ErrorCode> NOT_LOADED = Set.of(
            ErrorCode.NOT_COORDINATOR, ErrorCode.COORDINATOR_NOT_AVAILABLE, ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);

    private CoordinatorProbe() {}

    /** Whether the coordinator of a partition runs on this node and has loaded. */
    static CompletableFuture<Boolean> isLoaded(Node node, InternalTopic topic, int partition) {
        int count =
                node.metadata().topic(topic.topic()).orElseThrow().partitions().size();
        CompletableFuture<ErrorCode> error = new CompletableFuture<>();
        switch (topic.topic()) {
            case GroupCoordinators.TOPIC -> {
                GroupPlacement placement = GroupPlacement.of(node.metadata().placesGroupsLikeKafka());
                String group = name(each -> placement.partitionOf(each, count) == partition);
                node.groups().submit(new GroupRequest.Describe(group), response -> error.complete(response.error()));
            }
            case TransactionCoordinators.TOPIC -> {
                String id = name(each -> TransactionCoordinators.partitionOf(each, count) == partition);
                node.transactions()
                        .submit(new TransactionRequest.Describe(id), response -> error.complete(response.error()));
            }
            case StateCoordinators.TOPIC -> {
                ShareKey key = key(name(each -> StateCoordinators.partitionOf(key(each), count) == partition));
                StateCoordinators coordinators = node.service(ShareGroups.class).coordinators();
                coordinators.submit(new StateRequest.Summarize(key, 0), response -> error.complete(response.error()));
            }
            default -> throw new IllegalArgumentException("no probe for " + topic.topic());
        }
        return error.thenApply(code -> !NOT_LOADED.contains(code));
    }

    private static String name(Predicate<String> isInPartition) {
        return Stream.iterate(0, number -> number + 1)
                .map(number -> "probe-" + number)
                .filter(isInPartition)
                .findFirst()
                .orElseThrow();
    }

    private static ShareKey key(String group) {
        return new ShareKey(group, new UUID(1, 1), 0);
    }
}
