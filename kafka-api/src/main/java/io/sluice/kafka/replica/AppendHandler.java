/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import io.netty.buffer.ByteBuf;
import io.sluice.cluster.Node;
import io.sluice.kafka.api.HandlerServices;
import io.sluice.kafka.api.Reply;
import io.sluice.kafka.api.RequestContext;
import io.sluice.kafka.wire.WireReader;

/** Takes appends from other brokers, which have checked the rights of their clients. Each connection has its {@link ServedAppends}. */
public final class AppendHandler implements LinkHandler {
    private final Node node;
    private final ReplicaFetchLimits limits;
    private final LinkMetrics metrics;

    public AppendHandler(HandlerServices services, ReplicaFetchLimits limits) {
        this.node = services.node();
        this.limits = limits;
        this.metrics = LinkMetrics.of(
                services.meters(), "sluice.remote.appends.served", "requests with appends from other brokers");
    }

    @Override
    public short apiKey() {
        return AppendRequest.KEY;
    }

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
                    .of(this, () -> new ServedAppends(context.eventLoop(), node, limits, metrics))
                    .take(context.correlationId(), AppendRequest.read(link, in), reply);
        }
    }
}
