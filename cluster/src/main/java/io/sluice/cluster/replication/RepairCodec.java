/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.replication;

import io.sluice.actors.repair.CompactionMarks;
import io.sluice.actors.repair.RepairAnswer;
import io.sluice.actors.repair.RepairRequest;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.log.LogView;
import io.sluice.log.VerifiedBatches;
import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import java.nio.ByteBuffer;

/**
 * The binary form of the requests and answers of repairs. A changed message needs a new type.
 *
 * <pre>
 *   request   uuid topic | i32 partition | i8 type
 *     0 Read    i64 from | i64 to | list of (i32 epoch, i64 end) | i64 cleanedBefore | i64 purgedBefore
 *     1 Check   i64 offset
 *   answer    i8 type
 *     0 Copy    bytes batches | i64 end | i8 mayLead
 *     1 Lacks   i64 end
 *     2 away, 3 busy, 4 unfit
 * </pre>
 */
final class RepairCodec {
    private static final byte READ = 0;
    private static final byte CHECK = 1;

    private static final byte COPY = 0;
    private static final byte LACKS = 1;
    private static final byte AWAY = 2;
    private static final byte BUSY = 3;
    private static final byte UNFIT = 4;

    /** A request, and the partition that it is about. */
    record Addressed(ReplicaKey key, RepairRequest request) {}

    private RepairCodec() {}

    static byte[] encodeRequest(ReplicaKey key, RepairRequest request) {
        ByteWriter out = new ByteWriter().uuid(key.topicId()).i32(key.partition());
        if (request instanceof RepairRequest.Read read) {
            return out.i8(READ)
                    .i64(read.from())
                    .i64(read.to())
                    .list(
                            read.epochs(),
                            (each, epoch) -> each.i32(epoch.leaderEpoch()).i64(epoch.endOffset()))
                    .i64(read.marks().cleanedBefore())
                    .i64(read.marks().purgedBefore())
                    .toBytes();
        }
        return out.i8(CHECK).i64(((RepairRequest.Check) request).offset()).toBytes();
    }

    static Addressed decodeRequest(byte[] bytes) {
        return ByteReader.readAll(bytes, in -> new Addressed(new ReplicaKey(in.uuid(), in.i32()), request(in)));
    }

    private static RepairRequest request(ByteReader in) {
        return switch (in.i8()) {
            case READ ->
                new RepairRequest.Read(
                        in.i64(),
                        in.i64(),
                        in.list(each -> new LogView.EpochEnd(each.i32(), each.i64())),
                        new CompactionMarks(in.i64(), in.i64()));
            case CHECK -> new RepairRequest.Check(in.i64());
            default -> throw new IllegalArgumentException("unknown type of repair request");
        };
    }

    static byte[] encodeAnswer(RepairAnswer answer) {
        ByteWriter out = new ByteWriter();
        if (answer instanceof RepairAnswer.Copy copy) {
            byte[] batches = new byte[copy.piece().batches().remaining()];
            copy.piece().batches().duplicate().get(batches);
            return out.i8(COPY)
                    .bytes(batches)
                    .i64(copy.piece().endOffset())
                    .i8(copy.mayLead() ? 1 : 0)
                    .toBytes();
        } else if (answer instanceof RepairAnswer.Lacks lacks) {
            return out.i8(LACKS).i64(lacks.endOffset()).toBytes();
        }
        byte type = switch ((RepairAnswer.Unknown) answer) {
            case AWAY -> AWAY;
            case BUSY -> BUSY;
            case UNFIT -> UNFIT;
        };
        return out.i8(type).toBytes();
    }

    static RepairAnswer decodeAnswer(byte[] bytes) {
        return ByteReader.readAll(bytes, in -> switch (in.i8()) {
            case COPY ->
                new RepairAnswer.Copy(new VerifiedBatches(ByteBuffer.wrap(in.bytes()), in.i64()), in.i8() != 0);
            case LACKS -> new RepairAnswer.Lacks(in.i64());
            case AWAY -> RepairAnswer.Unknown.AWAY;
            case BUSY -> RepairAnswer.Unknown.BUSY;
            case UNFIT -> RepairAnswer.Unknown.UNFIT;
            default -> throw new IllegalArgumentException("unknown type of repair answer");
        });
    }
}
