/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import akka.actor.typed.ActorRef;
import io.sluice.actors.dispatch.PartitionCaller;

/**
 * Tells a partition that more of its log is on disk. The network thread that has brought the last write runs the partition
 * again, because it must wake up for the answer anyway.
 */
final class ForceNotice implements Runnable {
    private final Runnable tell;
    private final Runnable tellLent;

    /** Null if another kind of thread has brought the last write. */
    private volatile PartitionCaller writer;

    ForceNotice(ActorRef<PartitionCommand> partition) {
        this.tell = () -> partition.tell(PartitionEvent.Forced.INSTANCE);
        this.tellLent = () -> PartitionCaller.send(true, tell);
    }

    /** The partition calls this before it writes. */
    void writes() {
        writer = Thread.currentThread() instanceof PartitionCaller caller ? caller : null;
    }

    @Override
    public void run() {
        PartitionCaller caller = writer;
        if (caller == null || !caller.post(tellLent)) {
            tell.run();
        }
    }
}
