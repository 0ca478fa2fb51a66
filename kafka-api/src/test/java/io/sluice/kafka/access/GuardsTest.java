/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import static io.sluice.security.acl.Operation.ALTER_CONFIGS;
import static io.sluice.security.acl.Operation.CREATE;
import static io.sluice.security.acl.Operation.DELETE;
import static io.sluice.security.acl.Operation.DESCRIBE;
import static io.sluice.security.acl.Operation.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.kafka.api.ConfigResourceType;
import io.sluice.kafka.api.TopicIds;
import io.sluice.kafka.testing.FakeNode;
import io.sluice.security.access.Access;
import io.sluice.security.access.DeadLetterSources;
import io.sluice.security.access.EngineRights;
import io.sluice.security.acl.Acl;
import io.sluice.security.acl.AclIndex;
import io.sluice.security.acl.Authorizer;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.security.audit.AuditLog;
import io.sluice.security.engine.EngineResources;
import io.sluice.security.identity.Session;
import io.sluice.settings.ConfigCatalog;
import io.sluice.settings.value.Principal;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The special cases that the table of {@link RightsIT} does not reach. */
class GuardsTest {
    private static final Principal ALICE = Principal.user("alice");
    private static final String OF_QUERY = EngineResources.QUERY_PREFIX + "totals";

    private final FakeNode node = new FakeNode();

    private Check check(int version, Acl... acls) {
        AclIndex index = AclIndex.of(List.of(acls));
        var session = new Session(ALICE, InetAddress.getLoopbackAddress(), "test");
        var access = new Access(
                session,
                new Authorizer(true, Set.of(), false, () -> index),
                new EngineRights(session.identity(), node::metadata),
                new DeadLetterSources(node::metadata),
                new AuditLog(new SimpleMeterRegistry(), InstantSource.system()));
        return new Check(access, "test", (short) version, node.image);
    }

    @Test
    void deniedItemsLeaveTheRequestAndKeepTheirPlaceInTheResponse() {
        var request = new CreateTopicsRequestData();
        Stream.of("x", "a", "x", "y", "b", "z")
                .forEach(name -> request.topics().add(new CreatableTopic().setName(name)));

        var verdict = TopicGuards.create(
                check(7, Acl.allow(ALICE, CREATE, Resource.topic("a")), Acl.allow(ALICE, CREATE, Resource.topic("b"))),
                request);

        assertThat(request.topics().valuesList())
                .extracting(CreatableTopic::name)
                .containsExactly("a", "b");
        var served = new CreateTopicsResponseData();
        request.topics().forEach(topic -> served.topics().add(new CreatableTopicResult().setName(topic.name())));
        assertThat(verdict.applyTo(served).topics().valuesList())
                .extracting(topic -> topic.name() + topic.errorCode())
                .containsExactly("x29", "a0", "x29", "y29", "b0", "z29");
    }

    @Test
    void aClientThatMayDescribeLearnsNamesAndWhatIsMissing() {
        Uuid id = TopicIds.of(node.topic("orders", 1).id());
        var request = new DeleteTopicsRequestData();
        request.topics().addAll(List.of(new DeleteTopicState().setTopicId(id), new DeleteTopicState().setName("gone")));

        var verdict = TopicGuards.delete(check(6, Acl.allow(ALICE, DESCRIBE, Resource.topic("*"))), request);

        assertThat(verdict.runsHandler()).isFalse();
        assertThat(verdict.applyTo(new DeleteTopicsResponseData()).responses().valuesList())
                .extracting(topic -> topic.name() + topic.errorCode())
                .containsExactly("orders29", "gone3");
    }

    @ParameterizedTest
    @CsvSource({"dlq.own, true", "dlq.other, false", "'\1dlq.other ', false", "'', true", ", true"})
    void namingADeadLetterTopicNeedsWriteOnIt(String topic, boolean allowed) {
        var group = new AlterConfigsResource()
                .setResourceType(ConfigResourceType.GROUP)
                .setResourceName("workers");
        String key = ConfigCatalog.GROUP
                .find("errors.deadletterqueue.topic.name")
                .orElseThrow()
                .name();
        group.configs().add(new AlterableConfig().setName(key).setValue(topic));
        var request = new IncrementalAlterConfigsRequestData();
        request.resources().add(group);
        Check check = check(
                1,
                Acl.allow(ALICE, ALTER_CONFIGS, Resource.group("workers")),
                Acl.allow(ALICE, WRITE, Resource.topic("*")),
                Acl.deny(ALICE, WRITE, Resource.topic("dlq.other")));

        assertThat(ConfigGuards.alterIncrementally(node, check, request).runsHandler())
                .isEqualTo(allowed);
    }

    @Test
    void aCommitWithoutTopicsStillNeedsTheGroup() {
        assertThat(OffsetGuards.commit(check(9), new OffsetCommitRequestData().setGroupId("g"))
                        .runsHandler())
                .isFalse();
    }

    private Check withSqlAndClusterRight(int version, Operation operation) {
        node.topic(EngineResources.SQL_CATALOG, 1);
        return check(version, Acl.allow(ALICE, operation, Resource.CLUSTER));
    }

    @Test
    void aRightOnTheClusterCreatesNoTopicOfAQuery() {
        var request = new CreateTopicsRequestData();
        Stream.of(OF_QUERY, "orders").forEach(name -> request.topics().add(new CreatableTopic().setName(name)));

        TopicGuards.create(withSqlAndClusterRight(7, CREATE), request);

        assertThat(request.topics().valuesList())
                .extracting(CreatableTopic::name)
                .containsExactly("orders");
    }

    @Test
    void aRightOnTheClusterDeletesNoTopicOfAQueryByName() {
        var request = new DeleteTopicsRequestData();
        request.topicNames().addAll(List.of(OF_QUERY, "orders"));

        TopicGuards.delete(withSqlAndClusterRight(5, DELETE), request);

        assertThat(request.topicNames()).containsExactly("orders");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRightOnTheClusterDeletesNoIdThatMayBeOfAQuery(boolean known) {
        Uuid orders = TopicIds.of(node.topic("orders", 1).id());
        Uuid other = known ? TopicIds.of(node.topic(OF_QUERY, 1).id()) : new Uuid(7, 7);
        var request = new DeleteTopicsRequestData();
        Stream.of(other, orders).forEach(id -> request.topics().add(new DeleteTopicState().setTopicId(id)));

        TopicGuards.delete(withSqlAndClusterRight(6, DELETE), request);

        assertThat(request.topics()).extracting(DeleteTopicState::topicId).containsExactly(orders);
    }

    @Test
    void aRightOnTheClusterListsNoGroupOfAQuery() {
        var served = new ListGroupsResponseData();
        Stream.of(OF_QUERY, "billing").forEach(id -> served.groups().add(new ListedGroup().setGroupId(id)));

        var verdict = GroupGuards.list(withSqlAndClusterRight(5, DESCRIBE), new ListGroupsRequestData());

        assertThat(verdict.applyTo(served).groups())
                .extracting(ListedGroup::groupId)
                .containsExactly("billing");
    }
}
