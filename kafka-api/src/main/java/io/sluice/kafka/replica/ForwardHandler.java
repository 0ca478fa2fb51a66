/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;
import io.sluice.kafka.api.ConnectionStates;
import io.sluice.kafka.api.HandlerServices;
import io.sluice.kafka.api.Reply;
import io.sluice.kafka.api.RequestContext;
import io.sluice.kafka.link.LinkHandler;
import io.sluice.kafka.link.LinkMetrics;
import io.sluice.kafka.link.LinkRequest;
import io.sluice.kafka.link.ReplicaFetchLimits;
import io.sluice.kafka.wire.WireReader;
import io.sluice.node.Node;
import java.util.function.Function;

/** Takes the appends or the calls that other brokers forward. Those brokers have checked the rights of their clients. */
public final class ForwardHandler implements LinkHandler {
    /** Serves the requests of one connection. */
    interface Served extends ConnectionStates.State {
        void take(int correlationId, LinkRequest head, WireReader body, Reply reply);
    }

    private final short apiKey;
    private final Node node;
    private final LinkMetrics metrics;
    private final Function<EventLoop, Served> open;

    private ForwardHandler(short apiKey, Node node, LinkMetrics metrics, Function<EventLoop, Served> open) {
        this.apiKey = apiKey;
        this.node = node;
        this.metrics = metrics;
        this.open = open;
    }

    public static ForwardHandler ofAppends(HandlerServices services, ReplicaFetchLimits limits) {
        Node node = services.node();
        LinkMetrics metrics = LinkMetrics.of(
                services.meters(), "sluice.remote.appends.served", "requests with appends from other brokers");
        return new ForwardHandler(
                AppendRequest.KEY, node, metrics, loop -> new ServedAppends(loop, node, limits, metrics));
    }

    public static ForwardHandler ofCalls(HandlerServices services, ReplicaFetchLimits limits) {
        Node node = services.node();
        LinkMetrics metrics = LinkMetrics.withoutRecords(
                services.meters(), "sluice.remote.calls.served", "responses to other brokers about transactions");
        return new ForwardHandler(CallRequest.KEY, node, metrics, loop -> new ServedCalls(loop, node, limits, metrics));
    }

    @Override
    public short apiKey() {
        return apiKey;
    }

    /** Calls have none, but their sender knows only the size limit of such requests. */
    @Override
    public boolean carriesRecords() {
        return true;
    }

    @Override
    public void handle(RequestContext context, ByteBuf frame, Reply reply) {
        WireReader in = new WireReader(frame);
        LinkRequest link = LinkRequest.read(in);
        if (!LinkHandler.refuse(context, link, node, reply, metrics)) {
            context.connection()
                    .states()
                    .of(this, () -> open.apply(context.eventLoop()))
                    .take(context.correlationId(), link, in, reply);
        }
    }
}
