/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Collection;
import java.util.Comparator;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.utils.Utils;

/** Chooses the processes of a query by rendezvous hashing, so that one that comes or goes moves few queries. */
public final class Placement {
    /** Each more costs connections and memory for every query. */
    private static final int PROCESSES = 3;

    private Placement() {}

    public static Set<String> of(long query, Collection<String> members) {
        return members.stream()
                .sorted(Comparator.<String>comparingInt(member -> Utils.murmur2((query + " " + member).getBytes(UTF_8)))
                        .thenComparing(Comparator.naturalOrder()))
                .limit(PROCESSES)
                .collect(Collectors.toSet());
    }
}
