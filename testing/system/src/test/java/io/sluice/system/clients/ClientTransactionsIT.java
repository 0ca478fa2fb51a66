/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static org.apache.kafka.common.IsolationLevel.READ_COMMITTED;
import static org.apache.kafka.common.IsolationLevel.READ_UNCOMMITTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.broker.Broker;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Transactions of each client library that has them, against one broker. */
@Tag("clients")
@Timeout(300)
class ClientTransactionsIT {
    /** The libraries' words for PRODUCER_FENCED and INVALID_PRODUCER_EPOCH. */
    private static final String FENCED = "(?i)error .*(fenced|old epoch).*";

    private static Broker broker;
    private static Reference reference;
    private static List<TransactionalClient> clients = List.of();

    private final String topic = "transactions-" + UUID.randomUUID();
    private final String group = topic + "-group";
    private final String id = topic + "-id";

    @BeforeAll
    static void start(@TempDir Path data) throws IOException {
        broker = Broker.any(data);
        reference = new Reference(broker.bootstrap());
        clients = List.of(
                javaClient("4.4.0", true),
                javaClient("4.3.1", true),
                javaClient("3.9.2", false),
                client("python3-confluent-kafka", false, Command.python("python3-confluent-kafka/transactions.py")),
                client("kafkajs", false, Command.kafkajs("transactions.cjs")));
    }

    @AfterAll
    static void stop() {
        clients.forEach(TransactionalClient::kill);
        reference.close();
        broker.close();
    }

    static List<TransactionalClient> clients() {
        return clients;
    }

    @BeforeEach
    void createTopic() {
        reference.createTopic(topic, 2);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("clients")
    void aCommitMakesTheRecordsOfAllPartitionsVisible(TransactionalClient client) throws IOException {
        client.run("init p " + id, "begin p", send("p", 0, "a"), send("p", 0, "b"), send("p", 1, "c"));
        assertThat(reference.values(topic, READ_COMMITTED)).isEmpty();
        int epoch = reference.transaction(id).producerEpoch();

        client.run("commit p");

        assertThat(committedValues()).containsExactlyInAnyOrder("a", "b", "c");
        assertThat(reference.sumOfEndOffsets(topic, READ_COMMITTED))
                .as("three records and two markers")
                .isEqualTo(5);
        assertThat(reference.transaction(id).producerEpoch()).isEqualTo(client.usesNewProtocol() ? epoch + 1 : epoch);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("clients")
    void theConsumerSkipsAnAbortedTransactionBetweenTwoCommittedOnes(TransactionalClient client) throws IOException {
        client.run("init p " + id, "begin p", send("p", 0, "before"), "commit p");
        client.run("begin p", send("p", 0, "aborted"), send("p", 1, "aborted"), "abort p");
        client.run("begin p", send("p", 0, "after-0"), send("p", 1, "after-1"), "commit p");

        List<String> values = client.read(topic, group, 3);

        assertThat(values).containsExactlyInAnyOrder("before", "after-0", "after-1");
        assertThat(reference.values(topic, READ_UNCOMMITTED)).hasSize(5);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("clients")
    void aNewProducerFencesTheOldOneAndAbortsItsTransaction(TransactionalClient client) throws IOException {
        client.run("init old " + id, "begin old", send("old", 0, "old"), send("old", 1, "old"));

        client.run("init new " + id, "begin new", send("new", 0, "new"), "commit new");

        assertThat(committedValues()).containsExactly("new");
        assertThat(client.attempt("commit old")).matches(FENCED);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("clients")
    void aGroupResumesAtTheOffsetOfTheLastCommittedTransaction(TransactionalClient client) throws IOException {
        String input = topic + "-input";
        reference.createTopic(input, 1);
        client.run("init p " + id, "begin p", "send p " + input + " 0 a", "send p " + input + " 0 b", "commit p");
        assertThat(client.read(input, group, 2)).containsExactly("a", "b");
        client.run("begin p", send("p", 0, "A"), "offset p " + input + " 1");
        assertThat(reference.committedOffset(group, input)).isEmpty();

        client.run("commit p", "begin p", send("p", 0, "B"), "offset p " + input + " 2", "abort p");

        assertThat(client.read(input, group, 1)).containsExactly("b");
        assertThat(reference.committedOffset(group, input)).contains(1L);
        assertThat(committedValues()).containsExactly("A");
    }

    /** The broker may confirm the end of a transaction before it has written the markers. */
    private List<String> committedValues() {
        await("all markers")
                .pollDelay(Duration.ZERO)
                .until(() -> reference.sumOfEndOffsets(topic, READ_COMMITTED)
                        == reference.sumOfEndOffsets(topic, READ_UNCOMMITTED));
        return reference.values(topic, READ_COMMITTED);
    }

    private String send(String producer, int partition, String value) {
        return "send " + producer + " " + topic + " " + partition + " " + value;
    }

    private static TransactionalClient javaClient(String version, boolean newProtocol) throws IOException {
        String name = "kafka-clients-" + version;
        return client(name, newProtocol, Command.java(name, "Transactions"));
    }

    private static TransactionalClient client(String name, boolean newProtocol, Command command) throws IOException {
        return new TransactionalClient(name, newProtocol, command.with(broker.bootstrap()));
    }
}
