/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.actors.group.streams.Endpoint;
import io.sluice.actors.group.streams.StreamsProfile;
import io.sluice.actors.replication.ReplicaSet;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.ShareRequest;
import io.sluice.actors.share.ShareResponse;
import io.sluice.actors.subscription.RecordDecoder;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.DefaultReplicas;
import io.sluice.cluster.metadata.Marks;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.log.OffsetJumps;
import io.sluice.queues.worker.QueueService;
import io.sluice.schemas.client.RegistryClient;
import io.sluice.schemas.lookup.SchemaSource;
import io.sluice.schemas.lookup.SchemaType;
import io.sluice.security.Security;
import io.sluice.security.engine.DerivedLogins;
import io.sluice.security.engine.EngineResources;
import io.sluice.security.identity.SubjectId;
import io.sluice.security.user.Revocations;
import io.sluice.settings.value.Principal;
import io.sluice.testing.Patience;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What earlier versions have stored, each in its format, is all there in this one. */
@Tag("slow")
class StoredDataIT {
    private static final String NEVER = Integer.toString(Integer.MAX_VALUE);

    @ParameterizedTest
    @ValueSource(strings = {"version-1", "version-1-level-2", "version-1-level-3", "version-1-level-5"})
    void allThatAnEarlierVersionHasStoredIsRead(String version, @TempDir Path folder) throws Exception {
        // Given
        Path data = folder.resolve("data");
        StoredVersion.unpack(version, data);

        // When: nothing may age or be compacted while it is compared
        List<String> contents;
        try (SluiceBroker broker = start(data)) {
            contents = StoredContents.of(broker.bootstrap());
        }

        // Then
        assertThat(contents).isEqualTo(Files.readAllLines(StoredVersion.resource(version + ".txt")));
    }

    @Test
    void afterARebootOnlyThePartitionsThatWereWrittenMayHaveLostRecords(@TempDir Path data) throws Exception {
        // Given a node that did not force its records, on another run of the kernel
        StoredVersion.unpack("version-1-killed", data);

        // When
        try (SluiceBroker broker = start(data)) {
            List<String> contents = StoredContents.of(broker.bootstrap());

            // Then
            assertThat(contents).contains("codecs-0 from 0 to " + (OffsetJumps.SIZE + 15), "empty-0 from 0 to 0");
            MetadataImage image = broker.broker().node().metadata();
            assertThat(image.possibleLosses())
                    .map(loss -> image.topic(loss.topicId()).orElseThrow().name())
                    .contains("codecs")
                    .doesNotContain("empty");
        }
    }

    @Test
    void theJournalThePossibleLossesAndTheDefaultReplicasOfFormat2AreRead(@TempDir Path data) throws Exception {
        StoredVersion.unpack("version-2", data);

        try (SluiceBroker broker = start(data)) {
            List<String> contents = StoredContents.of(broker.bootstrap());

            assertThat(contents).contains("codecs-0 from 0 to " + (OffsetJumps.SIZE + 15), "forced-0 from 0 to 3");
            MetadataImage image = broker.broker().node().metadata();
            assertThat(image.possibleLosses())
                    .map(loss -> image.topic(loss.topicId()).orElseThrow().name())
                    .contains("codecs")
                    .doesNotContain("forced");
            assertThat(image.topics().values())
                    .filteredOn(DefaultReplicas::appliesTo)
                    .extracting(topic -> topic.name())
                    .containsExactly("forced");
        }
    }

    @Test
    void allThatAKilledNodeHasStoredIsRead(@TempDir Path data) throws Exception {
        // Given a node that did not force its records, and a machine that has not been restarted since
        StoredVersion.unpack("version-1-killed", data);
        System.setProperty("sluice.boot.id", "stored");

        // When
        try (SluiceBroker broker = start(data);
                SampleTransactions transactions = new SampleTransactions(broker.bootstrap())) {
            List<String> contents = StoredContents.of(broker.bootstrap());
            transactions.commit("new", 5);

            // Then
            assertThat(contents).isEqualTo(Files.readAllLines(StoredVersion.resource("version-1-killed.txt")));
            assertThat(transactions.readUntil("new")).containsExactly("first", "second", "new");
        } finally {
            System.clearProperty("sluice.boot.id");
        }
    }

