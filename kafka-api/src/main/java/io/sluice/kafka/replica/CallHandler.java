/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import io.netty.buffer.ByteBuf;
import io.sluice.cluster.Node;
import io.sluice.kafka.api.HandlerServices;
import io.sluice.kafka.api.Reply;
import io.sluice.kafka.api.RequestContext;
import io.sluice.kafka.wire.WireReader;

/** Takes the requests of other brokers' relays. Each connection has its {@link ServedCalls}. */
public final class CallHandler implements LinkHandler {
    private final Node node;
    private final ReplicaFetchLimits limits;
    private final LinkMetrics metrics;

    public CallHandler(HandlerServices services, ReplicaFetchLimits limits) {
        this.node = services.node();
        this.limits = limits;
        this.metrics = LinkMetrics.withoutRecords(
                services.meters(), "sluice.remote.calls.served", "responses to other brokers about transactions");
    }

    @Override
    public short apiKey() {
        return CallRequest.KEY;
    }

    /** It has none, but the sender knows only the limit of such requests. */
    @Override
    public boolean carriesRecords() {
        return true;
    }

    @Override
    public void handle(RequestContext context, ByteBuf frame, Reply reply) {
        WireReader in = new WireReader(frame);
        LinkRequest link = LinkRequest.read(in);
        if (!LinkHandler.refuseChange(context, link, node, reply, metrics)) {
            context.connection()
                    .states()
                    .of(this, () -> new ServedCalls(context.eventLoop(), node, limits, metrics))
                    .take(context.correlationId(), CallRequest.read(link, in), reply);
        }
    }
}
