/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.mirror;

import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/** Reads the source of a mirror. Comparing offsets is not enough, because markers and aborted records have them too. */
final class UncopiedRecords {
    private static final Duration POLL = Duration.ofMillis(100);

    private UncopiedRecords() {}

    /**
     * The highest age among the next records of all partitions, in milliseconds. Zero only if there is no such record.
     *
     * @param next the offset after the last copied record of each partition
     * @throws KafkaException if the age can't be told within the time
     */
    static long ageMs(Consumer<?, ?> source, Map<TopicPartition, Long> next, InstantSource clock, Duration timeout) {
        long now = clock.millis();
        source.assign(next.keySet());
        next.forEach(source::seek);
        Map<TopicPartition, Long> ends = new HashMap<>(source.endOffsets(next.keySet(), timeout));
        if (ends.isEmpty() || next.entrySet().stream().anyMatch(one -> one.getValue() > ends.get(one.getKey()))) {
            throw new KafkaException("the source shows no topic, or one that is shorter than what was copied");
        }
        long age = 0;
        while (true) {
            ends.entrySet().removeIf(end -> source.position(end.getKey(), timeout) >= end.getValue());
            if (ends.isEmpty()) {
                return age;
            } else if (clock.millis() - now > timeout.toMillis()) {
                throw new TimeoutException(
                        "can't read " + ends.keySet().iterator().next() + " of the source");
            }
            source.pause(
                    next.keySet().stream().filter(one -> !ends.containsKey(one)).toList());
            for (ConsumerRecord<?, ?> record : source.poll(POLL)) {
                if (ends.remove(new TopicPartition(record.topic(), record.partition())) != null) {
                    age = Math.max(age, Math.max(1, now - record.timestamp()));
                }
            }
        }
    }
}
