/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.share;

import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.dead.DeadLetters;
import io.sluice.actors.share.dead.DeadLetters.Written;
import io.sluice.cluster.relay.RelayedService;
import io.sluice.log.ErrorCode;
import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import java.util.function.Consumer;

/**
 * Writes the dead letters that a relay brings to this node. A request names only offsets: records never travel through a relay.
 *
 * <pre>
 *   request    i8 type (0), {@linkplain ShareFields key}, string sourceTopic, i8 copy, i16 deliveryLimit, i32 redrives, list of range
 *   response   i64 nextOffset, string problem
 * </pre>
 */
public record DeadLetterService(DeadLetters.Sender writer) implements RelayedService<DeadLetters, Written> {
    private static final int WRITE = 0;

    @Override
    public void submit(DeadLetters letters, Consumer<Written> reply) {
        writer.send(letters).thenAccept(reply);
    }

    @Override
    public Written failed(DeadLetters letters, ErrorCode error) {
        return Written.failed("its leader could not be reached: " + error);
    }

    @Override
    public String subject(DeadLetters letters) {
        return letters.group();
    }

    @Override
    public byte[] encode(DeadLetters letters) {
        TopicPartition source = letters.source();
        return ShareFields.request(WRITE, new ShareKey(letters.group(), source.topicId(), source.partition()))
                .string(source.topic())
                .i8(letters.copy() ? 1 : 0)
                .i16(letters.deliveryLimit())
                .i32(letters.redrives())
                .list(letters.ranges(), ShareFields::writeRange)
                .toBytes();
    }

    @Override
    public DeadLetters decode(byte[] bytes) {
        return ByteReader.readAll(bytes, in -> {
            int type = in.i8();
            if (type != WRITE) {
                throw ShareFields.unknown(type);
            }
            ShareKey key = ShareFields.key(in);
            TopicPartition source = new TopicPartition(key.topicId(), in.string(), key.partition());
            return new DeadLetters(
                    key.group(), source, in.i8() != 0, in.i16(), in.i32(), in.list(ShareFields::readRange));
        });
    }

    @Override
    public byte[] encodeResponse(DeadLetters letters, Written written) {
        return new ByteWriter()
                .i64(written.nextOffset())
                .string(written.problem())
                .toBytes();
    }

    @Override
    public Written decodeResponse(DeadLetters letters, byte[] bytes) {
        return ByteReader.readAll(bytes, in -> new Written(in.i64(), in.string()));
    }
}
