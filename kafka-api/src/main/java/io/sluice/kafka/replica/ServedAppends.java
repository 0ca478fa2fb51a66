/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import io.netty.channel.EventLoop;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.kafka.api.Reply;
import io.sluice.kafka.link.BrokerLink;
import io.sluice.kafka.link.LinkMetrics;
import io.sluice.kafka.link.LinkRequest;
import io.sluice.kafka.link.ReplicaFetchLimits;
import io.sluice.kafka.link.ServedLink;
import io.sluice.kafka.wire.WireReader;
import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.node.produce.ProducerLookup;
import io.sluice.node.produce.RemoteAppends.Append;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * The appends of another broker, on its connection. Each is answered when its partition has answered, so a partition without a quorum delays no other.
 * The partitions' mailboxes bound the memory. On the connection's event loop.
 */
final class ServedAppends implements ForwardHandler.Served, ServedLink.Answers {
    private final Node node;
    private final LinkMetrics metrics;
    private final ServedLink link;
    private final Deque<AppendAnswer> ready = new ArrayDeque<>();

    ServedAppends(EventLoop loop, Node node, ReplicaFetchLimits limits, LinkMetrics metrics) {
        this.node = node;
        this.metrics = metrics;
        this.link = new ServedLink(loop, limits, metrics, this);
    }

    @Override
    public void take(int correlationId, LinkRequest head, WireReader body, Reply reply) {
        AppendRequest request = AppendRequest.read(head, body);
        link.endWait();
        request.entries().forEach(this::append);
        link.answer(correlationId, request.link(), reply);
    }

    private void append(AppendRequest.Entry entry) {
        long number = entry.number();
        PartitionHandle leader = node.leader(entry.key().topicId(), entry.key().partition());
        if (leader == null) {
            ready.add(new AppendAnswer(
                    number,
                    new AppendResult.Rejected(
                            ErrorCode.NOT_LEADER_OR_FOLLOWER,
                            "Node " + node.id() + " does not lead the partition now: try again.")));
            return;
        }
        if (entry.call() instanceof Append append) {
            metrics.bytes().increment(append.batches().remaining());

            append.to(leader).thenAccept(result -> link.run(() -> ready.add(AppendAnswer.of(number, result))));
        } else {
            node.producer()
                    .lookUp(leader, (ProducerLookup) entry.call())
                    .thenAccept(found -> link.run(() -> ready.add(AppendAnswer.of(number, found))));
        }
    }

    @Override
    public boolean isReady() {
        return !ready.isEmpty();
    }

    @Override
    public List<AppendAnswer> collect(int maxBytes) {
        return BrokerLink.take(ready);
    }

    @Override
    public void connectionClosed() {
        link.close();
    }
}
