/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.assembly;

import io.sluice.cluster.StartupException;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.cluster.sharding.PartitionFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a starting node must do if its number was removed from the cluster. */
final class EarlierRegistration {
    private static final Logger LOG = LoggerFactory.getLogger(EarlierRegistration.class);

    private final NodeParts parts;
    private final int self;

    EarlierRegistration(NodeParts parts) {
        this.parts = parts;
        this.self = parts.options.settings().nodeId();
    }

    /**
     * Compaction does not wait for a removed node, so its logs may have keys whose tombstones are gone. They must not be
     * continued. Call with the newest metadata, before the node registers and can get replicas again. This blocks.
     */
    void deleteOutdatedReplicas() {
        ClusterImage image = parts.images.image();
        if (image.brokers().containsKey(self)) {
            return;
        }
        int outdated = 0;
        for (TopicInfo topic : image.topics().values()) {
            for (PartitionInfo partition : topic.partitions()) {
                Path folder = parts.folders.folder(topic.name(), topic.id(), partition.partition());
                if (!partition.isOn(self) && Files.isDirectory(folder)) {
                    outdated++;
                    if (!parts.partitions.runs(topic.id(), partition.partition())) {
                        delete(folder);
                    }
                }
            }
        }
        if (outdated > 0) {
            // Replicas that an older image has started delete their own files.
            parts.keeper.removeReplicas(image);
            LOG.warn(
                    "node {} was removed from the cluster: it deletes its {} outdated replica(s) and joins as a new node",
                    self,
                    outdated);
        }
    }

    private static void delete(Path folder) {
        try {
            PartitionFolders.remove(folder);
        } catch (IOException failure) {
            throw new StartupException(
                    "can't delete the outdated replica " + folder + " (" + failure.getMessage()
                            + "): start this node with an empty data folder",
                    failure);
        }
    }
}
