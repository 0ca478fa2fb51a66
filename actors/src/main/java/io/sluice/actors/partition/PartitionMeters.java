/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;

/** What all partitions of a node count; the node binds it to its metrics under the names in {@code docs/reference/metrics.md}. */
public final class PartitionMeters {
    private final Function<String, TopicTraffic> traffic;

    public PartitionMeters() {
        this(topic -> new TopicTraffic());
    }

    /** @param traffic where the partitions of a topic count, by its name */
    public PartitionMeters(Function<String, TopicTraffic> traffic) {
        this.traffic = traffic;
    }

    TopicTraffic traffic(String topic) {
        return traffic.apply(topic);
    }

    public final LongAdder appendedBytes = new LongAdder();
    public final LongAdder appends = new LongAdder();
    public final LongAdder rejectedAppends = new LongAdder();
    /** Appends with {@code acks=all} that were refused because of {@code min.insync.replicas}, or for lack of a majority. */
    public final LongAdder tooFewReplicas = new LongAdder();
    /** Transactional appends that were refused because their coordinator was unavailable or too slow. */
    public final LongAdder enrolmentsUnanswered = new LongAdder();

    public final LongAdder writes = new LongAdder();
    public final LongAdder mailboxRefusals = new LongAdder();
    public final LongAdder waiterRefusals = new LongAdder();
    public final LongAdder diskFullRefusals = new LongAdder();
    public final LongAdder compactions = new LongAdder();

    /** Readers that wait for data, at all partitions. */
    public final AtomicLong waiters = new AtomicLong();

    /** Partitions that this node leads. */
    public final AtomicLong leading = new AtomicLong();

    /** Partitions that are offline here. */
    public final AtomicLong offline = new AtomicLong();
}
