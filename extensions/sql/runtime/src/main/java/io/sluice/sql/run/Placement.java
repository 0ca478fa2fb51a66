/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.sql.plan.Plan;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.common.utils.Utils;

/**
 * Chooses the processes of a query by rendezvous hashing, so that one that comes or goes moves few queries.
 *
 * <p>During an upgrade there are processes of an earlier release. They can't read merged plans, and run any other
 * partitioned, on the first three members. Both ways of running must not meet in one group.
 */
final class Placement {
    /** Each more costs connections and memory for every query. */
    private static final int PARTITIONED_PROCESSES = 3;

    /** Earlier releases have no suffix. */
    private static final String SUFFIX = "-v2";

    private Placement() {}

    static String member(int node) {
        return "node-" + node + SUFFIX;
    }

    static boolean isCurrent(String member) {
        return member.endsWith(SUFFIX);
    }

    /** In the same order on every process. */
    static List<String> of(long query, Plan plan, Collection<String> members) {
        List<String> ranked = members.stream()
                .sorted(Comparator.<String>comparingInt(member -> Utils.murmur2((query + " " + member).getBytes(UTF_8)))
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
        List<String> first = ranked.stream().limit(PARTITIONED_PROCESSES).toList();
        if (plan.isPartitioned()) {
            return first;
        }
        List<String> earlier =
                first.stream().filter(member -> !isCurrent(member)).toList();
        return plan.merged() || earlier.isEmpty()
                ? ranked.stream().filter(Placement::isCurrent).limit(1).toList()
                : earlier;
    }
}
