/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.testing.OwnThread;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Moves money between accounts, in one transaction after the other. All that a transfer does follows from its number. */
final class Teller implements AutoCloseable {
    static final String LEDGER = "bank.ledger";
    static final int PARTITIONS = 3;

    private static final int ACCOUNTS = 6;

    /** One half of a transfer. */
    record Entry(int transfer, int account, long amount) {
        String json() {
            return "{\"transfer\":%d,\"account\":%d,\"amount\":%d}".formatted(transfer, account, amount);
        }
    }

    private final KafkaProducer<String, String> producer;
    private final AtomicInteger next;
    private final CompletableFuture<Void> work;
    private volatile boolean isStopped;

    Teller(Map<String, Object> login, int firstTransfer) {
        producer = producer(login, "bank.teller");
        next = new AtomicInteger(firstTransfer);
        work = CompletableFuture.runAsync(this::transfer, OwnThread::start);
    }

    static KafkaProducer<String, String> producer(Map<String, Object> login, String id) {
        Map<String, Object> settings = new HashMap<>(login);
        settings.putAll(Map.of("transactional.id", id, "transaction.timeout.ms", 900_000));
        var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        producer.initTransactions();
        return producer;
    }

    /** What readers must see of the transfers from {@code first} to just before {@code end}. */
    static List<Entry> committed(int first, int end) {
        return IntStream.range(first, end)
                .filter(Teller::commits)
                .mapToObj(Teller::entries)
                .flatMap(List::stream)
                .toList();
    }

    private static boolean commits(int transfer) {
        return transfer % 5 != 4;
    }

    /** The two accounts are always in different partitions. */
    private static List<Entry> entries(int transfer) {
        long amount = 1 + transfer * 37L % 1009;
        return List.of(
                new Entry(transfer, transfer % ACCOUNTS, -amount),
                new Entry(transfer, (transfer + 1) % ACCOUNTS, amount));
    }

    private void transfer() {
        while (!isStopped) {
            producer.beginTransaction();
            for (Entry entry : entries(next.get())) {
                var unused =
                        producer.send(new ProducerRecord<>(LEDGER, entry.account() % PARTITIONS, null, entry.json()));
                producer.flush();
            }
            if (commits(next.get())) {
                producer.commitTransaction();
            } else {
                producer.abortTransaction();
            }
            next.incrementAndGet();
        }
    }

    /** All transfers with lower numbers have ended, and none with a higher one has begun. */
    int current() {
        return next.get();
    }

    void awaitMoreTransfers() {
        int target = current() + 20;
        await().until(() -> work.isDone() || current() >= target);
        assertThat(work).isNotDone();
    }

    /** Ends after the current transfer. */
    void finish() {
        isStopped = true;
        work.join();
    }

    @Override
    public void close() {
        isStopped = true;
        producer.close(Duration.ZERO);
    }
}
