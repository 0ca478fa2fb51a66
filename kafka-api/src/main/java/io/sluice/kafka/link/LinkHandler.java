/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.link;

import io.sluice.kafka.api.FrameHandler;
import io.sluice.kafka.api.Reply;
import io.sluice.kafka.api.RequestContext;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import java.util.List;

/** Answers what another broker asks by a {@link BrokerLink}. The API is Sluice's own: clients are not told of it. */
public interface LinkHandler extends FrameHandler {
    @Override
    default short minVersion() {
        return LinkRequest.VERSION;
    }

    @Override
    default short maxVersion() {
        return LinkRequest.VERSION;
    }

    @Override
    default short requestHeaderVersion(short version) {
        return 1;
    }

    @Override
    default boolean isAdvertised() {
        return false;
    }

    @Override
    default boolean carriesRecords() {
        return false;
    }

    /** Closes the connection of a sender that claims to be a node and has not proven it. */
    static void closeUnproven(RequestContext context, LinkRequest request, Node node, Reply reply) {
        String reason = "it has not proven that it is node " + request.from() + " of this cluster";
        node.security().audit().refused(context.session(), "API " + context.apiKey(), reason);
        reply.close(reason);
    }

    /** Refuses a request that is not from a proven node, or not for this node. Returns false if the request is to be served. */
    static boolean refuse(RequestContext context, LinkRequest request, Node node, Reply reply, LinkMetrics metrics) {
        if (!HelloReceiver.of(context).hasProven(request.from())) {
            metrics.refused().increment();
            closeUnproven(context, request, node, reply);
            return true;
        }
        ErrorCode refusal = request.refusal(node);
        if (refusal == ErrorCode.NONE) {
            return false;
        }
        metrics.refused().increment();
        reply.send(new LinkResponse(context.correlationId(), refusal, List.of(), metrics));
        return true;
    }
}
