/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.leader;

import akka.actor.typed.ActorRef;
import io.sluice.actors.dispatch.PartitionCaller;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.share.ShareConfig;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.core.Demand;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogView;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The way to one share partition, for any thread. Requests wait here and not in the actor's mailbox, so each gets its reply even if the actor stops. A fetch can
 * check for records and wait for them without a message, so idle partitions cost little.
 */
public final class ShareHandle {
    /**
     * A request. Exactly one of its functions is called.
     *
     * @param reads whether it reads records
     */
    record Call(Consumer<SharePartition> run, BiConsumer<ErrorCode, String> refuse, boolean reads) {
        Call(Consumer<SharePartition> run, BiConsumer<ErrorCode, String> refuse) {
            this(run, refuse, false);
        }
    }

    /**
     * A fetch that waits for records.
     *
     * @param minBytes it is not served before {@link ShareHandle#availableBytes} is this high
     * @param claim is asked before the reply. A fetch that waits at several partitions agrees only once
     */
    public record Waiter(Demand demand, long minBytes, BooleanSupplier claim, Consumer<Fetched> reply) {}

    private record Next(long offset, ShareConfig config) {}

    final ShareKey key;
    final PartitionHandle partition;
    private final ShareContext context;
    private final Queue<Call> calls = new ConcurrentLinkedQueue<>();
    private final Map<Object, Waiter> waiters = new LinkedHashMap<>();
    private volatile ActorRef<SharePartition.Command> actor;
    private volatile Next next;
    private volatile Fetched refusal;
    private volatile boolean used;

    /** @param partition null only if the handle is closed at once */
    ShareHandle(ShareKey key, PartitionHandle partition, ShareContext context) {
        this.key = key;
        this.partition = partition;
        this.context = context;
    }

    /** Why nothing can be fetched through this handle any more; null while it is open. */
    public Fetched refusal() {
        return refusal;
    }

    /** Whether a fetch would probably acquire records. False while the state is loading. */
    public boolean hasRecords() {
        Next known = next;
        return known != null && known.offset() < known.config().endOf(partition.view());
    }

    /** Estimates the bytes from the next available record to the end of the log. */
    public long availableBytes() {
        Next known = next;
        LogView view = known == null ? null : partition.view();
        return view == null || known.offset() >= known.config().endOf(view)
                ? 0
                : view.bytesFrom(
                        Math.max(known.offset(), view.logStartOffset()),
                        known.config().bound());
    }

    /** Acquires what is available now. The reply runs on any thread. */
    public void fetch(Demand demand, Consumer<Fetched> reply) {
        submit(new Call(
                share -> reply.accept(share.fetch(demand)),
                (error, message) -> reply.accept(refusal),
                demand.maxRecords() > 0));
    }

    /** Counts bytes that go to a Kafka client. */
    public void sent(int bytes) {
        partition.sent(bytes);
    }

    /**
     * Serves the waiter once, when there are records or the handle closes. The longest waiter is served first.
     *
     * @param id identifies the waiter for {@link #cancel}
     * @return false if too many are waiting
     */
    public boolean await(Object id, Waiter waiter) {
        if (context.metrics().waiting.sum() >= context.limits().waiting()) {
            context.metrics().refusedWaits.increment();
            return false;
        }
        used = true;
        synchronized (waiters) {
            if (waiters.put(id, waiter) == null) {
                context.metrics().waiting.increment();
            }
        }
        if (refusal != null) {
            refuseAll();
        } else if (hasRecords()) {
            wake();
        }
        return true;
    }

    public void cancel(Object id) {
        synchronized (waiters) {
            if (waiters.remove(id) != null) {
                context.metrics().waiting.decrement();
            }
        }
    }

    void submit(Call call) {
        calls.add(call);
        if (refusal != null) {
            refuseAll();
        } else {
            wake();
        }
    }

    void attach(ActorRef<SharePartition.Command> started) {
        actor = started;
    }

    void wake() {
        ActorRef<SharePartition.Command> target = actor;
        if (target != null) {
            PartitionCaller.send(true, () -> target.tell(SharePartition.Task.SERVE));
        }
    }

    void publish(long nextOffset, ShareConfig config) {
        next = new Next(nextOffset, config);
    }

    /** Whether a fetch has waited since the last call. */
    boolean wasAwaited() {
        boolean before = used;
        synchronized (waiters) {
            used = !waiters.isEmpty();
        }
        return before;
    }

    Call peekCall() {
        return calls.peek();
    }

    Call nextCall() {
        return calls.poll();
    }

    boolean hasWaiters() {
        synchronized (waiters) {
            return !waiters.isEmpty();
        }
    }

    /** Removes waiters that need no more than these bytes, until one can be claimed; null if none is left. */
    Waiter nextWaiter(long availableBytes) {
        synchronized (waiters) {
            for (Iterator<Waiter> all = waiters.values().iterator(); all.hasNext(); ) {
                Waiter waiter = all.next();
                if (waiter.minBytes() > availableBytes) {
                    continue;
                }
                all.remove();
                context.metrics().waiting.decrement();
                if (waiter.claim().getAsBoolean()) {
                    return waiter;
                }
            }
            return null;
        }
    }

    void close(ErrorCode error, String message) {
        close(Fetched.failed(error, message));
    }

    void close(Fetched reason) {
        refusal = reason;
        refuseAll();
    }

    private void refuseAll() {
        for (Call call = nextCall(); call != null; call = nextCall()) {
            call.refuse().accept(refusal.error(), refusal.message());
        }
        for (Waiter waiter = nextWaiter(Long.MAX_VALUE); waiter != null; waiter = nextWaiter(Long.MAX_VALUE)) {
            waiter.reply().accept(refusal);
        }
    }
}
