/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import io.netty.channel.EventLoop;
import io.sluice.kafka.api.Reply;
import io.sluice.kafka.link.LinkMetrics;
import io.sluice.kafka.link.LinkRequest;
import io.sluice.kafka.link.ReplicaFetchLimits;
import io.sluice.kafka.link.ServedLink;
import io.sluice.kafka.wire.WireReader;
import io.sluice.node.Node;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The calls of another broker, on its connection. Each is answered when its service has answered, so a slow one delays no other. On the
 * connection's event loop.
 */
final class ServedCalls implements ForwardHandler.Served, ServedLink.Answers {
    private final Node node;
    private final ServedLink link;
    private final Deque<CallAnswer> ready = new ArrayDeque<>();

    ServedCalls(EventLoop loop, Node node, ReplicaFetchLimits limits, LinkMetrics metrics) {
        this.node = node;
        this.link = new ServedLink(loop, limits, metrics, this);
    }

    @Override
    public void take(int correlationId, LinkRequest head, WireReader body, Reply reply) {
        CallRequest request = CallRequest.read(head, body);
        link.endWait();
        for (CallRequest.Entry entry : request.entries()) {
            long number = entry.number();
            node.serveCall(
                    request.link().from(),
                    entry.relay(),
                    entry.request(),
                    result -> link.run(() -> ready.add(new CallAnswer(number, result))));
        }
        link.answer(correlationId, request.link(), reply);
    }

    @Override
    public boolean isReady() {
        return !ready.isEmpty();
    }

    @Override
    public List<CallAnswer> collect(int maxBytes) {
        List<CallAnswer> answers = new ArrayList<>();
        long bytes = 0;
        while (!ready.isEmpty() && answers.size() < ServedLink.ANSWERS_MAX && (answers.isEmpty() || bytes < maxBytes)) {
            bytes += ready.element().sizeInBytes();
            answers.add(ready.remove());
        }
        return answers;
    }

    @Override
    public void connectionClosed() {
        link.close();
    }
}
