/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.security;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The nodes of a new cluster and their settings. Nodes are numbered from 1.
 *
 * @param hosts the machine of each node; nodes on the same machine get consecutive ports
 */
public record ClusterPlan(List<HostName> hosts) {
    private static final int KAFKA_PORT = 9092;
    private static final int HTTP_PORT = 8080;
    private static final int CLUSTER_PORT = 2551;
    private static final int VOTERS = 3;

    public int size() {
        return hosts.size();
    }

    public HostName host(int node) {
        return hosts.get(node - 1);
    }

    public String fileName(int node) {
        return size() == 1 ? "broker.properties" : "broker-" + node + ".properties";
    }

    public String kafka(int node) {
        return address(node, KAFKA_PORT);
    }

    public String http(int node) {
        return address(node, HTTP_PORT);
    }

    /** The lines of a node's settings that say where it listens and how it finds the others. */
    List<String> addresses(int node) {
        List<String> lines = new ArrayList<>();
        HostName bound = host(node).isLoopback() ? host(node) : new HostName("0.0.0.0");
        lines.add("listeners=SASL_SSL://" + bound.withPort(port(node, KAFKA_PORT)));
        if (!host(node).isLoopback()) {
            lines.add("advertised.listeners=SASL_SSL://" + kafka(node));
        }
        lines.add("sluice.http.listen=https://" + bound.withPort(port(node, HTTP_PORT)));
        if (size() > 1) {
            lines.add("node.id=" + node);
            lines.add("sluice.cluster.listen=" + address(node, CLUSTER_PORT));
            // Every node is a seed, because each may become a voter later.
            lines.add("sluice.cluster.seeds=" + ofFirst(size(), seed -> address(seed, CLUSTER_PORT)));
            lines.add("sluice.cluster.voters=" + ofFirst(size() >= VOTERS ? VOTERS : 1, String::valueOf));
        }
        return lines;
    }

    private static String ofFirst(int nodes, IntFunction<String> text) {
        return IntStream.rangeClosed(1, nodes).mapToObj(text).collect(Collectors.joining(","));
    }

    private String address(int node, int firstPort) {
        return host(node).withPort(port(node, firstPort));
    }

    private int port(int node, int firstPort) {
        return firstPort + Collections.frequency(hosts.subList(0, node - 1), host(node));
    }
}
