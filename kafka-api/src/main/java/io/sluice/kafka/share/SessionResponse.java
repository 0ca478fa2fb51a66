/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.share;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.sluice.actors.share.AcquiredRange;
import io.sluice.actors.share.leader.Fetched;
import io.sluice.kafka.api.RefusedRequests;
import io.sluice.kafka.api.RequestContext;
import io.sluice.kafka.api.Response;
import io.sluice.kafka.api.ResponseOutput;
import io.sluice.kafka.api.SliceWriter;
import io.sluice.kafka.wire.WireWriter;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogSlice;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * The response to ShareFetch or ShareAcknowledge, versions 1 and 2. Records leave as file regions. Strings, arrays and bytes are compact, and each structure ends with empty tags.
 *
 * <pre>
 *  int32 length | int32 correlation id | tags
 *  int32 throttle ms | int16 error | string message | int32 lock ms
 *  [ uuid topic
 *    [ int32 partition | int16 error | string message | int16 acknowledge error | string message
 *      | { int32 leader id | int32 leader epoch } | bytes records | [ int64 first | int64 last | int16 delivery count ] ] ]
 *  [ int32 node id | string host | int32 port | string rack ]
 * </pre>
 *
 * <p>ShareAcknowledge omits the first error and message of a partition, its records and its ranges, and in version 1 the lock.
 */
record SessionResponse(
        RequestContext context,
        ErrorCode error,
        String message,
        int lockMs,
        Map<UUID, Map<Integer, PartitionOutcome>> topics,
        Set<ShareExchange.Endpoint> endpoints)
        implements Response {
    private static final int NO_TAGS = 0;

    /** A slice, and the position among the other fields at which it is sent. */
    private record Insert(int position, LogSlice slice) {}

    static SessionResponse of(ShareExchange exchange) {
        exchange.logErrors();
        return new SessionResponse(
                exchange.context, ErrorCode.NONE, null, exchange.lockMs, exchange.outcomes(), exchange.redirect());
    }

    static SessionResponse refused(RequestContext context, RefusedException refused) {
        RefusedRequests.log(context, refused.error, () -> null, refused.getMessage());
        return new SessionResponse(context, refused.error, refused.getMessage(), 0, Map.of(), Set.of());
    }

    @Override
    public void writeTo(ResponseOutput output) {
        List<Insert> inserts = new ArrayList<>();
        ByteBuf fields = fields(inserts);
        int length = fields.readableBytes();
        int buffered = Integer.BYTES + length;
        for (Insert insert : inserts) {
            length += insert.slice().length();
            buffered += SliceWriter.isInline(insert.slice()) ? insert.slice().length() : 0;
        }
        SliceWriter writer = new SliceWriter(output, buffered);
        try {
            writer.buffer().writeInt(length);
            for (Insert insert : inserts) {
                writer.buffer().writeBytes(fields, insert.position() - fields.readerIndex());
                writer.slice(insert.slice());
            }
            writer.buffer().writeBytes(fields);
            writer.finish();
        } catch (RuntimeException | Error e) {
            writer.abandon();
            inserts.subList(writer.taken(), inserts.size())
                    .forEach(insert -> insert.slice().release());
            throw e;
        } finally {
            fields.release();
        }
    }

    @Override
    public void discard() {
        topics.values().forEach(topic -> topic.values().forEach(outcome -> outcome.fetched.releaseSlices()));
    }

    /** Everything but the length and the records. */
    private ByteBuf fields(List<Insert> inserts) {
        ByteBuf out = Unpooled.buffer();
        out.writeInt(context.correlationId()).writeByte(NO_TAGS).writeInt(context.throttleTimeMs());
        writeError(out, error, message);
        if (SessionRequest.isFetch(context) || context.apiVersion() >= SessionRequest.RENEWAL_VERSION) {
            out.writeInt(lockMs);
        }
        WireWriter.writeLength(out, topics.size(), true);
        topics.forEach((id, partitions) -> {
            out.writeLong(id.getMostSignificantBits()).writeLong(id.getLeastSignificantBits());
            WireWriter.writeLength(out, partitions.size(), true);
            partitions.values().forEach(outcome -> writePartition(out, outcome, inserts));
            out.writeByte(NO_TAGS);
        });
        WireWriter.writeLength(out, endpoints.size(), true);
        for (ShareExchange.Endpoint endpoint : endpoints) {
            out.writeInt(endpoint.id());
            WireWriter.writeString(out, endpoint.host(), true);
            out.writeInt(endpoint.port());
            WireWriter.writeString(out, endpoint.rack(), true);
            out.writeByte(NO_TAGS);
        }
        return out.writeByte(NO_TAGS);
    }

    private void writePartition(ByteBuf out, PartitionOutcome outcome, List<Insert> inserts) {
        Fetched fetched = outcome.fetched;
        out.writeInt(outcome.key.partition());
        if (SessionRequest.isFetch(context)) {
            writeError(out, fetched.error(), fetched.message());
        }
        writeError(out, outcome.acknowledged.error(), outcome.acknowledged.message());
        out.writeInt(outcome.newLeader.brokerId())
                .writeInt(outcome.newLeader.leaderEpoch())
                .writeByte(NO_TAGS);
        if (SessionRequest.isFetch(context)) {
            writeRecords(out, fetched, inserts);
        }
        out.writeByte(NO_TAGS);
    }

    private static void writeRecords(ByteBuf out, Fetched fetched, List<Insert> inserts) {
        WireWriter.writeLength(out, fetched.bytes(), true);
        fetched.slices().forEach(slice -> inserts.add(new Insert(out.writerIndex(), slice)));
        WireWriter.writeLength(out, fetched.ranges().size(), true);
        for (AcquiredRange range : fetched.ranges()) {
            out.writeLong(range.first())
                    .writeLong(range.last())
                    .writeShort(range.deliveryCount())
                    .writeByte(NO_TAGS);
        }
    }

    private static void writeError(ByteBuf out, ErrorCode error, String message) {
        out.writeShort(error.code());
        WireWriter.writeString(out, message, true);
    }
}
