/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.cli.Cli;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.deploy.testing.SluiceTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** {@code consume} of a topic with transactions. */
@SluiceTest
@Isolated("System.out is where consume writes")
class ConsumeTransactionsIT {
    @Test
    void onlyCommittedRecordsArePrintedUnlessAllAreAskedFor(SluiceBroker broker, @TempDir Path folder)
            throws Exception {
        Cli cli = new Cli(broker.bootstrap());
        cli.out("topics", "create", "ledger");
        Path config = Files.writeString(folder.resolve("client.properties"), "isolation.level=read_uncommitted\n");
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of(
                        "bootstrap.servers",
                        broker.bootstrap(),
                        "transactional.id",
                        "ledger",
                        "transaction.timeout.ms",
                        600_000),
                new StringSerializer(),
                new StringSerializer())) {
            producer.initTransactions();
            begin(producer, "committed");
            producer.commitTransaction();
            begin(producer, "aborted");
            producer.abortTransaction();
            begin(producer, "open");

            await().untilAsserted(() -> assertThat(cli.run("", "consume", "ledger"))
                    .isEqualTo(new Cli.Said(
                            0,
                            "committed\n",
                            "sluice: 1 offset of partition 0 waits behind an open transaction; --isolation"
                                    + " read_uncommitted does not wait for it\n")));
            assertThat(cli.out("consume", "ledger", "--last", "1")).isEqualTo("committed\n");
            assertThat(cli.run("", "consume", "ledger", "--isolation", "read_uncommitted"))
                    .isEqualTo(new Cli.Said(0, "committed\naborted\nopen\n", ""));
            assertThat(cli.out("consume", "ledger", "--client-config", config.toString()))
                    .isEqualTo("committed\naborted\nopen\n");
            assertThat(cli.run("", "consume", "ledger", "--isolation", "all").err())
                    .contains("--isolation: must be read_committed or read_uncommitted, not all");

            producer.commitTransaction();

            await().untilAsserted(() ->
                    assertThat(cli.run("", "consume", "ledger")).isEqualTo(new Cli.Said(0, "committed\nopen\n", "")));
        }
    }

    private static void begin(KafkaProducer<String, String> producer, String value) throws Exception {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("ledger", value)).get();
    }
}
