/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.retention;

import io.sluice.actors.download.Downloads;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.actors.share.QueueStart;
import io.sluice.actors.share.ShareKey;
import io.sluice.cluster.metadata.Marks;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.log.LogConfig;
import io.sluice.log.LogView;
import io.sluice.log.OffsetJumps;
import io.sluice.log.file.DiskFullException;
import io.sluice.log.file.NioLogFiles;
import io.sluice.node.Node;
import io.sluice.node.Service;
import io.sluice.node.ServiceContext;
import io.sluice.node.lag.Backlog;
import io.sluice.node.lag.GroupLags;
import io.sluice.security.access.Access;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.security.identity.UserText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the retention of the topics for which nobody has chosen one. Their logs delete nothing by age themselves. The
 * leader moves the start past the records that are seven days old, both by timestamp and by arrival, and that no reader needs.
 * If a coordinator of readers does not answer, nothing is deleted.
 */
public final class DefaultRetention implements Service.Instance {
    private static final Logger LOG = LoggerFactory.getLogger(DefaultRetention.class);
    private static final long RETENTION_MS = LogConfig.DEFAULTS.retentionMs();
    private static final int SHOWN_MAX = 20;

    /**
     * The records of a partition below an offset are old enough.
     *
     * @param ofNewQueue what the oldest queue without a topic needs
     */
    private record Expired(ReplicaKey key, PartitionHandle leader, long before, Optional<Need> ofNewQueue) {}

    private final Node node;
    private final ServiceContext context;
    private final NeedRelay readers;
    private final Optional<NewQueues> newQueues;
    private final AtomicBoolean checking = new AtomicBoolean();
    private volatile List<Holdup> holdups = List.of();
    private volatile boolean failing;
    /** Null before the first check. */
    private Arrivals arrivals;

    public DefaultRetention(Node node, ServiceContext context, List<ReaderKind> kinds, Optional<NewQueues> newQueues) {
        this.node = node;
        this.context = context;
        this.readers = new NeedRelay(context, kinds);
        this.newQueues = newQueues;
        context.meters()
                .gauge(
                        "retention.held.records",
                        "expired records that readers still need",
                        () -> holdups.stream().mapToLong(Holdup::records).sum());
    }

    @Override
    public void started(Service.Scheduler scheduler) {
        scheduler.every(Duration.ofMillis(node.settings().logRetentionCheckIntervalMs()), this::check);
    }

    /** The largest ones in the partitions that this node leads, as of the last check, if a client may know their names. */
    public List<Holdup> holdups(Access access) {
        return holdups.stream()
                .filter(holdup -> access.allows(Operation.DESCRIBE, Resource.CLUSTER)
                        && access.allows(Operation.DESCRIBE, Resource.topic(holdup.topic())))
                .limit(SHOWN_MAX)
                .toList();
    }

    private void check() {
        if (!checking.compareAndSet(false, true)) {
            return;
        }
        long nowMs = context.options().clock().millis();
        var unused = CompletableFuture.supplyAsync(() -> arrived(nowMs), context.background())
                .thenCompose(
                        arrived -> newQueue(arrived).thenCompose(queue -> apply(arrived, queue, nowMs - RETENTION_MS)))
                .whenComplete((found, failure) -> {
                    if (failure == null) {
                        show(Holdup.sums(found.stream()));
                    } else if (!failing) {
                        LOG.warn(
                                "the default retention deletes nothing until its next check: {}",
                                failure.getCause().getMessage());
                    }
                    failing = failure != null;
                    checking.set(false);
                });
    }