    @Test
    void storedTransactionsKeepTheirOutcomeAndAnOpenOneIsAborted(@TempDir Path folder) throws Exception {
        // Given: a committed, an aborted, a committed and an open transaction, with the offsets 1 to 4
        Path data = folder.resolve("data");
        StoredVersion.unpack("version-1-level-3", data);

        // When
        try (SluiceBroker broker = start(data);
                SampleTransactions transactions = new SampleTransactions(broker.bootstrap())) {
            long storedOffset = transactions.committedOffset();
            transactions.commit("new", 5);

            // Then
            assertThat(storedOffset).isEqualTo(3);
            assertThat(transactions.readUntil("new")).containsExactly("first", "second", "new");
            assertThat(transactions.committedOffset()).isEqualTo(5);
        }
    }

    @Test
    void theNodeThatReplacedTheFoundingVoterRunsAlone(@TempDir Path data) throws Exception {
        StoredVersion.unpack("version-1-level-11", data);

        try (SluiceBroker broker = start(data)) {
            ClusterImage image = (ClusterImage) broker.broker().node().metadata();
            assertThat(image.voters()).contains(new ReplicaSet(2, List.of(1)));
            assertThat(image.topics()).containsKey("orders");
        }
    }

    @Test
    void storedRevocationsEndOnlyEarlierGrants(@TempDir Path data) throws Exception {
        StoredVersion.unpack("version-1-level-12", data);
        SubjectId ann = SubjectId.of(Principal.ANONYMOUS, "ann");
        SubjectId bob = SubjectId.of(Principal.ANONYMOUS, "bob");

        try (SluiceBroker broker = start(data)) {
            Revocations stored = broker.broker().node().security().image().revocations();

            assertThat(stored.ends(ann, stored.stamp() - 1)).isTrue();
            assertThat(stored.ends(ann, stored.stamp())).isFalse();
            assertThat(stored.ends(bob, 0)).isTrue();
            assertThat(stored.ends(bob, stored.expired())).isFalse();
        }
    }

    @Test
    void aStoredQueueDeliversOnlyWhatWasNotAccepted(@TempDir Path data) throws Exception {
        StoredVersion.unpack("version-1-level-5", data);

        try (SluiceBroker broker = start(data)) {
            assertThat(SampleGroups.work(broker.bootstrap())).isEqualTo(Map.of(SampleGroups.RELEASED, (short) 2));
        }
    }

    @Test
    void aStoredDelayKeepsItsDueTime(@TempDir Path data) throws Exception {
        StoredVersion.unpack("version-1-level-12-delays", data);

        try (SluiceBroker broker = start(data)) {
            var node = broker.broker().node();
            var key = new ShareKey(
                    "workers", node.metadata().topic("jobs").orElseThrow().id(), 0);
            var queues = node.service(QueueService.class).queues();
            var described = await().until(
                            () -> queues.ask(new ShareRequest.Describe(key)).get(), answer -> !answer.isRetriable());

            long dueMs = Instant.parse("2100-01-01T00:01:00Z").toEpochMilli();
            assertThat(described.delays()).isEqualTo(new ShareResponse.Delays(1, dueMs, false, 1, 2));
            assertThat(queues.config("workers").intValue("share.retry.backoff.ms"))
                    .isEqualTo(60_000);
        }
    }

