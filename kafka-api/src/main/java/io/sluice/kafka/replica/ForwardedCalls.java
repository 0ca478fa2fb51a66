/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import io.netty.buffer.ByteBuf;
import io.sluice.cluster.relay.RemoteCalls.Result;
import io.sluice.kafka.link.LinkContext;
import io.sluice.kafka.link.LinkRequest;
import io.sluice.kafka.wire.WireReader;
import io.sluice.log.ErrorCode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This broker's calls to one other broker. The relays limit their number. */
final class ForwardedCalls extends ForwardedRequests<CallRequest.Entry, CallAnswer, Result> {
    static final Result NOT_SENT = Result.failed(ErrorCode.COORDINATOR_NOT_AVAILABLE);

    private static final Logger LOG = LoggerFactory.getLogger(ForwardedCalls.class);
    private static final Result UNANSWERED = Result.failed(ErrorCode.NOT_COORDINATOR);
    private static final int SHARED_BYTES = LinkRequest.WAITING_BYTES_MAX - LinkRequest.HEAD_BYTES_MAX;

    ForwardedCalls(int broker, LinkContext context) {
        super(broker, context);
    }

    CompletableFuture<Result> call(String relay, byte[] request) {
        return submit(NOT_SENT, (result, number) -> admit(new CallRequest.Entry(number, relay, request), result));
    }

    private void admit(CallRequest.Entry entry, CompletableFuture<Result> result) {
        long number = entry.number();
        if (entry.sizeInBytes() > entriesMaxBytes) {
            result.complete(Result.failed(ErrorCode.MESSAGE_TOO_LARGE));
        } else if (!result.isCancelled()) {
            enqueue(number, entry, entry.sizeInBytes(), result);
            CompletableFuture<Result> unused = result.exceptionally(cancelled -> {
                link.run(() -> complete(number, UNANSWERED));
                return UNANSWERED;
            });
        }
    }

    @Override
    public boolean asksAgain() {
        return false;
    }

    @Override
    public CallRequest request(LinkRequest head) {
        List<CallRequest.Entry> entries = take(SHARED_BYTES);
        boolean large = !entries.isEmpty() && entries.get(0).sizeInBytes() > SHARED_BYTES;
        return new CallRequest(large ? head.withoutWait() : head, entries);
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
            LOG.warn(
                    "sending requests of transactions and repairs to broker {} was interrupted: {}",
                    link.broker(),
                    reason);
        }
        failAll();
        return false;
    }

    @Override
    public void goesOn() {
        LOG.info("sending requests of transactions and repairs to broker {} has resumed", link.broker());
    }

    @Override
    Result failure(long number, boolean sent) {
        return sent ? UNANSWERED : NOT_SENT;
    }
}
