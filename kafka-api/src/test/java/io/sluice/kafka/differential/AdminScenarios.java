/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.differential;

import static io.sluice.kafka.differential.Topologies.pair;
import static io.sluice.kafka.differential.Topologies.reads;
import static io.sluice.kafka.differential.Topologies.stateful;
import static io.sluice.kafka.differential.Topologies.topic;
import static io.sluice.kafka.differential.Topologies.topology;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Descriptions, lists, deletion, other types of group, settings and rights. */
final class AdminScenarios {
    private AdminScenarios() {}

    @Scenario
    static void describeSeveralGroups(Group group) {
        group.member("a", stateful("two"))
                .at("left")
                .with(join -> join.setRackId("rack").setClientTags(pair("zone", "west")))
                .join()
                .beat();
        var request = new StreamsGroupDescribeRequestData()
                .setGroupIds(List.of(group.id, "missing", ""))
                .setIncludeAuthorizedOperations(true);
        group.descriptions(request).forEach(described -> group.same("description", described.setErrorMessage(null)));
    }

    @Scenario
    static void plannedCountsInADescription(Group group) {
        group.member("a", stateful("two")).join();
        var changelog = group.description()
                .topology()
                .subtopologies()
                .get(0)
                .stateChangelogTopics()
                .get(0);
        group.differs("A description right after the first join", "0", "2", changelog::partitions);
    }

    @Scenario
    static void describeAsAnotherType(Group group) {
        group.member("a", stateful("two")).join();
        List<String> ids = List.of(group.id);
        for (int version : List.of(5, 6)) {
            var classic = group.call(
                    new DescribeGroupsRequestData().setGroups(ids), new DescribeGroupsResponseData(), version);
            group.same("classic", classic.groups().get(0).setErrorMessage(null));
        }
        var consumer = group.call(
                new ConsumerGroupDescribeRequestData().setGroupIds(ids), new ConsumerGroupDescribeResponseData(), 1);
        group.same("consumer", Errors.forCode(consumer.groups().get(0).errorCode()));
        var share = group.call(
                new ShareGroupDescribeRequestData().setGroupIds(ids), new ShareGroupDescribeResponseData(), 1);
        group.same("share", Errors.forCode(share.groups().get(0).errorCode()));
    }

    @Scenario
    static void listWithFilters(Group group) {
        group.member("a", stateful("two")).join();
        for (String type : List.of("streams", "Streams", "consumer", "classic")) {
            list(group, new ListGroupsRequestData().setTypesFilter(List.of(type)));
        }
        for (String state : List.of("Stable", "stable", "Empty", "NotReady")) {
            listInState(group, state);
        }
        Group waiting = group.another();
        waiting.member("a", stateful("missing")).join();
        list(waiting, new ListGroupsRequestData());
        group.differs("ListGroups filters by `NotReady`", "0", "1", () -> listInState(waiting, "NotReady"));
        listInState(waiting, "not_ready");
    }

    @Scenario
    static void deletion(Group group) {
        Member a = group.member("a", stateful("two")).join();
        Offsets.commit(a, a.epoch, "two", 0);
        delete(group);
        a.leave();
        delete(group);
        delete(group);
        group.state();
        Offsets.fetch(group, null, -1);
        group.partitions("two-log");
        group.member("a", stateful("four")).join();
    }

    @Scenario
    static void migrationFromClassicAndBack(Group group) {
        Offsets.commit(group.member("", null), -1, "two", 0);
        String classic = joinClassic(group);
        Member a = group.member("a", stateful("two"));
        a.tryJoin();
        group.state();
        leaveClassic(group, classic);
        HeartbeatScenarios.beatWithoutAGroup(a);
        group.member("invalid", stateful("a b")).tryJoin();
        list(group, new ListGroupsRequestData());
        Offsets.commit(a.join(), a.epoch, "two", 1);
        joinClassic(group);
        a.leave();
        leaveClassic(group, joinClassic(group));
        list(group, new ListGroupsRequestData());
        Offsets.fetch(group, null, -1);
        group.member("b", stateful("four")).join();
    }

    @Scenario
    static void aGroupThatHasOnlyOffsets(Group group) {
        Offsets.commit(group.member("", null), -1, "two", 0);
        Offsets.fetch(group, "a", group.member("a", stateful("two")).join().epoch);
    }

