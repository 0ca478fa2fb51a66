/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.Bytes;
import io.sluice.actors.group.ClusterView;
import io.sluice.actors.group.ClusterView.Topic;
import io.sluice.actors.group.ConsumerProtocol;
import io.sluice.actors.group.ConsumerProtocol.Subscribed;
import io.sluice.actors.group.GroupRequest.Join;
import io.sluice.actors.group.GroupRequest.Protocol;
import io.sluice.actors.group.record.GroupPart.ClassicProfile;
import io.sluice.actors.group.record.GroupPart.Profile;
import io.sluice.actors.group.streams.Tasks;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Translates between the members of a consumer group and the subscriptions and assignments of the classic protocol. */
final class ClassicFormat {
    private ClassicFormat() {}

    /** @throws IllegalArgumentException if the metadata is not that of a consumer */
    static Subscribed subscribed(List<Protocol> protocols) {
        return ConsumerProtocol.subscribed(protocols.get(0).metadata());
    }

    static Profile profile(Join join, Subscribed subscribed) {
        Map<String, Protocol> distinct = new LinkedHashMap<>();
        join.protocols().forEach(protocol -> distinct.putIfAbsent(protocol.name(), protocol));
        return new Profile(
                join.instanceId(),
                subscribed.rackId(),
                join.clientId(),
                join.clientHost(),
                subscribed.topics(),
                "",
                join.rebalanceTimeoutMs(),
                null,
                new ClassicProfile(join.sessionTimeoutMs(), List.copyOf(distinct.values())),
                null,
                null);
    }

    /** Leaves out partitions that do not exist. */
    static PartitionSet byId(Map<String, List<Integer>> byName, ClusterView cluster) {
        PartitionSet.Builder partitions = new PartitionSet.Builder();
        byName.forEach((name, numbers) -> cluster.topic(name)
                .ifPresent(topic -> partitions.addAll(
                        topic.id(),
                        numbers.stream()
                                .filter(number -> number >= 0 && number < topic.partitions())
                                .toList())));
        return partitions.build();
    }

    /** In the version of the member's own subscription. A member of a streams group has the inputs of its active tasks. */
    static Bytes assignment(EpochGroup group, EpochMember member) {
        if (group.streams != null) {
            Tasks tasks = Tasks.of(member.current.assigned(), group.streams.names());
            return ConsumerProtocol.assignment(group.streams.plan().inputPartitions(tasks.active()));
        }
        Map<String, List<Integer>> byName = new TreeMap<>();
        member.current.assigned().byTopic().forEach((topicId, partitions) -> {
            Topic topic = group.topics.get(topicId);
            if (topic != null) {
                byName.put(topic.name(), partitions);
            }
        });
        return ConsumerProtocol.assignment(
                member.isClassic()
                        ? subscribed(member.profile.classic().protocols()).version()
                        : 0,
                byName);
    }
}
