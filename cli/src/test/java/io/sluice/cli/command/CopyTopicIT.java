/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cli.Cli;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.deploy.testing.SluiceTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** What {@code consume --json} prints, {@code produce} writes unchanged to another topic. */
@SluiceTest
@Isolated("System.out is where consume writes")
@Tag("slow")
class CopyTopicIT {
    private static final int PARTITIONS = 3;
    private static final byte[] BINARY = {(byte) 0xC3, 0x28, 0, '\n', '\r', (byte) 0xFF};
    private static final byte[] NOTHING = {};

    private final SluiceBroker broker;
    private final Cli cli;

    CopyTopicIT(SluiceBroker broker) {
        this.broker = broker;
        this.cli = new Cli(broker.bootstrap());
    }

    private static byte[] text(String text) {
        return text.getBytes(UTF_8);
    }

    /** Keys and values of every kind, each with each. */
    private static List<ProducerRecord<byte[], byte[]>> records(String topic) {
        List<byte[]> kinds = new ArrayList<>(Arrays.asList(
                null,
                NOTHING,
                text("plain"),
                BINARY,
                text("{\"id\": 12345678901234567890, \"price\": 1.10, \"id\": 2}"),
                text("\uFEFFline\nfeed\r\n\t\"quoted\" \\ \u0000 \u2028 \uD83D\uDE00"),
                text("{\"base64\": \"AAAA\"}"),
                text("x".repeat(100_000))));
        List<Header> headers = List.of(
                new RecordHeader("twice", text("1")),
                new RecordHeader("twice", text("2")),
                new RecordHeader("", NOTHING),
                new RecordHeader("none", null),
                new RecordHeader("binary", BINARY));
        List<ProducerRecord<byte[], byte[]>> records = new ArrayList<>();
        for (byte[] key : kinds) {
            for (byte[] value : kinds) {
                int number = records.size();
                records.add(new ProducerRecord<>(
                        topic,
                        number % PARTITIONS,
                        1_700_000_000_000L - number,
                        key,
                        value,
                        headers.subList(0, number % (headers.size() + 1))));
            }
        }
        return records;
    }

    /** All that a record has, but for its topic and its offset; by partition, in order. */
    private List<String> contents(String topic) {
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", broker.bootstrap()),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            List<TopicPartition> partitions = IntStream.range(0, PARTITIONS)
                    .mapToObj(partition -> new TopicPartition(topic, partition))
                    .toList();
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            List<String> contents = new ArrayList<>();
            for (TopicPartition partition : partitions) {
                consumer.assign(List.of(partition));
                consumer.seekToBeginning(List.of(partition));
                while (consumer.position(partition) < ends.get(partition)) {
                    consumer.poll(Duration.ofMillis(100)).forEach(record -> contents.add(describe(record)));
                }
            }
            return contents;
        }
    }

    private static String describe(ConsumerRecord<byte[], byte[]> record) {
        StringBuilder text = new StringBuilder();
        text.append(record.partition()).append('@').append(record.timestamp());
        text.append(' ').append(hex(record.key())).append('=').append(hex(record.value()));
        record.headers()
                .forEach(header ->
                        text.append(' ').append(header.key()).append(':').append(hex(header.value())));
        return text.toString();
    }

    private static String hex(byte[] bytes) {
        return bytes == null ? "null" : "'" + HexFormat.of().formatHex(bytes) + "'";
    }

    @Test
    void aTopicIsCopiedWithAllThatItsRecordsHave() throws Exception {
        // Given
        for (String topic : List.of("original", "copy")) {
            cli.out("topics", "create", topic, "-p", Integer.toString(PARTITIONS), "-c", "retention.ms=-1");
        }
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", broker.bootstrap()),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            for (ProducerRecord<byte[], byte[]> record : records("original")) {
                producer.send(record).get();
            }
        }

        // When
        Cli.Said said = Cli.succeeded(cli.run(cli.out("consume", "original", "--json"), "produce", "copy", "--json"));

        // Then
        assertThat(said.err()).isEmpty();
        assertThat(said.out()).contains("\"records\" : " + records("original").size());
        assertThat(contents("copy")).hasSize(64).isEqualTo(contents("original"));
    }

    @Test
    void whereThereAreFewerPartitionsTheKeysMayChoose() {
        // Given
        cli.out("topics", "create", "wide", "-p", "3");
        cli.out("topics", "create", "narrow", "-p", "1");
        Cli.succeeded(cli.run("a:1\n", "produce", "wide", "-k", ":", "-p", "0"));
        Cli.succeeded(cli.run("b:2\n", "produce", "wide", "-k", ":", "-p", "2"));
        String exported = cli.out("consume", "wide", "--last", "2", "--json");

        // When, then
        assertThat(cli.run(exported, "produce", "narrow", "--json"))
                .isEqualTo(new Cli.Said(
                        1,
                        "",
                        "sluice: line 2: topic narrow has 1 partition, numbered from 0: there is no 2 (--repartition lets the"
                                + " keys choose); nothing was written\n"));
        Cli.succeeded(cli.run(exported, "produce", "narrow", "--json", "--repartition"));
        assertThat(cli.out("consume", "narrow", "--format", "{key}={value}")).isEqualTo("a=1\nb=2\n");
    }
}
