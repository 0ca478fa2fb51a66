/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.share.Acknowledgement;
import io.sluice.actors.share.ShareAccess;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.ShareRequest;
import io.sluice.actors.share.state.StateCoordinators;
import io.sluice.kafka.testing.Cluster;
import io.sluice.log.ErrorCode;
import io.sluice.node.SluiceNode;
import io.sluice.queues.share.ShareGroups;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Limits, rights, quotas and pruning. Each test has a node of its own. */
@Timeout(180)
@Tag("slow")
class ShareLimitsIT {
    private Cluster cluster;
    private Admin admin;
    private WorkQueue queue;
    private RawSession ann;

    @BeforeEach
    void oneSessionHoldsOneRecord(@TempDir Path folder) throws Exception {
        cluster = WorkQueue.start(
                folder,
                1,
                Map.of(
                        "group.share.max.share.sessions",
                        "1",
                        "sluice.share.partitions.max",
                        "1",
                        "sluice.share.waiting.max",
                        "1",
                        "authorizer.class.name",
                        "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "allow.everyone.if.no.acl.found",
                        "true",
                        "share.coordinator.state.topic.prune.interval.ms",
                        "50"));
        admin = cluster.admin();
        queue = new WorkQueue(cluster, admin, 1).from(0);
        queue.produce(0, 1);
        ann = queue.session("ann");
        ann.fetch(1);
    }

    @AfterEach
    void stop() throws IOException {
        ann.close();
        admin.close();
        cluster.close();
    }

    @Test
    void eachLimitNamesItsSettingAndIsCounted() throws Exception {
        ShareAccess access = cluster.member(1).node().service(ShareGroups.class).access();
        var waiting = access.ask(new ShareRequest.Await(queue.key()), 90_000);
        var other = new ShareRequest.Acquire(
                new ShareKey("other", queue.key().topicId(), 0), UUID.randomUUID(), 1, 1, 0, true);

        try (RawSession bob = queue.session("bob")) {
            var refused = bob.send(bob.request(1).setMaxWaitMs(1));
            assertThat(refused.errorCode()).isEqualTo(ErrorCode.SHARE_SESSION_LIMIT_REACHED.code());
            assertThat(refused.errorMessage()).contains("group.share.max.share.sessions");
        }
        assertThat(access.ask(new ShareRequest.Await(queue.key()), 90_000).get().message())
                .contains("sluice.share.waiting.max");
        assertThat(access.ask(other, 90_000).get().message()).contains("sluice.share.partitions.max");

        assertThat(List.of("kafka.share.sessions", "share.waiting", "share.partitions"))
                .allMatch(name -> cluster.member(1).metric("sluice." + name + ".refused") == 1);
        waiting.cancel(false);
        assertThat(cluster.member(1).metric("sluice.share.waiting")).isZero();
    }

    @Test
    void aRefusedFetchIsDelayedSoThatItsConsumerDoesNotSpin() throws Exception {
        ann.epoch = -1;
        ann.acknowledge(0, 0, Acknowledgement.Type.ACCEPT);
        try (RawSession bob = queue.session("bob")) {
            for (int attempt = 0; attempt < 2; attempt++) {
                long startNanos = System.nanoTime();

                var response = bob.send(bob.request(1).setGroupId("other"));

                assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
                        .isGreaterThanOrEqualTo(Duration.ofMillis(SessionHandler.REFUSAL_DELAY_MS));
                assertThat(RawSession.partitions(response).get(0).errorMessage())
                        .contains("sluice.share.partitions.max");
            }
        }
    }

