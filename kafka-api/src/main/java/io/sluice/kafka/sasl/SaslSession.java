/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.sasl;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.EventLoop;
import io.sluice.kafka.api.ConnectionStates;
import io.sluice.kafka.api.Reply;
import io.sluice.kafka.api.RequestContext;
import io.sluice.kafka.api.RequestContext.ConnectionInfo;
import io.sluice.log.ErrorCode;
import io.sluice.security.Security;
import io.sluice.security.identity.Identity;
import io.sluice.security.identity.Session;
import io.sluice.security.login.SaslExchange;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * The SASL state of one connection. Its requests run one at a time. Used on the connection's event loop.
 *
 * <pre>
 *  FIRST --ApiVersions--> HANDSHAKE --v0--> BARE_TOKENS --+
 *    |                        |                           +--> DONE --+
 *    +------ (the same) ------+-------v1--> TOKENS -------+           |
 *                                             ^                       |
 *  any error: FAILED                          +-- SaslHandshake, if the session has an end
 * </pre>
 *
 * <p>On a listener without SASL, clients are served without a login. A derived login is still possible there.
 */
public final class SaslSession implements ConnectionStates.State {
    private static final short API_VERSIONS = 18;

    private enum Phase {
        FIRST,
        HANDSHAKE,
        BARE_TOKENS,
        TOKENS,
        DONE,
        FAILED
    }

    /** The connection, as a session needs it. */
    public interface Owner {
        /** Takes no further request until {@link #resume}. */
        void pause();

        void resume();

        void authenticated(Identity identity);

        /** Closes the connection after the responses to all requests so far. */
        void closeWhenAnswered();

        void closeNow();
    }

    private final SaslSettings settings;
    private final Security security;
    private final InstantSource clock;
    private final EventLoop loop;
    private final Session peer;
    private final Owner owner;
    private Phase phase = Phase.FIRST;
    private String mechanism;
    private SaslExchange exchange;
    private Identity identity;

    private SaslSession(
            ConnectionInfo connection, SaslSettings settings, Security security, InstantSource clock, Owner owner) {
        this.settings = settings;
        this.security = security;
        this.clock = clock;
        this.loop = connection.eventLoop();
        this.peer = Session.anonymous(connection.clientAddress().getAddress(), connection.listener());
        this.owner = owner;
    }

    /** Creates the session of a new connection. */
    public static SaslSession start(
            ConnectionInfo connection, SaslSettings settings, Security security, InstantSource clock, Owner owner) {
        return connection
                .states()
                .of(SaslSession.class, () -> new SaslSession(connection, settings, security, clock, owner));
    }

    /** Null if the connection has none. */
    static SaslSession of(RequestContext context) {
        return context.connection().states().of(SaslSession.class, () -> null);
    }

    List<String> mechanisms() {
        return settings.mechanisms();
    }

    /** Whether a handshake is accepted at all. Without SASL, a connection could not switch to bare tokens. */
    boolean takes(String requested, boolean bare) {
        return settings.required() || (!bare && security.isDerived(requested));
    }

    /** Whether SaslAuthenticate is accepted at all. */
    boolean takesTokens() {
        return settings.required() || !isBeforeHandshake();
    }

    /** Whether the client has not chosen a mechanism yet. */
    public boolean isBeforeHandshake() {
        return phase == Phase.FIRST || phase == Phase.HANDSHAKE;
    }

    /** Whether a client that has not logged in may send this request now. */
    public boolean permits(short apiKey) {
        return SaslHandlers.serves(apiKey)
                || (apiKey == API_VERSIONS && (phase == Phase.FIRST || phase == Phase.TOKENS));
    }

    /** Between the handshake and the last token, ApiVersions ends the login. Empty at any other time. */
    public static Optional<CompletionStage<ErrorCode>> refuseApiVersions(RequestContext context) {
        return Optional.ofNullable(of(context))
                .filter(session -> session.phase == Phase.TOKENS)
                .map(session -> session.outOfOrder("ApiVersions").thenApply(answer -> answer.error()));
    }

    /** A request of a supported version is about to be served. Returns why it must not be, or null. */
    public String refusal(short apiKey) {
        if (phase == Phase.FIRST) {
            phase = Phase.HANDSHAKE;
        }
        if (identity == null || SaslHandlers.serves(apiKey)) {
            return null;
        }
        if (identity.expiresAtMs() != Identity.NEVER && clock.millis() >= identity.expiresAtMs()) {
            return "the session has expired";
        }
        return security.isOutdated(identity) ? "the user has been deleted or has a new password" : null;
    }

    /** Whether the next frame is a token without a request header. */
    public boolean expectsBareToken() {
        return phase == Phase.BARE_TOKENS;
    }

