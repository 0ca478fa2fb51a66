/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.merge;

import java.util.ArrayDeque;
import java.util.Deque;

/** When the records of a partition became known. A backlog is known long before it is fetched, so it waits only once. */
final class Arrivals {
    /** Beyond this, records count as having arrived later, and only wait longer. */
    private static final int KEPT = 1_024;

    private record Arrival(long end, long at) {}

    private final Deque<Arrival> arrivals = new ArrayDeque<>();

    void add(long end, long now) {
        Arrival last = arrivals.peekLast();
        if (last == null || end > last.end()) {
            if (last != null && (last.at() == now || arrivals.size() == KEPT)) {
                arrivals.removeLast();
            }
            arrivals.add(new Arrival(end, now));
        }
    }

    /** Offsets must be asked for in their order. */
    long of(long offset) {
        while (arrivals.getFirst().end() <= offset) {
            arrivals.removeFirst();
        }
        return arrivals.getFirst().at();
    }
}
