/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.link;

import io.netty.buffer.ByteBuf;
import io.sluice.kafka.api.HandlerServices;
import io.sluice.kafka.api.Reply;
import io.sluice.kafka.api.RequestContext;
import io.sluice.kafka.wire.WireReader;
import io.sluice.node.Node;
import java.util.Optional;

/** Lets another node prove who it is, with a {@link Hello}. On a SASL listener this takes the place of a login. */
public final class HelloHandler implements LinkHandler {
    private final Node node;

    public HelloHandler(HandlerServices services) {
        this.node = services.node();
    }

    @Override
    public short apiKey() {
        return Hello.KEY;
    }

    @Override
    public void handle(RequestContext context, ByteBuf frame, Reply reply) {
        LinkRequest head = LinkRequest.read(new WireReader(frame));
        byte[] token = Hello.readToken(frame);
        HelloReceiver receiver = HelloReceiver.of(context);
        Optional<byte[]> answer = receiver.answer(head, token, node.linkKeys());
        if (answer.isEmpty()) {
            LinkHandler.closeUnproven(context, head, node, reply);
            return;
        }
        if (receiver.hasProven(head.from())) {
            context.connection().provenNode(head.from());
        }
        reply.send(Hello.response(context.correlationId(), answer.get()));
    }
}
