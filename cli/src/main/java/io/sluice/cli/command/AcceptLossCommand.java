/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import io.sluice.cli.connection.Connection;
import io.sluice.cluster.metadata.LossReport;
import io.sluice.cluster.metadata.PossibleLoss;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code sluice cluster accept-loss}. */
@Command(
        name = "accept-loss",
        description =
                "Take the partitions that may have lost records out of the verdict. A new loss is reported again.")
final class AcceptLossCommand implements Callable<Integer> {
    @Mixin
    private Connection connection;

    @Mixin
    private Output output;

    @Override
    public Integer call() throws Exception {
        try (Admin admin = connection.admin()) {
            String any = connection
                    .await(admin.describeCluster().nodes())
                    .iterator()
                    .next()
                    .idString();
            var node = new ConfigResource(ConfigResource.Type.BROKER, any);
            LossReport report = LostRecords.reportIn(
                    connection.await(admin.describeConfigs(List.of(node)).all()).get(node));
            LostRecords lost = LostRecords.of(report, ClusterCommand.topics(connection, admin));
            if (!lost.isEmpty()) {
                var accept = new AlterConfigOp(
                        new ConfigEntry(PossibleLoss.ACCEPTED, Long.toString(report.latest())),
                        AlterConfigOp.OpType.SET);
                var all = new ConfigResource(ConfigResource.Type.BROKER, "");
                connection.await(admin.incrementalAlterConfigs(Map.of(all, List.of(accept)))
                        .all());
            }
            if (!output.printedJson(lost.fields())) {
                output.say(lost.isEmpty() ? "no loss is reported" : "accepted: " + lost.line());
            }
            return 0;
        }
    }
}
