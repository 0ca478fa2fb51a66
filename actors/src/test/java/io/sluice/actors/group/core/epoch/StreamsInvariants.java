/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.group.GroupRequest.PartitionKey;
import io.sluice.actors.group.core.epoch.SimulatedTopology.Task;
import io.sluice.actors.group.streams.Endpoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Judges a streams group only by what its members were told. */
final class StreamsInvariants {
    /** A thread held an active task while it had this epoch. */
    record Ownership(SimulatedThread thread, int epoch, Task task) {}

    private record Location(Endpoint endpoint, PartitionKey partition, boolean active) {}

    /** Another thread has received each of these tasks since. The latest is last. */
    final List<Ownership> former = new ArrayList<>();

    private final Map<Task, Ownership> latest = new HashMap<>();
    private final List<SimulatedThread> threads;
    private final SimulatedTopology topology;

    StreamsInvariants(List<SimulatedThread> threads, SimulatedTopology topology) {
        this.threads = threads;
        this.topology = topology;
    }

    void checkAfterResponse(SimulatedThread thread) {
        for (Task task : thread.held) {
            for (SimulatedThread other : threads) {
                boolean sameRole = other != thread && other.held.contains(task);
                if (sameRole && task.active()) {
                    throw new AssertionError(task + " is active twice: " + thread.id + " and " + other.id);
                } else if (other.process == thread.process
                        && other != thread
                        && (sameRole || other.held.contains(task.otherRole()))) {
                    throw new AssertionError(task + " is twice in one process: " + thread.id + " and " + other.id);
                }
            }
            Ownership before = task.active() ? latest.put(task, new Ownership(thread, thread.epoch, task)) : null;
            if (before != null && before.thread() != thread) {
                former.add(before);
            }
        }
    }

    void checkAfterFaults(int standbys) {
        int processes =
                (int) threads.stream().map(thread -> thread.process).distinct().count();
        int possible = Math.min(standbys, processes - 1);
        Map<Task, Integer> expected = new HashMap<>();
        for (Task task : topology.activeTasks()) {
            expected.put(task, 1);
            if (task.hasStore() && possible > 0) {
                expected.put(task.otherRole(), possible);
            }
        }
        Map<Task, Integer> copies = new HashMap<>();
        threads.forEach(thread -> thread.running.forEach(task -> copies.merge(task, 1, Integer::sum)));
        assertThat(copies).as("running copies of each task").isEqualTo(expected);
        IntSummaryStatistics active = threads.stream()
                .mapToInt(thread ->
                        (int) thread.running.stream().filter(Task::active).count())
                .summaryStatistics();
        assertThat(active.getMax() - active.getMin())
                .as("imbalance of active tasks")
                .isLessThanOrEqualTo(1);
        Set<Location> locations = locations();
        for (SimulatedThread thread : threads) {
            assertThat(thread.statuses).as("statuses of %s", thread.id).isEmpty();
            assertThat(thread.endpoints)
                    .extracting(Endpoint.Partitions::endpoint)
                    .doesNotHaveDuplicates();
            assertThat(knownTo(thread)).as("endpoints known to %s", thread.id).isEqualTo(locations);
        }
    }

    private Set<Location> locations() {
        Set<Location> locations = new HashSet<>();
        for (SimulatedThread thread : threads) {
            for (Task task : thread.running) {
                topology.partitionsOf(task)
                        .forEach(key -> locations.add(new Location(thread.endpoint(), key, task.active())));
            }
        }
        locations.removeIf(location -> location.endpoint() == null);
        return locations;
    }

    private static Set<Location> knownTo(SimulatedThread thread) {
        Set<Location> known = new HashSet<>();
        for (Endpoint.Partitions entry : thread.endpoints) {
            for (boolean active : List.of(true, false)) {
                (active ? entry.active() : entry.standby())
                        .forEach((topic, numbers) -> numbers.forEach(number ->
                                known.add(new Location(entry.endpoint(), new PartitionKey(topic, number), active))));
            }
        }
        return known;
    }
}
