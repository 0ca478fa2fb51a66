/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.sharding;

import akka.actor.typed.ActorRef;
import io.sluice.actors.partition.PartitionCommand;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.partition.PartitionObserver;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.repair.RepairEvent;
import io.sluice.actors.repair.RepairStatus;
import io.sluice.actors.replication.ReplicaEffect;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * The partitions that run on this node, by topic: who asks for a leader takes two array or map look-ups, no lock and no message.
 * Changes come from the partitions themselves.
 */
public final class LocalPartitions implements PartitionObserver {
    private final Map<UUID, LocalTopic> topics = new ConcurrentHashMap<>();
    private final List<Consumer<ReplicaEvent>> listeners = new CopyOnWriteArrayList<>();
    private final Map<TopicPartition, RepairStatus> damaged = new ConcurrentHashMap<>();
    private final Object idle = new Object();
    private final List<CompletableFuture<Void>> emptied = new ArrayList<>();
    private volatile boolean stopping;
    private volatile boolean restoring;

    /** The leader on this node, or null. */
    public PartitionHandle leader(UUID topicId, int partition) {
        LocalTopic topic = topics.get(topicId);
        return topic == null ? null : topic.leader(partition);
    }

    /** The follower on this node, to be read up to its high watermark, or null. */
    public PartitionHandle follower(UUID topicId, int partition) {
        LocalTopic topic = topics.get(topicId);
        return topic == null ? null : topic.follower(partition);
    }

    /** The listener runs on the thread of the partition, after the change can be looked up here. */
    public void subscribe(Consumer<ReplicaEvent> listener) {
        listeners.add(listener);
    }

    private void publish(ReplicaEvent event) {
        listeners.forEach(listener -> listener.accept(event));
    }

    /** The replicas of this node that know of damage. */
    public Map<TopicPartition, RepairStatus> damaged() {
        return Collections.unmodifiableMap(damaged);
    }

    /** The replica on this node, in whatever phase, or null. */
    public ActorRef<PartitionCommand> replica(UUID topicId, int partition) {
        LocalTopic topic = topics.get(topicId);
        return topic == null ? null : topic.actor(partition);
    }

    /** Whether the replica runs here, or is about to. */
    public boolean runs(UUID topicId, int partition) {
        LocalTopic topic = topics.get(topicId);
        return topic != null && topic.runs(partition);
    }

    /** Tells a replica that {@link #runs} here something. */
    public void tell(UUID topicId, int partition, PartitionCommand command) {
        LocalTopic topic = topics.get(topicId);
        if (topic != null) {
            topic.tell(partition, command);
        }
    }

    /** Tells all replicas of a topic. */
    void tellAll(UUID topicId, PartitionCommand command) {
        LocalTopic topic = topics.get(topicId);
        if (topic != null) {
            topic.tellAll(command);
        }
    }

    /** Tells all replicas of this node. */
    public void tellAll(PartitionCommand command) {
        topics.values().forEach(topic -> topic.tellAll(command));
    }

    /** Sharding has chosen the replica on this node. */
    void claimed(EntityIds entity, ActorRef<ClaimCommand> claim, PartitionCommand proposal) {
        inTopic(entity.topicId(), topic -> topic.claimed(entity, claim, proposal));
    }

    /** Another shard than this has the claim from now on: one of another shard here is taken back. */
    void moveClaim(EntityIds to) {
        LocalTopic topic = topics.get(to.topicId());
        if (topic != null) {
            topic.moveClaim(to);
        }
    }

    /** It has not any more. */
    void unclaimed(UUID topicId, int partition, ActorRef<ClaimCommand> claim) {
        inTopic(topicId, topic -> topic.unclaimed(partition, claim));
        removeIfEmpty(topicId);
    }

    private void inTopic(UUID topicId, Consumer<LocalTopic> change) {
        topics.compute(topicId, (id, known) -> {
            LocalTopic topic = known == null ? new LocalTopic() : known;
            change.accept(topic);
            return topic;
        });
    }

    /** A replica is about to start. What it is told until it has {@link #started} waits here, in order. */
    void starting(UUID topicId, int partition) {
        // Inside the map's own lock, so that an emptied topic is not taken away between look-up and entry.
        inTopic(topicId, topic -> topic.starting(partition));
        if (stopping) {
            tell(topicId, partition, PartitionCommand.Stop.INSTANCE);
        }
    }

    void started(UUID topicId, int partition, ActorRef<PartitionCommand> actor) {
        inTopic(topicId, topic -> topic.started(partition, actor));
    }

    /** Every replica closes its log, those too that are being started just now; those of the topic {@code last} after the others. */
    public void stopAll(UUID last) {
        stopping = true;
        topics.keySet().stream()
                .filter(id -> !id.equals(last))
                .forEach(id -> tellAll(id, PartitionCommand.Stop.INSTANCE));
        tellAll(last, PartitionCommand.Stop.INSTANCE);
    }

