/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.transaction;

import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.partition.TransactionMarker;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.actors.transaction.MarkerSender;
import io.sluice.cluster.membership.Leaderships;
import io.sluice.cluster.membership.Leaderships.Leader;
import io.sluice.cluster.membership.SaidOnce;
import io.sluice.log.ErrorCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers markers to the leaders of their partitions. A marker that fails waits in its partition's queue, which is retried
 * after a backoff, or at once when the partition has a new leader. A decided transaction must end, so the retries have no
 * limit; the coordinators' memory limit bounds the queues. Thread-safe.
 */
public final class MarkerDelivery implements MarkerSender {
    private static final Logger LOG = LoggerFactory.getLogger(MarkerDelivery.class);
    private static final int ATTEMPT_TIMEOUT_MS = 5_000;
    private static final long BACKOFF_MIN_MS = 50;
    private static final long BACKOFF_MAX_MS = 1_000;

    /** Elections cause a few failures. More than this is worth a warning. */
    private static final int FAILURES_BEFORE_WARNING = 30;

    /** Makes one attempt, as {@link io.sluice.cluster.relay.RequestRelay#ask} does. */
    @FunctionalInterface
    public interface Transport {
        CompletionStage<ErrorCode> send(int broker, TransactionMarker marker, int timeoutMs);
    }

    /** Runs a task later, on another thread. */
    @FunctionalInterface
    public interface Scheduler {
        void schedule(long delayMs, Runnable task);
    }

    private record Delivery(TransactionMarker marker, Receipt receipt, int failures) {}

    private final Leaderships leaderships;
    private final Transport transport;
    private final DeletionCheck deletions;
    private final Scheduler scheduler;
    private final Map<ReplicaKey, List<Delivery>> queues = new HashMap<>();
    private final LongAdder retries = new LongAdder();
    private final SaidOnce warned = new SaidOnce();

    public MarkerDelivery(Leaderships leaderships, Transport transport, DeletionCheck deletions, Scheduler scheduler) {
        this.leaderships = leaderships;
        this.transport = transport;
        this.deletions = deletions;
        this.scheduler = scheduler;
        leaderships.onChange(this::leaderChanged);
    }

    /** Counts the attempts that failed and are repeated. */
    public LongAdder retries() {
        return retries;
    }

    @Override
    public void send(List<TransactionMarker> markers, Receipt receipt) {
        markers.forEach(marker -> attempt(new Delivery(marker, receipt, 0)));
    }

    private void attempt(Delivery delivery) {
        if (delivery.receipt().isCancelled()) {
            return;
        }
        TopicPartition partition = delivery.marker().partition();
        Leader leader = leaderships.leader(partition.topicId(), partition.partition());
        if (leader.broker() < 0) {
            answered(delivery, leader, ErrorCode.LEADER_NOT_AVAILABLE);
        } else {
            transport
                    .send(leader.broker(), delivery.marker().withLeaderEpoch(leader.epoch()), ATTEMPT_TIMEOUT_MS)
                    .thenAccept(result -> answered(delivery, leader, result));
        }
    }

    private void answered(Delivery delivery, Leader asked, ErrorCode result) {
        TopicPartition partition = delivery.marker().partition();
        if (result == ErrorCode.NONE
                || result == ErrorCode.INVALID_PRODUCER_EPOCH
                || result == ErrorCode.TRANSACTION_COORDINATOR_FENCED) {
            delivery.receipt().done(partition, result);
            return;
        }
        if (delivery.failures() == FAILURES_BEFORE_WARNING && warned.first(partition + " " + result)) {
            LOG.warn(
                    "{}: can't end a transaction of producer {} ({}), still retrying; check the replicas of this partition",
                    partition,
                    delivery.marker().producerId(),
                    result);
        }
        deletions.isDeleted(partition.topicId()).thenAccept(deleted -> {
            if (deleted) {
                delivery.receipt().done(partition, ErrorCode.UNKNOWN_TOPIC_ID);
            } else {
                retryLater(delivery, asked);
            }
        });
    }

    private synchronized void retryLater(Delivery failed, Leader asked) {
        retries.increment();
        TopicPartition partition = failed.marker().partition();
        ReplicaKey key = new ReplicaKey(partition.topicId(), partition.partition());
        List<Delivery> queue = queues.computeIfAbsent(key, unused -> new ArrayList<>());
        queue.add(new Delivery(failed.marker(), failed.receipt(), failed.failures() + 1));
        if (!asked.equals(leaderships.leader(key.topicId(), key.partition()))) {
            scheduler.schedule(0, () -> retry(key, queue));
        } else if (queue.size() == 1) {
            scheduler.schedule(backoffMs(failed.failures()), () -> retry(key, queue));
        }
    }

    private static long backoffMs(int earlierFailures) {
        return (long) Math.min(BACKOFF_MAX_MS, BACKOFF_MIN_MS * Math.pow(2, earlierFailures));
    }

    private synchronized void leaderChanged(UUID topicId, int partition, Leader leader) {
        ReplicaKey key = new ReplicaKey(topicId, partition);
        List<Delivery> queue = queues.get(key);
        if (queue != null && leader.broker() >= 0) {
            scheduler.schedule(0, () -> retry(key, queue));
        }
    }

    private void retry(ReplicaKey key, List<Delivery> queue) {
        if (take(key, queue)) {
            queue.forEach(this::attempt);
        }
    }

    /** False if another task has retried this queue already. */
    private synchronized boolean take(ReplicaKey key, List<Delivery> queue) {
        return queues.remove(key, queue);
    }
}
