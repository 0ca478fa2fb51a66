/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.feed;

import io.sluice.actors.coordinator.Effects;
import io.sluice.actors.coordinator.Outbox;
import io.sluice.actors.coordinator.Shard;
import io.sluice.actors.subscription.StartPosition;
import io.sluice.log.ErrorCode;
import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.feed.Checkpoint.Progress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * The only writer of {@code __mqtt_retained}. It decides where MQTT begins in each partition, and saves what has changed
 * in the table of its own node. That needs no second reader, and a topic costs one record for each save, however often it
 * was published.
 *
 * <p>A stored message is never older than the checkpoint before it, so a node that loads the topic and reads on from that
 * checkpoint arrives at the right table.
 */
final class RetainedShard implements Shard<RetainedEvent> {
    static final long TICK_MS = 100;
    static final long SAVE_INTERVAL_MS = 5_000;

    /** The node around the shard. */
    interface Ports {
        /** Completes with true when the node has all metadata that was committed before the call. */
        CompletionStage<Boolean> catchUp();

        Routing routing();

        /** When a topic that has become routed begins. */
        StartPosition start(String topic);

        CompletionStage<Map<PartitionId, Long>> offsets(String topic, StartPosition at);

        /** Of the node's feed, which this call starts if necessary. The table reflects all that is before them. */
        Map<PartitionId, Long> positions();
    }

    private final Ports ports;
    private final RetainedTable table;
    private final Outbox<RetainedEvent> outbox = new Outbox<>();
    private final Map<String, StoredMessage> saved = new HashMap<>();
    private final Map<String, Attempt<Map<PartitionId, Long>>> origins = new HashMap<>();

    /** With older metadata than the previous coordinator's, a new topic would look deleted. */
    private final Attempt<Boolean> metadata;

    /** Null before the first use. */
    private Checkpoint checkpoint;

    private Routing followed;
    private long savedVersion = -1;
    private long tickAtMs;
    private long saveAtMs;
    private boolean saving;

    RetainedShard(Ports ports, RetainedTable table) {
        this.ports = ports;
        this.table = table;
        this.metadata = Attempt.untilTrue(ports::catchUp);
    }

    @Override
    public void replay(RetainedEvent event) {
        if (event instanceof Checkpoint read) {
            checkpoint = read;
        } else if (event instanceof RetainedEvent.Retained retained) {
            saved.compute(retained.topic(), (topic, old) -> retained.stored());
        }
    }

    @Override
    public void begin(long nowMs) {
        advance(nowMs);
    }

    @Override
    public long nextDeadlineMs() {
        return tickAtMs;
    }

    @Override
    public void advance(long nowMs) {
        tickAtMs = nowMs + TICK_MS;
        if (saving || metadata.poll() == null) {
            return;
        }
        Routing routing = ports.routing();
        if (!routing.equals(followed)) {
            follow(routing);
        }
        if (checkpoint != null && nowMs >= saveAtMs && save()) {
            saveAtMs = nowMs + SAVE_INTERVAL_MS;
        }
    }

    private void follow(Routing routing) {
        Checkpoint known = checkpoint == null ? new Checkpoint(Set.of(), Map.of()) : checkpoint;
        Set<String> topics = new HashSet<>();
        Map<PartitionId, Progress> partitions = new HashMap<>();
        Set<String> wanted = new HashSet<>(routing.routes().topics());
        // The topics of former routes stay until the messages on their way have been read.
        known.topics().stream().filter(routing.partitions()::containsKey).forEach(wanted::add);
        for (String topic : wanted) {
            boolean mayHaveHistory = !known.topics().contains(topic)
                    && !routing.partitionsOf(topic).isEmpty();
            Map<PartitionId, Long> found = mayHaveHistory
                    ? origins.computeIfAbsent(topic, this::findOrigins).poll()
                    : Map.of();
            if (found != null) {
                topics.add(topic);
                for (PartitionId partition : routing.partitionsOf(topic)) {
                    long origin = found.getOrDefault(partition, 0L);
                    partitions.put(partition, known.partitions().getOrDefault(partition, new Progress(origin, origin)));
                }
            }
        }
        boolean complete = topics.equals(wanted);
        followed = complete ? routing : null;
        if (complete || checkpoint != null) {
            origins.keySet().removeIf(topic -> topics.contains(topic) || !wanted.contains(topic));
            write(new Checkpoint(topics, partitions));
        }
    }

    private Attempt<Map<PartitionId, Long>> findOrigins(String topic) {
        StartPosition at = checkpoint == null ? StartPosition.latest() : ports.start(topic);
        return new Attempt<>(() -> ports.offsets(topic, at));
    }

    /** Returns false if this node's reader is behind the checkpoint, because its table would undo later changes. */
    private boolean save() {
        Map<PartitionId, Long> positions = ports.positions();
        Map<PartitionId, Progress> partitions = new HashMap<>();
        for (Map.Entry<PartitionId, Progress> each : checkpoint.partitions().entrySet()) {
            long position = positions.getOrDefault(each.getKey(), -1L);
            if (position < each.getValue().position()) {
                return false;
            }
            partitions.put(each.getKey(), new Progress(each.getValue().origin(), position));
        }
        long version = table.version();
        if (version != savedVersion) {
            savedVersion = version;
            saveMessages();
        }
        write(new Checkpoint(checkpoint.topics(), partitions));
        saving = true;
        outbox.whenCommitted(() -> saving = false);
        return true;
    }

    private void saveMessages() {
        for (StoredMessage stored : table.all()) {
            StoredMessage old = saved.put(stored.message().topic(), stored);
            if (old == null
                    || old.offset() != stored.offset()
                    || !old.partition().equals(stored.partition())) {
                outbox.emit(new RetainedEvent.Retained(stored.message().topic(), stored));
            }
        }
        for (Iterator<String> topics = saved.keySet().iterator(); topics.hasNext(); ) {
            String topic = topics.next();
            if (table.get(topic) == null) {
                topics.remove();
                outbox.emit(new RetainedEvent.Retained(topic, null));
            }
        }
    }

    private void write(Checkpoint next) {
        if (!next.equals(checkpoint)) {
            checkpoint = next;
            outbox.emit(next);
        }
    }

    @Override
    public Effects<RetainedEvent> drain() {
        return outbox.drain();
    }

    @Override
    public void dispose(ErrorCode error) {}
}
