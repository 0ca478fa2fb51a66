/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.share;

import io.sluice.actors.group.GroupRequest;
import io.sluice.actors.group.GroupRequest.PartitionKey;
import io.sluice.actors.group.GroupType;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.ShareRequest;
import io.sluice.actors.subscription.SubscriptionException;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.log.ErrorCode;
import io.sluice.mqtt.PartitionId;
import io.sluice.node.Node;
import io.sluice.queues.worker.Queues;
import io.sluice.security.identity.UserText;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Makes an existing group start where MQTT's messages begin in a topic that it has never read, such as one that was
 * created again. By itself it would start at the end, when the next member joins.
 *
 * <p>The coordinator sets offsets only for a group without members. Each member has left when its topics changed, and none
 * joins again before this step has ended.
 */
final class GroupStart {
    private static final int TIMEOUT_MS = 30_000;

    private final Node node;
    private final Queues queues;
    private final SharedSubscriptions.Origins origins;
    private final String group;
    private final String topic;
    private final long deadlineMs;

    GroupStart(Node node, Queues queues, SharedSubscriptions.Origins origins, String group, String topic) {
        this.node = node;
        this.queues = queues;
        this.origins = origins;
        this.group = group;
        this.topic = topic;
        this.deadlineMs = queues.timers().nowMs() + TIMEOUT_MS;
    }

    /** Fails with a {@link SubscriptionException}. */
    CompletionStage<Void> run() {
        return attempt(queues.topic(topic), 0, ErrorCode.NONE).thenCompose(error -> {
            if (error == ErrorCode.NONE) {
                return CompletableFuture.completedFuture(null);
            } else if (queues.timers().nowMs() >= deadlineMs) {
                throw new SubscriptionException(
                        SubscriptionException.Code.COORDINATOR_NOT_AVAILABLE,
                        "could not set where the group starts in topic " + UserText.quoted(topic) + ": " + error);
            }
            var waited = new CompletableFuture<Void>();
            queues.timers().after(Queues.RETRY_MS, () -> waited.complete(null));
            return waited.thenCompose(nothing -> run());
        });
    }

    /** One partition with a start offset shows that the group has read the topic. Usually it is the first. */
    private CompletionStage<ErrorCode> attempt(TopicInfo info, int partition, ErrorCode earlier) {
        if (partition == info.partitions().size()) {
            return earlier == ErrorCode.NONE ? startIfGroupExists(info) : CompletableFuture.completedFuture(earlier);
        }
        return queues.ask(new ShareRequest.Describe(new ShareKey(group, info.id(), partition)))
                .thenComposeAsync(
                        found -> found.startOffset() >= 0
                                ? CompletableFuture.completedFuture(ErrorCode.NONE)
                                : attempt(info, partition + 1, earlier == ErrorCode.NONE ? found.error() : earlier),
                        queues.timers());
    }

    /** A group that an administrator has deleted is a new one, and starts at the end. */
    private CompletionStage<ErrorCode> startIfGroupExists(TopicInfo info) {
        return node.groupAccess()
                .ask(new GroupRequest.DescribeEpochGroup(group, GroupType.SHARE), Queues.TIMEOUT_MS)
                .thenComposeAsync(
                        found -> switch (found.error()) {
                            case NONE -> start(info);
                            case GROUP_ID_NOT_FOUND -> CompletableFuture.completedFuture(ErrorCode.NONE);
                            default -> CompletableFuture.completedFuture(found.error());
                        },
                        queues.timers());
    }

    private CompletionStage<ErrorCode> start(TopicInfo info) {
        Map<PartitionKey, Long> offsets = new HashMap<>();
        for (int partition = 0; partition < info.partitions().size(); partition++) {
            long origin = origins.of(new PartitionId(info.id(), partition));
            if (origin == SharedSubscriptions.Origins.UNKNOWN) {
                return CompletableFuture.completedFuture(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
            }
            offsets.put(new PartitionKey(topic, partition), origin);
        }
        return node.groupAccess()
                .ask(new GroupRequest.AlterShareOffsets(group, offsets), Queues.TIMEOUT_MS)
                .thenApply(answer -> answer.firstError());
    }
}