    public void bareToken(ByteBuf frame, Reply reply) {
        next(ByteBufUtil.getBytes(frame)).thenAccept(reply::send).exceptionally(failure -> {
            reply.close("failed: " + failure);
            return null;
        });
    }

    CompletionStage<SaslAnswer> handshake(String requested, boolean bare) {
        boolean renews = phase == Phase.DONE && identity.expiresAtMs() != Identity.NEVER && !bare;
        if (!isBeforeHandshake() && !renews) {
            return outOfOrder("SaslHandshake");
        }
        exchange = security.exchange(requested, peer).orElse(null);
        if (exchange == null) {
            // The name is not used as a tag of the metric, because the client chooses it.
            security.audit().loginFailed(peer, "unknown", null, "this mechanism is not enabled: " + requested);
            return fail(ErrorCode.UNSUPPORTED_SASL_MECHANISM, "", new CompletableFuture<>());
        }
        if (renews && !requested.equals(mechanism)) {
            // Only the response to the first token has room for the reason.
            exchange = token -> CompletableFuture.completedFuture(changed("mechanism", mechanism, requested));
        } else {
            mechanism = requested;
        }
        phase = bare ? Phase.BARE_TOKENS : Phase.TOKENS;
        return CompletableFuture.completedFuture(SaslAnswer.success(new byte[0], 0));
    }

    CompletionStage<SaslAnswer> authenticate(byte[] token) {
        return phase == Phase.TOKENS ? next(token) : outOfOrder("SaslAuthenticate");
    }

    private CompletionStage<SaslAnswer> next(byte[] token) {
        CompletableFuture<SaslAnswer> answer = new CompletableFuture<>();
        owner.pause();
        exchange.next(token)
                .thenAcceptAsync(step -> apply(samePrincipal(step), answer), loop)
                .exceptionally(failure -> {
                    answer.completeExceptionally(failure);
                    return null;
                });
        return answer;
    }

    private SaslExchange.Step samePrincipal(SaslExchange.Step step) {
        if (identity != null
                && step instanceof SaslExchange.Done done
                && !done.identity().principal().equals(identity.principal())) {
            return changed("principal", identity.principal(), done.identity().principal());
        }
        return step;
    }

    private SaslExchange.Step changed(String what, Object from, Object to) {
        String message = "Cannot change the " + what + " during re-authentication from " + from + " to " + to;
        security.audit().loginFailed(peer, mechanism, identity.principal().name(), message);
        return new SaslExchange.Failed(message);
    }

    private void apply(SaslExchange.Step step, CompletableFuture<SaslAnswer> answer) {
        if (step instanceof SaslExchange.Challenge challenge) {
            answer.complete(SaslAnswer.success(challenge.bytes(), 0));
            owner.resume();
        } else if (step instanceof SaslExchange.Done done) {
            answer.complete(SaslAnswer.success(done.bytes(), begin(done.identity())));
            owner.resume();
        } else if (step instanceof SaslExchange.Failed failed) {
            if (failed.retriable()) {
                owner.closeNow();
            }
            fail(ErrorCode.SASL_AUTHENTICATION_FAILED, failed.message(), answer);
        }
    }

    /** Starts the session and returns its lifetime. */
    private long begin(Identity proven) {
        long nowMs = clock.millis();
        long limitMs = Math.min(settings.sessionMsMax().getOrDefault(mechanism, 0L), Identity.NEVER - nowMs);
        identity = limitMs > 0 ? proven.withExpiry(nowMs + limitMs) : proven;
        phase = Phase.DONE;
        exchange = null;
        owner.authenticated(identity);
        return identity.expiresAtMs() == Identity.NEVER ? 0 : Math.max(1, identity.expiresAtMs() - nowMs);
    }

    private CompletionStage<SaslAnswer> outOfOrder(String request) {
        String message = request + " was not expected at this point";
        if (phase == Phase.DONE) {
            return CompletableFuture.completedFuture(SaslAnswer.error(ErrorCode.ILLEGAL_SASL_STATE, message));
        }
        security.audit().refused(peer, request, message);
        return fail(ErrorCode.ILLEGAL_SASL_STATE, message, new CompletableFuture<>());
    }

    /** The delay slows down clients that retry at once. */
    private CompletionStage<SaslAnswer> fail(ErrorCode error, String message, CompletableFuture<SaslAnswer> answer) {
        phase = Phase.FAILED;
        owner.pause();
        Runnable report = () -> {
            answer.complete(SaslAnswer.error(error, message));
            owner.closeWhenAnswered();
        };
        var unused = loop.schedule(report, settings.failureDelayMs(), TimeUnit.MILLISECONDS);
        return answer;
    }

    @Override
    public void connectionClosed() {
        phase = Phase.FAILED;
    }
}
