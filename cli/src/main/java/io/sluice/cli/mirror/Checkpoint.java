/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * The offset of a group in both clusters, as MirrorMaker has translated it. A string has its length in an int16.
 *
 * <pre>
 * key:   group string, topic string, partition int32
 * value: version int16, source's offset int64, copy's offset int64, metadata string
 * </pre>
 */
record Checkpoint(String group, TopicPartition copy, long sourceOffset, OffsetAndMetadata offset) {
    static Checkpoint parse(byte[] keyBytes, byte[] valueBytes) {
        ByteBuffer key = ByteBuffer.wrap(keyBytes);
        ByteBuffer value = ByteBuffer.wrap(valueBytes).position(Short.BYTES);
        return new Checkpoint(
                string(key),
                new TopicPartition(string(key), key.getInt()),
                value.getLong(),
                new OffsetAndMetadata(value.getLong(), string(value)));
    }

    /** The record that replaces this checkpoint with offset 0 in both clusters. */
    ProducerRecord<byte[], byte[]> reset(Mirror mirror) {
        byte[] zeros = new byte[2 * Short.BYTES + 2 * Long.BYTES];
        return new ProducerRecord<>(mirror.checkpointsTopic(), 0, key(copy.partition(), group, copy.topic()), zeros);
    }

    /**
     * The record that discards the pairs of offsets from which checkpoints are made. Its value is -1 for both clusters,
     * because MirrorMaker places a group one record after the last pair that the group has passed.
     */
    static ProducerRecord<byte[], byte[]> resetSyncs(Mirror mirror, TopicPartition source) {
        byte[] pair =
                ByteBuffer.allocate(2 * Long.BYTES).putLong(-1).putLong(-1).array();
        return new ProducerRecord<>(mirror.offsetSyncsTopic(), 0, key(source.partition(), source.topic()), pair);
    }

    /** An offset in the copy that is not too late for a group at this offset of the source. */
    long cautious(long committed) {
        return sourceOffset <= committed ? offset.offset() : 0;
    }

    /**
     * Only a consumer commits a leader epoch, and what it has read in this cluster stays read.
     *
     * @param here the group's offset in the copy, or null
     */
    boolean replaces(OffsetAndMetadata here) {
        return here == null
                || here.offset() < offset.offset()
                || (here.offset() > offset.offset() && here.leaderEpoch().isEmpty());
    }

    private static byte[] key(int partition, String... names) {
        List<byte[]> strings =
                Stream.of(names).map(name -> name.getBytes(UTF_8)).toList();
        ByteBuffer key = ByteBuffer.allocate(
                strings.stream().mapToInt(string -> Short.BYTES + string.length).sum() + Integer.BYTES);
        strings.forEach(string -> key.putShort((short) string.length).put(string));
        return key.putInt(partition).array();
    }

    private static String string(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.getShort()];
        buffer.get(bytes);
        return new String(bytes, UTF_8);
    }
}
