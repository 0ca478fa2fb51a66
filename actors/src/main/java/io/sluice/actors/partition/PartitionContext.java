/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import io.sluice.actors.Limits;
import io.sluice.actors.repair.RepairCapacity;
import io.sluice.actors.replication.ReplicaStateStore;
import io.sluice.log.tier.Tier;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * What all partitions of a node share.
 *
 * @param brokerId of this node
 * @param link to the replicas of other nodes
 * @param enroller asks the coordinators of transactions
 * @param tier asked only for a tiered log, so that other nodes need not create it
 * @param background may wait for the disk
 * @param diskWork the same, for work during which a partition takes no messages
 * @param compactions the same, and bounds how many run at one time
 */
public record PartitionContext(
        int brokerId,
        PartitionStore.Opener logs,
        ReplicaStateStore states,
        ReplicaLink link,
        PartitionObserver observer,
        LeaderService services,
        Enroller enroller,
        DiskRoom disk,
        Supplier<Tier> tier,
        Limits limits,
        PartitionMeters meters,
        MailboxBudget.Shared mailboxes,
        RepairCapacity repairs,
        Executor background,
        Executor diskWork,
        Executor compactions,
        InstantSource clock) {
    public PartitionContext(
            int brokerId,
            PartitionStore.Opener logs,
            ReplicaStateStore states,
            ReplicaLink link,
            PartitionObserver observer,
            LeaderService services,
            Limits limits,
            PartitionMeters meters,
            Executor background,
            Executor diskWork,
            Executor compactions,
            InstantSource clock) {
        this(
                brokerId,
                logs,
                states,
                link,
                observer,
                services,
                Enroller.NONE,
                DiskRoom.UNGUARDED,
                PartitionContext::noTier,
                limits,
                meters,
                new MailboxBudget.Shared(limits.mailboxMaxBytes(), meters.mailboxRefusals),
                RepairCapacity.of(background),
                background,
                diskWork,
                compactions,
                clock);
    }

    /** The same context for a node that has transactions, guards its disk, and can tier its logs. */
    public PartitionContext with(Enroller coordinators, DiskRoom room, Supplier<Tier> tiering) {
        return new PartitionContext(
                brokerId,
                logs,
                states,
                link,
                observer,
                services,
                coordinators,
                room,
                tiering,
                limits,
                meters,
                mailboxes,
                repairs,
                background,
                diskWork,
                compactions,
                clock);
    }

    private static Tier noTier() {
        throw new IllegalStateException("this node has no object store");
    }

    /** Bytes that wait in all mailboxes. */
    public long mailboxBytes() {
        return mailboxes.used();
    }
}
