/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.client.Positions;
import io.sluice.client.Record;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.TransactionalWriter;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.testing.OwnThread;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A {@link TransactionalWriter} on three nodes. */
@Tag("slow")
@Timeout(300)
class WriterClusterIT {
    /** Needs escaping in the URL of forwarded batches. */
    private static final String NAME = "copy & paste +ü/1";

    private static final List<String> OUTPUTS = List.of("invoices", "mails");
    private static final int PARTITIONS = 6;
    private static final int ROUNDS = 10;

    /** So many fit into the one page that is read of each partition. */
    private static final int TRANSACTIONS_MAX = 2_000;

    private final List<SluiceBroker> brokers = new ArrayList<>();
    private int committed;

    @AfterEach
    void stop() {
        ThreeBrokers.stop(brokers);
    }

    /** Each transaction writes its number to every partition, so every node takes part. */
    private CompletableFuture<Void> commit(TransactionalWriter writer) {
        List<Record> records = new ArrayList<>();
        for (String topic : OUTPUTS) {
            for (int partition = 0; partition < PARTITIONS; partition++) {
                records.add(Record.of(topic, null, Integer.toString(committed)).withPartition(partition));
            }
        }
        return writer.commit(records, Positions.NONE.with("orders", 0, committed + 1L));
    }

    private void commitSome(TransactionalWriter writer) throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            commit(writer).get();
            committed++;
        }
    }

    @Test
    void everyTransactionIsCommittedOnceWhileTheWriterIsReplacedAndItsNodeStops(@TempDir Path data) throws Exception {
        // Given
        brokers.addAll(ThreeBrokers.start(
                data,
                (builder, index) -> builder.config("offsets.topic.replication.factor", "3")
                        .config("transaction.state.log.replication.factor", "3")));
        for (String topic : List.of("orders", "invoices", "mails")) {
            ThreeBrokers.topic(brokers, topic, 3);
        }
        try (SluiceClient client = SluiceClient.connect(brokers.stream()
                .map(broker -> broker.http().orElseThrow().toString())
                .toArray(String[]::new))) {
            TransactionalWriter zombie = client.writer(NAME, "billing").get();
            commitSome(zombie);
            TransactionalWriter writer = client.writer(NAME, "billing").get();
            assertThat(writer.positions().next("orders", 0)).isEqualTo(ROUNDS);
            assertThatThrownBy(commit(zombie)::get).hasMessageContaining(SluiceException.WRITER_FENCED);

            // When
            CompletableFuture<Void> stopped = CompletableFuture.runAsync(brokers.remove(0)::close, OwnThread::start);
            while (!stopped.isDone() && committed < TRANSACTIONS_MAX) {
                commitSome(writer);
            }
            stopped.get();
            commitSome(writer);

            // Then
            assertThat(client.writer(NAME, "billing").get().positions().next("orders", 0))
                    .isEqualTo(committed);
        }
        Rest rest = new Rest();
        List<String> expected =
                IntStream.range(0, committed).mapToObj(Integer::toString).toList();
        Rest.await("every partition has each transaction once").untilAsserted(() -> {
            for (String topic : OUTPUTS) {
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    String path = "/v1/topics/" + topic + "/partitions/" + partition + "/records?limit=10000";
                    assertThat(rest.get(brokers.get(0), path).findValuesAsText("value"))
                            .as(path)
                            .isEqualTo(expected);
                }
            }
        });
    }
}
