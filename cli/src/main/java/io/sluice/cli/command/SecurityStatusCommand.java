/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import io.sluice.cli.connection.ClusterNodes;
import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Connection;
import java.util.List;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code sluice security status}. */
@Command(
        name = "status",
        description =
                "Show how each node is secured. Exit code 1 if a port is open to the network without authentication, or only some nodes enforce ACLs.")
final class SecurityStatusCommand implements Callable<Integer> {
    @Mixin
    private Connection connection;

    @Mixin
    private Output output;

    @Override
    public Integer call() throws Exception {
        try (Admin admin = connection.admin()) {
            List<NodeProtection> nodes = NodeProtection.of(
                    connection, admin, ClusterNodes.of(connection, admin).running(), connection.timeoutMs());
            List<String> warnings = NodeProtection.warnings(nodes);
            Table table = new Table("NODE", "KAFKA", "HTTP", "CLUSTER PORT", "ACLS", "SUPER USERS");
            nodes.forEach(node -> table.row(
                    node.node(),
                    node.listeners(),
                    node.http(),
                    node.clusterTls() ? "TLS" : "plain",
                    node.authorizer() ? "on" : "off",
                    node.superUsers().isEmpty() ? null : node.superUsers()));
            output.print(TopicsCommand.ordered("nodes", nodes, "warnings", warnings), table, "no nodes");
            warnings.forEach(output::say);
            return warnings.isEmpty() ? 0 : CommandFailure.FAILED;
        }
    }
}
