/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair;

import io.sluice.log.Damage;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Compares and describes ascending lists of damaged ranges. */
final class Ranges {
    private static final int NAMED_MAX = 5;

    private Ranges() {}

    /** The parts of the first ranges that are in none of the others. */
    static List<Damage> without(List<Damage> ranges, List<Damage> others) {
        List<Damage> parts = new ArrayList<>();
        int next = 0;
        for (Damage range : ranges) {
            long from = range.from();
            while (from < range.to()) {
                Damage other = next < others.size() ? others.get(next) : null;
                if (other != null && other.to() <= from) {
                    next++;
                } else if (other != null && other.from() <= from) {
                    from = other.to();
                } else {
                    long to = other == null ? range.to() : Math.min(range.to(), other.from());
                    parts.add(new Damage(from, to, range.cause()));
                    from = to;
                }
            }
        }
        return parts;
    }

    static List<Damage> overlapping(List<Damage> ranges, long from, long to) {
        return ranges.stream()
                .filter(range -> range.from() < to && from < range.to())
                .toList();
    }

    static String describe(List<Damage> ranges) {
        String more = ranges.size() > NAMED_MAX ? " and " + (ranges.size() - NAMED_MAX) + " more ranges" : "";
        return ranges.stream()
                .limit(NAMED_MAX)
                .map(range -> range.from() + " to " + (range.to() - 1))
                .collect(Collectors.joining(", ", "offsets ", more));
    }
}
