/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.snapshot;

import akka.actor.typed.ActorSystem;
import io.sluice.actors.BoundedExecutor;
import io.sluice.actors.subscription.SubscriptionException;
import io.sluice.actors.subscription.Subscriptions;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tables of a node: which exist, and what gives way when memory is short. All work on them is done on
 * {@link #executor}, one short task at a time, so it needs no locks and holds up no actor.
 */
final class Tables {
    private static final Logger LOG = LoggerFactory.getLogger(Tables.class);

    /** An unused table is kept for so long. */
    private static final Duration IDLE = Duration.ofMinutes(10);

    private static final Duration IDLE_CHECK = Duration.ofMinutes(1);

    /** A reader who needs longer for a snapshot gives way when memory is short. */
    private static final Duration SLOW = Duration.ofSeconds(10);

    /** For so long, the failure of a table is repeated without another pass over the log. */
    private static final Duration TOO_LARGE_BACKOFF = Duration.ofSeconds(30);

    private static final Duration FAILURE_BACKOFF = Duration.ofSeconds(1);

    private record Failure(Throwable cause, long untilMs) {}

    final SnapshotContext context;
    final Subscriptions log;
    final Executor executor;
    final SnapshotMemory memory;
    final LogStarts logStarts;
    private final Map<TopicTable.Key, TopicTable> current = new HashMap<>();
    /** This also has outdated tables, which only serve the readers that they have. */
    private final Set<TopicTable> all = new LinkedHashSet<>();

    private final Map<TopicTable.Key, Failure> failures = new HashMap<>();
    /** When tables were refused for their own size. Their next attempts must not push the others out again. */
    private final Map<TopicTable.Key, Long> oversizedAtMs = new HashMap<>();

    private final AtomicBoolean roomRequested = new AtomicBoolean();
    private boolean checkScheduled;

    Tables(Subscriptions log, SnapshotContext context) {
        this.context = context;
        this.log = log;
        this.logStarts = new LogStarts(log, context.system());
        this.executor = new BoundedExecutor(context.executor(), 1);
        this.memory = new SnapshotMemory(context.maxBytes(), context.meters().bytes, this::requestRoom);
    }

    void open(TableRead read) {
        long nowMs = context.clock().millis();
        failures.values().removeIf(failure -> failure.untilMs() <= nowMs);
        oversizedAtMs.values().removeIf(timeMs -> timeMs <= nowMs - IDLE.toMillis());
        Failure failure = failures.get(read.key);
        if (failure != null) {
            read.fail(failure.cause());
            return;
        }
        TopicTable table = current.get(read.key);
        if (table == null || !table.isCurrent()) {
            if (table != null && table.isIdle()) {
                drop(table);
            }
            table = new TopicTable(read.key, this);
            table.start();
            current.put(read.key, table);
            all.add(table);
            context.meters().tables.set(all.size());
            scheduleCheck();
        }
        read.join(table);
    }

    void failed(TopicTable table, Throwable cause) {
        refuse(table, cause, table.isLoading() ? FAILURE_BACKOFF : Duration.ZERO);
    }

    private void refuse(TopicTable table, Throwable cause, Duration backoff) {
        if (table.equals(current.get(table.key))) {
            failures.put(table.key, new Failure(cause, context.clock().millis() + backoff.toMillis()));
        }
        discard(table, cause);
    }

    /** Ends the readers of a table. The next one builds another. */
    void discard(TopicTable table, Throwable cause) {
        drop(table);
        table.failReads(cause);
    }

    private void drop(TopicTable table) {
        current.remove(table.key, table);
        all.remove(table);
        context.meters().tables.set(all.size());
        table.close();
    }

    private void scheduleCheck() {
        if (!checkScheduled && !all.isEmpty()) {
            checkScheduled = true;
            ActorSystem<?> system = context.system();
            system.scheduler()
                    .scheduleOnce(IDLE_CHECK, () -> executor.execute(this::dropUnused), system.executionContext());
        }
    }

    private void dropUnused() {
        checkScheduled = false;
        long beforeMs = context.clock().millis() - IDLE.toMillis();
        all.stream()
                .filter(table -> table.isIdle() && table.usedMs() <= beforeMs)
                .toList()
                .forEach(this::drop);
        try {
            scheduleCheck();
        } catch (IllegalStateException stopping) {
            // A scheduler that stops runs its tasks early, and takes no more.
        }
    }

    private void requestRoom() {
        if (roomRequested.compareAndSet(false, true)) {
            executor.execute(() -> {
                roomRequested.set(false);
                makeRoom();
            });
        }
    }

    /** What is missed least goes first. The last table outlasts large readers, because all readers need it. */
    void makeRoom() {
        boolean freed = true;
        while (freed && memory.isExceeded()) {
            long nowMs = context.clock().millis();
            freed = refuseLargest(table -> table.isLoading() && oversizedAtMs.containsKey(table.key))
                    || (all.size() > 1 && evictIdle())
                    || memory.evictReader()
                    || all.stream().anyMatch(table -> table.expireReads(nowMs - SLOW.toMillis()))
                    || all.stream().anyMatch(TopicTable::dropIndexes)
                    || all.stream().anyMatch(table -> table.hasPinnedRows() && table.expireReads(nowMs))
                    || evictIdle()
                    || refuseLargest(table -> true);
        }
    }

    private boolean evictIdle() {
        Optional<TopicTable> oldest =
                all.stream().filter(TopicTable::isIdle).min(Comparator.comparingLong(TopicTable::usedMs));
        oldest.ifPresent(table -> {
            context.meters().evicted.increment();
            drop(table);
        });
        return oldest.isPresent();
    }

    private boolean refuseLargest(Predicate<TopicTable> among) {
        Optional<TopicTable> largest = all.stream()
                .filter(among)
                .max(Comparator.comparing(TopicTable::isLoading).thenComparingLong(TopicTable::bytes));
        largest.ifPresent(table -> {
            SubscriptionException refusal = SnapshotFailures.tooLarge(
                    "the latest records of topic '" + table.key.topic() + "'", context.maxBytes());
            if (table.bytes() > context.maxBytes() / 2) {
                oversizedAtMs.put(table.key, context.clock().millis());
            }
            LOG.warn("{}", refusal.getMessage());
            refuse(table, refusal, TOO_LARGE_BACKOFF);
        });
        return largest.isPresent();
    }
}
