/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.link;

import io.sluice.actors.replication.LinkKey;
import io.sluice.actors.replication.LinkKeys;
import io.sluice.kafka.api.ConnectionStates;
import io.sluice.kafka.api.RequestContext;
import java.util.Optional;

/** The side of a {@link Hello} that has accepted the connection. It remembers which node has proven itself there. */
public final class HelloReceiver implements ConnectionStates.State {
    private int claimed;
    /** Null until the sender has sent its nonce. */
    private byte[] transcript;

    private boolean finished;
    private boolean proven;

    public static HelloReceiver of(RequestContext context) {
        return context.connection().states().of(HelloReceiver.class, HelloReceiver::new);
    }

    /** The token of the response; empty if the sender is refused. A connection has one attempt. */
    public Optional<byte[]> answer(LinkRequest head, byte[] token, LinkKeys keys) {
        if (finished) {
            return Optional.empty();
        }
        if (transcript == null) {
            byte[] nonce = Hello.nonce();
            claimed = head.from();
            transcript = Hello.transcript(head, token, nonce);
            return Optional.of(nonce);
        }
        finished = true;
        Optional<LinkKey> key = keys.from(claimed).filter(given -> given.verifies(Hello.SENDER, transcript, token));
        proven = key.isPresent();
        return key.map(given -> given.sign(Hello.RECEIVER, transcript));
    }

    boolean hasProven(int broker) {
        return proven && claimed == broker;
    }

    @Override
    public void connectionClosed() {}
}
