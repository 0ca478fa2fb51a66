/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static io.sluice.cli.command.TopicsCommand.ordered;
import static io.sluice.cli.command.TopicsCommand.plural;

import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Connection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.NewPartitions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sluice topics configure}. */
@Command(name = "configure", description = "Change the settings or replicas of a topic, or add partitions.")
final class TopicConfigureCommand implements Callable<Integer> {
    @Mixin
    private Connection connection;

    @Mixin
    private Output output;

    @Mixin
    private Confirmation confirmation;

    @Parameters(index = "0", arity = "0..1", paramLabel = "TOPIC")
    private String name;

    @Parameters(index = "1..*", arity = "0..*", paramLabel = "KEY=VALUE", description = "Settings to change.")
    private Map<String, String> set;

    @Option(
            names = "--default",
            paramLabel = "KEY",
            description = "Reset this setting to its default. Can be repeated.")
    private List<String> unset;

    @Option(
            names = {"-p", "--partitions"},
            paramLabel = "N",
            description = "The new, larger number of partitions.")
    private Integer partitions;

    @Option(
            names = {"-r", "--replicas"},
            paramLabel = "N",
            description = "The new number of replicas, higher or lower.")
    private Integer replicas;

    @Option(names = "--all", description = "Change the replicas of all topics. Internal topics are only raised.")
    private boolean all;

    @Option(names = "--no-wait", description = "Do not wait until the replicas are copied.")
    private boolean noWait;

    @Override
    public Integer call() throws Exception {
        List<AlterConfigOp> changes = Configs.changes(set, unset);
        boolean changesMore = !changes.isEmpty() || partitions != null;
        if (all && (name != null || changesMore || replicas == null)) {
            throw CommandFailure.usage("--all: needs --replicas N, and takes no topic and no other change");
        } else if (!all && name == null) {
            throw CommandFailure.usage("name a topic, or give --all with --replicas N");
        } else if (!changesMore && replicas == null) {
            throw CommandFailure.usage(
                    "nothing to change: give KEY=VALUE, --default KEY, --partitions N or --replicas N");
        } else if (replicas != null && replicas < 1) {
            throw CommandFailure.usage("--replicas: must be at least 1");
        }
        try (Admin admin = connection.admin()) {
            if (all) {
                configureAll(admin);
            } else {
                configureOne(admin, changes);
            }
        }
        return 0;
    }

    private void configureAll(Admin admin) throws Exception {
        ReplicaChange change = new ReplicaChange(connection, admin, replicas);
        change.planAll();
        change.start();
        finish(change, noWait ? "all topics are getting " : "all topics now have ");
        if (change.defaultReplicas() < replicas) {
            output.warn("new topics still get " + plural(change.defaultReplicas(), "replica")
                    + ": start every node with -D default.replication.factor=" + replicas);
        }
        output.printedJson(ordered("replicas", replicas));
    }

    private void configureOne(Admin admin, List<AlterConfigOp> changes) throws Exception {
        new RetentionChange(connection, admin, TopicsCommand.describeOne(connection, admin, name))
                .confirm(changes, confirmation);
        ReplicaChange change = replicas == null ? null : new ReplicaChange(connection, admin, replicas);
        if (change != null) {
            change.planTopic(name, set == null ? Map.of() : set);
        }
        Map<String, String> configs = Configs.ofTopic(connection, admin, name).alter(changes);
        Map<String, Object> json = ordered("topic", name, "configs", configs);
        if (change != null) {
            // This comes first, so that added partitions begin with the new number of replicas.
            change.start();
        }
        if (partitions != null) {
            connection.await(admin.createPartitions(Map.of(name, NewPartitions.increaseTo(partitions)))
                    .all());
            output.say(name + " now has " + plural(partitions, "partition"));
        }
        if (change != null) {
            finish(change, name + (noWait ? " is getting " : " now has "));
            json.put("replicas", replicas);
        }
        if (!output.printedJson(json) && (change == null || !changes.isEmpty())) {
            configs.forEach((key, value) -> output.say(key + " = " + value));
        }
    }

    private void finish(ReplicaChange change, String subject) throws Exception {
        if (!noWait) {
            change.await(output);
        }
        output.say(subject
                + plural(replicas, "replica")
                + (noWait ? ": sluice cluster rebalance --status shows the progress" : ""));
    }
}
