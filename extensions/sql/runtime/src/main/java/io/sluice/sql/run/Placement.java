/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.sql.plan.Plan;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.common.utils.Utils;

/** Chooses the processes of a query by rendezvous hashing, so that one that comes or goes moves few queries. */
final class Placement {
    private Placement() {}

    /** In the same order on every process. */
    static List<String> of(long query, Plan plan, Collection<String> members) {
        return members.stream()
                .sorted(Comparator.<String>comparingInt(member -> Utils.murmur2((query + " " + member).getBytes(UTF_8)))
                        .thenComparing(Comparator.naturalOrder()))
                .limit(Execution.of(plan).processes())
                .toList();
    }
}
