/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.share;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.actors.group.GroupRequest.DeleteGroup;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.ShareRequest;
import io.sluice.actors.share.ShareResponse;
import io.sluice.actors.transaction.TransactionRequest;
import io.sluice.actors.transaction.TransactionResponse;
import io.sluice.cluster.metadata.Controller;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.log.ErrorCode;
import io.sluice.mqtt.message.Reason;
import io.sluice.mqtt.route.NodeRoutes;
import io.sluice.node.Node;
import io.sluice.node.Service;
import io.sluice.node.ServiceContext;
import io.sluice.node.SluiceNode;
import io.sluice.node.produce.Acks;
import io.sluice.node.produce.ProducerIdentity;
import io.sluice.node.produce.ProducerRecord;
import io.sluice.node.produce.TransactionalProducer;
import io.sluice.queues.share.ShareGroups;
import io.sluice.queues.worker.QueueService;
import io.sluice.security.access.Access;
import io.sluice.security.acl.Acl;
import io.sluice.security.acl.AclFilter;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.security.audit.RefusalLog;
import io.sluice.security.identity.Session;
import io.sluice.settings.value.Principal;
import io.sluice.testing.LogLines;
import io.sluice.testing.Patience;
import io.sluice.testing.node.Nodes;
import io.sluice.testing.node.OpenSecurity;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members of shared subscriptions on one node. Each test has its own MQTT topics. */
class SharedSubscriptionsIT {
    private static final int TIMEOUT_MS = (int) Patience.WITHIN.toMillis();
    private static final int WORKERS_MAX = 4;
    private static final String ROUTES = "atomic/#=atomic,gone/#=gone,again/routed=again,both/routed=routed";
    private static final MeterRegistry METERS = new SimpleMeterRegistry();

    private static SluiceNode node;
    private static SharedSubscriptions subscriptions;
    private final List<TestMember> members = new ArrayList<>();

    private static final class Shares implements Service {
        @Override
        public Instance open(Node opened, ServiceContext context) {
            subscriptions = new SharedSubscriptions(opened, context, new NodeRoutes(opened));
            return new Instance() {};
        }
    }

