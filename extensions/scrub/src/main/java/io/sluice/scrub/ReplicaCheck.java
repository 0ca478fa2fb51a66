/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.scrub;

import akka.actor.typed.ActorRef;
import io.sluice.actors.partition.PartitionCommand;
import io.sluice.log.repair.SegmentCheck;
import io.sluice.scrub.Logs.Step;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the first segment of a remainder: the replica plans the check, disk threads read, and the replica records the result. */
final class ReplicaCheck implements Logs.Check {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaCheck.class);
    private static final long REPLY_TIMEOUT_SECONDS = 30;
    private static final int STEP_BYTES = 1 << 20;
    private static final String OFFLINE = "its log is not open";

    /** Compaction or a repair may replace a segment during its check. */
    private static final int ATTEMPTS = 3;

    private final Remainder remainder;
    private final ActorRef<PartitionCommand> replica;
    private final BooleanSupplier belongsHere;
    private final Executor disk;
    private final LongAdder read = new LongAdder();
    private int attempts;
    private SegmentCheck check;

    /** Null until an attempt is planned. */
    private SegmentCheck.Reading reading;

    /** @param replica null if it does not run */
    ReplicaCheck(Remainder remainder, ActorRef<PartitionCommand> replica, BooleanSupplier belongsHere, Executor disk) {
        this.remainder = remainder;
        this.replica = replica;
        this.belongsHere = belongsHere;
        this.disk = disk;
    }

    @Override
    public CompletionStage<Step> next() {
        if (replica == null) {
            return belongsHere.getAsBoolean() ? refused(OFFLINE) : checkedUpTo(remainder.to());
        } else if (reading != null) {
            return read();
        } else if (attempts++ == ATTEMPTS) {
            return refused("the segment at offset " + remainder.from() + " keeps changing, or the disk is full");
        }
        var planned = new CompletableFuture<SegmentCheck>();
        replica.tell(new PartitionCommand.PlanCheck(
                remainder.from(), planned::complete, () -> planned.completeExceptionally(new IOException(OFFLINE))));
        return reply(planned).thenCompose(plan -> plan == null ? checkedUpTo(remainder.to()) : begin(plan));
    }

    private CompletionStage<Step> begin(SegmentCheck plan) {
        check = plan;
        reading = plan.new Reading(read::add);
        return read();
    }

    private CompletionStage<Step> read() {
        return CompletableFuture.supplyAsync(this::advance, disk).thenCompose(done -> done ? record() : unfinished());
    }

    private boolean advance() {
        try {
            boolean done = reading.advance(STEP_BYTES);
            if (done) {
                close();
            }
            return done;
        } catch (IOException failure) {
            throw new CompletionException(failure);
        }
    }

    private CompletionStage<Step> record() {
        var recorded = new CompletableFuture<Boolean>();
        replica.tell(new PartitionCommand.RecordCheck(check, recorded::complete));
        return reply(recorded).thenCompose(counts -> counts ? checkedUpTo(check.endOffset()) : unfinished());
    }

    @Override
    public void close() {
        try {
            if (reading != null) {
                reading.close();
            }
        } catch (IOException failure) {
            LOG.debug("could not close a segment that was only read", failure);
        }
        reading = null;
    }

    private CompletionStage<Step> unfinished() {
        return CompletableFuture.completedStage(new Step(read.sumThenReset(), null));
    }

    private CompletionStage<Step> checkedUpTo(long offset) {
        return CompletableFuture.completedStage(
                new Step(read.sumThenReset(), remainder.between(offset, remainder.to())));
    }

    private static <T> CompletionStage<T> refused(String reason) {
        return CompletableFuture.failedStage(new IOException(reason));
    }

    private static <T> CompletionStage<T> reply(CompletableFuture<T> reply) {
        return reply.orTimeout(REPLY_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .exceptionallyCompose(
                        failure -> refused(failure instanceof TimeoutException ? "it does not answer" : OFFLINE));
    }
}
