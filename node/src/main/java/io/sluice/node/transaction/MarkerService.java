/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.transaction;

import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.partition.TransactionMarker;
import io.sluice.cluster.relay.RelayedService;
import io.sluice.log.ErrorCode;
import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import io.sluice.log.format.MetadataFormatException;
import io.sluice.node.MarkerWriter;
import java.util.function.Consumer;

/**
 * Writes the markers that a relay brings to this node. Each marker is a request of its own, so a partition that can't commit
 * does not delay the others.
 *
 * <pre>
 *   request    i8 version (0), uuid topicId, string topic, i32 partition, i32 leaderEpoch, i64 producerId, i16 producerEpoch,
 *              i8 commit, i16 transactionVersion, i32 coordinatorEpoch, i64 sequence
 *   response   i16 error
 * </pre>
 */
public record MarkerService(MarkerWriter writer) implements RelayedService<TransactionMarker, ErrorCode> {
    private static final byte VERSION = 0;

    @Override
    public void submit(TransactionMarker marker, Consumer<ErrorCode> reply) {
        writer.write(marker, reply);
    }

    @Override
    public ErrorCode failed(TransactionMarker marker, ErrorCode error) {
        return error;
    }

    @Override
    public String subject(TransactionMarker marker) {
        return marker.partition().topic();
    }

    @Override
    public byte[] encode(TransactionMarker marker) {
        TopicPartition partition = marker.partition();
        return new ByteWriter()
                .i8(VERSION)
                .uuid(partition.topicId())
                .string(partition.topic())
                .i32(partition.partition())
                .i32(marker.leaderEpoch())
                .i64(marker.producerId())
                .i16(marker.producerEpoch())
                .i8(marker.commit() ? 1 : 0)
                .i16(marker.transactionVersion())
                .i32(marker.coordinatorEpoch())
                .i64(marker.sequence())
                .toBytes();
    }

    @Override
    public TransactionMarker decode(byte[] bytes) {
        return ByteReader.readAll(bytes, in -> {
            byte version = in.i8();
            if (version != VERSION) {
                throw new MetadataFormatException("unknown marker version " + version);
            }
            TopicPartition partition = new TopicPartition(in.uuid(), in.string(), in.i32());
            return new TransactionMarker(
                    partition, in.i32(), in.i64(), in.i16(), in.i8() != 0, in.i16(), in.i32(), in.i64());
        });
    }

    @Override
    public byte[] encodeResponse(TransactionMarker marker, ErrorCode error) {
        return new ByteWriter().i16(error.code()).toBytes();
    }

    @Override
    public ErrorCode decodeResponse(TransactionMarker marker, byte[] bytes) {
        return ByteReader.readAll(bytes, in -> ErrorCode.of(in.i16()));
    }
}
