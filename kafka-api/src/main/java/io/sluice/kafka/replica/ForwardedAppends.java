/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import io.netty.buffer.ByteBuf;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.kafka.link.LinkContext;
import io.sluice.kafka.link.LinkRequest;
import io.sluice.kafka.link.ReplicaFetchLimits;
import io.sluice.kafka.wire.WireReader;
import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import io.sluice.node.produce.RemoteAppends.Call;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This broker's appends to one other broker. After a failure, only the producer knows whether a retry is safe. */
final class ForwardedAppends extends ForwardedRequests<AppendRequest.Entry, AppendAnswer, AppendAnswer> {
    private static final Logger LOG = LoggerFactory.getLogger(ForwardedAppends.class);

    /** Appends share a request up to this size. A larger one has a request of its own. */
    private static final int REQUEST_BYTES = 1 << 20;

    private final ReplicaFetchLimits limits;
    private final LinkAppends.Metrics metrics;
    private long pendingBytes;

    ForwardedAppends(int broker, LinkContext context, LinkAppends.Metrics metrics) {
        super(broker, context);
        this.limits = context.limits();
        this.metrics = metrics;
    }

    CompletionStage<AppendAnswer> call(ReplicaKey key, Call call) {
        return submit(
                LinkAppends.STOPPING, (result, number) -> admit(new AppendRequest.Entry(number, key, call), result));
    }

    private void admit(AppendRequest.Entry entry, CompletableFuture<AppendAnswer> result) {
        int bytes = entry.sizeInBytes();
        if (bytes > entriesMaxBytes) {
            result.complete(AppendAnswer.unsent(
                    ErrorCode.RECORD_LIST_TOO_LARGE,
                    "The records for one partition have " + bytes + " bytes, too many to forward to node "
                            + link.broker() + " (socket.request.max.bytes=" + limits.requestMaxBytes() + ")."));
        } else if (isAsking() && pendingBytes + bytes > limits.appendsMaxBytes()) {
            metrics.refused().increment();
            result.complete(AppendAnswer.unsent(
                    ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                    "Too many records are waiting for node " + link.broker() + " ("
                            + ReplicaFetchLimits.APPENDS_MAX_BYTES + "=" + limits.appendsMaxBytes()
                            + "): retry later."));
        } else {
            enqueue(entry.number(), entry, bytes, result);
            metrics.appends().increment();
        }
    }

    @Override
    void pendingBytesChanged(int difference) {
        pendingBytes += difference;
        metrics.pendingBytes().add(difference);
    }

    @Override
    public AppendRequest request(LinkRequest head) {
        List<AppendRequest.Entry> entries = take(REQUEST_BYTES);
        AppendRequest request = new AppendRequest(head, entries);
        return request.sizeInBytes() <= LinkRequest.WAITING_BYTES_MAX
                ? request
                : new AppendRequest(head.withoutWait(), entries);
    }

    @Override
    public AppendAnswer read(WireReader in) {
        return AppendAnswer.read(in);
    }

    @Override
    public void answered(ByteBuf frame, List<AppendAnswer> answers) {
        answers.forEach(answer -> complete(answer.number(), answer));
    }

    @Override
    public boolean interrupted(String reason, boolean outageBegins) {
        metrics.failures().increment();
        if (outageBegins) {
            LOG.warn("forwarding records to broker {} was interrupted: {}", link.broker(), reason);
        }
        failAll();
        return false;
    }

    @Override
    public void goesOn() {
        LOG.info("forwarding records to broker {} has resumed", link.broker());
    }

    @Override
    AppendAnswer failure(long number, boolean sent) {
        ErrorCode error = sent ? ErrorCode.REQUEST_TIMED_OUT : ErrorCode.NOT_LEADER_OR_FOLLOWER;
        String reason =
                sent ? "did not answer; the forwarded records may have been written." : "is not available: try again.";
        return new AppendAnswer(number, new AppendResult.Rejected(error, "Node " + link.broker() + " " + reason));
    }
}
