/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.assignor;

import io.sluice.actors.PartitionSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Gives members equal numbers of partitions, as far as their subscriptions allow. A partition moves only if that improves the balance. */
final class UniformAssignor implements Assignor {
    /** A move in one pool can unbalance another. Equal subscriptions form a single pool and need one round. */
    private static final int ROUNDS_MAX = 16;

    @Override
    public List<PartitionSet> assign(List<Subscriber> members) {
        return Pool.assign(members, pools -> {
            int[] loads = new int[members.size()];
            Map<Pool, Balancer> balancers = new LinkedHashMap<>();
            for (Pool pool : pools) {
                Balancer balancer = new Balancer(pool.partitions(), pool.places(), loads);
                pool.forEachPrevious(balancer::keep);
                balancers.put(pool, balancer);
            }
            boolean changed = true;
            for (int left = pools.size() == 1 ? 1 : ROUNDS_MAX; left > 0 && changed; left--) {
                changed = false;
                for (Balancer balancer : balancers.values()) {
                    changed |= balancer.balance();
                }
            }
            balancers.forEach((pool, balancer) -> balancer.forEach(pool::give));
        });
    }
}
