/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.testing;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The settings that a node in a test has unless the test is about them. */
public final class NodeSettings {
    private static final int VOTERS_MAX = 3;

    /** Several nodes on a busy machine stand still for a while. A node that has ended is noticed all the same, by its closed port. */
    private static final Map<String, String> PATIENT = Map.of(
            "sluice.cluster.heartbeat.pause.ms", Long.toString(Patience.WITHIN.toMillis()),
            "sluice.cluster.minority.grace.ms", Long.toString(Patience.WITHIN.toMillis()));

    private static final Map<String, String> QUICK = Map.of(
            "group.initial.rebalance.delay.ms", "0",
            "offsets.topic.num.partitions", "2",
            "transaction.state.log.num.partitions", "2",
            "share.coordinator.state.topic.num.partitions", "2");

    /** Many tests write fixed timestamps. Retention would delete those records as soon as a node joins or a setting changes. */
    private static final Map<String, String> KEEP_RECORDS = Map.of("log.retention.hours", "-1");

    private NodeSettings() {}

    /** Of a single node; the test's own settings win. */
    public static Map<String, String> of(Map<String, String> own) {
        Map<String, String> all = new HashMap<>(QUICK);
        all.putAll(KEEP_RECORDS);
        all.putAll(own);
        return all;
    }

    /**
     * Of one node among several, of which the first three vote; the test's own settings win.
     *
     * @param id from 1 on
     * @param ports the cluster port of each node, from {@link ReservedPorts}
     */
    public static Map<String, String> ofMember(int id, List<Integer> ports, Map<String, String> own) {
        Map<String, String> all = of(PATIENT);
        all.put("node.id", Integer.toString(id));
        all.put("sluice.cluster.listen", "127.0.0.1:" + ports.get(id - 1));
        all.put(
                "sluice.cluster.seeds",
                ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(",")));
        all.put(
                "sluice.cluster.voters",
                IntStream.rangeClosed(1, Math.min(VOTERS_MAX, ports.size()))
                        .mapToObj(Integer::toString)
                        .collect(Collectors.joining(",")));
        all.putAll(own);
        return all;
    }
}
