/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.link;

import io.netty.buffer.ByteBuf;
import io.sluice.actors.replication.LinkKey;
import io.sluice.kafka.wire.MalformedRequestException;

/** The side of a {@link Hello} that has opened the connection. It is its own next request. */
public final class HelloSender implements LinkTraffic.Request {
    private final LinkRequest head;
    private final LinkKey key;
    private final byte[] nonce = Hello.nonce();
    /** Null until the receiver has sent its nonce. */
    private byte[] transcript;

    public HelloSender(LinkRequest head, LinkKey key) {
        this.head = head;
        this.key = key;
    }

    @Override
    public int sizeInBytes() {
        return head.sizeInBytes() + Hello.TOKEN_BYTES;
    }

    @Override
    public void write(ByteBuf out, int correlationId) {
        head.write(out, Hello.KEY, correlationId, sizeInBytes());
        out.writeBytes(transcript == null ? nonce : key.sign(Hello.SENDER, transcript));
    }

    /**
     * Takes the token of a response.
     *
     * @return true if the receiver has proven itself, false if another request must be sent
     * @throws MalformedRequestException if its proof is wrong
     */
    public boolean answered(byte[] token) {
        if (transcript == null) {
            transcript = Hello.transcript(head, nonce, token);
            return false;
        }
        if (!key.verifies(Hello.RECEIVER, transcript, token)) {
            throw new MalformedRequestException("the server at its address could not prove that it is this broker");
        }
        return true;
    }
}
