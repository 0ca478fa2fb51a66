/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.workload;

import io.sluice.system.checker.Event;
import io.sluice.system.checker.Event.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * A member of a consume-transform-produce group (KIP-447). For each partition of a poll it writes one record to the output topic, and it commits the
 * offsets in the same transaction. Unless that transaction is committed, it goes back to the group's offsets.
 */
final class Processor extends Client {
    static final String GROUP = "processors";

    private static final Duration PAUSE = Duration.ofMillis(150);
    private static final int LEAVES_ONE_IN = 100;

    private final Workload.Options options;
    private final Transactor transactor;
    private final Recorder recorder;
    private final Random random;

    Processor(String name, Protocol protocol, Workload.Options options, Recorder recorder, long seed) {
        super(name);
        this.options = options;
        this.recorder = recorder;
        this.random = new Random(seed);
        this.transactor = new Transactor(name, options.bootstrap(), protocol, recorder, random.nextLong());
    }

    @Override
    void run() {
        try (transactor) {
            while (!isStopping()) {
                try (var consumer = RecordingMember.consumer(options, toString(), GROUP, RangeAssignor.class)) {
                    consume(consumer);
                } catch (KafkaException e) {
                    if (!RecordingMember.isTimeout(e) && !recorder.tolerate(e)) {
                        throw e;
                    }
                    recorder.add(new Event.Trouble(recorder.now(), this + " restarts: " + e));
                }
            }
        } catch (RuntimeException e) {
            recorder.error(toString(), e);
        }
    }

    private void consume(KafkaConsumer<byte[], byte[]> consumer) {
        consumer.subscribe(options.topics(), new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                rewind(consumer);
            }

            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}
        });
        boolean leaving = false;
        while (!isStopping() && !leaving) {
            ConsumerRecords<byte[], byte[]> records = consumer.poll(PAUSE);
            if (!records.isEmpty()) {
                recorder.polled(toString(), GROUP, records);
                if (process(records, consumer.groupMetadata()) == Outcome.COMMITTED) {
                    recorder.committed(GROUP);
                } else {
                    rewind(consumer);
                }
                leaving = random.nextInt(LEAVES_ONE_IN) == 0;
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }

    private Outcome process(ConsumerRecords<byte[], byte[]> records, ConsumerGroupMetadata member) {
        List<Event.Input> inputs = new ArrayList<>();
        List<TopicPartition> outputs = new ArrayList<>();
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (TopicPartition partition : records.partitions()) {
            var read = records.records(partition);
            long next = read.get(read.size() - 1).offset() + 1;
            inputs.add(new Event.Input(GROUP, partition.toString(), read.get(0).offset(), next));
            outputs.add(new TopicPartition(options.outputTopic(), partition.partition()));
            offsets.put(partition, new OffsetAndMetadata(next));
        }
        long from = recorder.now();
        Outcome outcome =
                transactor.run(outputs, inputs, producer -> producer.sendOffsetsToTransaction(offsets, member));
        if (outcome != Outcome.ABORTED) {
            for (Event.Input input : inputs) {
                recorder.add(new Event.Committed(
                        from,
                        recorder.now(),
                        toString(),
                        GROUP,
                        input.partition(),
                        input.to(),
                        outcome == Outcome.COMMITTED));
            }
        }
        return outcome;
    }

    private void rewind(KafkaConsumer<byte[], byte[]> consumer) {
        recorder.readCommitted(toString(), GROUP, consumer, consumer.assignment())
                .forEach((partition, offset) -> {
                    long position = Math.max(0, offset);
                    consumer.seek(partition, position);
                    recorder.add(
                            new Event.Positioned(recorder.now(), toString(), GROUP, partition.toString(), position));
                });
    }
}
