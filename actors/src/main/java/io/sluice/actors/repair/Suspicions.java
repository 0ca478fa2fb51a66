/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair;

import io.sluice.log.Damage;
import io.sluice.log.repair.SegmentCheck;
import java.io.IOException;
import java.util.List;
import java.util.NavigableSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicBoolean;

/** Checks the segments in which somebody has met a bad batch, one at a time. */
final class Suspicions {
    /** Further reports are dropped. Whoever meets damage meets it again. */
    private static final int OFFSETS_MAX = 64;

    private static final long PAUSE_MIN_MS = 200;

    /** A check that finds nothing is followed by a pause this many times as long, so false reports cost little. */
    private static final int PAUSE_FACTOR = 10;

    private final RepairHost host;
    private final Object name;
    private final RepairableLog log;
    private final Repairs owner;
    private final NavigableSet<Long> offsets = new ConcurrentSkipListSet<>();
    private final AtomicBoolean busy = new AtomicBoolean();
    private volatile boolean ended;

    Suspicions(RepairHost host, Object name, RepairableLog log, Repairs owner) {
        this.host = host;
        this.name = name;
        this.log = log;
        this.owner = owner;
    }

    /** Any thread may call this. */
    void add(long offset) {
        if (offsets.size() < OFFSETS_MAX && offsets.add(offset)) {
            wake();
        }
    }

    void end() {
        ended = true;
    }

    private void wake() {
        if (!offsets.isEmpty() && busy.compareAndSet(false, true)) {
            host.tell(this::checkNext);
        }
    }

    private void rest() {
        busy.set(false);
        wake();
    }

    private void checkNext() throws IOException {
        Long offset = offsets.pollFirst();
        SegmentCheck check = offset == null || offset < log.view().localStartOffset() ? null : log.planCheck(offset);
        if (check == null) {
            rest();
            return;
        }
        Background.run(
                host,
                host.capacity().segments(),
                () -> {
                    long beganMs = host.nowMs();
                    check.run(bytes -> requireOpen());
                    long tookMs = host.nowMs() - beganMs;
                    return () -> checked(offset, check, tookMs);
                },
                failure -> {
                    host.logger().warn("{}: could not check offset {}: {}", name, offset, failure.toString());
                    host.tellLater(PAUSE_FACTOR * PAUSE_MIN_MS, this::rest);
                });
    }

    private void requireOpen() {
        if (ended) {
            throw new CancellationException("the log is closed");
        }
    }

    private void checked(long offset, SegmentCheck check, long tookMs) throws IOException {
        List<Damage> before = owner.status().damage();
        if (owner.record(check)) {
            offsets.subSet(check.baseOffset(), check.endOffset()).clear();
        } else {
            offsets.add(offset);
        }
        if (owner.status().damage().equals(before)) {
            host.tellLater(Math.max(PAUSE_MIN_MS, PAUSE_FACTOR * tookMs), this::rest);
        } else {
            rest();
        }
    }
}