    private List<Expired> arrived(long nowMs) {
        try {
            if (arrivals == null) {
                arrivals = new Arrivals(new NioLogFiles(), context.options().dataDirectory());
            }
            arrivals.note(nowMs, nowMs - RETENTION_MS, this::highWatermarks);
        } catch (DiskFullException full) {
            LOG.debug("the arrivals are stored with the next note", full);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        List<Expired> arrived = new ArrayList<>();
        arrivals.before(nowMs - RETENTION_MS).forEach((key, end) -> {
            PartitionHandle leader = node.leader(key.topicId(), key.partition());
            if (leader != null && leader.view().logStartOffset() < end && applies(key.topicId())) {
                arrived.add(new Expired(key, leader, end, Optional.empty()));
            }
        });
        return arrived;
    }

    private Map<ReplicaKey, Long> highWatermarks() {
        Map<ReplicaKey, Long> ends = new HashMap<>();
        context.partitions().forEachReplica((handle, actor) -> {
            LogView view = handle.view();
            if (view.highWatermark() > view.logStartOffset()
                    && applies(handle.partition().topicId())) {
                ends.put(
                        new ReplicaKey(
                                handle.partition().topicId(), handle.partition().partition()),
                        view.highWatermark());
            }
        });
        return ends;
    }

    private boolean applies(UUID topicId) {
        MetadataImage image = node.metadata();
        return image.topic(topicId)
                .filter(topic -> !topic.configs().containsKey(Marks.DEAD_LETTERS_OF))
                .map(topic -> context.rules().logConfig(image, topic))
                .filter(config -> config.delete() && config.retentionMs() == LogConfig.RETENTION_UNSET)
                .isPresent();
    }

    /** This comes before the other readers are asked, so that a queue that gets a topic meanwhile is among one of both. */
    private CompletableFuture<Optional<String>> newQueue(List<Expired> arrived) {
        return arrived.isEmpty() || newQueues.isEmpty()
                ? CompletableFuture.completedFuture(Optional.empty())
                : newQueues.get().oldest();
    }

    /** One part of the partitions follows the other, which bounds the work that waits for threads and coordinators. */
    private CompletableFuture<List<Holdup>> apply(List<Expired> arrived, Optional<String> newQueue, long oldestMs) {
        List<Holdup> found = new ArrayList<>();
        CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
        for (int first = 0; first < arrived.size(); first += NeedRelay.PARTITIONS_MAX) {
            List<Expired> part = arrived.subList(first, Math.min(arrived.size(), first + NeedRelay.PARTITIONS_MAX));
            done = done.thenCompose(previous -> GroupLags.all(part.stream()
                            .map(each -> byTimestamp(each, newQueue, oldestMs))
                            .toList()))
                    .thenCompose(
                            old -> delete(old.stream().flatMap(Optional::stream).toList(), oldestMs))
                    .thenAccept(found::addAll);
        }
        return done.thenApply(all -> found);
    }

    /** A log that can't be searched now must not keep the others from expiring. */
    private CompletableFuture<Optional<Expired>> byTimestamp(
            Expired arrived, Optional<String> newQueue, long oldestMs) {
        return Downloads.retry(context.background(), NeedRelay.TIMEOUT_MS, () -> {
                    LogView view = arrived.leader().view();
                    var young = view.offsetForTimestamp(Math.max(0, oldestMs), LogView.Bound.LAST_STABLE_OFFSET);
                    long before = Math.min(arrived.before(), young == null ? view.lastStableOffset() : young.offset());
                    return before > view.logStartOffset()
                            ? Optional.of(new Expired(
                                    arrived.key(), arrived.leader(), before, need(newQueue, arrived.key(), view)))
                            : Optional.<Expired>empty();
                })
                .exceptionally(failure -> {
                    LOG.warn(
                            "{}: the default retention deletes nothing until its next check: {}",
                            arrived.leader().partition(),
                            failure.getMessage());
                    return Optional.empty();
                });
    }

    private Optional<Need> need(Optional<String> newQueue, ReplicaKey key, LogView view) throws IOException {
        if (newQueue.isEmpty()) {
            return Optional.empty();
        }
        QueueStart start = newQueues.orElseThrow().start(new ShareKey(newQueue.get(), key.topicId(), key.partition()));
        String reader = "the queue " + UserText.quoted(newQueue.get()) + ", which no worker has given a topic yet,";
        return Optional.of(new Need(key, start.within(view).offsetIn(view), reader));
    }

    private CompletableFuture<List<Holdup>> delete(List<Expired> expired, long oldestMs) {
        if (expired.isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        return readers.ask(expired.stream().map(Expired::key).toList()).thenCompose(needs -> {
            List<CompletableFuture<Optional<Holdup>>> found = new ArrayList<>();
            for (Expired each : expired) {
                long start = each.leader().view().logStartOffset();
                Need need = Need.lowest(
                                Stream.concat(Stream.ofNullable(needs.get(each.key())), each.ofNewQueue().stream()))
                        .get(each.key());
                long before = need == null ? each.before() : Math.min(each.before(), Math.max(start, need.offset()));
                if (before < each.before()) {
                    found.add(holdup(need.reader(), each, before, oldestMs));
                }
                if (before > start && applies(each.key().topicId())) {
                    each.leader()
                            .deleteRecords(before, (error, newStart) -> {}); // The next check repeats one that fails.
                }
            }
            return GroupLags.all(found)
                    .thenApply(all -> all.stream().flatMap(Optional::stream).toList());
        });
    }

    /** A reader that has only the markers of transactions left to read is not behind. */
    private CompletableFuture<Optional<Holdup>> holdup(String reader, Expired expired, long from, long oldestMs) {
        String topic = expired.leader().partition().topic();
        Holdup holdup = new Holdup(reader, topic, OffsetJumps.between(from, expired.before()));
        return node.backlogs()
                .from(topic, expired.key().partition(), from)
                .thenApply(unread ->
                        unread != null && (unread.sinceMs() == Backlog.NOTHING || unread.sinceMs() >= oldestMs)
                                ? Optional.empty()
                                : Optional.of(holdup));
    }

    private void show(List<Holdup> found) {
        Set<String> known = holdups.stream().map(Holdup::reader).collect(Collectors.toCollection(HashSet::new));
        found.stream()
                .filter(holdup -> known.add(holdup.reader()))
                .limit(SHOWN_MAX)
                .forEach(holdup ->
                        LOG.warn("{}: let it catch up, remove it, or set the topic's retention.ms", holdup.line()));
        holdups = found;
    }
}