    @Scenario
    static void streamsMembersInOtherGroups(Group group) {
        Group share = group.another();
        for (int epoch : List.of(0, -1)) {
            consumerHeartbeat(group, epoch);
            group.member("a", stateful("two")).tryJoin();
            group.state();
            shareHeartbeat(share, epoch);
            share.member("a", stateful("two")).tryJoin();
            share.state();
        }
    }

    @Scenario
    static void otherMembersInAStreamsGroup(Group group) {
        Member a = group.member("a", stateful("two")).join();
        consumerHeartbeat(group, 0);
        shareHeartbeat(group, 0);
        var beat =
                new HeartbeatRequestData().setGroupId(group.id).setMemberId("a").setGenerationId(a.epoch);
        group.same(
                "classic heartbeat",
                Errors.forCode(group.call(beat, new HeartbeatResponseData(), 4).errorCode()));
        var sync =
                new SyncGroupRequestData().setGroupId(group.id).setMemberId("a").setGenerationId(a.epoch);
        group.same(
                "classic sync",
                Errors.forCode(group.call(sync, new SyncGroupResponseData(), 3).errorCode()));
        leaveClassic(group, "stranger");
        a.leave();
        shareHeartbeat(group, 0);
        consumerHeartbeat(group, 0);
        group.state();
    }

    @Scenario
    static void settingsAndTheirBounds(Group group) {
        int never = KafkaStreamsGroupsIT.NEVER_MS;
        Map<String, List<Integer>> values = new TreeMap<>(Map.of(
                "streams.session.timeout.ms", List.of(199, 5000, 5001, never, never + 1),
                "streams.heartbeat.interval.ms", List.of(99, 100, 15_000, 15_001),
                "streams.num.standby.replicas", List.of(-1, 0, 2, 3),
                "streams.initial.rebalance.delay.ms", List.of(-1, 0, Integer.MAX_VALUE),
                "streams.assignment.interval.ms", List.of(-2, -1, 0, never, never + 1)));
        values.forEach(
                (key, numbers) -> numbers.forEach(value -> group.another().tryConfigure(key, value.toString())));
        group.tryConfigure("streams.num.standby.replicas", "many");
        Map.of("streams.assignor.name", "sticky", "streams.rack.aware.assignment.tags", "zone")
                .forEach((key, value) -> group.differs(
                        "A group sets `streams.assignor.name` or `streams.rack.aware.assignment.tags`",
                        "NONE",
                        "INVALID_CONFIG",
                        () -> group.tryConfigure(key, value)));
        group.configure("streams.num.standby.replicas", 1);
        group.same(
                "settings",
                group.settings(ConfigResource.Type.GROUP, group.id).stream()
                        .filter(entry -> values.containsKey(entry.name()))
                        .map(entry -> entry.name() + "=" + entry.value() + " " + entry.source())
                        .sorted()
                        .toList());
    }

    @Scenario
    static void rightsOnGroupsAndTopics(Group group) {
        String hidden = group.own("hidden");
        Member a = group.member("a", topology(reads("two", hidden))).join();
        deny(group, AclOperation.DESCRIBE, ResourceType.TOPIC, hidden);
        a.beat().tryJoin();
        group.describe();
        group.another().member("a", stateful("two", topic(hidden, 0))).tryJoin();
        group.another()
                .member("a", topology(reads("two").setRepartitionSinkTopics(List.of(hidden))))
                .tryJoin();
        deny(group, AclOperation.READ, ResourceType.GROUP, group.id);
        a.trySend(a.request());
        deny(group, AclOperation.DESCRIBE, ResourceType.GROUP, group.id);
        group.describe();
    }

    @Scenario
    static void theRightToCreateTopics(Group group) {
        String denied = group.own("denied");
        String allowed = group.own("allowed");
        String first = group.own("first");
        deny(group, AclOperation.CREATE, ResourceType.TOPIC, first);
        group.another()
                .member("a", stateful("one", topic(first, 0)))
                .join()
                .beatUntil(a -> a.statuses().isEmpty());
        // The other scenarios go on creating topics, because everyone may create a topic that has no ACL.
        deny(group, AclOperation.CREATE, ResourceType.CLUSTER, "kafka-cluster");
        deny(group, AclOperation.CREATE, ResourceType.TOPIC, denied);
        Member a = group.member("a", stateful("one", topic(denied, 0), topic(allowed, 0)))
                .join();
        group.same("names the right", a.details().contains("CREATE"));
        group.awaitMetadata();
        group.partitions(denied);
        group.partitions(allowed);
    }

