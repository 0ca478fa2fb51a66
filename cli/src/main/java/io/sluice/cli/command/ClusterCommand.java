/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static io.sluice.cli.command.TopicsCommand.ordered;
import static io.sluice.cli.command.TopicsCommand.plural;

import io.sluice.cli.connection.ClusterNodes;
import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Connection;
import io.sluice.cli.connection.HttpAddress;
import io.sluice.cluster.metadata.Racks;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sluice cluster ...}. */
@Command(
        name = "cluster",
        description = "Show the state of the cluster, check its logs, move replicas, remove nodes, finish an upgrade.",
        subcommands = {
            VotersCommand.class,
            ScrubCommand.class,
            GiveUpCommand.class,
            AcceptLossCommand.class,
            UnregisterCommand.class
        })
public final class ClusterCommand {
    private static final String REBALANCE = "sluice.rebalance";
    static final String DRAIN = "sluice.broker.drain";

    @Command(
            description =
                    "Show whether the cluster is healthy, and which partitions and nodes are in trouble. Exit code 1 if a partition has no leader, is under-replicated, is damaged or may have lost records, a disk is full, or backups fail.")
    int status(@Mixin Connection connection, @Mixin HttpAddress http, @Mixin Output output) throws Exception {
        try (Admin admin = connection.admin()) {
            var cluster = admin.describeCluster();
            String id = connection.await(cluster.clusterId());
            Node controller = connection.await(cluster.controller());
            ClusterNodes nodes = ClusterNodes.of(connection, admin);
            int running = nodes.running().size();
            Collection<TopicDescription> topics = topicsWithoutAddingReplicas(connection, admin);
            long partitions = topics.stream()
                    .mapToLong(topic -> topic.partitions().size())
                    .sum();
            long sharing = sharingRacks(connection, admin, nodes.running(), topics);
            DiskTrouble disks = DiskTrouble.of(connection, http, admin, nodes.running());
            ClusterStatus status = ClusterStatus.of(nodes.missing(), topics, disks);
            Map<String, Object> json = ordered(
                    "clusterId",
                    id,
                    "healthy",
                    status.healthy(),
                    "nodes",
                    running,
                    "controller",
                    controller == null ? null : controller.id(),
                    "topics",
                    topics.size(),
                    "partitions",
                    partitions,
                    "offlinePartitions",
                    status.leaderless().size(),
                    "underReplicatedPartitions",
                    status.underReplicated().size(),
                    "partitionsSharingRacks",
                    sharing);
            json.putAll(status.fields());
            json.putAll(disks.fields());
            json.putAll(status.lost().fields());
            Redundancy redundancy = Redundancy.of(connection, admin, nodes, topics);
            json.putAll(redundancy.fields());
            List<String> warnings = NodeProtection.glance(connection, admin, nodes.running());
            json.put("securityWarnings", warnings);
            if (!output.printedJson(json)) {
                output.say("cluster     " + id);
                output.say("state       " + String.join("\n            ", status.lines()));
                output.say("nodes       " + running
                        + (nodes.missing().isEmpty()
                                ? ""
                                : " of " + nodes.registered().size())
                        + (controller == null ? "" : ", controller is " + controller.id()));
                output.say("topics      " + topics.size() + " with " + plural(partitions, "partition"));
                disks.lines().forEach(line -> output.say("damage      " + line));
                disks.holdups().forEach(holdup -> output.say("retention   " + holdup.line()));
                disks.notices().stream()
                        .filter(notice -> !notice.severe())
                        .forEach(notice -> output.say("retention   " + notice.text()));
                redundancy.lines().forEach(line -> output.say("redundancy  " + line));
                warnings.forEach(warning -> output.say("security    " + warning));
                if (sharing > 0) {
                    output.say(
                            "racks       " + plural(sharing, "partition")
                                    + " with replicas in the same rack although another rack has none: sluice cluster rebalance moves them");
                }
            }
            return status.healthy() ? 0 : CommandFailure.FAILED;
        }
    }