    /** Of the jobs 0 to 2, the first was sent back and done, and the second was sent back. Then "late" was created and got job 3. */
    @Test
    void storedRedrivesAndTheStartOfANewQueueAreKept(@TempDir Path data) throws Exception {
        StoredVersion.unpack("version-2-redrives", data);

        try (SluiceBroker broker = start(data)) {
            var node = broker.broker().node();
            var queues = node.service(QueueService.class).queues();
            var again = new ShareRequest.Redrive(
                    new ShareKey(
                            "workers",
                            node.metadata().topic("jobs").orElseThrow().id(),
                            0),
                    0,
                    0,
                    false);

            assertThat(await().until(() -> queues.ask(again).get(), answer -> !answer.isRetriable())
                            .duplicate())
                    .isTrue();
            for (var next : Map.of("workers", 1L, "late", 3L).entrySet()) {
                var worker = queues.open(next.getKey(), List.of("jobs"), false, RecordDecoder.NONE);
                assertThat(worker.take(1, 1, 0)
                                .toCompletableFuture()
                                .get()
                                .orElseThrow()
                                .records()
                                .get(0)
                                .offset())
                        .isEqualTo(next.getValue());
            }
            assertThat(node.metadata().topic("dlq.workers").orElseThrow().configs())
                    .containsEntry(Marks.DEAD_LETTERS_OF, "jobs");
        }
    }

    @Test
    void theMembersOfAStoredStreamsGroupKeepTheirTasks(@TempDir Path data) throws Exception {
        StoredVersion.unpack("version-1-level-13", data);

        try (SluiceBroker broker = start(data)) {
            var group = new SampleStreams(broker);

            group.assertComplete();
            assertThat(group.offset()).isEqualTo(SampleStreams.OFFSET);
            for (var member : group.describe().members()) {
                String id = member.memberId();
                assertThat(member.profile())
                        .isEqualTo(new StreamsProfile(
                                0, "process-" + id, new Endpoint("host-" + id, 7070), Map.of("zone", id)));
                assertThat(group.heartbeat(member).tasks()).isEqualTo(member.assignment());
            }
        }
    }

    @Test
    void aStoredMqttSessionContinuesWithItsWillAndRetainedMessage(@TempDir Path data) throws Exception {
        StoredVersion.unpack("version-1-level-14", data);

        // The log forgets the session's producer, however old the data is.
        try (SluiceBroker broker = SampleMqtt.builder(data)
                .config("producer.id.expiration.ms", "1")
                .config("producer.id.expiration.check.interval.ms", "10")
                .start()) {
            new SampleMqtt("truck").assertComplete(broker);
        }
    }

