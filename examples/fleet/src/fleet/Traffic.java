/* SPDX-License-Identifier: Apache-2.0 */
package fleet;

import java.util.List;
import java.util.SplittableRandom;

/** Computes any position from the seed, the truck and the sequence number, so that a checker needs no recording. */
public final class Traffic {
    private final List<Land.Trip> trips = new Land().trips();
    private final long seed;

    public Traffic(long seed) {
        this.seed = seed;
    }

    /** Each truck drives back and forth between two places, on the right side of the road. */
    public Position position(int truck, long seq) {
        SplittableRandom ofTruck = new SplittableRandom((seed << 32) | truck);
        Land.Trip trip = trips.get(ofTruck.nextInt(trips.size()));
        int lane = ofTruck.nextInt(25, 130);
        int metresPerPeriod = ofTruck.nextInt(26, 45);
        long step = seq + ofTruck.nextInt(1_000_000);

        long driven = driven(metresPerPeriod, step);
        int metres = (int) (driven - driven(metresPerPeriod, step - 1));
        long along = driven % (2 * trip.length());
        Land.Point point = along < trip.length() ? trip.at(along, lane) : trip.at(2 * trip.length() - along, -lane);
        int x = (int) point.x();
        int y = (int) point.y();
        int speed = metres * 3600 / Position.PERIOD_MS;
        return new Position(truck, seq, Position.time(truck, seq), Land.region(x, y), x, y, speed, metres);
    }

    /** The speed rises and falls within two minutes. */
    private static long driven(int metresPerPeriod, long step) {
        long phase = step % 60 - 30;
        return metresPerPeriod * step + phase * (30 - Math.abs(phase)) / 5;
    }
}
