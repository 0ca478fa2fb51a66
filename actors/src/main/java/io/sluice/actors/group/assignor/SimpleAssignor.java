/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.assignor;

import io.sluice.actors.PartitionSet;
import java.util.List;

/** The assignor of share groups. Every partition gets a member and every member a partition, so members share partitions if they outnumber them. */
final class SimpleAssignor implements Assignor {
    @Override
    public List<PartitionSet> assign(List<Subscriber> members) {
        return Pool.assign(members, pools -> pools.forEach(SimpleAssignor::spread));
    }

    private static void spread(Pool pool) {
        if (pool.partitions() >= pool.members()) {
            Balancer partitions = new Balancer(pool.partitions(), pool.members());
            pool.forEachPrevious(partitions::keep);
            partitions.balance();
            partitions.forEach(pool::give);
        } else {
            Balancer members = new Balancer(pool.members(), pool.partitions());
            pool.forEachPrevious((partition, member) -> members.keep(member, partition));
            members.balance();
            members.forEach((member, partition) -> pool.give(partition, member));
        }
    }
}
