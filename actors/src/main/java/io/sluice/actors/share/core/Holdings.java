/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.core;

import io.sluice.actors.share.Acknowledgement;
import io.sluice.actors.share.AcquiredRange;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.Suspect;
import io.sluice.actors.share.core.Runs.Run;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * The records that one owner holds in all partitions, as far as it knows. They decide when it may take a {@link Suspect}.
 * Thread-safe.
 *
 * <p>An owner that meets a suspect takes nothing more until it holds nothing. It waits for one lock duration at most, because
 * it may have a long job. After that it takes suspects beside its other records.
 */
public final class Holdings {
    private static final long NEVER = Long.MAX_VALUE;

    /** When each lock expires. */
    private final Map<ShareKey, Runs<Long>> deadlines = new HashMap<>();

    private final LongSupplier clockMs;
    private long firstDeadlineMs = NEVER;
    private long waitsUntilMs = NEVER;
    private int lockMs;

    public Holdings(LongSupplier clockMs) {
        this.clockMs = clockMs;
    }

    public synchronized void acquired(ShareKey key, List<AcquiredRange> ranges, Suspect suspect, int newLockMs) {
        lockMs = newLockMs;
        ranges.forEach(range -> hold(key, range.first(), range.last()));
        if (suspect != Suspect.NONE && waitsUntilMs == NEVER) {
            waitsUntilMs = clockMs.getAsLong() + lockMs;
        }
    }

    public synchronized void acknowledged(ShareKey key, List<Acknowledgement> acknowledgements) {
        for (Acknowledgement each : acknowledgements) {
            if (each.type() != Acknowledgement.Type.RENEW) {
                drop(key, each.first(), each.last());
            } else if (deadlines.containsKey(key)) {
                deadlines.get(key).within(each.first(), each.last()).forEach(run -> hold(key, run.first(), run.last()));
            }
        }
    }

    public synchronized void returned(ShareKey key, List<AcquiredRange> ranges) {
        ranges.forEach(range -> drop(key, range.first(), range.last()));
    }

    public synchronized boolean isEmpty() {
        if (clockMs.getAsLong() >= firstDeadlineMs) {
            expire();
        }
        return deadlines.isEmpty();
    }

    /** How long the owner must take nothing, unless it finishes its records before. */
    public synchronized long waitMs() {
        waitsUntilMs = isEmpty() ? NEVER : waitsUntilMs;
        return waitsUntilMs == NEVER ? 0 : Math.max(0, waitsUntilMs - clockMs.getAsLong());
    }

    public synchronized boolean takesSuspects() {
        return waitMs() == 0 && (deadlines.isEmpty() || waitsUntilMs != NEVER);
    }

    private void hold(ShareKey key, long first, long last) {
        long deadlineMs = clockMs.getAsLong() + lockMs;
        deadlines.computeIfAbsent(key, any -> new Runs<>()).put(first, last, deadlineMs);
        firstDeadlineMs = Math.min(firstDeadlineMs, deadlineMs);
    }

    private void drop(ShareKey key, long first, long last) {
        deadlines.computeIfPresent(key, (same, held) -> {
            // The range is a client's, and nobody has checked it yet.
            held.within(first, last).forEach(run -> held.remove(run.first(), run.last()));
            return held.count() == 0 ? null : held;
        });
    }

    private void expire() {
        long nowMs = clockMs.getAsLong();
        firstDeadlineMs = NEVER;
        for (ShareKey key : List.copyOf(deadlines.keySet())) {
            for (Run<Long> run : deadlines.get(key).within(0, Long.MAX_VALUE)) {
                if (run.value() <= nowMs) {
                    drop(key, run.first(), run.last());
                } else {
                    firstDeadlineMs = Math.min(firstDeadlineMs, run.value());
                }
            }
        }
    }
}
