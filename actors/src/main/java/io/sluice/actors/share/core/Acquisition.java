/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.core;

import io.sluice.actors.share.AcquiredRange;
import io.sluice.actors.share.Suspect;
import io.sluice.actors.share.core.Runs.Run;
import java.util.ArrayList;
import java.util.List;

/** Chooses the records for one {@link Demand}. The caller reads the log at {@link #next}, reports each batch, and must end with {@link #finish}. */
public final class Acquisition {
    private final DeliveryWindow window;
    private final Demand demand;
    private final List<AcquiredRange> ranges = new ArrayList<>();
    private long room;
    private long position;
    private boolean closed;
    private Suspect suspect = Suspect.NONE;

    public Acquisition(DeliveryWindow window, Demand demand) {
        this.window = window;
        this.demand = demand;
        this.room = Math.min(demand.maxRecords(), window.freeLocks());
    }

    /** The next offset that could be acquired; {@link DeliveryWindow#NONE} if the acquisition is complete. */
    public long next() {
        return closed || room <= 0 ? DeliveryWindow.NONE : window.firstAvailable(position);
    }

    /** The log has nothing to deliver between the previous batch and this offset. */
    public void skipTo(long offset) {
        if (offset > position) {
            window.skip(position, offset - 1);
            position = offset;
        }
    }

    /** Takes available records of the next batch, and returns whether there were any. */
    public boolean take(long baseOffset, long lastOffset) {
        skipTo(baseOffset);
        long before = room;
        long last = Math.min(lastOffset, window.lastOffset());
        while (!closed && position <= last && (room > 0 || demand.wholeBatches())) {
            Run<Integer> run = window.available.atOrAfter(position);
            if (run.first() > last) {
                break;
            }
            position = Math.min(last, run.last()) + 1;
            takeRun(run.first(), position - 1, run.value());
        }
        position = lastOffset + 1;
        return room < before;
    }

    public Suspect suspect() {
        return suspect;
    }

    /** Locks the chosen records. */
    public List<AcquiredRange> finish(long nowMs) {
        ranges.forEach(range -> window.lock(demand, range, nowMs));
        return ranges;
    }

    private void takeRun(long first, long last, int count) {
        if (count >= window.config().deliveryLimit()) {
            // The limit was lowered after the last delivery.
            window.available.remove(first, last);
            window.retry(first, last, count);
            return;
        }
        long firstSuspect = window.firstSuspect(first, last, count);
        long size = Math.min(last + 1, firstSuspect) - first;
        if (size > 0) {
            add(first, demand.wholeBatches() ? size : Math.min(size, room), count + 1);
        } else if (ranges.isEmpty() && demand.takesSuspects()) {
            suspect = Suspect.TAKEN;
            add(first, 1, count + 1);
        } else if (ranges.isEmpty()) {
            suspect = Suspect.WAITS;
        }
        closed |= firstSuspect <= last;
    }

    private void add(long first, long size, int deliveryCount) {
        long last = first + size - 1;
        window.available.remove(first, last);
        room -= size;
        AcquiredRange previous = ranges.isEmpty() ? null : ranges.get(ranges.size() - 1);
        if (previous != null
                && previous.last() + 1 == first
                && previous.deliveryCount() == deliveryCount
                && (demand.rangeRecords() <= 0 || previous.size() < demand.rangeRecords())) {
            ranges.set(ranges.size() - 1, new AcquiredRange(previous.first(), last, deliveryCount));
        } else {
            ranges.add(new AcquiredRange(first, last, deliveryCount));
            closed = ranges.size() == StateRange.MAX_PER_MESSAGE;
        }
    }
}
