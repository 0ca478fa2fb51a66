/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The actor of one replica of a partition, sole owner of its log. It runs on every broker that has a replica. Its life:
 *
 * <pre>
 *              log open                 Stop, Delete
 *   Recovering ---------> Replicating --------------> Resigning ----> (stopped)
 *       |                      |                          all callers answered
 *       | corrupt log          | I/O error
 *       v                      v
 *       +------> Failed <------+     stays, refuses, until Stop, or until Delete leads to Resigning
 *
 *   for work that may wait for a force:   Replicating <-> AwaitingDisk
 *
 *   within Replicating, as {@link io.sluice.actors.replication.ReplicaCore} says:   idle <-> Following,   idle <-> Leading
 * </pre>
 *
 * <p>A failed partition is not started again by itself: a half-written log must go through recovery. A full disk is not a
 * failure, see {@link Appends}. Nor are damaged records, see {@link io.sluice.actors.repair.Repairs}.
 */
public final class Partition {
    /** The actor's own logger can't be used, because disk threads log for it too. */
    static final Logger LOG = LoggerFactory.getLogger(Partition.class);

    private Partition() {}

    /** A replica that neither leads nor follows until it is told to. */
    public static Behavior<PartitionCommand> create(PartitionContext node, PartitionSpec spec) {
        return Behaviors.setup(
                actor -> Behaviors.withStash(Integer.MAX_VALUE, stash -> new Recovering(actor, node, spec, stash)));
    }
}
