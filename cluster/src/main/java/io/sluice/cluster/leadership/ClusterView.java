/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.leadership;

import io.sluice.actors.group.GroupAccess;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.transaction.TransactionAccess;
import io.sluice.cluster.metadata.Controller;
import io.sluice.cluster.metadata.InternalTopics;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.settings.BrokerSettings;
import java.util.UUID;

/** A node's view of topics, leaders and coordinators, for those of its parts that must not depend on the whole node. Thread-safe. */
public interface ClusterView {
    int id();

    BrokerSettings settings();

    /** The newest image that was replayed on this node. */
    MetadataImage metadata();

    /** The leader on this node, or null if the partition is not led (or does not serve yet) here. */
    PartitionHandle leader(UUID topicId, int partition);

    /** Who leads the partition, as far as this node knows; a leader is named only once it serves. */
    Leadership leadership(UUID topicId, int partition);

    InternalTopics internalTopics();

    Controller controller();

    /** Consumer groups, wherever in the cluster their coordinators are. */
    GroupAccess groupAccess();

    /** The transaction coordinators of the whole cluster. */
    TransactionAccess transactionAccess();
}