    @Override
    public void leads(PartitionHandle handle) {
        TopicPartition partition = handle.partition();
        topics.computeIfAbsent(partition.topicId(), id -> new LocalTopic()).leads(partition.partition(), handle);
        publish(new ReplicaEvent.Leads(handle));
    }

    @Override
    public void resigned(PartitionHandle handle) {
        LocalTopic topic = topics.get(handle.partition().topicId());
        if (topic != null) {
            topic.resigned(handle.partition().partition(), handle);
        }
        publish(new ReplicaEvent.Resigned(handle));
    }

    @Override
    public void follows(PartitionHandle handle) {
        LocalTopic topic = topics.get(handle.partition().topicId());
        if (topic != null) {
            topic.follows(handle.partition().partition(), handle);
        }
        publish(new ReplicaEvent.Follows(handle));
    }

    @Override
    public void unfollows(PartitionHandle handle) {
        LocalTopic topic = topics.get(handle.partition().topicId());
        if (topic != null) {
            topic.unfollows(handle.partition().partition(), handle);
        }
    }

    @Override
    public void seeksLeader(TopicPartition partition) {
        publish(new ReplicaEvent.SeeksLeader(partition));
    }

    @Override
    public void confirmsSet(TopicPartition partition, ReplicaEffect.ConfirmSet request, int attempt) {
        publish(new ReplicaEvent.ConfirmsSet(partition, request, attempt));
    }

    @Override
    public void inSync(PartitionHandle handle) {
        publish(new ReplicaEvent.InSync(handle));
    }

    @Override
    public void repairs(TopicPartition partition, RepairStatus status, List<RepairEvent> events) {
        events.forEach(event -> publish(new ReplicaEvent.Repairs(partition, event)));
        if (status.damage().isEmpty()) {
            damaged.remove(partition);
        } else {
            damaged.put(partition, status);
        }
    }

    @Override
    public void failed(TopicPartition partition, String reason) {
        damaged.remove(partition);
        topics.computeIfAbsent(partition.topicId(), id -> new LocalTopic()).failed(partition.partition());
        publish(new ReplicaEvent.Failed(partition, reason));
    }

    @Override
    public void stopped(TopicPartition partition) {
        damaged.remove(partition);
        forget(partition.topicId(), partition.partition());
    }

    @Override
    public boolean isRestoring() {
        return restoring;
    }

    public void setRestoring(boolean now) {
        restoring = now;
    }

    /** Each replica of this node that leads or follows, now. */
    public void forEachReplica(ReplicaVisitor visitor) {
        topics.values().forEach(topic -> topic.forEachReplica(visitor));
    }

    /** The same for one topic. */
    public void forEachReplica(UUID topicId, ReplicaVisitor visitor) {
        LocalTopic topic = topics.get(topicId);
        if (topic != null) {
            topic.forEachReplica(visitor);
        }
    }

    /** Visits a replica and its actor. */
    @FunctionalInterface
    public interface ReplicaVisitor {
        void visit(PartitionHandle handle, ActorRef<PartitionCommand> actor);
    }

    /** Completes when each of these replicas here leads, follows or has failed. */
    CompletionStage<Void> settled(UUID topicId, BitSet needed) {
        CompletableFuture<Void> future = new CompletableFuture<>();
        List<CompletableFuture<Void>> done = new ArrayList<>();
        topics.compute(topicId, (id, known) -> {
            LocalTopic topic = known == null ? new LocalTopic() : known;
            done.addAll(topic.whenSettled(needed, future));
            return topic;
        });
        done.forEach(one -> one.complete(null));
        return future;
    }

    /** A topic is deleted: its handles are not found any more, and who waits for it to settle waits no longer. */
    void deleted(UUID topicId) {
        LocalTopic topic = topics.get(topicId);
        if (topic != null) {
            topic.deleted();
            topic.claims().forEach(claim -> claim.tell(ClaimCommand.Stop.INSTANCE));
            removeIfEmpty(topicId);
        }
    }

    /** Completes when no partition runs here. */
    public CompletionStage<Void> noneLeft() {
        CompletableFuture<Void> future = new CompletableFuture<>();
        synchronized (idle) {
            emptied.add(future);
        }
        checkEmpty();
        return future;
    }

    private void forget(UUID topicId, int partition) {
        LocalTopic topic = topics.get(topicId);
        if (topic != null) {
            topic.gone(partition);
            removeIfEmpty(topicId);
        }
        checkEmpty();
    }

    private void removeIfEmpty(UUID topicId) {
        topics.computeIfPresent(topicId, (id, topic) -> topic.isEmpty() ? null : topic);
    }

    private void checkEmpty() {
        List<CompletableFuture<Void>> done = List.of();
        synchronized (idle) {
            if (!emptied.isEmpty() && topics.values().stream().noneMatch(LocalTopic::hasReplicas)) {
                done = new ArrayList<>(emptied);
                emptied.clear();
            }
        }
        done.forEach(future -> future.complete(null));
    }
}
