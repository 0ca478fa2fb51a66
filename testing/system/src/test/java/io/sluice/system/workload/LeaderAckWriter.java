/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.workload;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Writes with {@code acks=1}. That keeps a record only if no other replica can become the leader. */
final class LeaderAckWriter extends SingleWriter {
    private KafkaProducer<byte[], byte[]> producer;

    LeaderAckWriter(Workload.Options options, List<Endpoints> nodes, Recorder recorder) {
        super("acks1", options, nodes, recorder);
    }

    @Override
    long write(TopicPartition partition, String value) throws ExecutionException, InterruptedException {
        if (producer == null) {
            producer = new KafkaProducer<>(
                    Map.<String, Object>of("bootstrap.servers", options.bootstrap(), "acks", "1", "retries", 0),
                    new ByteArraySerializer(),
                    new ByteArraySerializer());
        }
        return producer.send(RecordingProducer.record(partition, value)).get().offset();
    }

    @Override
    void disconnect() {
        if (producer != null) {
            producer.close(Duration.ZERO);
            producer = null;
        }
    }
}
