/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import io.sluice.actors.repair.RepairAnswer;
import io.sluice.actors.repair.RepairCapacity;
import io.sluice.actors.repair.RepairEvent;
import io.sluice.actors.repair.RepairHost;
import io.sluice.actors.repair.RepairRequest;
import io.sluice.actors.repair.RepairStatus;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.actors.tier.TierStep;
import io.sluice.actors.tier.Tiering;
import io.sluice.log.tier.PartitionObjects;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.slf4j.Logger;

/** Connects {@link Repairs} with a partition's actor and its node. */
record PartitionRepairHost(
        TierHost mailbox, PartitionContext node, TopicPartition partition, Tiering tiering, Replication replication)
        implements RepairHost {
    @Override
    public int self() {
        return node.brokerId();
    }

    @Override
    public List<Integer> otherReplicas() {
        Set<Integer> brokers = new TreeSet<>(replication.voters());
        brokers.addAll(node.link().holders(key()));
        brokers.remove(self());
        return List.copyOf(brokers);
    }

    @Override
    public void ask(int broker, RepairRequest request, Consumer<RepairAnswer> reply) {
        node.link().ask(broker, key(), request, reply);
    }

    @Override
    public PartitionObjects objects(int generation) throws IOException {
        return tiering.log().objects(generation);
    }

    @Override
    public void handOver(int broker) throws IOException {
        replication.handOver(List.of(broker));
    }

    @Override
    public void publish(RepairStatus status, List<RepairEvent> events) {
        node.observer().repairs(partition, status, events);
    }

    @Override
    public RepairCapacity capacity() {
        return node.repairs();
    }

    @Override
    public void tell(TierStep.Completion completion) {
        mailbox.tell(completion);
    }

    @Override
    public void tellLater(long pauseMs, TierStep.Completion completion) {
        mailbox.tellLater(pauseMs, completion);
    }

    @Override
    public long nowMs() {
        return mailbox.nowMs();
    }

    @Override
    public Logger logger() {
        return mailbox.logger();
    }

    private ReplicaKey key() {
        return new ReplicaKey(partition.topicId(), partition.partition());
    }
}
