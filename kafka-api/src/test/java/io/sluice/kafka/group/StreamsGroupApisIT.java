/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.group;

import static io.sluice.kafka.testing.StreamsJoins.join;
import static io.sluice.kafka.testing.StreamsJoins.stateful;
import static io.sluice.kafka.testing.StreamsJoins.stateless;
import static io.sluice.kafka.testing.StreamsJoins.topic;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.kafka.testing.Cluster;
import io.sluice.kafka.testing.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.CopartitionGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Endpoint;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.KeyValue;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Streams groups over the wire. They all have the same coordinator, where one group must stay undisturbed through every test. */
class StreamsGroupApisIT {
    private static final String INPUT = "input";
    private static final String LONG_TEXT = "x".repeat(Short.MAX_VALUE);

    private static Cluster cluster;
    private static RawClient client;
    private static StreamsMember bystander;

    private final String group = "app-" + UUID.randomUUID();

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        Map<String, String> settings = new HashMap<>();
        settings.put("offsets.topic.num.partitions", "1");
        settings.put("auto.create.topics.enable", "false");
        settings.put("group.streams.initial.rebalance.delay.ms", "0");
        settings.put("group.streams.min.heartbeat.interval.ms", "100");
        settings.put("group.streams.heartbeat.interval.ms", "100");
        settings.put("group.streams.max.session.timeout.ms", "3600000");
        settings.put("group.streams.session.timeout.ms", "3600000");
        settings.put("group.streams.num.standby.replicas", "1");
        settings.put("group.streams.max.size", "2");
        settings.put("sluice.group.unit.max.bytes", "1048576");
        settings.put("sluice.group.memory.max.bytes", "16777216");
        settings.put("sluice.topic.partitions.max", "2000");
        settings.put("sluice.partitions.max", "1000");
        cluster = new Cluster(folder, 1, id -> settings).startWithoutInternalTopics(1);
        cluster.create(new NewTopic(INPUT, 2, (short) 1));
        client = cluster.member(1).client();
        client.call(new FindCoordinatorRequestData().setKey("bystander"), new FindCoordinatorResponseData(), (short) 3);
        await().until(() -> describe("bystander").errorCode() == Errors.GROUP_ID_NOT_FOUND.code());
        bystander = new StreamsMember(client, join("bystander", stateless(INPUT))).awaitTasks(2);
    }

    @AfterEach
    void theOtherGroupGoesOn() throws IOException {
        int epoch = bystander.last.memberEpoch();
        assertThat(bystander.beat().memberEpoch()).isEqualTo(epoch);
        assertThat(describe("bystander").groupState()).isEqualTo("Stable");
        assertThat(cluster.member(1).node().groups().metrics().reloads().sum()).isZero();
    }

    @AfterAll
    static void stop() throws IOException {
        client.close();
        cluster.close();
    }

    private static StreamsGroupHeartbeatResponseData send(StreamsGroupHeartbeatRequestData request) throws IOException {
        return client.call(request, new StreamsGroupHeartbeatResponseData(), (short) 0);
    }

    private static DescribedGroup describe(String id) throws IOException {
        var request = new StreamsGroupDescribeRequestData().setGroupIds(List.of(id));
        return client.call(request, new StreamsGroupDescribeResponseData(), (short) 0)
                .groups()
                .get(0);
    }

    private static StreamsGroupHeartbeatRequestData leave(String id, String member) {
        return new StreamsGroupHeartbeatRequestData()
                .setGroupId(id)
                .setMemberId(member)
                .setMemberEpoch(-1);
    }

    private static Map<String, MetadataImage.TopicInfo> topics() {
        return cluster.member(1).node().metadata().topics();
    }

    private static List<KeyValue> pair(String key, String value) {
        return List.of(new KeyValue().setKey(key).setValue(value));
    }

    /** Each pair has 32 kB. */
    private static List<KeyValue> largePairs(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new KeyValue().setKey("k" + i).setValue(LONG_TEXT))
                .toList();
    }

    private static Subtopology reading(TopicInfo... repartitionSources) {
        return stateless().setRepartitionSourceTopics(List.of(repartitionSources));
    }

    private void assertRefused(StreamsGroupHeartbeatResponseData response, Errors error, String reason)
            throws IOException {
        assertThat(Errors.forCode(response.errorCode())).as("%s", response).isEqualTo(error);
        assertThat(response.errorMessage()).containsIgnoringCase(reason);
        assertThat(describe(group).errorCode()).isEqualTo(Errors.GROUP_ID_NOT_FOUND.code());
    }

    @Test
    void aJoinCreatesTheInternalTopicsAndIsDescribed() throws IOException {
        var changelog = topic("counts").setTopicConfigs(pair("cleanup.policy", "compact"));
        var writer = stateful(INPUT, changelog).setRepartitionSinkTopics(List.of("words"));
        var reader = reading(topic("words").setPartitions(3).setReplicationFactor((short) -1))
                .setSubtopologyId("1");
        var request = join(group, writer, reader)
                .setInstanceId("i1")
                .setRackId("r1")
                .setProcessId("p1")
                .setClientTags(pair("zone", "a"))
                .setUserEndpoint(new Endpoint().setHost("localhost").setPort(65_535));

        new StreamsMember(client, request).awaitTasks(5);

        assertThat(topics().get("counts").partitions()).hasSize(2);
        assertThat(topics().get("counts").configs()).containsEntry("cleanup.policy", "compact");
        assertThat(topics().get("words").partitions()).hasSize(3);
        DescribedGroup described = describe(group);
        assertThat(described.topology().toString())
                .contains(
                        "sourceTopics=[input], repartitionSinkTopics=[words]",
                        "stateChangelogTopics=[TopicInfo(name='counts', partitions=2",
                        "key='cleanup.policy', value='compact'",
                        "repartitionSourceTopics=[TopicInfo(name='words', partitions=3");
        assertThat(described.members())
                .singleElement()
                .asString()
                .contains(
                        request.memberId(),
                        "instanceId='i1', rackId='r1'",
                        "processId='p1'",
                        "host='localhost', port=65535",
                        "key='zone', value='a'",
                        "TaskIds(subtopologyId='1', partitions=[0, 1, 2])], standbyTasks=[]");
    }

    @Test
    void twoProcessesGetStandbysAndLearnEachOthersPartitions() throws IOException {
        var part = stateful(INPUT, topic(group + "-log"));
        var first = new StreamsMember(client, join(group, part)).awaitTasks(2);
        var endpoint = new Endpoint().setHost("localhost").setPort(7070);

        var second = new StreamsMember(client, join(group, part).setUserEndpoint(endpoint));

        await().untilAsserted(() -> {
            second.beat();
            first.beat();
            assertThat(second.active).isNotEmpty().isEqualTo(first.standby);
            assertThat(second.standby).isNotEmpty().isEqualTo(first.active);
        });
        assertThat(first.endpoints)
                .singleElement()
                .asString()
                .contains(
                        "port=7070",
                        "activePartitions=[TopicPartition(topic='input', partitions="
                                + second.active.get(0).partitions(),
                        "standbyPartitions=[TopicPartition(topic='input', partitions="
                                + second.standby.get(0).partitions());
    }

    @Test
    void aResponseWithoutNewsHasStatusesButNoTasks() throws IOException {
        bystander.beat();

        var response = bystander.beat();

        assertThat(response.toString())
                .contains(
                        "status=[], activeTasks=null, standbyTasks=null, warmupTasks=null",
                        "partitionsByUserEndpoint=null");
    }

    @Test
    void aLeavingMemberShutsTheOthersDown() throws IOException {
        var staying = new StreamsMember(client, join(group, stateless(INPUT)));
        send(join(group, stateless(INPUT)).setMemberId("failing"));

        send(leave(group, "failing").setShutdownApplication(true));

        staying.awaitStatus(4, "failing");
    }

    @ParameterizedTest
    @CsvSource({
        "NotReady, streams, true",
        "NOT_READY, Streams, true",
        "Stable, streams, false",
        "NotReady, consumer, false"
    })
    void listsAreFilteredByStateAndType(String state, String type, boolean listed) throws IOException {
        send(join(group, stateless("absent")));
        var request =
                new ListGroupsRequestData().setStatesFilter(List.of(state)).setTypesFilter(List.of(type));

        var groups =
                client.call(request, new ListGroupsResponseData(), (short) 5).groups();

        assertThat(groups)
                .filteredOn(one -> one.groupId().equals(group))
                .map(one -> one.protocolType() + " " + one.groupType() + " " + one.groupState())
                .isEqualTo(listed ? List.of("streams streams NotReady") : List.of());
    }

    @Test
    void anEmptyIdCannotBeDescribed() throws IOException {
        assertThat(describe("").errorCode()).isEqualTo(Errors.INVALID_GROUP_ID.code());
    }

    static Stream<ApiMessage> requestsForOtherTypes() {
        List<String> ids = List.of("bystander");
        return Stream.of(
                new DescribeGroupsRequestData().setGroups(ids),
                new ConsumerGroupDescribeRequestData().setGroupIds(ids),
                new ShareGroupDescribeRequestData().setGroupIds(ids),
                new AlterShareGroupOffsetsRequestData().setGroupId("bystander"),
                new ShareGroupHeartbeatRequestData()
                        .setGroupId("bystander")
                        .setMemberId("m")
                        .setSubscribedTopicNames(List.of(INPUT)));
    }

    @ParameterizedTest
    @MethodSource("requestsForOtherTypes")
    void theApisOfOtherTypesDoNotFindAStreamsGroup(ApiMessage request) throws IOException {
        ApiMessageType type = ApiMessageType.fromApiKey(request.apiKey());

        var response = client.call(request, type.newResponse(), type.highestSupportedVersion(false));

        assertThat(response.toString()).contains("errorCode=69");
    }

    private static Arguments invalid(String reason, Consumer<StreamsGroupHeartbeatRequestData> change) {
        return argumentSet(reason, reason, change);
    }

    static Stream<Arguments> invalidRequests() {
        var byPattern = List.of(new CopartitionGroup().setSourceTopicRegex(List.of((short) 0)));
        return Stream.of(
                invalid("all be null", request -> request.setActiveTasks(null)),
                invalid("all be null", request -> request.setStandbyTasks(null)),
                invalid("all be null", request -> request.setWarmupTasks(null)),
                invalid("warm-up", request -> request.setWarmupTasks(List.of(new TaskIds()))),
                invalid(
                        "pattern",
                        request -> request.topology().subtopologies().get(0).setSourceTopicRegex(List.of("in.*"))),
                invalid(
                        "pattern",
                        request -> request.topology().subtopologies().get(0).setCopartitionGroups(byPattern)),
                invalid("MemberId", request -> request.setMemberId("")),
                invalid("Topology", request -> request.setTopology(null)));
    }

    @ParameterizedTest
    @MethodSource("invalidRequests")
    void anInvalidRequestCreatesNoGroup(String reason, Consumer<StreamsGroupHeartbeatRequestData> change)
            throws IOException {
        var request = join(group, stateless(INPUT));
        change.accept(request);

        assertRefused(send(request), Errors.INVALID_REQUEST, reason);
    }

    static Stream<Arguments> refusedTopologies() {
        var outOfRange = List.of(new CopartitionGroup().setSourceTopics(List.of((short) 7)));
        return Stream.of(
                argumentSet("invalid name", stateless("two words"), "two words"),
                argumentSet("longest name", stateless(LONG_TEXT), "xxx"),
                argumentSet("longest id, no inputs", stateless().setSubtopologyId(LONG_TEXT), "xxx"),
                argumentSet(
                        "the broker's topic, before it exists",
                        stateful(INPUT, topic("__transaction_state")),
                        "__transaction_state"),
                argumentSet("no writer", reading(topic("unwritten")), "unwritten"),
                argumentSet("index", stateless(INPUT).setCopartitionGroups(outOfRange), "copartition"),
                argumentSet(
                        "tasks",
                        reading(topic("wide").setPartitions(Integer.MAX_VALUE)),
                        "sluice.group.streams.tasks.max"),
                argumentSet(
                        "bytes",
                        stateful(INPUT, topic("large").setTopicConfigs(largePairs(33))),
                        "sluice.group.unit.max.bytes"));
    }

    @ParameterizedTest
    @MethodSource("refusedTopologies")
    void aTopologyThatIsInvalidOrBeyondALimitCreatesNoGroup(Subtopology part, String reason) throws IOException {
        assertRefused(send(join(group, part)), Errors.STREAMS_INVALID_TOPOLOGY, reason);
    }

    @Test
    void aProfileThatIsTooLargeToStoreCreatesNoGroup() throws IOException {
        var response = send(join(group, stateless(INPUT)).setClientTags(largePairs(33)));

        assertRefused(response, Errors.INVALID_REQUEST, "bytes");
    }

    @Test
    void aFullGroupRefusesAnotherMember() throws IOException {
        send(join(group, stateless(INPUT)));
        send(join(group, stateless(INPUT)));

        var response = send(join(group, stateless(INPUT)));

        assertThat(Errors.forCode(response.errorCode())).isEqualTo(Errors.GROUP_MAX_SIZE_REACHED);
        assertThat(describe(group).members()).hasSize(2);
    }

    @Test
    void topologiesCountTowardsTheMemoryLimit() throws IOException {
        var halfMegabyte = stateful("absent", topic("large").setTopicConfigs(largePairs(16)));
        List<String> ids = IntStream.range(0, 33).mapToObj(i -> group + i).toList();
        try {
            for (String id : ids) {
                send(join(id, halfMegabyte).setMemberId("m"));
            }

            var response = send(join(group, halfMegabyte));

            assertRefused(response, Errors.STREAMS_INVALID_TOPOLOGY, "sluice.group.memory.max.bytes");
            theOtherGroupGoesOn();
        } finally {
            for (String id : ids) {
                send(leave(id, "m"));
            }
            client.call(new DeleteGroupsRequestData().setGroupsNames(ids), new DeleteGroupsResponseData(), (short) 2);
        }
    }

    static Stream<Arguments> impossibleTopics() {
        return Stream.of(
                argumentSet(
                        "setting",
                        stateful(INPUT, topic("bad").setTopicConfigs(pair("retention.ms", "soon"))),
                        "retention.ms"),
                argumentSet(
                        "longest setting", stateful(INPUT, topic("bad").setTopicConfigs(pair(LONG_TEXT, "1"))), "xxx"),
                argumentSet("replicas", stateful(INPUT, topic("bad").setReplicationFactor((short) 3)), "only 1 broker"),
                argumentSet("all partitions", reading(topic("bad").setPartitions(1_500)), "sluice.partitions.max"),
                // Together they exceed what one request may create, which must not be the reason.
                argumentSet(
                        "partitions of a topic",
                        reading(
                                topic("bad").setPartitions(6_000),
                                topic("worse").setPartitions(6_000)),
                        "sluice.topic.partitions.max"));
    }

    @ParameterizedTest
    @MethodSource("impossibleTopics")
    void theStatusSaysWhyATopicCannotBeCreated(Subtopology part, String reason) throws IOException {
        double failures = cluster.member(1).metric("sluice.kafka.streams.create.failed");

        var member = new StreamsMember(client, join(group, part));

        member.awaitStatus(3, "Creation failed for bad", reason);
        assertThat(cluster.member(1).metric("sluice.kafka.streams.create.failed"))
                .isGreaterThan(failures);
        assertThat(topics()).doesNotContainKey("bad");
    }

    @Test
    void creationSucceedsWhenTheObstacleIsGone() throws Exception {
        cluster.create(new NewTopic("similar.name", 1, (short) 1));
        var member = new StreamsMember(client, join(group, stateful(INPUT, topic("similar_name"))));
        member.awaitStatus(3, "collides");

        try (Admin admin = cluster.admin()) {
            admin.deleteTopics(List.of("similar.name")).all().get();
        }

        assertThat(member.awaitTasks(2).last.status()).isEmpty();
    }

    @Test
    void aChainOfAHundredSubtopologiesGetsItsTopicsAndTasks() throws IOException {
        Subtopology[] chain = new Subtopology[100];
        Arrays.setAll(
                chain,
                i -> (i == 0 ? stateless(INPUT) : reading(topic("chain-" + i).setPartitions(1)))
                        .setSubtopologyId(Integer.toString(i))
                        .setRepartitionSinkTopics(i == 99 ? List.of() : List.of("chain-" + (i + 1)))
                        .setStateChangelogTopics(List.of(topic("chain-log-" + i))));

        new StreamsMember(client, join(group, chain)).awaitTasks(101);

        assertThat(topics().keySet())
                .filteredOn(name -> name.startsWith("chain-"))
                .hasSize(199);
        assertThat(describe(group).topology().subtopologies()).hasSize(100);
    }

    @ParameterizedTest
    @CsvSource({"10000, UNKNOWN_MEMBER_ID", "10922, INVALID_GROUP_ID"})
    void anErrorFitsTheWireHoweverLongTheIdsAre(int length, Errors error) throws IOException {
        String id = "€".repeat(length);
        send(join(id, stateless(INPUT)));

        var response = send(leave(id, id).setMemberEpoch(5));

        assertThat(Errors.forCode(response.errorCode())).isEqualTo(error);
        assertThat(describe("₤".repeat(length)).errorCode()).isNotZero();
    }

    @Test
    void theStatusFitsTheWireHoweverManyTopicsAreMissing() throws IOException {
        String[] sources =
                IntStream.range(0, 500).mapToObj(i -> "absent".repeat(40) + i).toArray(String[]::new);

        var member = new StreamsMember(client, join(group, stateless(sources)));

        member.awaitStatus(1, "absentabsent");
    }
}
