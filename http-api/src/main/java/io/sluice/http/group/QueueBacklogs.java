/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.group;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.GroupRequest.DescribeEpochGroup;
import io.sluice.actors.group.GroupType;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.ShareRequest;
import io.sluice.actors.share.ShareResponse;
import io.sluice.actors.subscription.PartitionName;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.queues.worker.Queues;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** How far behind a share group is. It commits no offsets, so each of its share-partitions is asked. */
final class QueueBacklogs {
    /** A partition without a leader must not hold up the list of all groups. */
    private static final int TIMEOUT_MS = 2_000;

    private final Node node;
    private final GroupCoordination groups;
    private final Queues queues;

    QueueBacklogs(Node node, GroupCoordination groups, Queues queues) {
        this.node = node;
        this.groups = groups;
        this.queues = queues;
    }

    /** An entry for each partition of these topics, as a response shows it. */
    CompletionStage<List<Map<String, Object>>> of(String group, Predicate<String> topics) {
        return groups.ask(new DescribeEpochGroup(group, GroupType.SHARE))
                .thenCompose(described -> of(group, described.initialized(), topics));
    }

    private CompletionStage<List<Map<String, Object>>> of(
            String group, PartitionSet partitions, Predicate<String> topics) {
        Map<PartitionName, CompletableFuture<ShareResponse.Described>> answers = new TreeMap<>();
        partitions.forEach((id, partition) -> node.metadata()
                .topic(id)
                .filter(topic -> topics.test(topic.name()))
                .ifPresent(topic -> answers.put(
                        new PartitionName(topic.name(), partition), ask(new ShareKey(group, id, partition)))));
        return CompletableFuture.allOf(answers.values().toArray(CompletableFuture<?>[]::new))
                .thenApply(all -> answers.entrySet().stream()
                        .map(answer -> entry(answer.getKey(), answer.getValue().join()))
                        .toList());
    }

    private CompletableFuture<ShareResponse.Described> ask(ShareKey key) {
        ShareRequest.Describe request = new ShareRequest.Describe(key);
        return queues.ask(request)
                .copy()
                .completeOnTimeout(
                        request.failed(ErrorCode.REQUEST_TIMED_OUT, null), TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    private static Map<String, Object> entry(PartitionName name, ShareResponse.Described state) {
        boolean known = state.error() == ErrorCode.NONE && state.lag() >= 0;
        Map<String, Object> entry = new LinkedHashMap<>();
        entry.put("topic", name.topic());
        entry.put("partition", name.partition());
        entry.put("lag", known ? state.lag() : null);
        entry.put("waiting", known ? Math.max(0, state.lag() - state.acquired()) : null);
        return entry;
    }
}
