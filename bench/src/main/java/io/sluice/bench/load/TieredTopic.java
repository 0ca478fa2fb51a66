/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.load;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** A tiered topic, as a client sees it. */
record TieredTopic(String bootstrap, Admin admin, String name) {
    private static final long WITHIN_NS = 300_000_000_000L;
    private static final long PAUSE_NS = 50_000_000L;

    /** Throws if the condition does not come true within five minutes. */
    static void await(String what, Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + WITHIN_NS;
        while (!condition.call()) {
            if (System.nanoTime() > deadline) {
                throw new IllegalStateException("waited in vain for " + what);
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
    }

    List<TopicPartition> partitions() throws Exception {
        return admin.describeTopics(List.of(name)).allTopicNames().get().get(name).partitions().stream()
                .map(info -> new TopicPartition(name, info.partition()))
                .toList();
    }

    /** One for each partition. */
    long[] offsets(List<TopicPartition> partitions, OffsetSpec which) throws Exception {
        Map<TopicPartition, OffsetSpec> request = new HashMap<>();
        partitions.forEach(partition -> request.put(partition, which));
        var found = admin.listOffsets(request).all().get();
        return partitions.stream()
                .mapToLong(partition -> found.get(partition).offset())
                .toArray();
    }

    /** Waits until an offset of each partition is at most so many records behind its end. Returns the share of all records that lie below these offsets. */
    double awaitWithin(OffsetSpec which, long records) throws Exception {
        List<TopicPartition> partitions = partitions();
        long[] ends = offsets(partitions, OffsetSpec.latest());
        await("the uploads of " + name, () -> {
            long[] reached = offsets(partitions, which);
            return IntStream.range(0, ends.length).allMatch(i -> ends[i] - reached[i] <= records);
        });
        return (double) LongStream.of(offsets(partitions, which)).sum()
                / LongStream.of(ends).sum();
    }

    /** It is assigned to all partitions, and connected. */
    KafkaConsumer<byte[], byte[]> consumer() throws Exception {
        var consumer = new KafkaConsumer<>(
                Map.<String, Object>of(
                        "bootstrap.servers", bootstrap, "auto.offset.reset", "none", "receive.buffer.bytes", 2 << 20),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
        consumer.assign(partitions());
        consumer.endOffsets(consumer.assignment());
        return consumer;
    }
}
