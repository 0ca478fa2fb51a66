/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.link;

import io.netty.buffer.ByteBuf;
import io.sluice.actors.replication.LinkKey;
import io.sluice.kafka.api.Response;
import io.sluice.kafka.wire.MalformedRequestException;
import io.sluice.log.ErrorCode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;

/**
 * The exchange that opens a link. Both nodes prove that they have the {@link LinkKey} that the receiver gave to the sender, without sending it.
 *
 * <pre>
 *   request    {@link LinkRequest} | 32 bytes token
 *   response   int32 length | int32 correlation id | int16 error = 0 | 32 bytes token
 *
 *   sender  -- its nonce -->  receiver
 *           <-- its nonce --
 *           -- its proof -->
 *           <-- its proof --
 *
 *   proof = HMAC-SHA256(key; side, from, to, sender's nonce, receiver's nonce, cluster id)
 * </pre>
 *
 * A wrong proof closes the connection.
 */
public final class Hello {
    public static final short KEY = 10_000;
    public static final String SENDER = "link sender";
    static final String RECEIVER = "link receiver";
    static final int TOKEN_BYTES = LinkKey.BYTES;

    private Hello() {}

    public static byte[] nonce() {
        byte[] nonce = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(nonce);
        return nonce;
    }

    /** What both sides sign. */
    public static byte[] transcript(LinkRequest head, byte[] senderNonce, byte[] receiverNonce) {
        byte[] cluster = head.clusterId().getBytes(StandardCharsets.UTF_8);
        byte[] all = new byte[2 * Integer.BYTES + 2 * TOKEN_BYTES + cluster.length];
        ByteBuffer.wrap(all)
                .putInt(head.from())
                .putInt(head.to())
                .put(senderNonce)
                .put(receiverNonce)
                .put(cluster);
        return all;
    }

    /** @throws MalformedRequestException unless the rest of the frame is one token */
    public static byte[] readToken(ByteBuf frame) {
        if (frame.readableBytes() != TOKEN_BYTES) {
            throw new MalformedRequestException(
                    "a Hello has a token of " + frame.readableBytes() + " bytes, expected " + TOKEN_BYTES);
        }
        byte[] token = new byte[TOKEN_BYTES];
        frame.readBytes(token);
        return token;
    }

    static Response response(int correlationId, byte[] token) {
        int length = Integer.BYTES + Short.BYTES + token.length;
        return output -> output.write(output.allocate(Integer.BYTES + length)
                .writeInt(length)
                .writeInt(correlationId)
                .writeShort(ErrorCode.NONE.code())
                .writeBytes(token));
    }
}