    @Command(description = "List the nodes.")
    void nodes(@Mixin Connection connection, @Mixin Output output) throws Exception {
        try (Admin admin = connection.admin()) {
            var cluster = admin.describeCluster();
            List<Node> nodes = new ArrayList<>(connection.await(cluster.nodes()));
            nodes.sort(Comparator.comparingInt(Node::id));
            Node controller = connection.await(cluster.controller());
            Map<Integer, Integer> leads = new HashMap<>();
            for (TopicDescription topic : topics(connection, admin)) {
                topic.partitions().stream()
                        .filter(partition -> partition.leader() != null)
                        .forEach(partition -> leads.merge(partition.leader().id(), 1, Integer::sum));
            }
            Map<Integer, Long> bytes = logBytes(connection, admin, nodes);
            List<Map<String, Object>> json = new ArrayList<>();
            Table table = new Table("NODE", "KAFKA", "RACK", "LEADS", "LOGS", "ROLE");
            for (Node node : nodes) {
                boolean controls = controller != null && controller.id() == node.id();
                int led = leads.getOrDefault(node.id(), 0);
                long size = bytes.getOrDefault(node.id(), 0L);
                table.row(
                        node.id(),
                        node.host() + ":" + node.port(),
                        node.rack(),
                        led,
                        Table.bytes(size),
                        controls ? "controller" : "");
                json.add(ordered(
                        "node",
                        node.id(),
                        "host",
                        node.host(),
                        "port",
                        node.port(),
                        "rack",
                        node.rack(),
                        "partitionsLed",
                        led,
                        "logBytes",
                        size,
                        "controller",
                        controls));
            }
            output.print(json, table, "no nodes");
        }
    }

    @Command(description = "Spread replicas and leaders evenly over the nodes, in the background.")
    void rebalance(
            @Mixin Connection connection,
            @Mixin Output output,
            @Option(names = "--status", description = "Only show the progress.") boolean status,
            @Option(names = "--stop", description = "Start no further moves; moves in progress are finished.")
                    boolean stop)
            throws Exception {
        try (Admin admin = connection.admin()) {
            if (!status) {
                set(connection, admin, "", REBALANCE, !stop);
                output.say(stop ? "no further moves are started" : "replicas and leaders are being spread evenly");
            }
            progress(connection, admin, output);
        }
    }

    @Command(description = "Empty a node: its replicas move to other nodes, and it gets no new ones.")
    void drain(
            @Mixin Connection connection,
            @Mixin Output output,
            @Parameters(paramLabel = "NODE") int node,
            @Option(names = "--undo", description = "Allow replicas on the node again.") boolean undo)
            throws Exception {
        try (Admin admin = connection.admin()) {
            if (ClusterNodes.of(connection, admin).get(node).isFenced()) {
                // Kafka's client sends a broker's settings to that broker, and would wait for it
                throw CommandFailure.failed("node " + node
                        + " is missing: start it first; if it is lost for good, run sluice cluster unregister " + node
                        + " --lost");
            }
            set(connection, admin, Integer.toString(node), DRAIN, !undo);
            output.say(undo ? "node " + node + " can have replicas again" : "node " + node + " is being emptied");
            progress(connection, admin, output);
        }
    }

    @Command(
            description =
                    "Finish an upgrade: allow the cluster to use what the new version of all nodes can do. This can't be undone.")
    void upgrade(
            @Mixin Connection connection,
            @Mixin Output output,
            @Option(names = "--dry-run", description = "Show what would change, and change nothing.") boolean dryRun)
            throws Exception {
        try (Admin admin = connection.admin()) {
            MetadataUpgrade upgrade = MetadataUpgrade.of(connection, admin);
            if (upgrade.isDue()) {
                upgrade.run(connection, admin, dryRun);
            }
            if (!output.printedJson(upgrade.fields(dryRun))) {
                output.say(upgrade.inWords(dryRun));
            }
        }
    }

