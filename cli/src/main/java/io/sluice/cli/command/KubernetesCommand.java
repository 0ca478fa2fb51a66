/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static io.sluice.cli.command.TopicsCommand.ordered;
import static io.sluice.cli.command.TopicsCommand.plural;

import io.sluice.cli.connection.ClusterNodes;
import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Connection;
import io.sluice.cluster.metadata.MetadataLevels;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code sluice kubernetes ...}. */
@Command(name = "kubernetes", description = "Commands that the Helm chart runs in its pods.")
public final class KubernetesCommand {
    @Spec
    private CommandSpec command;

    @Command(description = "Check that the cluster can run with so many pods. Changes nothing. Exit code 1 if not.")
    int check(
            @Mixin Connection connection,
            @Mixin Output output,
            @Option(names = "--nodes", required = true, paramLabel = "N", description = "The nodes 0 to N-1 stay.")
                    int nodes,
            @Option(names = "--voters", required = true, paramLabel = "N", description = "The nodes 0 to N-1 may vote.")
                    int voters)
            throws Exception {
        if (voters < 1 || voters > nodes) {
            throw CommandFailure.usage("--voters: must be at least 1, and at most --nodes");
        }
        List<String> obstacles = new ArrayList<>();
        try (Admin admin = connection.admin()) {
            obstacles.addAll(otherVoters(connection, admin, voters));
            Collection<TopicDescription> topics = ClusterCommand.topics(connection, admin);
            obstacles.addAll(undrained(connection, admin, topics, nodes));
            List<String> wide = withMoreReplicas(topics, nodes);
            if (!wide.isEmpty()
                    && connection
                            .await(admin.listPartitionReassignments().reassignments())
                            .isEmpty()) {
                obstacles.add("topics have more than " + plural(nodes, "replica") + " (" + ClusterStatus.some(wide)
                        + "): a drain does not lower a number that you have chosen, so for those run"
                        + " sluice topics configure TOPIC --replicas " + nodes);
            }
        }
        obstacles.forEach(output::warn);
        output.printedJson(ordered("obstacles", obstacles));
        if (!obstacles.isEmpty()) {
            return CommandFailure.FAILED;
        }
        output.say("the cluster can run with " + plural(nodes, "node") + " and " + plural(voters, "voter"));
        return 0;
    }

    private static List<String> otherVoters(Connection connection, Admin admin, int voters) throws Exception {
        return VotersCommand.ids(connection.await(admin.describeMetadataQuorum().quorumInfo())).stream()
                .filter(node -> node >= voters)
                .map(node -> "node " + node + " is a voter: run sluice cluster voters "
                        + IntStream.range(0, voters).mapToObj(String::valueOf).collect(Collectors.joining(",")))
                .toList();
    }

    /** A partition that moves has more for a while. */
    private static List<String> withMoreReplicas(Collection<TopicDescription> topics, int count) {
        return topics.stream()
                .filter(topic -> topic.partitions().stream()
                        .anyMatch(one -> one.replicas().size() > count))
                .map(TopicDescription::name)
                .sorted()
                .toList();
    }

    private static List<String> undrained(
            Connection connection, Admin admin, Collection<TopicDescription> topics, int nodes) throws Exception {
        Map<Integer, Long> replicas = topics.stream()
                .flatMap(topic -> topic.partitions().stream())
                .flatMap(partition -> partition.replicas().stream())
                .collect(Collectors.groupingBy(Node::id, Collectors.counting()));
        List<Node> leaving = ClusterNodes.of(connection, admin).registered().stream()
                .filter(node -> node.id() >= nodes)
                .toList();
        List<String> lines = new ArrayList<>();
        for (Node node : leaving) {
            int id = node.id();
            String drain = "run sluice cluster drain " + id;
            if (replicas.containsKey(id)) {
                String remedy = node.isFenced()
                        ? "start and drain it, or run sluice cluster unregister " + id + " --lost"
                        : drain + ", and wait until it is empty";
                lines.add("node " + id + " still has " + plural(replicas.get(id), "replica") + ": " + remedy);
            } else if (!node.isFenced()
                    && !ClusterCommand.isSet(connection, admin, node.idString(), ClusterCommand.DRAIN)) {
                lines.add("node " + id + " can still get new replicas: " + drain);
            }
        }
        return lines;
    }

    @Command(description = "Print the baseline of this build. Nodes run together only if they have the same.")
    void baseline() {
        command.commandLine().getOut().println(MetadataLevels.BASELINE);
    }

    @Command(name = "node-label", description = "Print a label of a Kubernetes node, such as its zone.")
    void nodeLabel(
            @Parameters(paramLabel = "NODE") String node,
            @Parameters(paramLabel = "LABEL") String label,
            @Option(
                            names = "--credentials",
                            paramLabel = "DIR",
                            defaultValue = "/var/run/secrets/kubernetes.io/serviceaccount",
                            description = "Folder with token and ca.crt (default: that of the pod's service account).")
                    Path credentials) {
        String value = new KubernetesNodes(System.getenv(), credentials).label(node, label);
        if (value.isEmpty()) {
            // A volume may tie a pod to this machine, and a broker without a rack is better than none.
            command.commandLine()
                    .getErr()
                    .println("sluice: warning: the Kubernetes node " + node + " has no label " + label);
        } else {
            command.commandLine().getOut().println(value);
        }
    }
}
