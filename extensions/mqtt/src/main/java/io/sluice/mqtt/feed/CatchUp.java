/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.feed;

import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.route.CountedWarning;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/**
 * Waits until the reader has passed all that was committed when the wait began. Each partition has one question to its
 * leader in progress, and all who arrive meanwhile share the next. Pure, and not thread-safe.
 */
final class CatchUp {
    /** One partition that is not available must not stop all subscriptions. */
    static final long TIMEOUT_MS = 5_000;

    private static final class Wait {
        final long deadlineMs;
        int missing;
        /** Whether it has given up on a partition. */
        boolean skipped;
        /** Null when the wait has ended. */
        Runnable then;

        Wait(long deadlineMs, int missing, Runnable then) {
            this.deadlineMs = deadlineMs;
            this.missing = missing;
            this.then = then;
        }
    }

    private record Target(long end, List<Wait> waits) {}

    private static final class Partition {
        final List<Target> targets = new ArrayList<>();
        List<Wait> unasked = new ArrayList<>();
        /** Null unless a question is in progress. */
        List<Wait> asked;
        /** Whether a wait has timed out since the last answer. Later ones then ask only once. */
        boolean unavailable;
    }

    private final Map<PartitionId, Partition> partitions = new HashMap<>();
    private final Queue<Wait> byDeadline = new ArrayDeque<>();
    private final Consumer<PartitionId> askEnd;
    private final ToLongFunction<PartitionId> position;
    private final CountedWarning timeouts;

    /**
     * @param askEnd leads to one later call of {@link #answered}
     * @param position of the reader; {@link Long#MAX_VALUE} in a partition that is gone
     */
    CatchUp(Consumer<PartitionId> askEnd, ToLongFunction<PartitionId> position, CountedWarning timeouts) {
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
        if (partition.asked == null) {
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
        if (end != null) {
            partition.unavailable = false;
            partition.targets.add(new Target(end, asked));
            if (!partition.unasked.isEmpty()) {
                ask(id, partition);
            }
            moved(id);
        } else if (partition.unavailable) {
            for (Wait wait : asked) {
                wait.skipped = true;
                pass(wait);
            }
        } else {
            asked.addAll(partition.unasked);
            partition.unasked = asked;
        }
    }

    private void pass(Wait wait) {
        if (--wait.missing == 0) {
            end(wait);
        }
    }

    private void end(Wait wait) {
        Runnable action = wait.then;
        wait.then = null;
        if (action != null) {
            if (wait.missing > 0 || wait.skipped) {
                timeouts.add(() -> "timeoutMs=" + TIMEOUT_MS);
            }
            action.run();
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
            partition.targets.get(passed).waits().forEach(this::pass);
        }
        partition.targets.subList(0, passed).clear();
    }

    void tick(long nowMs) {
        partitions.keySet().forEach(this::moved);
        while (!byDeadline.isEmpty() && (byDeadline.peek().then == null || byDeadline.peek().deadlineMs <= nowMs)) {
            end(byDeadline.remove());
        }
        partitions.forEach((id, partition) -> {
            partition.unavailable |= partition.unasked.removeIf(wait -> wait.then == null);
            partition.targets.removeIf(target -> target.waits().stream().allMatch(wait -> wait.then == null));
            if (partition.unavailable || !partition.unasked.isEmpty()) {
                ask(id, partition);
            }
        });
        partitions.values().removeIf(partition -> partition.asked == null && partition.targets.isEmpty());
    }
}
