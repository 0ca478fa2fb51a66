/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connection;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/**
 * The nodes of the cluster, by number. A node belongs to it until it is unregistered, whether it runs or not.
 *
 * @param registered all of them; one that is missing is fenced, as Kafka calls it
 */
public record ClusterNodes(List<Node> registered) {
    public static ClusterNodes of(Connection connection, Admin admin) throws Exception {
        List<Node> nodes;
        try {
            nodes = List.copyOf(
                    connection.await(admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                            .nodes()));
        } catch (UnsupportedVersionException older) {
            // Kafka before 4.0 names only the nodes that run
            nodes = List.copyOf(connection.await(admin.describeCluster().nodes()));
        }
        return new ClusterNodes(
                nodes.stream().sorted(Comparator.comparingInt(Node::id)).toList());
    }

    public List<Node> running() {
        return registered.stream().filter(node -> !node.isFenced()).toList();
    }

    public boolean runs(int id) {
        return registered.stream().anyMatch(node -> node.id() == id && !node.isFenced());
    }

    /** The numbers of those that don't run, or can't be reached by the others. */
    public List<Integer> missing() {
        return registered.stream().filter(Node::isFenced).map(Node::id).toList();
    }

    /** @throws CommandFailure if there is none of that number */
    public Node get(int id) {
        Optional<Node> found =
                registered.stream().filter(node -> node.id() == id).findFirst();
        return found.orElseThrow(() -> {
            List<Integer> ids = registered.stream().map(Node::id).toList();
            return CommandFailure.failed("there is no node " + id + ": "
                    + (ids.size() == 1 ? "the only one is " : "they are ") + inWords(ids));
        });
    }

    /** {@code 1, 2 and 3}. */
    public static String inWords(List<Integer> ids) {
        String all = String.join(", ", ids.stream().map(String::valueOf).toList());
        int last = all.lastIndexOf(", ");
        return last < 0 ? all : all.substring(0, last) + " and " + all.substring(last + 2);
    }
}
