/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.overview;

import io.sluice.actors.group.GroupCoordinators;
import io.sluice.actors.group.GroupRequest.FetchOffsets;
import io.sluice.actors.group.GroupRequest.PartitionKey;
import io.sluice.actors.group.GroupResponse.CommittedOffset;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.connect.service.StoredConnector;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.node.lag.Backlog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Counts the records that a sink has not yet committed. */
final class SinkLag {
    private static final int TIMEOUT_MS = 5_000;

    private final Node node;

    SinkLag(Node node) {
        this.node = node;
    }

    /** Null if its topics, offsets or their ends are unknown: no figure is better than a wrong one. Never fails. */
    CompletionStage<Long> of(StoredConnector sink) {
        if (node.metadata().topic(GroupCoordinators.TOPIC).isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        return node.groupAccess()
                .ask(new FetchOffsets(sink.group(), null), TIMEOUT_MS)
                .thenCompose(fetched -> {
                    List<String> topics =
                            topics(sink.config(), fetched.offsets().keySet());
                    return fetched.error() == ErrorCode.NONE && topics != null
                            ? sum(positions(topics, fetched.offsets()))
                            : CompletableFuture.completedFuture(null);
                })
                .exceptionally(unknown -> null);
    }

    /**
     * The offsets of a topic that the sink no longer names do not count. The node runs no pattern of a user, so with
     * {@code topics.regex} only the offsets tell the topics. Null while there are none.
     */
    static List<String> topics(Map<String, String> settings, Set<PartitionKey> committed) {
        String named = settings.getOrDefault("topics", "");
        if (!named.isBlank()) {
            return Stream.of(named.split(",", -1)).map(String::strip).toList();
        }
        return committed.isEmpty()
                ? null
                : committed.stream().map(PartitionKey::topic).distinct().toList();
    }

    /** A sink that fails at its first record has no offsets, but it lags. */
    private Map<PartitionKey, Long> positions(List<String> topics, Map<PartitionKey, CommittedOffset> committed) {
        Map<PartitionKey, Long> positions = new HashMap<>();
        for (TopicInfo topic : topics.stream()
                .flatMap(name -> node.metadata().topic(name).stream())
                .toList()) {
            for (int partition = 0; partition < topic.partitions().size(); partition++) {
                PartitionKey key = new PartitionKey(topic.name(), partition);
                CommittedOffset offset = committed.get(key);
                positions.put(key, offset == null ? 0 : Math.max(0, offset.offset()));
            }
        }
        return positions;
    }

    private CompletionStage<Long> sum(Map<PartitionKey, Long> positions) {
        List<CompletableFuture<Long>> lags = positions.entrySet().stream()
                .map(position -> lag(position.getKey(), position.getValue()))
                .toList();
        return CompletableFuture.allOf(lags.toArray(CompletableFuture[]::new))
                .thenApply(all -> lags.stream().map(CompletableFuture::join).toList())
                .thenApply(each -> each.contains(null)
                        ? null
                        : Long.valueOf(each.stream().mapToLong(Long::longValue).sum()));
    }

    /** The marker of the last transaction follows the last record for ever, and is no lag. */
    private CompletableFuture<Long> lag(PartitionKey key, long offset) {
        return node.backlogs()
                .from(key.topic(), key.partition(), offset)
                .thenApply(backlog -> backlog == null
                        ? null
                        : Long.valueOf(backlog.sinceMs() == Backlog.NOTHING ? 0 : backlog.records(offset)));
    }
}
