/* SPDX-License-Identifier: Apache-2.0 */
package fleet;

import java.util.HashMap;
import java.util.Map;

/** What one reader has received of each truck. Its size does not grow with the positions. Not thread-safe. */
public final class Received {
    private final Map<Integer, Truck> trucks = new HashMap<>();
    private long positions;

    /** It has received all positions from {@code first} to before {@code next}, unless there were gaps. */
    static final class Truck {
        final long first;
        long next;
        long gaps;
        /** A hash of all positions in their order, with the repeated ones. */
        long hash;

        Position last;

        private Truck(long first) {
            this.first = first;
            this.next = first;
        }
    }

    public void add(Position position) {
        Truck truck = trucks.computeIfAbsent(position.truck(), number -> new Truck(position.seq()));
        if (position.seq() > truck.next || position.seq() < truck.first) {
            truck.gaps++;
        }
        truck.next = Math.max(truck.next, position.seq() + 1);
        truck.hash = truck.hash * 1_000_003 + position.hashCode();
        truck.last = position;
        positions++;
    }

    public long positions() {
        return positions;
    }

    Map<Integer, Truck> trucks() {
        return trucks;
    }
}
