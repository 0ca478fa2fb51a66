/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import io.sluice.cli.connection.ClusterNodes;
import io.sluice.cli.connection.Connection;
import io.sluice.cli.connection.Failures;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;

/**
 * How a running node is secured, according to its settings.
 *
 * @param exposure what is open without authentication; empty if nothing is
 */
record NodeProtection(
        int node,
        String listeners,
        String http,
        boolean clusterTls,
        boolean authorizer,
        String superUsers,
        String exposure) {
    private static final int GLANCE_TIMEOUT_MS = 5_000;

    /** The warnings for {@code sluice cluster status}, which must not fail or hang because of them. */
    static List<String> glance(Connection connection, Admin admin, List<Node> nodes) throws Exception {
        try {
            return warnings(of(connection, admin, nodes, Math.min(GLANCE_TIMEOUT_MS, connection.timeoutMs())));
        } catch (ApiException e) {
            return List.of("not checked: " + Failures.line(e));
        }
    }

    /** Each node answers for itself, and only to a client that may describe the settings of the cluster. */
    static List<NodeProtection> of(Connection connection, Admin admin, List<Node> nodes, int timeoutMs)
            throws Exception {
        List<ConfigResource> brokers = nodes.stream()
                .map(node -> new ConfigResource(ConfigResource.Type.BROKER, node.idString()))
                .toList();
        Map<ConfigResource, Config> configs =
                connection.await(admin.describeConfigs(brokers, new DescribeConfigsOptions().timeoutMs(timeoutMs))
                        .all());
        return brokers.stream()
                .map(broker -> of(Integer.parseInt(broker.name()), configs.get(broker)))
                .toList();
    }

    private static NodeProtection of(int node, Config config) {
        UnaryOperator<String> value = key ->
                Optional.ofNullable(config.get(key)).map(ConfigEntry::value).orElse("");
        return new NodeProtection(
                node,
                value.apply("listeners"),
                value.apply("sluice.http.listen"),
                Boolean.parseBoolean(value.apply("sluice.cluster.tls")),
                !value.apply("authorizer.class.name").isEmpty(),
                value.apply("super.users"),
                value.apply("sluice.security.exposure"));
    }

    /** One line for each problem. */
    static List<String> warnings(List<NodeProtection> nodes) {
        List<String> lines = new ArrayList<>();
        nodes.stream()
                .filter(one -> !one.exposure.isEmpty())
                .forEach(one -> lines.add("node " + one.node + " is " + one.exposure));
        List<Integer> without = nodes.stream()
                .filter(one -> !one.authorizer)
                .map(NodeProtection::node)
                .toList();
        if (!without.isEmpty() && without.size() < nodes.size()) {
            lines.add("ACLs are not enforced on " + (without.size() == 1 ? "node " : "nodes ")
                    + ClusterNodes.inWords(without) + ": set the same authorizer.class.name on all nodes");
        }
        return lines;
    }
}
