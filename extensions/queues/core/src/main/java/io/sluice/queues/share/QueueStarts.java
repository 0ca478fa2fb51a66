/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.share;

import io.sluice.actors.replication.ReplicaKey;
import io.sluice.actors.share.QueueStart;
import io.sluice.actors.share.ShareKey;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataPublisher;
import io.sluice.cluster.metadata.QueueCreation;
import io.sluice.log.file.NioLogFiles;
import io.sluice.node.ServiceContext;
import io.sluice.node.retention.EndNotes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notes where this node's replicas end when a queue is created. A job after that belongs to the queue, whatever its timestamp.
 * Where there is no note, as for a replica that has moved here since, the timestamps decide. Thread-safe.
 */
final class QueueStarts implements MetadataPublisher.ChangeListener {
    static final String FILE = "queue-starts";

    private static final Logger LOG = LoggerFactory.getLogger(QueueStarts.class);

    /** A node that learns of a creation later than this has replayed old metadata. */
    private static final long DELAY_MAX_MS = 60_000;

    /** Beyond so many partitions in all notes, the oldest notes are dropped. */
    private static final int ENTRIES_MAX = 200_000;

    private static final long NO_REPLICA = Long.MAX_VALUE;

    private final ServiceContext context;
    private final EndNotes file;
    private final AtomicBoolean unstored = new AtomicBoolean();

    QueueStarts(ServiceContext context) {
        this.context = context;
        try {
            this.file = new EndNotes(
                    new NioLogFiles(), context.options().dataDirectory().resolve(FILE));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    QueueStart of(ShareKey key) {
        MetadataImage image = context.images().image();
        Long createdMs = QueueCreation.of(image.groupConfig(key.group())).orElse(null);
        if (createdMs == null) {
            return QueueStart.NOW;
        }
        Map<ReplicaKey, Long> note = file.byTime().get(createdMs);
        long end = note == null ? NO_REPLICA : note.getOrDefault(new ReplicaKey(key.topicId(), key.partition()), 0L);
        // In a cluster, a job may have reached this node before the news of the queue.
        boolean exact = end == 0 || (end != NO_REPLICA && image.brokers().size() == 1);
        return new QueueStart(end, exact ? QueueStart.NO_TIME : createdMs);
    }

    @Override
    public void changed(ClusterImage before, ClusterImage after) {
        if (before.groupConfigs().equals(after.groupConfigs())) {
            return;
        }
        long oldestMs = context.options().clock().millis() - DELAY_MAX_MS;
        Set<Long> times = after.groupConfigs().values().stream()
                .flatMap(configs -> QueueCreation.of(configs).stream())
                .collect(Collectors.toSet());
        NavigableMap<Long, Map<ReplicaKey, Long>> notes = file.byTime();
        List<Long> fresh = times.stream()
                .filter(timeMs -> timeMs > oldestMs && !notes.containsKey(timeMs))
                .toList();
        if (fresh.isEmpty()) {
            return;
        }
        Map<ReplicaKey, Long> ends = ends(after);
        fresh.forEach(timeMs -> notes.put(timeMs, ends));
        notes.headMap(oldestMs).keySet().retainAll(times);
        while (notes.size() > 1 && notes.values().stream().mapToInt(Map::size).sum() > ENTRIES_MAX) {
            notes.pollFirstEntry();
        }
        if (!unstored.getAndSet(true)) {
            context.background().execute(this::store);
        }
    }

    private Map<ReplicaKey, Long> ends(MetadataImage image) {
        Map<ReplicaKey, Long> ends = new HashMap<>();
        image.topics()
                .values()
                .forEach(topic -> topic.partitions()
                        .forEach(partition -> ends.put(new ReplicaKey(topic.id(), partition.partition()), NO_REPLICA)));
        context.partitions()
                .forEachReplica((handle, actor) -> ends.replace(
                        new ReplicaKey(
                                handle.partition().topicId(), handle.partition().partition()),
                        handle.view().highWatermark()));
        return ends;
    }

    private void store() {
        unstored.set(false);
        try {
            file.store();
        } catch (IOException failure) {
            LOG.warn(
                    "Could not write {}, so after a restart new queues start by timestamps: {}",
                    FILE,
                    failure.toString());
        }
    }
}