    @Test
    void aStoredUserLogsInAndFindsItsAclAndQuota(@TempDir Path data) throws Exception {
        StoredVersion.unpack("version-1-level-5", data);

        try (SluiceBroker broker = SluiceBroker.builder()
                        .dataDirectory(data)
                        .config("listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT")
                        .config("inter.broker.listener.name", "PLAINTEXT")
                        .config("sasl.enabled.mechanisms", "SCRAM-SHA-256")
                        .config("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                        .config("super.users", "User:ann")
                        .start();
                Admin admin = Admin.create(Map.of(
                        "bootstrap.servers",
                        broker.bootstrap(),
                        "security.protocol",
                        "SASL_PLAINTEXT",
                        "sasl.mechanism",
                        "SCRAM-SHA-256",
                        "sasl.jaas.config",
                        "org.apache.kafka.common.security.scram.ScramLoginModule required username=ann password="
                                + SampleSecurity.PASSWORD + ";"))) {
            assertThat(admin.describeAcls(AclBindingFilter.ANY).values().get()).containsExactly(SampleSecurity.ACL);
            assertThat(admin.describeClientQuotas(ClientQuotaFilter.all())
                            .entities()
                            .get())
                    .isEqualTo(Map.of(SampleSecurity.ANN, Map.of("producer_byte_rate", 1e6)));
        }
    }

    @Test
    void aStoredAclKeepsItsHostName(@TempDir Path data) throws Exception {
        StoredVersion.unpack("version-2-level-15", data);

        try (SluiceBroker broker = start(data)) {
            assertThat(broker.broker().node().security().image().acls().all())
                    .map(acl -> acl.principal() + " from " + acl.host())
                    .containsExactly("User:ann from app.example.org");
        }
    }

    @Test
    void aStoredLogoutEndsItsSessionAndNoOther(@TempDir Path data) throws Exception {
        // Given two cookies of a user, who has logged out with the first
        StoredVersion.unpack("version-1-level-6", data);
        List<String> cookies = Files.readAllLines(StoredVersion.resource("version-1-level-6-cookies.txt"));

        // When
        List<Integer> statuses = new ArrayList<>();
        try (SluiceBroker broker = SluiceBroker.builder()
                .dataDirectory(data)
                .config("sluice.http.authentication", "basic")
                .start()) {
            HttpClient client = HttpClient.newHttpClient();
            for (String cookie : cookies) {
                HttpRequest request = HttpRequest.newBuilder(
                                broker.http().orElseThrow().resolve("/v1/session"))
                        .header("Cookie", cookie)
                        .build();
                statuses.add(client.send(request, BodyHandlers.discarding()).statusCode());
            }
        }

        // Then
        assertThat(statuses).containsExactly(401, 200);
    }

    @Test
    void theStoredLoginOfAConnectorStillReadsItsOffsets(@TempDir Path data) throws Exception {
        StoredVersion.unpack("version-1-level-7", data);

        try (SluiceBroker broker = start(data)) {
            assertConnectorReadsItsOffsets(broker);
        }
    }

    /** The data of level 7 comes with a mechanism, a JAAS text, a token and a key. */
    static void assertConnectorReadsItsOffsets(SluiceBroker broker) throws Exception {
        List<String> derived = Files.readAllLines(StoredVersion.resource("version-1-level-7-login.txt"));
        try (var consumer = new KafkaConsumer<>(
                Map.<String, Object>of(
                        "bootstrap.servers", broker.bootstrap(),
                        "security.protocol", "SASL_PLAINTEXT",
                        "sasl.mechanism", derived.get(0),
                        "sasl.jaas.config", derived.get(1),
                        "auto.offset.reset", "earliest"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition("__connect_offsets", 0)));
            assertThat(consumer.poll(Patience.WITHIN))
                    .extracting(ConsumerRecord::value)
                    .containsExactly("stored");
            Security security = broker.broker().node().security();
            DerivedLogins logins = security.derivedLogins();
            assertThat(EngineResources.CONNECT.isClaimed(broker.broker().node().metadata()))
                    .isTrue();
            assertThat(logins.authorization(logins.ofConnector(Principal.user("ann"), "shop")))
                    .isEqualTo(derived.get(2));
            assertThat(security.permanentKey("sample").bytes()).asHexString().isEqualToIgnoringCase(derived.get(3));
        }
    }

    @Test
    void storedSchemasKeepTheirIdsAndStillValidate(@TempDir Path data) throws Exception {
        // Given the ids 1 to 3, and the permanently deleted id 4
        StoredVersion.unpack("version-1-level-8", data);

        // When
        try (SluiceBroker broker = start(data)) {
            URI base = broker.http().orElseThrow();
            HttpClient http = HttpClient.newHttpClient();
            RegistryClient registry = new RegistryClient(http, base, Optional.empty());
            HttpRequest plain = HttpRequest.newBuilder(base.resolve("/v1/topics/orders/records"))
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString("{\"value\": \"text\"}"))
                    .build();

            // Then
            assertThat(registry.register("new", new SchemaSource(SchemaType.AVRO, "\"long\"", List.of()))
                            .id())
                    .isEqualTo(5);
            assertThat(Stream.of("orders-value", "clicks-value", "events-value")
                            .map(subject -> registry.latest(subject).orElseThrow())
                            .map(schema -> schema.id() + " " + schema.type()))
                    .containsExactly("1 AVRO", "2 JSON", "3 PROTOBUF");
            assertThat(http.send(plain, BodyHandlers.ofString()).body()).contains("fails schema validation");
        }
    }

    private static SluiceBroker start(Path data) throws Exception {
        return SluiceBroker.builder()
                .dataDirectory(data)
                .config("offsets.retention.minutes", NEVER)
                .config("group.streams.session.timeout.ms", NEVER)
                .config("log.cleaner.enable", "false")
                .start();
    }
}
