/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share;

import io.sluice.actors.coordinator.CoordinatorKind;
import java.util.concurrent.atomic.LongAdder;

/** The counters of a node's share partitions and their stored state. Thread-safe. */
public final class ShareMetrics {
    public final LongAdder delivered = new LongAdder();
    public final LongAdder accepted = new LongAdder();
    public final LongAdder released = new LongAdder();
    public final LongAdder rejected = new LongAdder();
    public final LongAdder expired = new LongAdder();
    public final LongAdder exhausted = new LongAdder();
    public final LongAdder deadLetters = new LongAdder();
    public final LongAdder redriven = new LongAdder();
    public final LongAdder deadLetterRetries = new LongAdder();
    public final LongAdder writeRetries = new LongAdder();
    public final LongAdder refusedPartitions = new LongAdder();
    public final LongAdder refusedDelays = new LongAdder();
    public final LongAdder refusedWaits = new LongAdder();
    public final LongAdder refusedForMemory = new LongAdder();
    public final LongAdder waiting = new LongAdder();
    public final LongAdder memoryBytes = new LongAdder();
    public final LongAdder acquired = new LongAdder();
    public final LongAdder delayed = new LongAdder();
    public final LongAdder fullWindows = new LongAdder();
    public final Coordinator state = new Coordinator(new LongAdder(), new LongAdder(), new LongAdder());

    /** The counters of the coordinators that store the state. */
    public record Coordinator(LongAdder waitingRequests, LongAdder refusedRequests, LongAdder reloads)
            implements CoordinatorKind.Meters {}
}
