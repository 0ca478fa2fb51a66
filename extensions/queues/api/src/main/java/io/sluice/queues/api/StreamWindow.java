/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.api;

import io.sluice.actors.share.Acknowledgement;
import io.sluice.actors.subscription.PartitionName;
import io.sluice.queues.worker.Ack;
import io.sluice.queues.worker.Deliveries;
import io.sluice.queues.worker.Timers;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Counts the unsettled records of a stream. Server-sent events have no credit, and TCP's buffers would hold thousands of locked records. Thread-safe. */
final class StreamWindow {
    /** A released record may be delivered again before its release is confirmed, so the count is part of the key. */
    private record Held(PartitionName partition, long offset, int count) {}

    private final int size;
    private final Timers timers;

    /** When each lock expires. */
    private Map<Held, Long> held = new HashMap<>();

    private int lockMs;
    private boolean isSweeping;
    private CompletableFuture<Integer> waiting;
    private Runnable cancelTimer = () -> {};

    StreamWindow(int size, Timers timers) {
        this.size = size;
        this.timers = timers;
    }

    /** Waits until there is room, and returns for how many records. One call at a time. */
    synchronized CompletableFuture<Integer> room() {
        var room = new CompletableFuture<Integer>();
        waiting = room;
        check();
        return room;
    }

    synchronized void delivered(Deliveries deliveries) {
        lockMs = deliveries.lockMs();
        long expiry = timers.nowMs() + lockMs;
        for (int i = 0; i < deliveries.records().size(); i++) {
            held.put(
                    new Held(
                            deliveries.partition(),
                            deliveries.records().get(i).offset(),
                            deliveries.counts().get(i)),
                    expiry);
        }
        if (!isSweeping) {
            sweep();
        }
    }

    /** A stalled stream never asks for room, and would keep its expired records outside the readers' budget. */
    private synchronized void sweep() {
        dropExpired();
        isSweeping = !held.isEmpty();
        if (isSweeping) {
            timers.after(lockMs, this::sweep);
        } else {
            held = new HashMap<>();
        }
    }

    private void dropExpired() {
        long nowMs = timers.nowMs();
        held.values().removeIf(expiry -> expiry <= nowMs);
    }

    synchronized int heldRecords() {
        return held.size();
    }

    /** Call this before an acknowledgement is sent, and run the result once it is confirmed. */
    synchronized Runnable acknowledging(Ack ack) {
        Map<Held, Acknowledgement.Type> named = new HashMap<>();
        for (Held record : held.keySet()) {
            for (Acknowledgement range : ack.ranges()) {
                if (range.first() <= record.offset()
                        && record.offset() <= range.last()
                        && record.partition().equals(ack.partition())) {
                    named.put(record, range.type());
                }
            }
        }
        return () -> confirmed(named);
    }

    private synchronized void confirmed(Map<Held, Acknowledgement.Type> named) {
        long nowMs = timers.nowMs();
        named.forEach((record, outcome) ->
                held.replace(record, outcome == Acknowledgement.Type.RENEW ? nowMs + lockMs : nowMs));
        check();
    }

    private synchronized void check() {
        cancelTimer.run();
        if (waiting == null) {
            return;
        }
        dropExpired();
        int free = size - held.size();
        if (free > 0) {
            CompletableFuture<Integer> room = waiting;
            waiting = null;
            timers.execute(() -> room.complete(free));
        } else {
            cancelTimer = timers.after(Collections.min(held.values()) - timers.nowMs(), this::check);
        }
    }
}
