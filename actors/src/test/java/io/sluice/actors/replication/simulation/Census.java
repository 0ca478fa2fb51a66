/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.replication.simulation;

import java.util.LinkedHashMap;
import java.util.Map;

/** How much has happened in runs: a simulation in which nothing does proves nothing. */
final class Census {
    long steps;
    long campaigns;
    long terms;
    long records;
    long admissions;
    long setChanges;
    long reductions;
    long cuts;
    long catchUps;
    long uncleanElections;
    long takeOvers;
    long confirmations;
    long blackouts;

    Map<String, Long> counts() {
        Map<String, Long> counts = new LinkedHashMap<>();
        counts.put("steps", steps);
        counts.put("candidacies", campaigns);
        counts.put("terms", terms);
        counts.put("terms after catching up", catchUps);
        counts.put("unclean elections", uncleanElections);
        counts.put("committed records", records);
        counts.put("truncated logs", cuts);
        counts.put("re-admitted replicas", admissions);
        counts.put("changes of the replica set", setChanges);
        counts.put("reductions of the replica set", reductions);
        counts.put("take-overs", takeOvers);
        counts.put("confirmed epochs", confirmations);
        return counts;
    }
}