    @Test
    void aClientOverItsQuotaGetsNoMoreRecords() throws Exception {
        var limit = new ClientQuotaAlteration.Op("consumer_byte_rate", 1.0);
        admin.alterClientQuotas(List.of(
                        new ClientQuotaAlteration(new ClientQuotaEntity(Map.of("client-id", "raw")), List.of(limit))))
                .all()
                .get();
        queue.produce(0, 100);

        var response = ann.send(ann.request(1));

        assertThat(RawSession.ranges(response)).hasSize(1);
        assertThat(response.throttleTimeMs()).isPositive();
        try (RawSession again = queue.session("ann")) {
            assertThat(again.fetch(1)).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"TOPIC, TOPIC_AUTHORIZATION_FAILED", "GROUP, GROUP_AUTHORIZATION_FAILED"})
    void anOpenSessionLosesARightAtOnce(ResourceType type, ErrorCode expected) throws Exception {
        queue.produce(0, 1);
        var denied = new AccessControlEntry("User:*", "*", AclOperation.READ, AclPermissionType.DENY);

        admin.createAcls(List.of(new AclBinding(new ResourcePattern(type, queue.name, PatternType.LITERAL), denied)))
                .all()
                .get();

        var response = ann.send(ann.request(1));
        assertThat(
                        type == ResourceType.GROUP
                                ? response.errorCode()
                                : RawSession.partitions(response).get(0).errorCode())
                .isEqualTo(expected.code());
        assertThat(ann.acknowledge(0, 0, Acknowledgement.Type.ACCEPT)).isEqualTo(expected);
        assertThat(cluster.member(1).metric("sluice.share.records.delivered")).isOne();
    }

    @Test
    void readingDeadLettersNeedsReadOnTheirSource() throws Exception {
        ann.acknowledge(0, 0, Acknowledgement.Type.REJECT);
        await().until(() -> cluster.member(1).metric("sluice.share.dead.letters") == 1);
        assertThat(queue.deadLetters()).hasSize(1);
        var denied = new AccessControlEntry("User:*", "*", AclOperation.READ, AclPermissionType.DENY);
        var topic = new ResourcePattern(ResourceType.TOPIC, queue.name, PatternType.LITERAL);

        admin.createAcls(List.of(new AclBinding(topic, denied))).all().get();

        assertThatThrownBy(queue::deadLetters).isInstanceOf(TopicAuthorizationException.class);
    }

    @Test
    void pendingDeadLettersAreWrittenAfterARestartWithoutAConsumer() throws Exception {
        // The usual name is taken, and the other one collides.
        cluster.create(
                new NewTopic(queue.deadLetterTopic(), 1, (short) 1).configs(Map.of("cleanup.policy", "compact")));
        String obstacle = cluster.member(1)
                .node()
                .service(ShareGroups.class)
                .queues()
                .deadLetterTopic(queue.name)
                .replace('.', '_');
        cluster.create(new NewTopic(obstacle, 1, (short) 1));
        ann.acknowledge(0, 0, Acknowledgement.Type.REJECT);
        await().until(() -> cluster.member(1).metric("sluice.share.dead.letter.retries") > 1);
        admin.close();
        cluster.member(1).stop();
        cluster.member(1).start();
        admin = cluster.admin();

        admin.deleteTopics(List.of(obstacle)).all().get();

        await().until(() -> cluster.member(1).metric("sluice.share.dead.letters") == 1);
    }

    @Test
    void theFeatureDisablesTheApis() throws Exception {
        var off = new FeatureUpdate((short) 0, FeatureUpdate.UpgradeType.SAFE_DOWNGRADE);

        admin.updateFeatures(Map.of("share.version", off), new UpdateFeaturesOptions())
                .all()
                .get();

        assertThat(ann.send(ann.request(1)).errorCode()).isEqualTo(ErrorCode.UNSUPPORTED_VERSION.code());
        assertThat(ann.acknowledge(0, 0, Acknowledgement.Type.ACCEPT)).isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
    }

    @Test
    void aDeletedTopicLeavesNoStateBehind() throws Exception {
        SluiceNode node = cluster.member(1).node();
        PartitionHandle state = node.leader(
                node.metadata().topic(StateCoordinators.TOPIC).orElseThrow().id(), 0);

        admin.deleteTopics(List.of(queue.name)).all().get();

        await().until(state::view, view -> view.logStartOffset() == view.logEndOffset());
        await().until(() -> cluster.member(1).metric("sluice.share.memory.bytes") == 0);
        assertThat(RawSession.partitions(ann.send(ann.request(1))).get(0).errorCode())
                .isEqualTo(ErrorCode.UNKNOWN_TOPIC_ID.code());
    }
}
