/* SPDX-License-Identifier: Apache-2.0 */
package fleet;

/**
 * What a truck reports. Its JSON has the same names.
 *
 * @param truck the truck's number, from 0
 * @param seq the sequence number, which counts the periods of two seconds since 1970, so that a restart reuses none
 * @param ts when the position is due to be sent, in milliseconds since 1970
 * @param region the region that contains the point
 * @param x metres to the east
 * @param y metres to the south
 * @param speed in km/h
 * @param metres the distance driven since the previous position
 */
public record Position(int truck, long seq, long ts, String region, int x, int y, int speed, int metres) {
    public static final int PERIOD_MS = 2000;

    /** It has no factor in common with the period, so the trucks spread evenly over its milliseconds. */
    private static final int STRIDE_MS = 797;

    public static long time(int truck, long seq) {
        return seq * PERIOD_MS + (long) truck * STRIDE_MS % PERIOD_MS;
    }

    /** The sequence number of a truck's first position at this time or later. */
    public static long firstSeq(int truck, long time) {
        return Math.floorDiv(time - time(truck, 0) + PERIOD_MS - 1, PERIOD_MS);
    }

    public String json() {
        return "{\"truck\":" + truck + ",\"seq\":" + seq + ",\"ts\":" + ts + ",\"region\":\"" + region + "\",\"x\":" + x
                + ",\"y\":" + y + ",\"speed\":" + speed + ",\"metres\":" + metres + "}";
    }
}
