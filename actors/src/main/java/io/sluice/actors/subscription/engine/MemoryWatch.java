/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.engine;

import io.sluice.actors.subscription.ReadPermits;
import io.sluice.actors.subscription.ReaderMemory;
import io.sluice.actors.subscription.ReaderMemory.Pressure;
import io.sluice.actors.subscription.SlowReaderPolicy;
import io.sluice.actors.subscription.SubscriptionException;
import io.sluice.actors.subscription.SubscriptionMeters;
import io.sluice.actors.subscription.core.SubscriptionCore;
import io.sluice.actors.subscription.index.IndexedSubscriber;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps one subscription within the {@link ReaderMemory}. A subscriber that takes nothing between two looks has stalled, and
 * gives its buffer back. Not thread-safe.
 */
final class MemoryWatch {
    private static final Duration SOON = Duration.ofMillis(100);
    private static final Duration LATER = Duration.ofSeconds(5);

    final BudgetedHandover handover;

    private final ReaderMemory memory;
    private final SubscriptionMeters meters;
    private final SubscriptionCore core;
    private final IndexedSubscriber indexed;
    private final boolean pauses;
    private final boolean counted;
    private final boolean decodes;
    private final List<ReadPermits.Permit> permits = new ArrayList<>(0);

    /** The interval of the pending look; null if there is none. */
    private Duration pending;

    private Duration stalled = Duration.ZERO;
    private boolean progressed;
    private boolean restricted;
    private long starvedBefore;

    MemoryWatch(SubscriptionEngine engine, SubscriptionCore core, IndexedSubscriber indexed, SlowReaderPolicy policy) {
        this.memory = engine.memory();
        this.meters = engine.meters();
        this.core = core;
        this.indexed = indexed;
        this.counted = engine.isCounted();
        this.decodes = engine.decodes();
        this.pauses = policy == SlowReaderPolicy.PAUSE;
        this.handover = new BudgetedHandover(memory, meters.handedOver, decodes);
    }

    /** Waits until a backlog may be read. Call {@link #read} when its result is taken. */
    ReadPermits.Permit permit() {
        ReadPermits.Permit permit = memory.reads.acquire();
        permits.add(permit);
        return permit;
    }

    void read(ReadPermits.Permit permit) {
        permits.remove(permit);
        memory.reads.release(permit);
    }

    void close() {
        List.copyOf(permits).forEach(this::read);
        handover.release();
    }

    void delivered() {
        progressed = true;
    }

    /** Call this before reads begin. */
    void restrict(boolean demand) {
        if (!counted) {
            return;
        }
        Pressure pressure = memory.pressure(core.bufferedBytes());
        boolean waits = handover.isWaiting();
        if (waits || (pressure == Pressure.OVERFLOWING && !demand)) {
            shed();
        }
        boolean backlog = !waits && (handover.isProven() || pressure.compareTo(Pressure.FULL) < 0);
        // A copy would lose the outcome of a decoder, whose parts are small anyway.
        core.allow(pressure == Pressure.NONE, backlog, pressure == Pressure.NONE || handover.isProven() || decodes);
        restricted = (demand && !backlog) || (pressure != Pressure.NONE && core.bufferedBytes() > 0);
    }

    private void shed() {
        core.shed().forEach(indexed::leave);
    }

    /** After how long {@link #look} must be called; null if a pending call will do, or none is needed. */
    Duration nextLook() {
        Duration wanted = restricted ? SOON : LATER;
        boolean needed = counted && (restricted || core.bufferedBytes() > 0 || handover.holdsAny());
        if (!needed || (pending != null && pending.compareTo(wanted) <= 0)) {
            return null;
        }
        pending = wanted;
        progressed = false;
        starvedBefore = memory.starved.sum();
        return wanted;
    }

    /** @throws SubscriptionException if the subscriber has stalled with memory that others wait for */
    void look(boolean demand) {
        stalled = progressed || demand ? Duration.ZERO : stalled.plus(pending);
        pending = null;
        if (demand && !progressed) {
            handover.release();
        } else if (!stalled.isZero() && (pauses || restricted)) {
            shed();
        }
        if (demand && handover.isWaiting()) {
            memory.starved.increment();
        } else if (stalled.compareTo(ReaderMemory.EVICTION) >= 0
                && handover.holdsAny()
                && memory.starved.sum() != starvedBefore) {
            meters.evicted.increment();
            throw new SubscriptionException(
                    SubscriptionException.Code.EVICTED,
                    "the subscriber has stalled, and others need its memory (" + ReaderMemory.SETTING + ")");
        }
    }
}
