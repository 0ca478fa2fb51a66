/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.redelivery;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * A record of the dead-letter topic.
 *
 * @param offset its own, in that topic
 * @param original the record as the sink has read it
 * @param stage Connect's name for what has refused it
 */
record Letter(long offset, ConsumerRecord<byte[], byte[]> original, String stage) {
    static final String BY_TASK = "TASK_PUT";
    private static final String PREFIX = "__connect.errors.";

    /** An estimate of the objects that a record needs besides its bytes. */
    private static final int OVERHEAD_BYTES = 1024;

    /** The content tells a record from one at the same offset of a topic that was created again. */
    record Id(TopicPartition partition, long offset, ByteBuffer key, ByteBuffer value) {
        static Id of(ConsumerRecord<byte[], byte[]> record) {
            return new Id(
                    new TopicPartition(record.topic(), record.partition()),
                    record.offset(),
                    Utils.wrapNullable(record.key()),
                    Utils.wrapNullable(record.value()));
        }
    }

    static Letter read(ConsumerRecord<byte[], byte[]> stored, String connector) {
        if (!header(stored, "connector.name").equals(connector)
                || header(stored, "topic").isEmpty()
                || !header(stored, "partition").matches("\\d{1,9}")
                || !header(stored, "offset").matches("\\d{1,18}")) {
            throw new ConnectException("The headers of the record " + stored.offset() + " in " + stored.topic()
                    + " do not say that " + connector + " has refused it. Set"
                    + " errors.deadletterqueue.context.headers.enable=true, and delete the records up to this one");
        }
        // Connect appends its headers to the record's own, beginning with the topic.
        List<Header> all = List.of(stored.headers().toArray());
        int own = all.stream().map(Header::key).toList().lastIndexOf(PREFIX + "topic");
        var original = new ConsumerRecord<>(
                header(stored, "topic"),
                Integer.parseInt(header(stored, "partition")),
                Long.parseLong(header(stored, "offset")),
                stored.timestamp(),
                stored.timestampType(),
                stored.serializedKeySize(),
                stored.serializedValueSize(),
                stored.key(),
                stored.value(),
                new RecordHeaders(all.subList(0, own)),
                Optional.empty());
        return new Letter(stored.offset(), original, header(stored, "stage"));
    }

    ProducerRecord<byte[], byte[]> write(String topic, String connector, String reason) {
        Headers headers = new RecordHeaders(original.headers().toArray());
        BiConsumer<String, Object> add =
                (name, value) -> headers.add(PREFIX + name, value.toString().getBytes(UTF_8));
        add.accept("topic", original.topic());
        add.accept("partition", original.partition());
        add.accept("offset", original.offset());
        add.accept("connector.name", connector);
        add.accept("stage", stage);
        add.accept("exception.message", reason);
        Long timestamp = original.timestamp() < 0 ? null : original.timestamp();
        return new ProducerRecord<>(topic, 0, timestamp, original.key(), original.value(), headers);
    }

    Id id() {
        return Id.of(original);
    }

    long heapBytes() {
        long bytes = (long) OVERHEAD_BYTES + original.serializedKeySize() + original.serializedValueSize();
        for (Header header : original.headers()) {
            bytes += header.key().length() + (header.value() == null ? 0 : header.value().length);
        }
        return bytes;
    }

    private static String header(ConsumerRecord<byte[], byte[]> record, String name) {
        Header header = record.headers().lastHeader(PREFIX + name);
        return header == null || header.value() == null ? "" : new String(header.value(), UTF_8);
    }
}
