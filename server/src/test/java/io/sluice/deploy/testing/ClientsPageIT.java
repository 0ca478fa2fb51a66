/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorSystem;
import akka.stream.javadsl.Source;
import io.sluice.client.Record;
import io.sluice.client.SluiceClient;
import io.sluice.client.StartFrom;
import io.sluice.client.Subscribe;
import io.sluice.client.TransactionalWriter;
import io.sluice.testing.Checkout;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.tools.ToolProvider;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The marked examples of {@code docs/guides/clients.md} and {@code docs/guides/transactions.md}, as they stand there. */
@Timeout(300)
class ClientsPageIT {
    private static final Path DOCS = Checkout.file("docs");
    private static final String PROGRAM = """
            import akka.stream.javadsl.Source;
            import io.sluice.client.*;
            import io.sluice.deploy.testing.*;
            import io.sluice.http.record.NewRecord;
            import java.time.Duration;
            import java.util.*;
            import java.util.concurrent.SubmissionPublisher;
            import org.apache.kafka.clients.admin.*;
            import org.apache.kafka.clients.consumer.Consumer;
            import org.apache.kafka.clients.producer.*;

            public class Example {
                public Example(PARAMETERS) throws Exception {
                    EXAMPLE
                }
            }
            """;

    @TempDir
    private Path folder;

    /** @param parameters declares the variables that the example takes for granted */
    private URLClassLoader compile(String label, String parameters) throws Exception {
        Matcher example = Pattern.compile("(?s)<!-- test: " + label + " -->\n```java\n(.*?)```")
                .matcher(Files.readString(DOCS.resolve("guides/clients.md"))
                        + Files.readString(DOCS.resolve("guides/transactions.md")));
        assertThat(example.find()).isTrue();
        Path source = Files.writeString(
                folder.resolve("Example.java"),
                PROGRAM.replace("PARAMETERS", parameters)
                        .replace("EXAMPLE", example.group(1).replace("System.out", "out")));
        int compiled = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        null,
                        null,
                        "-proc:none",
                        "-d",
                        folder.toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        source.toString());
        assertThat(compiled).isZero();
        return new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader());
    }

    private static void run(ClassLoader example, Object... arguments) throws Exception {
        example.loadClass("Example").getConstructors()[0].newInstance(arguments);
    }

    @Test
    void theKafkaTransactionWritesAnInvoiceAndCommitsTheOrder() throws Exception {
        try (URLClassLoader example = compile(
                        "kafka-transaction", "Consumer<String, String> consumer, Producer<String, String> producer");
                SluiceBroker broker = SluiceBroker.start();
                var shop = new KafkaProducer<>(
                        Map.<String, Object>of("bootstrap.servers", broker.bootstrap()),
                        new StringSerializer(),
                        new StringSerializer());
                var producer = new KafkaProducer<>(
                        Map.<String, Object>of("bootstrap.servers", broker.bootstrap(), "transactional.id", "billing"),
                        new StringSerializer(),
                        new StringSerializer());
                var consumer = new KafkaConsumer<>(
                        Map.<String, Object>of(
                                "bootstrap.servers",
                                broker.bootstrap(),
                                "group.id",
                                "billing",
                                "auto.offset.reset",
                                "earliest",
                                "enable.auto.commit",
                                false,
                                "isolation.level",
                                "read_committed"),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            // Given
            shop.send(new ProducerRecord<>("orders", "a pen")).get();
            consumer.subscribe(List.of("orders"));

            // When
            run(example, consumer, producer);

            // Then
            assertThat(consumer.committed(consumer.assignment()).values())
                    .extracting(OffsetAndMetadata::offset)
                    .containsExactly(1L);
            consumer.subscribe(List.of("invoices"));
            assertThat(consumer.poll(Duration.ofSeconds(90)))
                    .extracting(ConsumerRecord::value)
                    .containsExactly("invoice for a pen");
        }
    }

    @Test
    void theExampleInsideTheJvm() throws Exception {
        ByteArrayOutputStream output = new ByteArrayOutputStream();

        try (URLClassLoader example = compile("in-process", "java.io.PrintStream out")) {
            run(example, new PrintStream(output, true, StandardCharsets.UTF_8));
        }

        assertThat(output.toString(StandardCharsets.UTF_8)).isEqualTo("1000 appended\n");
    }

    @Test
    void theTransactionExampleCopiesEachOrderOnceAlthoughOldInstancesKeepRunning() throws Exception {
        try (URLClassLoader example =
                        compile("transactions", "SluiceClient client, akka.actor.typed.ActorSystem<?> system");
                SluiceBroker broker = SluiceBroker.builder()
                        .config("log.retention.hours", "-1")
                        .start();
                Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrap()));
                SluiceClient client =
                        SluiceClient.connect(broker.http().orElseThrow().toString())) {
            // Given
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1), new NewTopic("invoices", 1, (short) 1)))
                    .all()
                    .get();
            ActorSystem<?> system = broker.broker().actorSystem();
            List<Record> orders = IntStream.range(0, 3)
                    .mapToObj(i -> Record.of("orders", new byte[] {-1}, i == 1 ? null : new byte[] {(byte) i})
                            .withTimestampMs(i + 1L)
                            .withHeader("ü", new byte[] {-2})
                            .withHeader("none", null))
                    .toList();
            List<Record> invoices = new CopyOnWriteArrayList<>();
            Source.fromPublisher(client.subscribe(Subscribe.to("invoices").from(StartFrom.earliest())))
                    .runForeach(invoices::add, system);
            TransactionalWriter shop = client.writer("shop").get();

            // When
            for (Record order : orders) {
                run(example, client, system);
                shop.commit(List.of(order)).get();
                await().until(() ->
                        invoices.stream().anyMatch(invoice -> invoice.timestampMs() == order.timestampMs()));
            }

            // Then
            assertThat(invoices)
                    .usingRecursiveFieldByFieldElementComparatorIgnoringFields("topic", "partition", "offset")
                    .containsExactlyElementsOf(orders);
        }
    }
}
