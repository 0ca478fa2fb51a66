/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static io.sluice.cli.command.TopicsCommand.ordered;

import io.sluice.cli.connection.ClusterNodes;
import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Connection;
import io.sluice.cluster.metadata.MetadataLevels;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeFeaturesOptions;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.common.Node;

/**
 * Raises the level of the cluster's metadata to the highest that all nodes know (docs/guides/operations.md).
 *
 * @param level the cluster's, before
 * @param known the highest level that each running node knows
 */
record MetadataUpgrade(int level, Map<Integer, Integer> known) {
    static MetadataUpgrade of(Connection connection, Admin admin) throws Exception {
        int level = 0;
        Map<Integer, Integer> known = new TreeMap<>();
        for (Node node : ClusterNodes.of(connection, admin).running()) {
            FeatureMetadata features =
                    connection.await(admin.describeFeatures(new DescribeFeaturesOptions().nodeId(node.id()))
                            .featureMetadata());
            var supported = features.supportedFeatures().get(MetadataLevels.FEATURE);
            var present = features.finalizedFeatures().get(MetadataLevels.FEATURE);
            if (supported == null || present == null) {
                throw CommandFailure.failed("node " + node.id() + " is not a Sluice broker");
            }
            known.put(node.id(), (int) supported.maxVersion());
            level = Math.max(level, present.maxVersionLevel());
        }
        return new MetadataUpgrade(level, known);
    }

    private int next() {
        return Collections.min(known.values());
    }

    boolean isDue() {
        return next() > level;
    }

    /** The cluster refuses if a node that is missing does not know the level, also with {@code dryRun}. */
    void run(Connection connection, Admin admin, boolean dryRun) throws Exception {
        FeatureUpdate update = new FeatureUpdate((short) next(), FeatureUpdate.UpgradeType.UPGRADE);
        connection.await(admin.updateFeatures(
                        Map.of(MetadataLevels.FEATURE, update), new UpdateFeaturesOptions().validateOnly(dryRun))
                .all());
    }

    Map<String, Object> fields(boolean dryRun) {
        return ordered("level", level, "newLevel", Math.max(level, next()), "changed", isDue() && !dryRun);
    }

    String inWords(boolean dryRun) {
        if (isDue()) {
            return dryRun
                    ? "would raise the cluster's metadata from level " + level + " to " + next()
                            + "; after that, versions of Sluice that don't know level " + next() + " can't join"
                    : "the cluster's metadata is now at level " + next() + " (it was at " + level + ")";
        }
        List<Integer> old = known.keySet().stream()
                .filter(node -> known.get(node) < Collections.max(known.values()))
                .toList();
        return "nothing to do: the cluster's metadata is at level " + level + ", the highest that all nodes know"
                + (old.isEmpty() ? "" : "; upgrade node " + ClusterNodes.inWords(old) + " to use a higher one");
    }
}
