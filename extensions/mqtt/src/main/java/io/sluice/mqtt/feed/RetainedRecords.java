/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.feed;

import io.sluice.actors.coordinator.EventFormat;
import io.sluice.actors.coordinator.FieldReader;
import io.sluice.actors.coordinator.FieldWriter;
import io.sluice.actors.coordinator.MalformedRecordException;
import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.feed.Checkpoint.Progress;
import io.sluice.mqtt.message.Message;
import io.sluice.mqtt.message.MessageProperties;
import io.sluice.mqtt.message.MessageProperties.UserProperty;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The records of {@code __mqtt_retained}. Strings, bytes and arrays are compact, as in Kafka's flexible versions, and
 * "?" marks one that may be null. A record of an unknown type or version is skipped.
 *
 * <pre>
 * checkpoint  key    | type = 0 int16 |
 *             value  | version = 0 int16 | [ topic name ] |
 *                    | [ topic id uuid | partition int32 | origin int64 | position int64 ] |
 *
 * message     key    | type = 1 int16 | MQTT topic |
 *             value  | version = 0 int16 | topic id uuid | partition int32 | offset int64 | timestamp int64 |
 *                    | QoS int8 | client id? | payload format int8 | expiry seconds int64 | content type? |
 *                    | response topic? | has correlation data int8 | correlation data, if so |
 *                    | [ name | value ] of the user properties | payload |
 * </pre>
 *
 * An absent payload format or expiry is -1. A tombstone removes a message.
 */
final class RetainedRecords implements EventFormat<RetainedEvent> {
    private static final int CHECKPOINT = 0;
    private static final int MESSAGE = 1;
    private static final int VERSION = 0;
    private static final int ABSENT = -1;

    static boolean isCheckpoint(ByteBuffer key) {
        return key != null && key.remaining() == Short.BYTES && new FieldReader(key).int16() == CHECKPOINT;
    }

    @Override
    public byte[] key(RetainedEvent event) {
        return event instanceof RetainedEvent.Retained retained
                ? new FieldWriter()
                        .int16(MESSAGE)
                        .compactString(retained.topic())
                        .toByteArray()
                : new FieldWriter().int16(CHECKPOINT).toByteArray();
    }

    @Override
    public byte[] value(RetainedEvent event) {
        FieldWriter out = new FieldWriter().int16(VERSION);
        if (event instanceof RetainedEvent.Retained retained) {
            return retained.stored() == null
                    ? null
                    : write(out, retained.stored()).toByteArray();
        }
        Checkpoint checkpoint = (Checkpoint) event;
        return out.compactArray(checkpoint.topics(), FieldWriter::compactString)
                .compactArray(
                        checkpoint.partitions().entrySet(),
                        (to, each) -> write(to, each.getKey())
                                .int64(each.getValue().origin())
                                .int64(each.getValue().position()))
                .toByteArray();
    }

    private static FieldWriter write(FieldWriter out, PartitionId partition) {
        return out.uuid(partition.topicId()).int32(partition.partition());
    }

    private static FieldWriter write(FieldWriter out, StoredMessage stored) {
        Message message = stored.message();
        MessageProperties properties = message.properties();
        write(out, stored.partition())
                .int64(stored.offset())
                .int64(stored.timestampMs())
                .int8(message.qos())
                .compactNullableString(message.clientId())
                .int8(properties.payloadFormat() == null ? ABSENT : properties.payloadFormat())
                .int64(properties.expirySeconds() == null ? ABSENT : properties.expirySeconds())
                .compactNullableString(properties.contentType())
                .compactNullableString(properties.responseTopic())
                .int8(properties.correlationData() == null ? 0 : 1);
        if (properties.correlationData() != null) {
            out.compactBytes(properties.correlationData());
        }
        return out.compactArray(
                        properties.user(),
                        (to, each) -> to.compactString(each.name()).compactString(each.value()))
                .compactBytes(message.payload());
    }

    @Override
    public RetainedEvent read(ByteBuffer key, ByteBuffer value) {
        if (key == null) {
            throw new MalformedRecordException("the record has no key");
        }
        FieldReader keyFields = new FieldReader(key);
        int type = keyFields.int16();
        if (value == null) {
            return type == MESSAGE ? new RetainedEvent.Retained(keyFields.compactString(), null) : null;
        }
        FieldReader in = new FieldReader(value);
        if (in.int16() != VERSION) {
            return null;
        } else if (type == MESSAGE) {
            String topic = keyFields.compactString();
            return new RetainedEvent.Retained(topic, message(topic, in));
        }
        return type == CHECKPOINT ? checkpoint(in) : null;
    }

    private static Checkpoint checkpoint(FieldReader in) {
        Set<String> topics = Set.copyOf(in.compactArray(FieldReader::compactString));
        Map<PartitionId, Progress> partitions = new HashMap<>();
        in.compactArray(each -> Map.entry(partition(each), new Progress(each.int64(), each.int64())))
                .forEach(entry -> partitions.put(entry.getKey(), entry.getValue()));
        return new Checkpoint(topics, partitions);
    }

    private static PartitionId partition(FieldReader in) {
        return new PartitionId(in.uuid(), in.int32());
    }

    private static StoredMessage message(String topic, FieldReader in) {
        PartitionId partition = partition(in);
        long offset = in.int64();
        long timestampMs = in.int64();
        int qos = in.int8();
        String clientId = in.compactNullableString();
        int payloadFormat = in.int8();
        long expirySeconds = in.int64();
        MessageProperties properties = new MessageProperties(
                payloadFormat == ABSENT ? null : payloadFormat,
                expirySeconds == ABSENT ? null : expirySeconds,
                in.compactNullableString(),
                in.compactNullableString(),
                in.int8() == 0 ? null : in.compactBytes(),
                List.copyOf(in.compactArray(each -> new UserProperty(each.compactString(), each.compactString()))));
        MessageProperties shared = properties.equals(MessageProperties.NONE) ? MessageProperties.NONE : properties;
        return new StoredMessage(
                partition, offset, timestampMs, new Message(topic, in.compactBytes(), qos, true, clientId, shared));
    }
}
