/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.retention;

import io.sluice.actors.replication.ReplicaKey;
import io.sluice.cluster.metadata.InternalTopic;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** A kind of readers for which the default retention waits. The coordinators of an internal topic know their positions. */
public interface ReaderKind {
    InternalTopic topic();

    /**
     * What the readers of one coordinator on this node need of these partitions.
     *
     * @param shard the coordinator's partition of {@link #topic}
     * @return fails unless the coordinator is here and has loaded
     */
    CompletionStage<List<Need>> needs(int shard, Set<ReplicaKey> partitions);
}
