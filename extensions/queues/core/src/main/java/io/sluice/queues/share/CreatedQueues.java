/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.share;

import io.sluice.actors.group.GroupCoordinators;
import io.sluice.actors.group.GroupRequest;
import io.sluice.actors.group.GroupResponse;
import io.sluice.actors.group.GroupType;
import io.sluice.actors.share.QueueStart;
import io.sluice.actors.share.ShareConfig;
import io.sluice.actors.share.ShareKey;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.QueueCreation;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.node.retention.NewQueues;
import io.sluice.queues.worker.Queues;
import io.sluice.security.identity.UserText;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Finds the new queues: the metadata has their creation, and their coordinators know no topic of them. Thread-safe. */
final class CreatedQueues implements NewQueues {
    /** With the other policies, a queue counts from its first fetch. */
    private static final Set<String> POLICIES = Set.of(ShareConfig.CREATION, "earliest");

    private final Node node;
    private final ShareConfigs configs;
    private final QueueStarts starts;

    CreatedQueues(Node node, ShareConfigs configs, QueueStarts starts) {
        this.node = node;
        this.configs = configs;
        this.starts = starts;
    }

    @Override
    public CompletableFuture<Optional<String>> oldest() {
        MetadataImage image = node.metadata();
        List<String> created = image.groupConfigs().keySet().stream()
                .filter(group -> QueueCreation.of(image.groupConfig(group)).isPresent()
                        && POLICIES.contains(configs.of(group).offsetReset()))
                .sorted(Comparator.comparing(
                        group -> QueueCreation.of(image.groupConfig(group)).orElseThrow()))
                .toList();
        // A request would create the topic of the coordinators.
        if (image.topic(GroupCoordinators.TOPIC).isEmpty()) {
            return CompletableFuture.completedFuture(created.stream().findFirst());
        }
        CompletableFuture<Optional<String>> oldest = CompletableFuture.completedFuture(Optional.empty());
        for (String group : created) {
            oldest = oldest.thenCompose(found -> found.isPresent()
                    ? CompletableFuture.completedFuture(found)
                    : isNew(group).thenApply(isNew -> isNew ? Optional.of(group) : Optional.empty()));
        }
        return oldest;
    }

    @Override
    public QueueStart start(ShareKey key) {
        return starts.of(key);
    }

    /** A group of another type is no queue, whatever settings it has. */
    private CompletableFuture<Boolean> isNew(String group) {
        return ask(new GroupRequest.Describe(group)).thenCompose(any -> {
            if (any.type() != GroupType.SHARE || any.members().isEmpty()) {
                return CompletableFuture.completedFuture(any.error() == ErrorCode.GROUP_ID_NOT_FOUND);
            }
            // The first worker joins a moment before its topics have their state.
            return ask(new GroupRequest.DescribeEpochGroup(group, GroupType.SHARE))
                    .thenApply(queue -> queue.initialized().isEmpty());
        });
    }

    private <R extends GroupResponse> CompletableFuture<R> ask(GroupRequest<R> request) {
        return node.groupAccess().ask(request, Queues.TIMEOUT_MS).thenApplyAsync(answer -> {
            if (answer.error() != ErrorCode.NONE && answer.error() != ErrorCode.GROUP_ID_NOT_FOUND) {
                throw new IllegalStateException(
                        "the coordinator of " + UserText.quoted(request.groupId()) + " has answered " + answer.error());
            }
            return answer;
        });
    }
}
