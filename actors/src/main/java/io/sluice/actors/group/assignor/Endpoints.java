/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.assignor;

import io.sluice.actors.group.streams.Endpoint;
import io.sluice.actors.group.streams.Tasks;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Tells the instances of an application where to send an interactive query.
 *
 * @param epoch a positive hash of the partitions, or 0 without endpoints. Unlike a counter, it needs no record to survive a failover
 */
public record Endpoints(int epoch, List<Endpoint.Partitions> partitions) {
    private static final Comparator<Endpoint> ORDER =
            Comparator.comparing(Endpoint::host).thenComparingInt(Endpoint::port);

    /** Takes the tasks of all members of each endpoint, in any order. */
    public static Endpoints of(TopologyPlan plan, Map<Endpoint, Tasks> tasks) {
        List<Endpoint.Partitions> partitions = new ArrayList<>();
        tasks.forEach((endpoint, held) -> partitions.add(new Endpoint.Partitions(
                endpoint, plan.inputPartitions(held.active()), plan.inputPartitions(held.standby()))));
        partitions.sort(Comparator.comparing(Endpoint.Partitions::endpoint, ORDER));
        StableHash hash = new StableHash();
        for (Endpoint.Partitions entry : partitions) {
            hash.add(entry.endpoint().host()).add(entry.endpoint().port());
            add(hash, entry.active());
            add(hash, entry.standby());
        }
        int epoch = partitions.isEmpty() ? 0 : 1 + Math.floorMod(hash.value(), Integer.MAX_VALUE);
        return new Endpoints(epoch, List.copyOf(partitions));
    }

    private static void add(StableHash hash, Map<String, List<Integer>> partitions) {
        hash.add(partitions.size());
        partitions.forEach((topic, numbers) -> {
            hash.add(topic).add(numbers.size());
            numbers.forEach(hash::add);
        });
    }
}
