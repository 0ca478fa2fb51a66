/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.share;

import io.netty.buffer.ByteBuf;
import io.sluice.kafka.api.RequestContext;
import io.sluice.kafka.wire.MalformedRequestException;
import io.sluice.kafka.wire.WireReader;
import io.sluice.log.ErrorCode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.apache.kafka.common.message.ApiMessageType;

/**
 * A ShareFetch or ShareAcknowledge request, versions 1 and 2. The generated classes are not used, because their keyed collections need quadratic time for
 * consecutive partition numbers. Strings and arrays are compact, and each structure ends with tags.
 *
 * <pre>
 *  string group | string member | int32 session epoch
 *  ShareFetch only: int32 max wait ms | int32 min bytes | int32 max bytes | int32 max records | int32 batch size | int8 acquire mode (2+)
 *  bool renewing (2+)
 *  [ uuid topic | [ int32 partition | [ int64 first | int64 last | [ int8 type ] ] ] ]
 *  ShareFetch only: [ uuid forgotten topic | [ int32 partition ] ]
 * </pre>
 */
final class SessionRequest {
    static final short RENEWAL_VERSION = 2;

    private static final int MAX_PARTITIONS = 100_000;
    private static final byte RECORD_LIMIT_MODE = 1;

    /** All zero in ShareAcknowledge. */
    record Limits(int maxWaitMs, int minBytes, int maxBytes, int maxRecords, int batchSize, boolean wholeBatches) {}

    record Partition(UUID topicId, int index, List<WireBatch> batches) {}

    final String group;
    final String member;
    final int epoch;
    final Limits limits;
    final boolean renewing;
    final List<Partition> partitions = new ArrayList<>();
    final List<Partition> forgotten = new ArrayList<>();

    /** @throws MalformedRequestException if the bytes are not such a request */
    SessionRequest(RequestContext context, WireReader in) throws RefusedException {
        boolean version2 = context.apiVersion() >= RENEWAL_VERSION;
        group = string(in);
        member = string(in);
        epoch = in.readInt();
        limits = isFetch(context)
                ? new Limits(
                        in.readInt(),
                        in.readInt(),
                        in.readInt(),
                        in.readInt(),
                        in.readInt(),
                        !version2 || in.readByte() != RECORD_LIMIT_MODE)
                : new Limits(0, 0, 0, 0, 0, false);
        renewing = version2 && in.readByte() != 0;
        readTopics(in, partitions, SessionRequest::batches);
        if (isFetch(context)) {
            readTopics(in, forgotten, none -> List.of());
        }
        in.skipTaggedFields();
    }

    /** The session that a request names. The reader index of the body stays. */
    static ShareSession.Id sessionId(RequestContext context, ByteBuf body) {
        WireReader in = new WireReader(body.duplicate());
        return new ShareSession.Id(context.session().principal(), string(in), string(in));
    }

    static boolean isFetch(RequestContext context) {
        return context.apiKey() == ApiMessageType.SHARE_FETCH.apiKey();
    }

    private static void readTopics(WireReader in, List<Partition> into, Function<WireReader, List<WireBatch>> rest)
            throws RefusedException {
        for (int topics = length(in); topics > 0; topics--) {
            UUID topicId = new UUID(in.readLong(), in.readLong());
            int count = length(in);
            if (into.size() + count > MAX_PARTITIONS) {
                throw new RefusedException(
                        ErrorCode.INVALID_REQUEST, "A request may name at most " + MAX_PARTITIONS + " partitions.");
            }
            for (int i = 0; i < count; i++) {
                into.add(new Partition(topicId, in.readInt(), rest.apply(in)));
            }
            in.skipTaggedFields();
        }
    }

    private static List<WireBatch> batches(WireReader in) {
        List<WireBatch> batches = new ArrayList<>();
        for (int count = length(in); count > 0; count--) {
            batches.add(new WireBatch(in.readLong(), in.readLong(), ByteBuffer.wrap(in.readArray(length(in)))));
            in.skipTaggedFields();
        }
        in.skipTaggedFields();
        return batches;
    }

    private static int length(WireReader in) {
        int length = in.readUnsignedVarint() - 1;
        if (length < 0 || length > in.remaining()) {
            throw new MalformedRequestException("an array has the invalid length " + length);
        }
        return length;
    }

    private static String string(WireReader in) {
        int length = in.readUnsignedVarint() - 1;
        if (length > Short.MAX_VALUE) {
            throw new MalformedRequestException("a string has the invalid length " + length);
        }
        return length < 0 ? null : in.readString(length);
    }
}
