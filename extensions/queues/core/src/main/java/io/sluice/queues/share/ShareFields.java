/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.share;

import io.sluice.actors.share.AcquiredRange;
import io.sluice.actors.share.ShareKey;
import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import io.sluice.log.format.MetadataFormatException;

/**
 * The fields that the messages of share groups have in common.
 *
 * <pre>
 *   key      string group, uuid topicId, i32 partition
 *   range    i64 first, i64 last, i16 deliveryCount
 * </pre>
 */
final class ShareFields {
    private ShareFields() {}

    /** Starts a request. A new layout gets a new type. */
    static ByteWriter request(int type, ShareKey key) {
        return new ByteWriter().i8(type).string(key.group()).uuid(key.topicId()).i32(key.partition());
    }

    static ShareKey key(ByteReader in) {
        return new ShareKey(in.string(), in.uuid(), in.i32());
    }

    static void writeRange(ByteWriter out, AcquiredRange range) {
        out.i64(range.first()).i64(range.last()).i16(range.deliveryCount());
    }

    static AcquiredRange readRange(ByteReader in) {
        return new AcquiredRange(in.i64(), in.i64(), in.i16());
    }

    static MetadataFormatException unknown(int type) {
        return new MetadataFormatException("unknown request type " + type);
    }
}
