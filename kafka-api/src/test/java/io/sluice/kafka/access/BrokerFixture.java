/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import static org.awaitility.Awaitility.await;

import io.sluice.kafka.testing.RawClient;
import io.sluice.kafka.testing.StreamsJoins;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.awaitility.core.ConditionFactory;

/** Fills a broker, Sluice or Kafka, with the resources of {@link Scene}, and sends requests to it as any account. */
final class BrokerFixture implements AutoCloseable {
    private static final String DAY_MS = "86400000";

    private final int port;
    private final Map<Account, RawClient> clients = new HashMap<>();
    private final Map<String, Uuid> topicIds = new HashMap<>();
    private final Map<Uuid, String> topicNames = new HashMap<>();
    private int names;

    BrokerFixture(int port) {
        this.port = port;
    }

    /** Both brokers understand these. The listener's name is PLAINTEXT. No member of a group expires during the test. */
    static Map<String, String> settings(Collection<Account> accounts) {
        String users = accounts.stream()
                .map(account -> "user_" + account.name() + "=\"" + Account.PASSWORD + "\"")
                .collect(Collectors.joining(" "));
        Map<String, String> settings = new HashMap<>();
        settings.put("listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT");
        settings.put("inter.broker.listener.name", "PLAINTEXT");
        settings.put("sasl.enabled.mechanisms", "PLAIN");
        settings.put("sasl.mechanism.inter.broker.protocol", "PLAIN");
        settings.put(
                "listener.name.plaintext.plain.sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"root\" password=\""
                        + Account.PASSWORD + "\" " + users + ";");
        settings.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        settings.put("super.users", "User:root");
        settings.put("offsets.topic.num.partitions", "1");
        settings.put("transaction.state.log.num.partitions", "1");
        settings.put("share.coordinator.state.topic.num.partitions", "1");
        settings.put("group.initial.rebalance.delay.ms", "0");
        settings.put("group.streams.initial.rebalance.delay.ms", "0");
        for (String type : List.of("consumer", "share", "streams")) {
            settings.put("group." + type + ".session.timeout.ms", DAY_MS);
            settings.put("group." + type + ".max.session.timeout.ms", DAY_MS);
        }
        return settings;
    }

    void fill(Collection<Account> accounts) {
        succeed(
                new CreateAclsRequestData()
                        .setCreations(accounts.stream().flatMap(Account::acls).toList()),
                3);
        List<String> owners = List.of(Scene.OWN, Scene.HIDDEN);
        var both = new Scene(this, Account.ROOT, 9, owners, true);
        both.topics().forEach(this::createTopic);
        // A broker that serves the topics has also seen the ACLs, which are older.
        succeed(TopicCases.produce(both), 9);
        for (String owner : owners) {
            succeed(new FindCoordinatorRequestData().setKey(owner + "-group"), 3);
            succeed(GroupCases.commit(both).setGroupId(owner + "-group"), 9);
            beginTransaction(owner + "-txn", both);
            join(owner + "-consumers", owner + "-shares");
            succeed(StreamsJoins.join(owner + "-streams", StreamsJoins.stateless(Scene.TOPIC)), 0);
            succeed(ShareCases.alterOffsets(both).setGroupId(owner + "-queue"), 0);
        }
    }

    private void beginTransaction(String id, Scene topics) {
        succeed(new FindCoordinatorRequestData().setKeyType((byte) 1).setKey(id), 3);
        var producer = (InitProducerIdResponseData) succeed(TransactionCases.init(id), 4);
        succeed(
                TransactionCases.addPartitions(topics)
                        .setV3AndBelowTransactionalId(id)
                        .setV3AndBelowProducerId(producer.producerId())
                        .setV3AndBelowProducerEpoch(producer.producerEpoch()),
                3);
    }

    private void join(String consumerGroup, String shareGroup) {
        var consumer = GroupCases.heartbeat(consumerGroup, List.of(Scene.TOPIC));
        poll().until(() -> {
            var response = (ConsumerGroupHeartbeatResponseData) succeed(consumer, 1);
            consumer.setMemberEpoch(response.memberEpoch());
            return response.assignment() != null
                    && !response.assignment().topicPartitions().isEmpty();
        });
        var sharer = ShareCases.heartbeat(shareGroup, List.of(Scene.TOPIC));
        poll().until(() -> {
            var response = (ShareGroupHeartbeatResponseData) succeed(sharer, 1);
            sharer.setMemberEpoch(response.memberEpoch());
            return response.assignment() != null
                    && !response.assignment().topicPartitions().isEmpty();
        });
    }

    String newName(String owner) {
        return owner + "-new" + ++names;
    }

    void createTopic(String name) {
        var created = (CreateTopicsResponseData) succeed(TopicCases.create(List.of(name)), 7);
        Uuid id = created.topics().find(name).topicId();
        topicIds.put(name, id);
        topicNames.put(id, name);
    }

    Uuid topicId(String name) {
        return topicIds.getOrDefault(name, new Uuid(7, 7));
    }

    /** Retries while a leader or coordinator is not ready. */
    Answer answer(Scene scene, Function<Scene, ApiMessage> request) {
        return poll().until(
                        () -> Answer.of(call(scene.account(), request.apply(scene), scene.version()), topicNames),
                        answer -> !answer.isTemporary());
    }

    /** Sends a request as the super user until it has no error. */
    ApiMessage succeed(ApiMessage request, int version) {
        return poll().until(
                        () -> call(Account.ROOT, request, version),
                        response -> Answer.of(response, topicNames).errors().isEmpty());
    }

    private static ConditionFactory poll() {
        return await().pollInSameThread().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(20));
    }

    ApiMessage call(Account account, ApiMessage request, int version) {
        try {
            if (!clients.containsKey(account)) {
                clients.put(account, account.connect(port));
            }
            return clients.get(account)
                    .call(request, ApiMessageType.fromApiKey(request.apiKey()).newResponse(), (short) version);
        } catch (IOException e) {
            throw new UncheckedIOException(account.name() + " sent version " + version + " of " + request, e);
        }
    }

    @Override
    public void close() throws IOException {
        for (RawClient client : clients.values()) {
            client.close();
        }
    }
}
