/* SPDX-License-Identifier: Apache-2.0 */
package fleet;

import com.fasterxml.jackson.annotation.JsonProperty;

/** A row of the query in {@code fleet.sql}. */
public record RegionMinute(
        String region,
        long since,
        long positions,
        @JsonProperty("speed_sum") long speedSum,
        long metres) {
    private static final long MINUTE_MS = 60_000;

    public static RegionMinute of(Position position) {
        long since = position.ts() - position.ts() % MINUTE_MS;
        return new RegionMinute(position.region(), since, 1, position.speed(), position.metres());
    }

    public RegionMinute plus(RegionMinute other) {
        return new RegionMinute(
                region, since, positions + other.positions, speedSum + other.speedSum, metres + other.metres);
    }

    String key() {
        return region + " " + since;
    }
}