    private static void set(Connection connection, Admin admin, String node, String key, boolean on) throws Exception {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, node);
        AlterConfigOp op = new AlterConfigOp(
                new ConfigEntry(key, on ? "true" : null), on ? AlterConfigOp.OpType.SET : AlterConfigOp.OpType.DELETE);
        connection.await(
                admin.incrementalAlterConfigs(Map.of(resource, List.of(op))).all());
    }

    static boolean isSet(Connection connection, Admin admin, String node, String key) throws Exception {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, node);
        ConfigEntry entry = connection
                .await(admin.describeConfigs(List.of(resource)).all())
                .get(resource)
                .get(key);
        return entry != null && Boolean.parseBoolean(entry.value());
    }

    /** What moves, and what each node has by now. */
    private static void progress(Connection connection, Admin admin, Output output) throws Exception {
        List<Node> nodes =
                new ArrayList<>(connection.await(admin.describeCluster().nodes()));
        nodes.sort(Comparator.comparingInt(Node::id));
        int moving = connection
                .await(admin.listPartitionReassignments().reassignments())
                .size();
        boolean rebalancing = isSet(connection, admin, "", REBALANCE);
        Map<Integer, Integer> leads = new HashMap<>();
        Map<Integer, Integer> replicas = new HashMap<>();
        for (TopicDescription topic : topics(connection, admin)) {
            topic.partitions().forEach(partition -> {
                partition.replicas().forEach(node -> replicas.merge(node.id(), 1, Integer::sum));
                if (partition.leader() != null) {
                    leads.merge(partition.leader().id(), 1, Integer::sum);
                }
            });
        }
        List<Map<String, Object>> json = new ArrayList<>();
        Table table = new Table("NODE", "REPLICAS", "LEADS", "");
        for (Node node : nodes) {
            boolean drains = isSet(connection, admin, node.idString(), DRAIN);
            int has = replicas.getOrDefault(node.id(), 0);
            int led = leads.getOrDefault(node.id(), 0);
            table.row(node.id(), has, led, drains ? has == 0 ? "empty" : "being emptied" : "");
            json.add(ordered("node", node.id(), "replicas", has, "partitionsLed", led, "draining", drains));
        }
        if (!output.printedJson(ordered("rebalancing", rebalancing, "partitionsMoving", moving, "nodes", json))) {
            output.say((rebalancing ? "rebalancing, " : "not rebalancing, ") + plural(moving, "partition") + " moving");
            output.print(json, table, "no nodes");
        }
    }

    /** Partitions whose replicas are in fewer racks than they could be. The rack of a missing node is unknown, and taken for one of its own. */
    private static long sharingRacks(
            Connection connection, Admin admin, Collection<Node> nodes, Collection<TopicDescription> topics)
            throws Exception {
        Map<Integer, String> byNode = new HashMap<>();
        nodes.forEach(node -> byNode.put(node.id(), node.hasRack() ? node.rack() : ""));
        if (byNode.values().stream().distinct().count() < 2) {
            return 0;
        }
        List<Integer> usable = new ArrayList<>();
        for (Node node : nodes) {
            if (!isSet(connection, admin, node.idString(), DRAIN)) {
                usable.add(node.id());
            }
        }
        List<List<Integer>> partitions = topics.stream()
                .flatMap(topic -> topic.partitions().stream())
                .map(partition -> partition.replicas().stream().map(Node::id).toList())
                .toList();
        partitions.forEach(replicas -> replicas.forEach(node -> byNode.putIfAbsent(node, "of node " + node)));
        Racks racks = new Racks(byNode);
        int there = racks.counts(usable).size();
        return partitions.stream()
                .filter(replicas -> racks.isShared(replicas, there))
                .count();
    }

    private static Map<Integer, Long> logBytes(Connection connection, Admin admin, List<Node> nodes) throws Exception {
        Map<Integer, Long> bytes = new HashMap<>();
        connection
                .await(admin.describeLogDirs(nodes.stream().map(Node::id).toList())
                        .allDescriptions())
                .forEach((node, folders) -> bytes.put(
                        node,
                        folders.values().stream()
                                .flatMap(folder -> folder.replicaInfos().values().stream())
                                .mapToLong(replica -> replica.size())
                                .sum()));
        return bytes;
    }

    private static List<TopicDescription> topicsWithoutAddingReplicas(Connection connection, Admin admin)
            throws Exception {
        AddingReplicas adding = new AddingReplicas();
        adding.read(connection, admin);
        Collection<TopicDescription> topics = topics(connection, admin);
        adding.read(connection, admin);
        return topics.stream().map(adding::removeFrom).toList();
    }

    static Collection<TopicDescription> topics(Connection connection, Admin admin) throws Exception {
        var names = connection.await(
                admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
        return connection.await(admin.describeTopics(names).allTopicNames()).values();
    }
}
