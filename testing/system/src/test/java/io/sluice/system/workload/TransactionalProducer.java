/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.workload;

import io.sluice.system.checker.Event;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.TopicPartition;

/** Writes one transaction after the other, each with a few records in random partitions. */
final class TransactionalProducer extends Client {
    private static final int RECORDS_MAX = 6;
    private static final Duration PAUSE_MAX = Duration.ofMillis(400);

    private final List<TopicPartition> partitions;
    private final Transactor transactor;
    private final Recorder recorder;
    private final Random random;

    TransactionalProducer(String name, Protocol protocol, Workload.Options options, Recorder recorder, long seed) {
        super(name);
        this.partitions = options.partitions();
        this.recorder = recorder;
        this.random = new Random(seed);
        this.transactor = new Transactor(name, options.bootstrap(), protocol, recorder, random.nextLong());
    }

    String transactionalId() {
        return transactor.id();
    }

    @Override
    void run() {
        try (transactor) {
            while (!isStopping()) {
                List<TopicPartition> chosen = random.ints(1L + random.nextInt(RECORDS_MAX), 0, partitions.size())
                        .mapToObj(partitions::get)
                        .toList();
                if (transactor.run(chosen, List.of(), producer -> {}) == Event.Outcome.COMMITTED) {
                    recorder.committed(toString());
                }
                // Without a pause, the next transaction races with the markers of this one.
                LockSupport.parkNanos(random.nextBoolean() ? 0 : random.nextLong(PAUSE_MAX.toNanos()));
            }
        } catch (RuntimeException e) {
            recorder.error(toString(), e);
        }
    }
}
