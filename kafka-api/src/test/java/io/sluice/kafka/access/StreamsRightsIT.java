/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import static io.sluice.kafka.testing.StreamsJoins.join;
import static io.sluice.kafka.testing.StreamsJoins.stateful;
import static io.sluice.kafka.testing.StreamsJoins.stateless;
import static io.sluice.kafka.testing.StreamsJoins.topic;
import static io.sluice.security.acl.Operation.CREATE;
import static io.sluice.security.acl.Operation.DESCRIBE;
import static io.sluice.security.acl.Operation.READ;
import static io.sluice.security.acl.ResourceType.GROUP;
import static io.sluice.security.acl.ResourceType.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.kafka.testing.Cluster;
import io.sluice.node.security.EngineClaim;
import io.sluice.security.acl.Permission;
import io.sluice.security.engine.EngineResources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntityData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntryData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.OpData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The rights and quotas of streams groups that the table of {@link RightsIT} does not reach. */
class StreamsRightsIT {
    private static final Account READER = member("reader");
    private static final Account CREATOR = member("creator", new Need(CREATE, TOPIC));
    private static final Account CLUSTER_CREATOR = member("cluster-creator", Need.onCluster(CREATE));
    private static final Account PARTIAL = member("partial");
    private static final Account LIMITED = member("limited", new Need(CREATE, TOPIC));

    private static Cluster cluster;
    private static BrokerFixture broker;

    private final String group = broker.newName(Scene.OWN);
    private final String first = group + "-first";
    private final String second = group + "-second";

    private static Account member(String name, Need... more) {
        var needs = Stream.concat(Stream.of(new Need(READ, GROUP), new Need(DESCRIBE, TOPIC)), Stream.of(more));
        return new Account(name, needs.toList(), List.of());
    }

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        List<Account> accounts = List.of(Account.ROOT, READER, CREATOR, CLUSTER_CREATOR, PARTIAL, LIMITED);
        Map<String, String> settings = BrokerFixture.settings(accounts);
        // No pause after a denial ends during a test.
        settings.put("group.streams.heartbeat.interval.ms", "3600000");
        settings.put("group.streams.max.heartbeat.interval.ms", "3600000");
        cluster = Cluster.start(folder, 1, id -> settings);
        broker = new BrokerFixture(cluster.member(1).port());
        broker.succeed(
                new CreateAclsRequestData()
                        .setCreations(accounts.stream().flatMap(Account::acls).toList()),
                3);
        broker.createTopic(Scene.TOPIC);
    }

    @AfterAll
    static void stop() throws IOException {
        broker.close();
        cluster.close();
    }

    /** Joins with two changelogs, and returns the statuses as text. */
    private String joinAs(Account account) {
        var request =
                join(group, stateful(Scene.TOPIC, topic(first), topic(second))).setMemberId(account.name());
        var response = (StreamsGroupHeartbeatResponseData) broker.call(account, request, 0);
        assertThat(response.errorCode()).as("%s", response).isZero();
        return response.status().toString();
    }

    /** The controller works in order, so a topic that is created now comes after those of earlier heartbeats. */
    private static Set<String> topics() {
        broker.createTopic(broker.newName("later"));
        return cluster.member(1).node().metadata().topics().keySet();
    }

    @Test
    void nothingIsCreatedIfTheRightIsMissingForOneTopic() {
        var onFirst =
                new Need(CREATE, TOPIC).acl(PARTIAL.name(), Permission.ALLOW).setResourceName(first);
        broker.succeed(new CreateAclsRequestData().setCreations(List.of(onFirst)), 3);

        String statuses = joinAs(PARTIAL);

        assertThat(statuses).contains("statusCode=3", "User:partial needs the right CREATE on the topic \"" + second);
        assertThat(topics()).doesNotContain(first, second);
    }

    @Test
    void repeatedDenialsAreAuditedOnceForEachUser() {
        var audited = cluster.member(1).meters().counter("sluice.authorization.denied", "operation", "CREATE");
        double before = audited.count();

        var statuses =
                Stream.of(READER, PARTIAL, READER, PARTIAL).map(this::joinAs).toList();

        assertThat(statuses).allMatch(status -> status.contains("Creation is denied"));
        assertThat(audited.count() - before).isEqualTo(2);
    }

    static Stream<Account> creators() {
        return Stream.of(CREATOR, CLUSTER_CREATOR);
    }

    @ParameterizedTest
    @MethodSource("creators")
    void aMemberWithTheRightCreatesWhatAnotherWasDenied(Account creator) {
        String denied = joinAs(READER);

        String allowed = joinAs(creator);

        assertThat(denied).contains("Creation is denied");
        assertThat(allowed).doesNotContain("Creation");
        await().untilAsserted(() -> assertThat(joinAs(READER)).doesNotContain("statusCode=3"));
        assertThat(topics()).contains(first, second);
    }

    @Test
    void creationStopsAtTheQuotaOfTheMember() {
        var quota = new EntryData()
                .setEntity(List.of(new EntityData().setEntityType("user").setEntityName(LIMITED.name())))
                .setOps(List.of(new OpData().setKey("controller_mutation_rate").setValue(0.001)));
        broker.succeed(new AlterClientQuotasRequestData().setEntries(List.of(quota)), 1);

        joinAs(LIMITED);

        assertThat(joinAs(LIMITED)).contains("statusCode=3", "controller_mutation_rate");
        assertThat(topics()).contains(first).doesNotContain(second);
    }

    static Stream<Subtopology> withAHiddenTopic() {
        return Stream.of(
                stateless(Scene.TOPIC, "hidden-source"),
                stateless(Scene.TOPIC).setRepartitionSinkTopics(List.of("hidden-sink")),
                stateless(Scene.TOPIC)
                        .setRepartitionSourceTopics(
                                List.of(topic("hidden-repartition").setPartitions(1))),
                stateful(Scene.TOPIC, topic("hidden-changelog")));
    }

    @ParameterizedTest
    @MethodSource("withAHiddenTopic")
    void oneHiddenTopicHidesTheWholeDescription(Subtopology subtopology) {
        broker.succeed(join(group, subtopology), 0);

        var response = broker.call(READER, new StreamsGroupDescribeRequestData().setGroupIds(List.of(group)), 0);

        assertThat(response.toString())
                .contains("errorCode=29", "topology=null", "members=[]")
                .doesNotContain("hidden");
    }

    @Test
    void notEvenTheSuperUserJoinsTheGroupOfAnEngine() {
        new EngineClaim(cluster.member(1).node(), EngineResources.CONNECT)
                .claim()
                .toCompletableFuture()
                .join();

        var response = broker.call(Account.ROOT, join(EngineResources.CONNECT.group(), stateless(Scene.TOPIC)), 0);

        assertThat(response.toString()).contains("errorCode=30");
    }
}
