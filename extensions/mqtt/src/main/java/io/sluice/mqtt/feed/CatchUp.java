/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.feed;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits until the reader has passed all that was committed when the wait began. Each partition has one question to its
 * leader in progress, and all who arrive meanwhile share the next. Pure, and not thread-safe.
 */
final class CatchUp {
    /** One partition that is not available must not stop all subscriptions. */
    static final long TIMEOUT_MS = 5_000;

    private static final Logger LOG = LoggerFactory.getLogger(CatchUp.class);

    private static final class Wait {
        final long deadlineMs;
        int missing;
        /** Null when the wait has ended. */
        Runnable then;

        Wait(long deadlineMs, int missing, Runnable then) {
            this.deadlineMs = deadlineMs;
            this.missing = missing;
            this.then = then;
        }

        void end() {
            Runnable action = then;
            then = null;
            if (action != null) {
                action.run();
            }
        }
    }

    private record Target(long end, List<Wait> waits) {}

    private static final class Partition {
        final List<Target> targets = new ArrayList<>();
        List<Wait> unasked = new ArrayList<>();
        /** Null unless a question is in progress. */
        List<Wait> asked;
    }

    private final Map<PartitionId, Partition> partitions = new HashMap<>();
    private final Queue<Wait> byDeadline = new ArrayDeque<>();
    private final Consumer<PartitionId> askEnd;
    private final ToLongFunction<PartitionId> position;
    private final LongAdder timeouts;

    /**
     * @param askEnd leads to one later call of {@link #answered}
     * @param position of the reader; {@link Long#MAX_VALUE} in a partition that is gone
     */
    CatchUp(Consumer<PartitionId> askEnd, ToLongFunction<PartitionId> position, LongAdder timeouts) {
        this.askEnd = askEnd;
        this.position = position;
        this.timeouts = timeouts;
    }

    void await(Set<PartitionId> ids, long nowMs, Runnable then) {
        if (ids.isEmpty()) {
            then.run();
            return;
        }
        Wait wait = new Wait(nowMs + TIMEOUT_MS, ids.size(), then);
        byDeadline.add(wait);
        for (PartitionId id : ids) {
            Partition partition = partitions.computeIfAbsent(id, same -> new Partition());
            partition.unasked.add(wait);
            ask(id, partition);
        }
    }

    private void ask(PartitionId id, Partition partition) {
        if (partition.asked == null && !partition.unasked.isEmpty()) {
            partition.asked = partition.unasked;
            partition.unasked = new ArrayList<>();
            askEnd.accept(id);
        }
    }

    /** @param end null if nobody could tell; the next tick asks again */
    void answered(PartitionId id, Long end) {
        Partition partition = partitions.get(id);
        List<Wait> asked = partition.asked;
        partition.asked = null;
        if (end == null) {
            asked.addAll(partition.unasked);
            partition.unasked = asked;
        } else {
            partition.targets.add(new Target(end, asked));
            ask(id, partition);
            moved(id);
        }
    }

    /** The reader's position has changed. */
    void moved(PartitionId id) {
        Partition partition = partitions.get(id);
        if (partition == null) {
            return;
        }
        long reached = position.applyAsLong(id);
        int passed = 0;
        for (;
                passed < partition.targets.size()
                        && partition.targets.get(passed).end() <= reached;
                passed++) {
            for (Wait wait : partition.targets.get(passed).waits()) {
                if (--wait.missing == 0) {
                    wait.end();
                }
            }
        }
        partition.targets.subList(0, passed).clear();
    }

    void tick(long nowMs) {
        partitions.keySet().forEach(this::moved);
        int late = 0;
        while (!byDeadline.isEmpty() && (byDeadline.peek().then == null || byDeadline.peek().deadlineMs <= nowMs)) {
            Wait wait = byDeadline.remove();
            late += wait.then == null ? 0 : 1;
            wait.end();
        }
        if (late > 0) {
            timeouts.add(late);
            LOG.warn(
                    "MQTT subscriptions changed without the latest messages: a routed partition is not available, or"
                            + " this node is more than {} ms behind changes={}",
                    TIMEOUT_MS,
                    late);
        }
        partitions.forEach((id, partition) -> {
            partition.unasked.removeIf(wait -> wait.then == null);
            partition.targets.removeIf(target -> target.waits().stream().allMatch(wait -> wait.then == null));
            ask(id, partition);
        });
        partitions.values().removeIf(partition -> partition.asked == null && partition.targets.isEmpty());
    }
}
