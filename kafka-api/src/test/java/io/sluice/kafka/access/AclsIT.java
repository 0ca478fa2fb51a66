/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import static io.sluice.security.acl.Operation.READ;
import static io.sluice.security.acl.Operation.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.sluice.kafka.testing.Cluster;
import io.sluice.kafka.testing.RawClient;
import io.sluice.log.ErrorCode;
import io.sluice.security.acl.AclFilter;
import io.sluice.security.acl.Coded;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.PatternType;
import io.sluice.security.acl.Permission;
import io.sluice.security.acl.ResourceType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.CreateAclsResponseData.AclCreationResult;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsFilterResult;
import org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsMatchingAcl;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.message.DescribeAclsResponseData.AclDescription;
import org.apache.kafka.common.message.DescribeAclsResponseData.DescribeAclsResource;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** Changing ACLs, and what clients that are already connected notice. Node 1 is the controller and has the topic. */
class AclsIT {
    private static final Account ALICE = new Account("alice", List.of(), List.of());
    /** Only one test uses this account, so the rate limit of the audit log cannot drop its line. */
    private static final Account AUDITED = new Account("audited", List.of(), List.of());

    private static final Need READING = new Need(READ, ResourceType.TOPIC);

    private static Cluster cluster;
    private BrokerFixture first;
    private BrokerFixture second;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        Map<String, String> settings = BrokerFixture.settings(List.of(Account.ROOT, ALICE, AUDITED));
        settings.put("sluice.cluster.voters", "1");
        cluster = new Cluster(folder, 2, id -> settings).startWithoutInternalTopics(1);
        try (var broker = new BrokerFixture(cluster.member(1).port())) {
            broker.createTopic(Scene.TOPIC);
        }
        cluster.member(2).start();
    }

    @BeforeEach
    void connect() {
        first = new BrokerFixture(cluster.member(1).port());
        second = new BrokerFixture(cluster.member(2).port());
        for (BrokerFixture broker : List.of(first, second)) {
            // A node that has confirmed a change of its own has also seen all earlier ones.
            create(broker, READING.acl("nobody", Permission.ALLOW));
            revokeAll(broker);
        }
    }

    @AfterEach
    void disconnect() throws IOException {
        first.close();
        second.close();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static AclCreation reading() {
        return READING.acl("alice", Permission.ALLOW);
    }

    private static List<AclCreationResult> create(BrokerFixture broker, AclCreation... acls) {
        var request = new CreateAclsRequestData().setCreations(List.of(acls));
        return ((CreateAclsResponseData) broker.call(Account.ROOT, request, 3)).results();
    }

    private static List<DeleteAclsFilterResult> delete(BrokerFixture broker, DeleteAclsFilter... filters) {
        var request = new DeleteAclsRequestData().setFilters(List.of(filters));
        return ((DeleteAclsResponseData) broker.call(Account.ROOT, request, 3)).filterResults();
    }

    private static void revokeAll(BrokerFixture broker) {
        assertThat(delete(broker, ClusterCases.aclsOf(null)).get(0).errorCode()).isZero();
    }

    private List<DescribeAclsResource> describe(DescribeAclsRequestData filter) {
        return ((DescribeAclsResponseData) second.call(Account.ROOT, filter, 3)).resources();
    }

    private static boolean aliceSeesTheTopic(BrokerFixture broker) {
        return !((MetadataResponseData) broker.call(ALICE, new MetadataRequestData().setTopics(null), 12))
                .topics()
                .isEmpty();
    }

    @Test
    void aChangeAppliesToTheNextRequestOnTheNodeThatAnswered() {
        assertThat(aliceSeesTheTopic(second)).isFalse();

        create(second, reading());
        assertThat(aliceSeesTheTopic(second)).isTrue();

        revokeAll(second);
        assertThat(aliceSeesTheTopic(second)).isFalse();
    }

    @Test
    void aChangeReachesTheOtherNodes() {
        create(first, reading());

        await().until(() -> aliceSeesTheTopic(second));
    }

    @Test
    void aNodeKnowsTheDenialsThatItMissedBeforeItServes() throws Exception {
        create(second, reading());
        cluster.member(2).stop();
        create(first, reading().setOperation(Operation.ALL.code()).setPermissionType(Permission.DENY.code()));

        cluster.member(2).start();

        try (var restarted = new BrokerFixture(cluster.member(2).port())) {
            assertThat(aliceSeesTheTopic(restarted)).isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, true", "127.0.0.0/8, true", "127.0.0.2, false"})
    void theHostIsTheAddressOfTheConnection(String host, boolean applies) {
        create(first, reading().setHost(host));

        assertThat(aliceSeesTheTopic(first)).isEqualTo(applies);
    }

    @Test
    void aclsThatCanMatchNothingAreRefused() {
        List<AclCreationResult> results = create(
                first,
                reading().setHost("localhost"),
                reading().setPrincipal("Group:customers"),
                reading().setPrincipal("user:alice"),
                reading().setPrincipal("User:"),
                reading().setResourceName("pay*"),
                reading().setResourceName("*").setResourcePatternType(PatternType.PREFIXED.code()));

        assertThat(results).extracting(result -> (int) result.errorCode()).containsOnly(42);
        assertThat(describe(ClusterCases.describeAcls())).isEmpty();
    }

    @Test
    void invalidAclsAreRefusedAndADuplicateAddsNothing() {
        List<AclCreationResult> results = create(
                second,
                reading(),
                reading(),
                reading().setResourceType(Coded.ANY),
                reading().setOperation((byte) 0),
                reading().setPermissionType(Coded.ANY),
                reading().setResourcePatternType(AclFilter.MATCH),
                reading().setResourceName(""),
                reading().setResourceType(ResourceType.CLUSTER.code()),
                reading().setPrincipal("alice"),
                reading().setHost("localhost").setPermissionType(Permission.DENY.code()));

        assertThat(results)
                .extracting(result -> (int) result.errorCode())
                .containsExactly(0, 0, 42, 42, 42, 42, 42, 42, 42, 42);
        assertThat(results.subList(2, 10))
                .extracting(AclCreationResult::errorMessage)
                .doesNotHaveDuplicates();
        assertThat(describe(ClusterCases.describeAcls()))
                .flatExtracting(DescribeAclsResource::acls)
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "1, , * a+ ab ab+ abc+",
        "1, ab, ab ab+",
        "2, ab, * a+ ab ab+",
        "3, ab, ab",
        "3, *, *",
        "4, , a+ ab+ abc+"
    })
    void filtersSelectByPatternType(byte patternType, String name, String expected) {
        create(
                second,
                Stream.of("*", "a+", "ab", "ab+", "abc+")
                        .map(one -> reading()
                                .setResourceName(one.replace("+", ""))
                                .setResourcePatternType((byte) (one.endsWith("+") ? 4 : 3)))
                        .toArray(AclCreation[]::new));

        var found = describe(
                ClusterCases.describeAcls().setPatternTypeFilter(patternType).setResourceNameFilter(name));

        assertThat(found)
                .extracting(one -> one.resourceName() + (one.patternType() == 4 ? "+" : ""))
                .containsExactlyInAnyOrder(expected.split(" "));
    }

    @Test
    void deletingOneAclKeepsTheOthersOfItsResource() {
        create(second, reading(), reading().setPrincipal("User:bob"), reading().setPrincipal("User:carol"));

        var results = delete(second, ClusterCases.aclsOf(null).setOperation((byte) 0), ClusterCases.aclsOf("User:bob"));

        assertThat(results).extracting(result -> (int) result.errorCode()).containsExactly(42, 0);
        assertThat(results.get(1).matchingAcls())
                .extracting(DeleteAclsMatchingAcl::principal)
                .containsExactly("User:bob");
        assertThat(describe(ClusterCases.describeAcls()))
                .hasSize(1)
                .flatExtracting(DescribeAclsResource::acls)
                .extracting(AclDescription::principal)
                .containsExactlyInAnyOrder("User:alice", "User:carol");
    }

    @Test
    void anIdleFetchSessionLosesAndRegainsItsTopic() {
        create(first, reading());
        int session = fetch(ALICE, fromTheEnd()).sessionId();

        revokeAll(first);

        assertThat(partition(fetch(ALICE, next(session, 1))).errorCode()).isEqualTo((short) 29);
        append();
        // The record must outlast a run of retention, which the start of node 2 can also cause at this moment.
        first.succeed(ClusterCases.setConfig(scene(Account.ROOT), ClusterCases.CONFIGURED.get(0)), 1);
        create(first, reading());
        assertThat(((MemoryRecords) partition(fetch(ALICE, next(session, 2))).records()).records())
                .hasSize(1);
    }

    @Test
    void aWaitingFetchGetsNothingThatIsWrittenAfterTheRightIsGone() throws IOException {
        create(first, reading());
        try (RawClient alice = ALICE.connect(cluster.member(1).port())) {
            int id = alice.send(fromTheEnd().setMaxWaitMs(600_000), (short) 12);
            await().until(() -> cluster.member(1).metric("sluice.kafka.fetch.waiting") == 1);

            revokeAll(first);
            append();

            PartitionData answer = partition(alice.receive(new FetchResponseData(), (short) 12, id));
            assertThat(answer.errorCode()).isEqualTo((short) 29);
            assertThat(answer.highWatermark()).isEqualTo(-1);
            assertThat(answer.records().sizeInBytes()).isZero();
        }
    }

    @Test
    void aFetchSessionBelongsToItsPrincipal() {
        int session = fetch(Account.ROOT, fromTheEnd()).sessionId();

        FetchResponseData foreign = fetch(ALICE, next(session, 1));
        fetch(ALICE, next(session, -1));

        assertThat(foreign.errorCode()).isEqualTo(ErrorCode.FETCH_SESSION_ID_NOT_FOUND.code());
        assertThat(fetch(Account.ROOT, next(session, 1)).errorCode()).isZero();
    }

    @Test
    void aDeniedProducerWithoutAcknowledgementsIsDisconnected() throws IOException {
        long end = append();
        try (RawClient alice = ALICE.connect(cluster.member(1).port())) {
            alice.send(TopicCases.produce(scene(ALICE)).setAcks((short) 0), (short) 9);

            assertThat(alice.isClosedByBroker()).isTrue();
        }
        assertThat(append()).isEqualTo(end + 1);
    }

    @Test
    void aTransactionalBatchIsRefusedWithoutATransactionalId() {
        create(first, reading().setOperation(WRITE.code()));

        Answer answer = first.answer(
                scene(ALICE), scene -> TransactionCases.produce(scene).setTransactionalId(null));

        assertThat(answer.errors()).containsExactly(53);
    }

    @Test
    void changesAndDenialsAreAudited() {
        var logger = (Logger) LoggerFactory.getLogger("sluice.audit");
        Level level = logger.getLevel();
        var lines = new ListAppender<ILoggingEvent>();
        lines.list = new CopyOnWriteArrayList<>();
        lines.start();
        logger.addAppender(lines);
        logger.setLevel(Level.INFO);
        try {
            create(first, new Need(WRITE, ResourceType.TOPIC).acl("audited", Permission.DENY));
            first.answer(scene(AUDITED), TopicCases::produce);
            revokeAll(first);
            first.createTopic("other");
            first.succeed(ClusterCases.setConfig(scene(Account.ROOT), ClusterCases.CONFIGURED.get(0)), 1);
        } finally {
            logger.setLevel(level);
            logger.detachAppender(lines);
        }

        String acl = "DENY User:audited WRITE on topic prefix gr from *";
        assertThat(lines.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .anySatisfy(line -> assertThat(line).contains("changed", "User:root", "CreateAcls", acl))
                .anySatisfy(line -> assertThat(line).contains("denied", "Produce", Scene.TOPIC, acl))
                .anySatisfy(line -> assertThat(line).contains("DeleteAcls", acl))
                .anySatisfy(line -> assertThat(line).contains("CreateTopics", "topic other"))
                .anySatisfy(line -> assertThat(line).contains("IncrementalAlterConfigs", "SET max.message.bytes"));
    }

    private Scene scene(Account account) {
        return new Scene(first, account, 9, List.of(Scene.OWN), true);
    }

    /** Returns the new end of the log. */
    private long append() {
        var response = (ProduceResponseData) first.succeed(TopicCases.produce(scene(Account.ROOT)), 9);
        return response.responses()
                        .iterator()
                        .next()
                        .partitionResponses()
                        .get(0)
                        .baseOffset()
                + 1;
    }

    private FetchRequestData fromTheEnd() {
        var partition =
                new FetchRequestData.FetchPartition().setFetchOffset(append()).setPartitionMaxBytes(1000);
        return next(0, 0)
                .setTopics(List.of(new FetchTopic().setTopic(Scene.TOPIC).setPartitions(List.of(partition))));
    }

    private static FetchRequestData next(int session, int epoch) {
        return new FetchRequestData()
                .setSessionId(session)
                .setSessionEpoch(epoch)
                .setMinBytes(1)
                .setMaxWaitMs(1);
    }

    private FetchResponseData fetch(Account account, FetchRequestData request) {
        return (FetchResponseData) first.call(account, request, 12);
    }

    private static PartitionData partition(FetchResponseData response) {
        return response.responses().get(0).partitions().get(0);
    }
}
