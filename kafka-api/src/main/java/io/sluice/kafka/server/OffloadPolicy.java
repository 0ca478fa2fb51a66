/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.server;

import io.netty.buffer.ByteBuf;
import io.sluice.kafka.api.Api;
import io.sluice.kafka.api.FrameHandler;
import io.sluice.kafka.api.RequestContext;
import org.apache.kafka.common.message.ApiMessageType;

/**
 * Decides which requests leave the network thread. Only those stay that are known to be quick, so a new API is safe
 * without a thought. Leaving costs two wake-ups of a thread.
 */
final class OffloadPolicy {
    /** An element may be a single byte, and may take some microseconds. */
    private static final int SMALL_BYTES = 4 << 10;

    private OffloadPolicy() {}

    /** @param body its reader index is after the request header, and is not moved */
    static boolean offloads(Api api, RequestContext context, ByteBuf body) {
        if (api instanceof FrameHandler handler) {
            // The links between nodes keep their state on the network thread, and have limits of their own.
            return api.isAdvertised() && handler.isLarge(context, body);
        }
        return switch (ApiMessageType.fromApiKey(api.apiKey())) {
            // These have no arrays, and use the state of the login.
            case API_VERSIONS, SASL_HANDSHAKE, SASL_AUTHENTICATE -> false;
            // Running clients send these all the time, and their work grows only with the request or its group.
            case HEARTBEAT, CONSUMER_GROUP_HEARTBEAT, SHARE_GROUP_HEARTBEAT, STREAMS_GROUP_HEARTBEAT -> isLarge(body);
            case INIT_PRODUCER_ID, ADD_PARTITIONS_TO_TXN, ADD_OFFSETS_TO_TXN, END_TXN -> isLarge(body);
            case OFFSET_COMMIT, TXN_OFFSET_COMMIT, FIND_COORDINATOR, LIST_OFFSETS -> isLarge(body);
            default -> true;
        };
    }

    private static boolean isLarge(ByteBuf body) {
        return body.readableBytes() > SMALL_BYTES;
    }
}
