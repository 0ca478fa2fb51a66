/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.assignor;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.ClusterView.Topic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The topics that have the same subscribers. Within a pool, partitions and members are numbered from 0, and any member can take any partition. */
final class Pool {
    private record Partition(UUID topicId, int number) {}

    private final List<Topic> topics;
    private final List<Subscriber> group;
    private final List<Integer> places;
    private final List<PartitionSet.Builder> targets;
    private final List<Partition> partitions = new ArrayList<>();
    private final Map<UUID, Integer> firstNumbers = new HashMap<>();

    private Pool(List<Topic> topics, List<Subscriber> group, List<Integer> places, List<PartitionSet.Builder> targets) {
        this.topics = topics;
        this.group = group;
        this.places = places;
        this.targets = targets;
        for (Topic topic : topics) {
            firstNumbers.put(topic.id(), partitions.size());
            for (int number = 0; number < topic.partitions(); number++) {
                partitions.add(new Partition(topic.id(), number));
            }
        }
    }

    /** Divides a group into pools, those with the fewest members first, and returns the targets that {@code distribute} has given out. */
    static List<PartitionSet> assign(List<Subscriber> group, Consumer<List<Pool>> distribute) {
        Map<Topic, List<Integer>> subscribers = new TreeMap<>(Comparator.comparing(Topic::id));
        List<PartitionSet.Builder> targets = new ArrayList<>();
        for (int place = 0; place < group.size(); place++) {
            targets.add(new PartitionSet.Builder());
            for (Topic topic : group.get(place).topics()) {
                subscribers.computeIfAbsent(topic, key -> new ArrayList<>()).add(place);
            }
        }
        Map<List<Integer>, List<Topic>> bySubscribers = new LinkedHashMap<>();
        subscribers.forEach((topic, places) ->
                bySubscribers.computeIfAbsent(places, key -> new ArrayList<>()).add(topic));
        distribute.accept(bySubscribers.entrySet().stream()
                .map(pool -> new Pool(pool.getValue(), group, pool.getKey(), targets))
                .filter(pool -> pool.partitions() > 0)
                .sorted(Comparator.comparingInt(Pool::members))
                .toList());
        return targets.stream().map(PartitionSet.Builder::build).toList();
    }

    List<Topic> topics() {
        return topics;
    }

    int partitions() {
        return partitions.size();
    }

    int members() {
        return places.size();
    }

    Subscriber member(int member) {
        return group.get(places.get(member));
    }

    /** The index of each member in the whole group. */
    int[] places() {
        return places.stream().mapToInt(Integer::intValue).toArray();
    }

    /** Passes each partition and member of the previous targets. The topics of a member alternate, so that it gives up some of each. */
    void forEachPrevious(BiConsumer<Integer, Integer> action) {
        for (int member = 0; member < members(); member++) {
            PartitionSet previous = member(member).previous();
            List<Integer> held = new ArrayList<>();
            for (Topic topic : topics) {
                for (int number : previous.partitions(topic.id())) {
                    if (number < topic.partitions()) {
                        held.add(numberOf(topic, number));
                    }
                }
            }
            held.sort(Comparator.comparingInt(
                    partition -> partitions.get(partition).number()));
            for (int partition : held) {
                action.accept(partition, member);
            }
        }
    }

    /** The number that a partition of a topic has in this pool. */
    int numberOf(Topic topic, int partition) {
        return firstNumbers.get(topic.id()) + partition;
    }

    void give(int partition, int member) {
        Partition given = partitions.get(partition);
        targets.get(places.get(member)).add(given.topicId(), given.number());
    }
}
