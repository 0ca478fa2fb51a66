/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.tier;

import akka.actor.typed.ActorRef;
import io.sluice.actors.partition.PartitionCommand;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.cluster.sharding.LocalPartitions;
import io.sluice.log.SegmentSummary;
import io.sluice.log.tier.TieredView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** A replica of a tiered partition on this node, at one moment. */
record TieredReplica(PartitionHandle handle, ActorRef<PartitionCommand> actor, TieredView view) {
    static List<TieredReplica> all(LocalPartitions partitions) {
        List<TieredReplica> all = new ArrayList<>();
        partitions.forEachReplica((handle, actor) -> {
            if (handle.view() instanceof TieredView view) {
                all.add(new TieredReplica(handle, actor, view));
            }
        });
        return all;
    }

    /** All local segments but the active one. Reads files. */
    List<SegmentSummary> completeSegments() throws IOException {
        return view.local().segmentsBelow(Long.MAX_VALUE);
    }
}
