/* SPDX-License-Identifier: Apache-2.0 */
package fleet;

import java.util.Comparator;
import java.util.stream.IntStream;

/**
 * The positions of the trucks of one connection, numbered from 0 in the order of their times. It stores none of them,
 * because each can be computed again. So an outage of any length needs no memory and loses nothing.
 */
final class Outbox {
    /** The most positions without an acknowledgement. It is Sluice's default for sluice.mqtt.receive.max. */
    static final int WINDOW = Long.SIZE;

    private final Traffic traffic;
    private final int[] trucks;
    private final long start;

    /** All positions below this number are acknowledged. */
    private long acknowledged;
    /** Bit i is set if the position {@code acknowledged + i} was acknowledged before an earlier one. */
    private long early;

    private long next;
    private long sent;
    private long resent;

    Outbox(Traffic traffic, int firstTruck, int count, long start) {
        this.traffic = traffic;
        this.start = start;
        this.trucks = IntStream.range(firstTruck, firstTruck + count)
                .boxed()
                .sorted(Comparator.comparingLong(truck -> Position.time(truck, Position.firstSeq(truck, start))))
                .mapToInt(Integer::intValue)
                .toArray();
    }

    /** Whether a position from before this time can be sent now. */
    boolean hasNext(long before) {
        return next - acknowledged < WINDOW && time(next) < before;
    }

    int nextPacketId() {
        return (int) (next % WINDOW) + 1;
    }

    Position next() {
        Position position = traffic.position(truck(next), seq(next));
        if (next < sent) {
            resent++;
        }
        next++;
        sent = Math.max(sent, next);
        return position;
    }

    /** Returns false if no such packet waits for an acknowledgement. */
    boolean acknowledge(int packetId) {
        int ahead = Math.floorMod(packetId - 1 - acknowledged, WINDOW);
        if (packetId < 1 || packetId > WINDOW || acknowledged + ahead >= next) {
            return false;
        }
        early |= 1L << ahead;
        while ((early & 1) == 1) {
            early >>>= 1;
            acknowledged++;
        }
        return true;
    }

    /** After a lost connection, all positions from the first unacknowledged one are sent again, in their order. */
    void rewind() {
        next = acknowledged;
        early = 0;
    }

    boolean isWaiting() {
        return next > acknowledged;
    }

    /** The time of the oldest position that is not acknowledged. */
    long oldest() {
        return time(acknowledged);
    }

    long acknowledged() {
        return acknowledged;
    }

    long unacknowledged() {
        return sent - acknowledged;
    }

    long resent() {
        return resent;
    }

    /** Adds a line for each truck: its number, its first sequence number, and how many positions are acknowledged. */
    void report(StringBuilder lines) {
        for (int i = 0; i < trucks.length; i++) {
            long count = (acknowledged + trucks.length - 1 - i) / trucks.length;
            lines.append(trucks[i] + " " + seq(i) + " " + count + "\n");
        }
    }

    private int truck(long number) {
        return trucks[(int) (number % trucks.length)];
    }

    private long seq(long number) {
        return Position.firstSeq(truck(number), start) + number / trucks.length;
    }

    private long time(long number) {
        return Position.time(truck(number), seq(number));
    }
}
