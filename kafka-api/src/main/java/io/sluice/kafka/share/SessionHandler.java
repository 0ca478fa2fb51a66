/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.share;

import io.netty.buffer.ByteBuf;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.leader.Fetched;
import io.sluice.kafka.api.FrameHandler;
import io.sluice.kafka.api.HandlerServices;
import io.sluice.kafka.api.Reply;
import io.sluice.kafka.api.RequestContext;
import io.sluice.kafka.api.Response;
import io.sluice.kafka.wire.WireReader;
import io.sluice.log.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.ApiMessageType;

/** ShareFetch or ShareAcknowledge: updates the session and passes on the acknowledgements. For a fetch, a {@link ShareFetchCall} then acquires records. */
record SessionHandler(ApiMessageType api, HandlerServices services, ShareSessions sessions) implements FrameHandler {
    static final int REFUSAL_DELAY_MS = 250;

    /** The refusals of a whole request that the next attempt is likely to meet again. */
    private static final Set<ErrorCode> LASTING_REFUSALS = Set.of(
            ErrorCode.SHARE_SESSION_LIMIT_REACHED, ErrorCode.GROUP_AUTHORIZATION_FAILED, ErrorCode.UNSUPPORTED_VERSION);

    /** A session with more partitions that it can't read is closed, so that its size is bounded by the cluster's. */
    private static final int MAX_UNREADABLE_PARTITIONS = 1_000;

    /** A partition takes six bytes in a request, and its first fetch starts an actor. */
    private static final int SMALL_REQUEST_BYTES = 2 << 10;

    private static final int SMALL_SESSION_PARTITIONS = 250;

    @Override
    public short apiKey() {
        return api.apiKey();
    }

    @Override
    public short maxVersion() {
        return SessionRequest.RENEWAL_VERSION;
    }

    @Override
    public boolean carriesRecords() {
        return false;
    }

    /** A fetch visits every partition of its session, and the last request releases the records of all of them. */
    @Override
    public boolean isLarge(RequestContext context, ByteBuf body) {
        return body.readableBytes() > SMALL_REQUEST_BYTES
                || sessions.partitions(SessionRequest.sessionId(context, body)) > SMALL_SESSION_PARTITIONS;
    }

    @Override
    public void handle(RequestContext context, ByteBuf frame, Reply reply) {
        try {
            SessionRequest request = new SessionRequest(context, new WireReader(frame));
            serve(new ShareExchange(services, context, api.name, session(context, request)), request, reply);
        } catch (RefusedException refused) {
            Response response = SessionResponse.refused(context, refused);
            if (SessionRequest.isFetch(context) && LASTING_REFUSALS.contains(refused.error)) {
                sendRefusal(context, reply, response);
            } else {
                reply.send(response);
            }
        }
    }

    /** Clients fetch again as soon as they are refused. Without a delay they would spin. */
    static void sendRefusal(RequestContext context, Reply reply, Response response) {
        var unused = context.eventLoop().schedule(() -> reply.send(response), REFUSAL_DELAY_MS, TimeUnit.MILLISECONDS);
    }

    private ShareSession session(RequestContext context, SessionRequest request) throws RefusedException {
        ShareSession.Id id = sessions.admit(context, api.name, request.group, request.member);
        SessionRequest.Limits limits = request.limits;
        if (request.renewing
                && (limits.maxWaitMs() | limits.minBytes() | limits.maxBytes() | limits.maxRecords()) != 0) {
            throw new RefusedException(
                    ErrorCode.INVALID_REQUEST,
                    "With IsRenewAck, MaxWaitMs, MinBytes, MaxBytes and MaxRecords must be 0.");
        } else if (request.epoch != ShareSessions.OPEN || !SessionRequest.isFetch(context)) {
            return sessions.resume(id, request.epoch);
        } else if (request.partitions.stream()
                .anyMatch(partition -> !partition.batches().isEmpty())) {
            throw new RefusedException(
                    ErrorCode.INVALID_REQUEST, "The request that opens a session must not have acknowledgements.");
        }
        return sessions.open(context, id);
    }

    private void serve(ShareExchange exchange, SessionRequest request, Reply reply) {
        for (SessionRequest.Partition partition : request.partitions) {
            ShareKey key = exchange.session.key(partition.topicId(), partition.index());
            exchange.outcome(key);
            if (!partition.batches().isEmpty() || !SessionRequest.isFetch(exchange.context)) {
                exchange.acknowledge(key, partition.batches(), request.renewing);
            }
        }
        if (request.epoch == ShareSessions.CLOSE) {
            sessions.close(exchange.session);
        } else if (SessionRequest.isFetch(exchange.context)) {
            fetch(exchange, request, reply);
            return;
        }
        exchange.acknowledged().thenRun(reply.guarded(() -> reply.send(SessionResponse.of(exchange))));
    }

    private void fetch(ShareExchange exchange, SessionRequest request, Reply reply) {
        ShareSession session = exchange.session;
        request.partitions.forEach(partition -> session.add(session.key(partition.topicId(), partition.index())));
        request.forgotten.forEach(partition -> session.forget(session.key(partition.topicId(), partition.index())));
        List<ShareKey> keys = session.keys();
        List<ShareKey> readable = new ArrayList<>();
        for (ShareKey key : keys) {
            ErrorCode error = exchange.check(key);
            if (error == ErrorCode.NONE) {
                readable.add(key);
            } else {
                exchange.outcome(key).fetched = Fetched.failed(error, null);
            }
        }
        if (keys.size() - readable.size() > MAX_UNREADABLE_PARTITIONS) {
            sessions.close(session);
        }
        new ShareFetchCall(services.node(), exchange, request.limits, readable, reply).start();
    }
}
