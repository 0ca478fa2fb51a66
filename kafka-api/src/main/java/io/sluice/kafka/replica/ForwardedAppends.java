/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import io.netty.buffer.ByteBuf;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.cluster.produce.RemoteAppends.Call;
import io.sluice.kafka.wire.WireReader;
import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This broker's appends to one other broker. Nothing is sent twice: when the link breaks, all appends fail, and only the producer knows whether a retry is
 * safe. All but {@link #call} and {@link #close} on the link's event loop.
 */
final class ForwardedAppends implements LinkTraffic<AppendAnswer> {
    private static final Logger LOG = LoggerFactory.getLogger(ForwardedAppends.class);

    /** Appends share a request up to this size. A larger one has a request of its own. */
    private static final int REQUEST_BYTES = 1 << 20;

    private record Pending(int bytes, CompletableFuture<AppendAnswer> result) {}

    private final ReplicaFetchLimits limits;
    private final LinkAppends.Metrics metrics;
    private final BrokerLink<AppendAnswer> link;
    private final Map<Long, Pending> pending = new LinkedHashMap<>();
    private final Deque<AppendRequest.Entry> unsent = new ArrayDeque<>();
    private long pendingBytes;
    private long lastNumber;

    ForwardedAppends(int broker, LinkContext context, LinkAppends.Metrics metrics) {
        this.limits = context.limits();
        this.metrics = metrics;
        this.link = new BrokerLink<>(broker, context, this);
    }

    CompletionStage<AppendAnswer> call(ReplicaKey key, Call call) {
        CompletableFuture<AppendAnswer> result = new CompletableFuture<>();
        if (!link.run(() -> enqueue(new AppendRequest.Entry(++lastNumber, key, call), result))) {
            result.complete(LinkAppends.STOPPING);
        }
        return result;
    }

    void close() {
        link.close();
    }

    private void enqueue(AppendRequest.Entry entry, CompletableFuture<AppendAnswer> result) {
        int bytes = entry.sizeInBytes();
        if (link.isClosed()) {
            result.complete(LinkAppends.STOPPING);
        } else if (bytes > limits.requestMaxBytes() - LinkRequest.HEAD_BYTES_MAX) {
            // The other broker would close the connection, and with it fail the appends of all other clients.
            result.complete(AppendAnswer.unsent(
                    ErrorCode.RECORD_LIST_TOO_LARGE,
                    "The records for one partition have " + bytes + " bytes, too many to forward to node "
                            + link.broker() + " (socket.request.max.bytes=" + limits.requestMaxBytes() + ")."));
        } else if (!pending.isEmpty() && pendingBytes + bytes > limits.appendsMaxBytes()) {
            metrics.refused().increment();
            result.complete(AppendAnswer.unsent(
                    ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                    "Too many records are waiting for node " + link.broker() + " ("
                            + ReplicaFetchLimits.APPENDS_MAX_BYTES + "=" + limits.appendsMaxBytes()
                            + "): retry later."));
        } else {
            pending.put(entry.number(), new Pending(bytes, result));
            unsent.add(entry);
            count(bytes);
            metrics.appends().increment();
        }
    }

    private void count(long bytes) {
        pendingBytes += bytes;
        metrics.pendingBytes().add(bytes);
    }

    private void complete(AppendAnswer answer) {
        Pending append = pending.remove(answer.number());
        if (append != null) {
            count(-append.bytes());
            append.result().complete(answer);
        }
    }

    @Override
    public boolean isAsking() {
        return !pending.isEmpty();
    }

    @Override
    public boolean hasNews() {
        return !unsent.isEmpty();
    }

    @Override
    public AppendRequest request(LinkRequest head) {
        List<AppendRequest.Entry> entries = new ArrayList<>();
        long room = Math.min(REQUEST_BYTES, limits.requestMaxBytes() - LinkRequest.HEAD_BYTES_MAX);
        while (!unsent.isEmpty() && (entries.isEmpty() || unsent.element().sizeInBytes() <= room)) {
            room -= unsent.element().sizeInBytes();
            entries.add(unsent.remove());
        }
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
        answers.forEach(this::complete);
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
    public void ended() {
        // There is nothing to cancel, and interrupted or closed fails what is left.
    }

    @Override
    public void closed() {
        failAll();
    }

    private void failAll() {
        AppendResult notSent = new AppendResult.Rejected(
                ErrorCode.NOT_LEADER_OR_FOLLOWER, "Node " + link.broker() + " is not available: try again.");
        while (!unsent.isEmpty()) {
            complete(new AppendAnswer(unsent.remove().number(), notSent));
        }
        AppendResult unknown = new AppendResult.Rejected(
                ErrorCode.REQUEST_TIMED_OUT,
                "Node " + link.broker() + " did not answer; the forwarded records may have been written.");
        List.copyOf(pending.keySet()).forEach(number -> complete(new AppendAnswer(number, unknown)));
    }
}