    @BeforeAll
    static void start(@TempDir Path data) {
        Map<String, String> settings = Map.of(
                NodeRoutes.SETTING,
                ROUTES,
                "num.partitions",
                "1",
                "sluice.subscriptions.max",
                Integer.toString(WORKERS_MAX),
                "group.share.min.record.lock.duration.ms",
                "1000",
                "group.share.max.record.lock.duration.ms",
                "3600000",
                "group.share.record.lock.duration.ms",
                "3600000",
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        node = Nodes.start(Nodes.options(data, settings)
                .withServices(List.of(ShareGroups.SERVICE, new Shares()))
                .withMetrics(METERS));
        Patience.resultOf(new NodeRoutes(node).create("mqtt"));
    }

    @AfterEach
    void leave() {
        members.forEach(TestMember::close);
        await().until(() -> metric("queue.workers") == 0 && metric("mqtt.shared.members") == 0);
    }

    @AfterAll
    static void stop() {
        Nodes.stop(List.of(node));
    }

    private TestMember tryJoin(Access access, String name, String filter) {
        var member = new TestMember(subscriptions, access, name, filter);
        members.add(member);
        return member;
    }

    private TestMember join(String name, String filter) {
        TestMember member = tryJoin(OpenSecurity.access(), name, filter);
        assertThat(Patience.resultOf(member.started)).isEqualTo(Reason.SUCCESS);
        return member;
    }

    private static TopicInfo topic(String name) {
        return node.metadata().topic(name).orElseThrow();
    }

    private static void write(String topic, String key, List<String> values, ProducerIdentity producer) {
        List<ProducerRecord> records = values.stream()
                .map(value -> new ProducerRecord(
                        0, ProducerRecord.NOW, key.getBytes(UTF_8), value.getBytes(UTF_8), List.of()))
                .toList();
        Patience.resultOf(
                node.producer().prepare(topic(topic), records, producer).send(Acks.ALL, TIMEOUT_MS));
    }

    private static void publish(String mqttTopic, List<String> payloads) {
        write("mqtt", mqttTopic, payloads, null);
    }

    private static List<String> numbers(int count) {
        return IntStream.range(0, count).mapToObj(Integer::toString).toList();
    }

    private static double metric(String name) {
        return METERS.get("sluice." + name).meter().measure().iterator().next().getValue();
    }

    private static ShareResponse.Described progress(String group) {
        var key = new ShareKey(group, topic("mqtt").id(), 0);
        return Patience.resultOf(node.service(QueueService.class).queues().ask(new ShareRequest.Describe(key)));
    }

    private static void set(Controller.ResourceType type, String name, String key, String value) {
        var op = new Controller.ConfigOp(key, Controller.Operation.SET, value);
        var change = new Controller.ConfigChange(type, name, false, List.of(op));
        assertThat(Patience.resultOf(node.controller().alterConfigs(List.of(change), false)))
                .allMatch(result -> result.error() == ErrorCode.NONE);
    }

    private static <R extends TransactionResponse> R ask(TransactionRequest<R> request) {
        return await().until(
                        () -> Patience.resultOf(node.transactionAccess().ask(request, TIMEOUT_MS)),
                        response -> response.error() == ErrorCode.NONE);
    }

    @Test
    void aNewGroupGetsAllThatFollowsItsStartAndNothingEarlier() {
        publish("new/1", List.of("earlier"));
        TestMember member = join("a", "new/+");

        publish("new/1", numbers(50));

        assertThat(member.acceptAll().awaitMessages(50)).isEqualTo(numbers(50));
    }

    @Test
    void eachMessageGoesToOneMemberOfEachGroup() {
        TestMember first = join("a", "split").ask(20);
        TestMember second = join("a", "split").ask(20);
        TestMember other = join("b", "split").acceptAll();

        publish("split", numbers(30));

        assertThat(other.awaitMessages(30)).isEqualTo(numbers(30));
        await().untilAsserted(() -> assertThat(Stream.concat(first.payloads().stream(), second.payloads().stream()))
                .containsExactlyInAnyOrderElementsOf(numbers(30)));
    }

    @Test
    void aQuietFilterPassesMoreRecordsThanAPartitionCanLock() {
        TestMember member = join("a", "quiet").ask(1);
        double skipped = metric("mqtt.shared.skipped");

        publish("loud", numbers(5_000));
        publish("both/routed", List.of("does not route back"));
        publish("quiet", List.of("at last"));

        assertThat(member.awaitMessages(1)).containsExactly("at last");
        assertThat(metric("mqtt.shared.skipped") - skipped).isEqualTo(5_001);
        member.settle(0, SharedSubscription.Lease::accept);
        await().until(() -> progress("mqtt:a/quiet").lag() == 0);
    }

    @Test
    void aFilterReadsAllItsTopicsAndNoForgedMessage() {
        TestMember member = join("a", "both/#").acceptAll();

        publish("both/routed", List.of("forged"));
        publish("both/plain", List.of("plain"));
        write("routed", "both/routed", List.of("routed"), null);

        assertThat(member.awaitMessages(2)).containsExactlyInAnyOrder("plain", "routed");
    }

    @Test
    void aStalledMemberKeepsOnlyWhatItHasPolled() {
        // Given a member that locks many records at a time, because few have matched
        TestMember stalled = join("a", "stall").ask(1);
        publish("other", numbers(500));
        publish("stall", numbers(200));
        stalled.awaitMessages(1);

        // When
        TestMember working = join("a", "stall").acceptAll();

        // Then
        assertThat(working.awaitMessages(199))
                .containsExactlyInAnyOrderElementsOf(numbers(200).subList(1, 200));
    }

    @Test
    void aMemberWithoutResultsGetsNoMoreThanItsLimit() {
        TestMember member = join("a", "greedy").ask(1_000);
        publish("greedy", numbers(2 * Member.LEASES_MAX));
        member.awaitMessages(Member.LEASES_MAX);
        double returned = metric("mqtt.shared.returned");

        member.settle(0, SharedSubscription.Lease::accept);

        await().until(() -> metric("mqtt.shared.returned") > returned);
        assertThat(member.awaitMessages(Member.LEASES_MAX + 1)).isEqualTo(numbers(Member.LEASES_MAX + 1));
    }

    @Test
    @DisplayName("[MQTT-4.8.2-6] a rejected message is not delivered again, unlike one that is released or left open")
    void resultsOutliveTheirMember() {
        TestMember leaving = join("a", "results").ask(4);
        publish("results", List.of("accepted", "rejected", "released", "open", "unsent"));
        leaving.awaitMessages(4);
        leaving.settle(0, SharedSubscription.Lease::accept);
        leaving.settle(1, SharedSubscription.Lease::reject);
        leaving.settle(2, SharedSubscription.Lease::release);

        leaving.close();

        TestMember next = join("a", "results").acceptAll();
        await().until(() -> progress("mqtt:a/results").lag() == 0);
        assertThat(next.awaitMessages(3)).containsExactlyInAnyOrder("released", "open", "unsent");
    }

    @Test
    void messagesThatWereNeverPolledDoNotUseUpTheirDeliveries() {
        // Given
        set(Controller.ResourceType.GROUP, "mqtt:a/visits", "share.delivery.count.limit", "2");
        join("a", "visits").close();
        publish("visits", numbers(4));

        // When three members each take one message and leave
        for (int i = 0; i < 3; i++) {
            try (TestMember visitor = join("a", "visits").ask(1)) {
                visitor.awaitMessages(1);
                visitor.settle(0, SharedSubscription.Lease::accept);
            }
            await().until(() -> metric("queue.workers") == 0);
        }

        // Then
        assertThat(join("a", "visits").acceptAll().awaitMessages(1)).containsExactly("3");
    }

    @Test
    void aMemberTriesToRenewItsLocks() {
        // Given a group that refuses renewals, which makes them visible without a race against the lock
        set(Controller.ResourceType.GROUP, "mqtt:a/renew", "share.record.lock.duration.ms", "1000");
        set(Controller.ResourceType.GROUP, "mqtt:a/renew", "share.renew.acknowledge.enable", "false");
        join("a", "renew").ask(1);
        double unconfirmed = metric("mqtt.shared.unconfirmed");

        // When
        publish("renew", List.of("slow"));

        // Then
        await().until(() -> metric("mqtt.shared.unconfirmed") >= unconfirmed + 2);
    }

    @Test
    void abortedRecordsAreNotDelivered() {
        TestMember member = join("a", "atomic/#").acceptAll();
        PartitionHandle leader = node.leader(topic("atomic").id(), 0);
        var id = ask(new TransactionRequest.Init("writer", TIMEOUT_MS, -1, (short) -1));
        ask(new TransactionRequest.Add(
                "writer", id.producerId(), id.producerEpoch(), List.of(leader.partition()), false));
        var producer = new TransactionalProducer("writer", id.producerId(), id.producerEpoch());
        write("atomic", "atomic/1", List.of("aborted"), producer);
        write("atomic", "atomic/1", List.of("plain"), null);

        ask(new TransactionRequest.End("writer", id.producerId(), id.producerEpoch(), false, false));

        assertThat(member.awaitMessages(1)).containsExactly("plain");
    }

    @Test
    void aMemberNeedsReadOnTheGroupAndTheTopicForAsLongAsItReads() {
        // Given
        Principal ann = Principal.user("ann");
        Access access = node.security().access(new Session(ann, InetAddress.getLoopbackAddress(), "mqtt"));
        Acl onTopic = Acl.allow(ann, Operation.READ, Resource.topic("mqtt"));
        for (Acl missing : List.of(Acl.allow(ann, Operation.READ, Resource.group("mqtt:a/secret")), onTopic)) {
            Reason refusal = Patience.resultOf(tryJoin(access, "a", "secret").started);
            assertThat(refusal.code()).isEqualTo(Reason.NOT_AUTHORIZED);
            assertThat(refusal.text()).contains('"' + missing.pattern().name() + '"');
            Patience.resultOf(node.controller().createAcls(List.of(missing)));
        }
        TestMember member = tryJoin(access, "a", "secret").acceptAll();
        assertThat(Patience.resultOf(member.started)).isEqualTo(Reason.SUCCESS);

        // When
        Patience.resultOf(node.controller().deleteAcls(List.of(AclFilter.of(onTopic))));
        publish("secret", List.of("for others"));

        // Then
        assertThat(Patience.resultOf(member.failed).code()).isEqualTo(Reason.NOT_AUTHORIZED);
        assertThat(member.payloads()).isEmpty();
        assertThat(join("a", "secret").acceptAll().awaitMessages(1)).containsExactly("for others");
    }

    @Test
    void aLimitOfShareGroupsIsAnExceededQuotaAndLeavesNoSetting() {
        IntStream.range(0, WORKERS_MAX).forEach(i -> join("a", "full"));

        Reason refusal = Patience.resultOf(tryJoin(OpenSecurity.access(), "b", "full").started);

        assertThat(refusal.code()).isEqualTo(Reason.QUOTA_EXCEEDED);
        assertThat(refusal.text()).contains("sluice.subscriptions.max");
        assertThat(node.metadata().groupConfig("mqtt:b/full")).isEmpty();
    }

    @Test
    void aDeletedTopicEndsTheMemberAndTheNextOneCreatesItAgain() {
        TestMember member = join("a", "gone/#").acceptAll();

        Patience.resultOf(node.controller().deleteTopics(List.of(topic("gone").id()), TIMEOUT_MS));

        assertThat(Patience.resultOf(member.failed).text()).contains("deleted");
        TestMember next = join("a", "gone/#").acceptAll();
        write("gone", "gone/1", List.of("again"), null);
        assertThat(next.awaitMessages(1)).containsExactly("again");
    }

    @Test
    void aGroupGetsAllOfATopicThatWasCreatedAgainWithoutMembers() {
        // Given a member that does not poll, and would stay in the group for its other topic
        TestMember stalled = join("a", "again/#");
        Patience.resultOf(node.controller().deleteTopics(List.of(topic("again").id()), TIMEOUT_MS));
        assertThat(Patience.resultOf(stalled.failed).text()).contains("deleted");

        // When
        Patience.resultOf(new NodeRoutes(node).create("again"));
        write("again", "again/routed", List.of("meanwhile"), null);

        // Then
        TestMember next = join("a", "again/#").acceptAll();
        write("again", "again/routed", List.of("later"), null);
        assertThat(next.awaitMessages(1)).startsWith("meanwhile");
    }

    @Test
    void anAdministratorCanLetAGroupStartAtTheEndOfSuchATopic() {
        // Given
        TestMember first = join("late", "again/#");
        set(Controller.ResourceType.GROUP, "mqtt:late/again/#", "share.auto.offset.reset", "latest");
        Patience.resultOf(node.controller().deleteTopics(List.of(topic("again").id()), TIMEOUT_MS));
        Patience.resultOf(first.failed);

        // When
        Patience.resultOf(new NodeRoutes(node).create("again"));
        write("again", "again/routed", List.of("meanwhile"), null);

        // Then
        TestMember next = join("late", "again/#").acceptAll();
        write("again", "again/routed", List.of("later"), null);
        assertThat(next.awaitMessages(1)).startsWith("later");
    }

    @Test
    void aGroupThatWasDeletedStartsAtTheEndAgain() {
        join("a", "deleted").close();
        publish("deleted", List.of("earlier"));

        await().until(() -> Patience.resultOf(node.groupAccess().ask(new DeleteGroup("mqtt:a/deleted"), TIMEOUT_MS))
                        .error()
                == ErrorCode.NONE);

        TestMember next = join("a", "deleted").acceptAll();
        publish("deleted", List.of("later"));
        assertThat(next.awaitMessages(1)).containsExactly("later");
    }

    @Test
    void whatWaitsInATopicThatAGroupHasLostIsDeliveredWhenTheRouteIsBack() {
        // Given
        TestMember stalled = join("lost", "both/routed");
        write("routed", "both/routed", List.of("waiting"), null);
        try (LogLines log = new LogLines(RefusalLog.class.getName())) {
            set(Controller.ResourceType.BROKER, "", NodeRoutes.SETTING, ROUTES.replace("=routed", "=detour"));
            Patience.resultOf(stalled.failed);
            await().untilAsserted(() ->
                    assertThat(log.containing("no longer reads [routed]")).hasSize(1));
        }
        TestMember meanwhile = join("lost", "both/routed").acceptAll();
        var key = new ShareKey("mqtt:lost/both/routed", topic("routed").id(), 0);
        assertThat(Patience.resultOf(node.service(QueueService.class).queues().ask(new ShareRequest.Describe(key)))
                        .lag())
                .isOne();

        // When
        set(Controller.ResourceType.BROKER, "", NodeRoutes.SETTING, ROUTES);

        // Then
        Patience.resultOf(meanwhile.failed);
        assertThat(join("lost", "both/routed").acceptAll().awaitMessages(1)).containsExactly("waiting");
    }

    @Test
    void newRoutesEndOnlyTheMembersWhoseTopicsChange() {
        TestMember moved = join("a", "moved").acceptAll();
        TestMember staying = join("a", "staying").acceptAll();

        set(Controller.ResourceType.BROKER, "", NodeRoutes.SETTING, ROUTES + ",moved=elsewhere");

        assertThat(Patience.resultOf(moved.failed).text()).contains("routes");
        publish("staying", List.of("as before"));
        assertThat(staying.awaitMessages(1)).containsExactly("as before");
    }
}