    @Scenario(last = true)
    static void theFeatureIsSwitchedOff(Group group) {
        Member a = group.member("a", stateful("two")).join();
        var off = new FeatureUpdate((short) 0, FeatureUpdate.UpgradeType.SAFE_DOWNGRADE);
        Group.result(group.admin
                .updateFeatures(Map.of("streams.version", off), new UpdateFeaturesOptions())
                .all());
        group.same(
                "join",
                group.repeat(group.another().member("b", stateful("two"))::tryJoin, error -> error != Errors.NONE));
        a.trySend(a.request());
        group.state();
    }

    private static void deny(Group group, AclOperation operation, ResourceType type, String name) {
        var resource = new ResourcePattern(type, name, PatternType.LITERAL);
        // The first ACL of a resource closes it to everyone else, so the permission must come first.
        for (var entry : List.of(
                new AccessControlEntry("User:*", "*", AclOperation.ALL, AclPermissionType.ALLOW),
                new AccessControlEntry("User:*", "*", operation, AclPermissionType.DENY))) {
            Group.result(group.admin
                    .createAcls(List.of(new AclBinding(resource, entry)))
                    .all());
        }
        // Kafka's authorizer gets a change after the coordinator, so only a second marker proves that it has it.
        group.awaitMetadata();
        group.awaitMetadata();
    }

    private static int listInState(Group group, String state) {
        return list(group, new ListGroupsRequestData().setStatesFilter(List.of(state)));
    }

    private static int list(Group group, ListGroupsRequestData request) {
        var listed = group.call(request, new ListGroupsResponseData(), 5).groups().stream()
                .filter(entry -> entry.groupId().equals(group.id))
                .toList();
        return group.same("list " + request.typesFilter() + request.statesFilter(), listed)
                .size();
    }

    private static void delete(Group group) {
        var response = group.call(
                new DeleteGroupsRequestData().setGroupsNames(List.of(group.id)), new DeleteGroupsResponseData(), 2);
        group.same("delete", Errors.forCode(response.results().find(group.id).errorCode()));
    }

    private static String joinClassic(Group group) {
        var request = new JoinGroupRequestData()
                .setGroupId(group.id)
                .setProtocolType("consumer")
                .setSessionTimeoutMs(KafkaStreamsGroupsIT.NEVER_MS)
                .setRebalanceTimeoutMs(KafkaStreamsGroupsIT.NEVER_MS);
        // Ten zeros are a subscription of version 0 without topics and user data.
        request.protocols().add(new JoinGroupRequestProtocol().setName("stream").setMetadata(new byte[10]));
        var response = group.call(request, new JoinGroupResponseData(), 3);
        group.same("classic join", Errors.forCode(response.errorCode()));
        return response.memberId();
    }

    private static void leaveClassic(Group group, String member) {
        var request = new LeaveGroupRequestData().setGroupId(group.id).setMemberId(member);
        group.same(
                "classic leave",
                Errors.forCode(
                        group.call(request, new LeaveGroupResponseData(), 2).errorCode()));
    }

    private static void consumerHeartbeat(Group group, int epoch) {
        var request = new ConsumerGroupHeartbeatRequestData()
                .setGroupId(group.id)
                .setMemberId("consumer")
                .setMemberEpoch(epoch)
                .setRebalanceTimeoutMs(KafkaStreamsGroupsIT.NEVER_MS)
                .setSubscribedTopicNames(List.of("missing"))
                .setTopicPartitions(List.of());
        group.same(
                "consumer",
                Errors.forCode(group.call(request, new ConsumerGroupHeartbeatResponseData(), 1)
                        .errorCode()));
    }

    private static void shareHeartbeat(Group group, int epoch) {
        var request = new ShareGroupHeartbeatRequestData()
                .setGroupId(group.id)
                .setMemberId("sharer")
                .setMemberEpoch(epoch)
                .setSubscribedTopicNames(List.of("missing"));
        group.same(
                "share",
                Errors.forCode(group.call(request, new ShareGroupHeartbeatResponseData(), 1)
                        .errorCode()));
    }
}
