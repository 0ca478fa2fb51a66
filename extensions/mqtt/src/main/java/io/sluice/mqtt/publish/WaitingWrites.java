/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.publish;

import io.sluice.log.ErrorCode;
import io.sluice.mqtt.message.Reason;
import io.sluice.node.metrics.Meters;
import io.sluice.node.produce.ProduceException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Limits the memory of all unfinished writes of a node, and hands out their results. Thread-safe. */
final class WaitingWrites {
    static final String SETTING = "sluice.mqtt.publish.waiting.max.bytes";

    private static final Logger LOG = LoggerFactory.getLogger(WaitingWrites.class);

    private final long bytesMax;
    private final Meters meters;
    private final AtomicLong bytes = new AtomicLong();
    private final LongAdder stored = new LongAdder();
    private final LongAdder refused = new LongAdder();
    private final LongAdder failed = new LongAdder();
    private final LongAdder overLimit = new LongAdder();
    private volatile boolean full;
    private volatile boolean registered;

    WaitingWrites(long bytesMax, Meters meters) {
        this.bytesMax = bytesMax;
        this.meters = meters;
    }

    /**
     * Returns false if the write has been answered instead. At the limit, all writes are refused until half of the memory
     * is free, so that a client's next message does not overtake the one that it must send again.
     */
    boolean admit(Write write) {
        if (!registered) {
            register();
        }
        long before = bytes.getAndAdd(write.bytes());
        if (before < (full ? bytesMax / 2 : bytesMax)) {
            if (full) {
                full = false;
            }
            return true;
        }
        full = true;
        bytes.addAndGet(-write.bytes());
        overLimit.increment();
        var reason = new Reason(
                Reason.SERVER_UNAVAILABLE,
                "Too many messages wait to be written on this node (" + SETTING + "=" + bytesMax + ").");
        execute(write.executor(), () -> write.result().accept(reason));
        return false;
    }

    private synchronized void register() {
        if (!registered) {
            meters.gauge("mqtt.publish.waiting.bytes", "memory of messages that wait to be committed", bytes::get);
            meters.counter("mqtt.publish.stored", "messages that were committed", stored);
            meters.counter("mqtt.publish.refused", "messages that their topic refused", refused);
            meters.counter("mqtt.publish.failed", "messages whose write failed or timed out", failed);
            meters.counter("mqtt.publish.over.limit", "messages refused because too many waited", overLimit);
            registered = true;
        }
    }

    /**
     * Answers admitted writes in their order, with one task for each executor.
     *
     * @param failures by the place of the write; null for one that is committed
     */
    void finish(List<Write> writes, IntFunction<Throwable> failures) {
        Map<Executor, List<Runnable>> answers = new HashMap<>(4);
        long freed = 0;
        for (int i = 0; i < writes.size(); i++) {
            Write write = writes.get(i);
            Reason reason = count(failures.apply(i));
            freed += write.bytes();
            answers.computeIfAbsent(write.executor(), executor -> new ArrayList<>())
                    .add(() -> write.result().accept(reason));
        }
        bytes.addAndGet(-freed);
        answers.forEach((executor, own) -> execute(executor, () -> own.forEach(WaitingWrites::runAlone)));
    }

    private Reason count(Throwable thrown) {
        Throwable failure = thrown instanceof CompletionException ? thrown.getCause() : thrown;
        if (failure == null) {
            stored.increment();
            return Reason.SUCCESS;
        } else if (failure instanceof ProduceException refusal && refusal.blamesRecords()) {
            refused.increment();
            boolean invalid = refusal.error() == ErrorCode.INVALID_RECORD;
            return new Reason(
                    invalid ? Reason.PAYLOAD_FORMAT_INVALID : Reason.IMPLEMENTATION_SPECIFIC_ERROR,
                    refusal.getMessage());
        }
        failed.increment();
        return new Reason(
                Reason.SERVER_UNAVAILABLE,
                failure instanceof ProduceException ? failure.getMessage() : "The node could not write the message.");
    }

    /** The other clients of the same task must still get their results. */
    private static void runAlone(Runnable answer) {
        try {
            answer.run();
        } catch (RuntimeException bug) {
            LOG.error("could not hand the result of a write to its MQTT client", bug);
        }
    }

    private static void execute(Executor executor, Runnable task) {
        try {
            executor.execute(task);
        } catch (RejectedExecutionException stopped) {
            LOG.debug("the connections of some writes have ended with their thread", stopped);
        }
    }
}
