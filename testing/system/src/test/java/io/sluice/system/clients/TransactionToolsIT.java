/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.kafka.common.IsolationLevel.READ_COMMITTED;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.system.broker.Broker;
import io.sluice.system.broker.SluiceProcess;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What kafka-transactions and Kafka's formatter for {@code __transaction_state} print. */
@Tag("clients")
@Timeout(300)
class TransactionToolsIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int TIMEOUT_MS = 600_000;

    /** The last version of Produce with which the client, not the broker, adds the partition to the transaction. */
    private static final short OLD_PRODUCE = 11;

    private static Broker broker;
    private static Reference reference;

    private final String topic = "tools-" + UUID.randomUUID();
    private final String id = topic + "-id";
    private KafkaProducer<String, String> producer;
    private long producerId;

    @BeforeAll
    static void start(@TempDir Path data) throws IOException {
        // A transaction can only hang if verification is off.
        broker = Broker.any(SluiceProcess.in(data).set("transaction.partition.verification.enable", false));
        reference = new Reference(broker.bootstrap());
    }

    @AfterAll
    static void stop() {
        reference.close();
        broker.close();
    }

    @BeforeEach
    void openATransactionInPartitionZero() throws Exception {
        reference.createTopic(topic, 2);
        producer = reference.producer(Map.of("transactional.id", id, "transaction.timeout.ms", TIMEOUT_MS));
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(topic, 0, null, "open")).get();
        producerId = reference.transaction(id).producerId();
    }

    @AfterEach
    void closeProducer() {
        producer.close();
    }

    @Test
    void listShowsTheOpenTransaction() {
        assertThat(transactions("list", "--transactional-id-pattern", topic + ".*"))
                .containsExactly(
                        "TransactionalId Coordinator ProducerId TransactionState",
                        id + " 1 " + producerId + " Ongoing");
    }

    @Test
    void describeShowsItsTimeoutAndPartitions() {
        assertThat(transactions("describe", "--transactional-id", id))
                .hasSize(2)
                .last()
                .asString()
                .matches("1 %s %d 0 Ongoing %d \\d{13} \\d+ %s-0".formatted(id, producerId, TIMEOUT_MS, topic));
    }

    @Test
    void describeProducersShowsWhereItStarts() {
        assertThat(transactions("describe-producers", "--topic", topic, "--partition", "0"))
                .hasSize(2)
                .last()
                .asString()
                .matches(producerId + " 0 -1 0 \\d{13} 0");
    }

    @Test
    void findHangingReportsOnlyThePartitionThatTheCoordinatorDoesNotKnow() throws IOException {
        writeToPartitionOneWithoutAddingIt();

        assertThat(transactions("find-hanging", "--max-transaction-timeout", "0", "--topic", topic))
                .hasSize(2)
                .last()
                .asString()
                .matches(topic + " 1 " + producerId + " 0 -1 0 \\d{13} \\d+");
    }

    @Test
    void abortEndsAHangingTransaction() throws Exception {
        writeToPartitionOneWithoutAddingIt();
        try (var plain = reference.producer(Map.of())) {
            plain.send(new ProducerRecord<>(topic, 1, null, "blocked")).get();
        }
        assertThat(reference.values(topic, READ_COMMITTED)).isEmpty();

        transactions("abort", "--topic", topic, "--partition", "1", "--start-offset", "0");

        assertThat(reference.values(topic, READ_COMMITTED)).containsExactly("blocked");
    }

    @Test
    void kafkasFormatterReadsEachStateOfTheTransaction() throws IOException {
        producer.commitTransaction();

        Command consumer = Command.kafkaTool("consumer.ConsoleConsumer", broker.bootstrap())
                .with("--topic", "__transaction_state", "--from-beginning")
                .with("--formatter", "org.apache.kafka.tools.consumer.TransactionLogMessageFormatter");
        try (var formatter = new Daemon("transaction-state", consumer)) {
            // The last line may be incomplete.
            List<JsonNode> states = formatter
                    .awaiting("four states")
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> statesIn(formatter.output()), all -> all.size() >= 4);

            assertThat(states)
                    .extracting(state -> state.get("transactionStatus").asInt())
                    .as("Empty, Ongoing, PrepareCommit, CompleteCommit")
                    .containsExactly(0, 1, 2, 4);
            assertThat(states)
                    .extracting(state -> state.get("producerId").asLong())
                    .containsOnly(producerId);
            assertThat(states)
                    .extracting(state -> state.get("producerEpoch").asInt())
                    .containsExactly(0, 0, 1, 1);
            assertThat(states.get(1).get("transactionPartitions").toString())
                    .isEqualTo("[{\"topic\":\"%s\",\"partitionIds\":[0]}]", topic);
        }
    }

    private List<JsonNode> statesIn(String output) throws IOException {
        return JSON.readerFor(JsonNode.class).<JsonNode>readValues(output).readAll().stream()
                .filter(record ->
                        record.at("/key/data/transactionalId").asText().equals(id))
                .map(record -> record.at("/value/data"))
                .toList();
    }

    /** Does what only a faulty client does, so the request is built by hand. */
    private void writeToPartitionOneWithoutAddingIt() throws IOException {
        var partition = new ProduceRequestData.PartitionProduceData()
                .setIndex(1)
                .setRecords(MemoryRecords.withTransactionalRecords(
                        Compression.NONE,
                        producerId,
                        (short) 0,
                        0,
                        new SimpleRecord(InstantSource.system().millis(), "hanging".getBytes(UTF_8))));
        var data = new ProduceRequestData()
                .setTransactionalId(id)
                .setAcks((short) -1)
                .setTimeoutMs(TIMEOUT_MS);
        data.topicData()
                .add(new ProduceRequestData.TopicProduceData().setName(topic).setPartitionData(List.of(partition)));
        var header = new RequestHeader(ApiKeys.PRODUCE, OLD_PRODUCE, "faulty", 1);
        byte[] request = Utils.toArray(new ProduceRequest(data, OLD_PRODUCE).serializeWithHeader(header));
        try (var socket = new Socket(Utils.getHost(broker.bootstrap()), Utils.getPort(broker.bootstrap()))) {
            var out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(request.length);
            out.write(request);
            var in = new DataInputStream(socket.getInputStream());
            var response = AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), header);
            assertThat(response.errorCounts()).containsOnlyKeys(Errors.NONE);
        }
    }

    /** The table that the tool prints, with one space between the columns. */
    private static List<String> transactions(String... words) {
        return Command.kafkaTool("TransactionsCommand", broker.bootstrap()).with(words).run("").stream()
                .map(line -> line.strip().replaceAll("\\s+", " "))
                .toList();
    }
}
