/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import io.netty.buffer.ByteBuf;
import io.sluice.cluster.relay.RemoteCalls.Result;
import io.sluice.kafka.wire.WireReader;
import io.sluice.log.ErrorCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This broker's calls to one other broker. Nothing is sent twice: when the link breaks, all calls fail. The relays limit their number. All
 * but {@link #call} and {@link #close} on the link's event loop.
 */
final class ForwardedCalls implements LinkTraffic<CallAnswer> {
    static final Result NOT_SENT = Result.failed(ErrorCode.COORDINATOR_NOT_AVAILABLE);

    private static final Logger LOG = LoggerFactory.getLogger(ForwardedCalls.class);
    private static final Result UNANSWERED = Result.failed(ErrorCode.NOT_COORDINATOR);

    private final int entriesMaxBytes;
    private final BrokerLink<CallAnswer> link;
    private final Map<Long, CompletableFuture<Result>> pending = new HashMap<>();
    private final Map<Long, CallRequest.Entry> unsent = new LinkedHashMap<>();
    private long lastNumber;

    ForwardedCalls(int broker, LinkContext context) {
        this.entriesMaxBytes = context.limits().requestMaxBytes() - LinkRequest.HEAD_BYTES_MAX;
        this.link = new BrokerLink<>(broker, context, this);
    }

    CompletableFuture<Result> call(String relay, byte[] request) {
        CompletableFuture<Result> result = new CompletableFuture<>();
        if (!link.run(() -> enqueue(new CallRequest.Entry(++lastNumber, relay, request), result))) {
            result.complete(NOT_SENT);
        }
        return result;
    }

    void close() {
        link.close();
    }

    private void enqueue(CallRequest.Entry entry, CompletableFuture<Result> result) {
        long number = entry.number();
        if (link.isClosed()) {
            result.complete(NOT_SENT);
        } else if (entry.sizeInBytes() > entriesMaxBytes) {
            // The other broker would close the connection, and with it fail all other calls.
            result.complete(Result.failed(ErrorCode.MESSAGE_TOO_LARGE));
        } else if (!result.isCancelled()) {
            pending.put(number, result);
            unsent.put(number, entry);
            CompletableFuture<Result> unused = result.exceptionally(cancelled -> {
                link.run(() -> complete(number, UNANSWERED));
                return UNANSWERED;
            });
        }
    }

    private void complete(long number, Result result) {
        unsent.remove(number);
        CompletableFuture<Result> call = pending.remove(number);
        if (call != null) {
            call.complete(result);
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
    public boolean asksAgain() {
        return false;
    }

    @Override
    public CallRequest request(LinkRequest head) {
        List<CallRequest.Entry> entries = new ArrayList<>();
        int room = Math.min(LinkRequest.WAITING_BYTES_MAX - LinkRequest.HEAD_BYTES_MAX, entriesMaxBytes);
        for (Iterator<CallRequest.Entry> all = unsent.values().iterator(); all.hasNext(); all.remove()) {
            CallRequest.Entry entry = all.next();
            if (!entries.isEmpty() && entry.sizeInBytes() > room) {
                break;
            }
            room -= entry.sizeInBytes();
            entries.add(entry);
        }
        return new CallRequest(room < 0 ? head.withoutWait() : head, entries);
    }

    @Override
    public CallAnswer read(WireReader in) {
        return CallAnswer.read(in);
    }

    @Override
    public void answered(ByteBuf frame, List<CallAnswer> answers) {
        answers.forEach(answer -> complete(answer.number(), answer.result()));
    }

    @Override
    public boolean interrupted(String reason, boolean outageBegins) {
        if (outageBegins) {
            LOG.warn("sending requests of transactions to broker {} was interrupted: {}", link.broker(), reason);
        }
        closed();
        return false;
    }

    @Override
    public void goesOn() {
        LOG.info("sending requests of transactions to broker {} has resumed", link.broker());
    }

    @Override
    public void ended() {
        // There is nothing to cancel, and interrupted or closed fails what is left.
    }

    @Override
    public void closed() {
        List.copyOf(pending.keySet())
                .forEach(number -> complete(number, unsent.containsKey(number) ? NOT_SENT : UNANSWERED));
    }
}
