/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.assignor;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.ClusterView;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Gives each member a contiguous range of each topic. Topics of equal size and with the same subscribers are divided alike, which joins rely on. */
final class RangeAssignor implements Assignor {
    /** A static member keeps its range when it returns with another member id. */
    private static final Comparator<Subscriber> ORDER = Comparator.comparing(
                    Subscriber::instanceId, Comparator.nullsLast(Comparator.<String>naturalOrder()))
            .thenComparing(Subscriber::memberId);

    @Override
    public List<PartitionSet> assign(List<Subscriber> members) {
        return Pool.assign(members, pools -> pools.forEach(RangeAssignor::divide));
    }

    private static void divide(Pool pool) {
        List<Integer> members = IntStream.range(0, pool.members())
                .boxed()
                .sorted(Comparator.comparing(pool::member, ORDER))
                .toList();
        for (ClusterView.Topic topic : pool.topics()) {
            int next = 0;
            for (int rank = 0; next < topic.partitions(); rank++) {
                int end = next
                        + topic.partitions() / members.size()
                        + (rank < topic.partitions() % members.size() ? 1 : 0);
                while (next < end) {
                    pool.give(pool.numberOf(topic, next++), members.get(rank));
                }
            }
        }
    }
}
