/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Connection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** A group of any type. The admin client has one set of calls for share groups and another for all others. */
record AnyGroup(Connection connection, Admin admin, String id, boolean share) {
    /** The instance id may be null. */
    record Member(String id, String instance, String client, String host, Set<TopicPartition> partitions) {}

    record Description(GroupState state, String assignor, int coordinator, List<Member> members) {}

    /** The committed offset, or the start offset of a share group. Only a share group knows its lag, because it finishes records in any order. */
    record Progress(long offset, Optional<Long> lag) {}

    /** A group that does not exist counts as a consumer group. */
    static AnyGroup find(Connection connection, Admin admin, String id) throws Exception {
        try {
            connection.await(admin.describeShareGroups(List.of(id)).all());
            return new AnyGroup(connection, admin, id, true);
        } catch (GroupIdNotFoundException | UnsupportedVersionException otherType) {
            return new AnyGroup(connection, admin, id, false);
        }
    }

    /** The named groups, or all if {@code ids} is null; sorted. */
    static List<AnyGroup> findAll(Connection connection, Admin admin, List<String> ids) throws Exception {
        Map<String, AnyGroup> groups = new TreeMap<>();
        if (ids == null) {
            for (var group : connection.await(admin.listGroups().all())) {
                groups.put(
                        group.groupId(),
                        new AnyGroup(
                                connection, admin, group.groupId(), group.type().equals(Optional.of(GroupType.SHARE))));
            }
        } else {
            for (String id : ids) {
                groups.put(id, find(connection, admin, id));
            }
        }
        return List.copyOf(groups.values());
    }

    /** Empty unless it is a streams group, which {@link #describe} does not find. */
    Optional<StreamsGroupDescription> describeStreams() throws Exception {
        try {
            return Optional.of(connection
                    .await(admin.describeStreamsGroups(List.of(id)).all())
                    .get(id));
        } catch (GroupIdNotFoundException | UnsupportedVersionException otherType) {
            return Optional.empty();
        } catch (TopicAuthorizationException hidden) {
            throw CommandFailure.failed(
                    "describing the streams group " + id + " needs DESCRIBE on all topics of its topology", hidden);
        }
    }

    Description describe() throws Exception {
        if (share) {
            var group = connection
                    .await(admin.describeShareGroups(List.of(id)).all())
                    .get(id);
            return new Description(
                    group.groupState(),
                    "",
                    group.coordinator().id(),
                    group.members().stream()
                            .map(member -> new Member(
                                    member.consumerId(),
                                    null,
                                    member.clientId(),
                                    member.host(),
                                    member.assignment().topicPartitions()))
                            .toList());
        }
        var group = connection.await(
                admin.describeConsumerGroups(List.of(id)).describedGroups().get(id));
        return new Description(
                group.groupState(),
                group.partitionAssignor(),
                group.coordinator().id(),
                group.members().stream()
                        .map(member -> new Member(
                                member.consumerId(),
                                member.groupInstanceId().orElse(null),
                                member.clientId(),
                                member.host(),
                                member.assignment().topicPartitions()))
                        .toList());
    }

    Map<TopicPartition, Progress> progress() throws Exception {
        Map<TopicPartition, Progress> progress = new TreeMap<>(GroupsCommand.BY_TOPIC);
        if (share) {
            connection
                    .await(admin.listShareGroupOffsets(Map.of(id, new ListShareGroupOffsetsSpec()))
                            .partitionsToOffsetInfo(id))
                    .forEach((partition, info) -> {
                        if (info != null) {
                            progress.put(partition, new Progress(info.startOffset(), info.lag()));
                        }
                    });
        } else {
            connection
                    .await(admin.listConsumerGroupOffsets(id).partitionsToOffsetAndMetadata())
                    .forEach((partition, offset) -> {
                        if (offset != null) {
                            progress.put(partition, new Progress(offset.offset(), Optional.empty()));
                        }
                    });
        }
        return progress;
    }

    void reset(Map<TopicPartition, Long> offsets) throws Exception {
        if (share) {
            connection.await(admin.alterShareGroupOffsets(id, offsets).all());
        } else {
            Map<TopicPartition, OffsetAndMetadata> changes = new HashMap<>();
            offsets.forEach((partition, offset) -> changes.put(partition, new OffsetAndMetadata(offset)));
            connection.await(admin.alterConsumerGroupOffsets(id, changes).all());
        }
    }
}
