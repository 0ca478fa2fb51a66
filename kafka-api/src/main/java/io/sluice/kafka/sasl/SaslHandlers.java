/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.sasl;

import io.sluice.kafka.api.Api;
import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.RequestContext;
import io.sluice.log.ErrorCode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;

/** SaslHandshake and SaslAuthenticate. Both pass the request to the {@link SaslSession} of their connection. */
public final class SaslHandlers {
    static final short HANDSHAKE = 17;
    static final short AUTHENTICATE = 36;

    private SaslHandlers() {}

    public static List<Api> of() {
        return List.of(new Handshake(), new Authenticate());
    }

    /** Whether the API is one of these two. */
    public static boolean serves(short apiKey) {
        return apiKey == HANDSHAKE || apiKey == AUTHENTICATE;
    }

    private static final class Handshake implements ApiHandler<SaslHandshakeRequestData, SaslHandshakeResponseData> {
        @Override
        public short apiKey() {
            return HANDSHAKE;
        }

        @Override
        public CompletionStage<SaslHandshakeResponseData> handle(
                RequestContext context, SaslHandshakeRequestData request) {
            SaslSession session = SaslSession.of(context);
            boolean bare = context.apiVersion() == 0;
            CompletionStage<SaslAnswer> answer = session != null && session.takes(request.mechanism(), bare)
                    ? session.handshake(request.mechanism(), bare)
                    : unexpected();
            return answer.thenApply(result -> new SaslHandshakeResponseData()
                    .setErrorCode(result.error().code())
                    .setMechanisms(result.error() == ErrorCode.ILLEGAL_SASL_STATE ? List.of() : session.mechanisms()));
        }
    }

    private static final class Authenticate
            implements ApiHandler<SaslAuthenticateRequestData, SaslAuthenticateResponseData> {
        @Override
        public short apiKey() {
            return AUTHENTICATE;
        }

        @Override
        public CompletionStage<SaslAuthenticateResponseData> handle(
                RequestContext context, SaslAuthenticateRequestData request) {
            SaslSession session = SaslSession.of(context);
            CompletionStage<SaslAnswer> answer =
                    session != null && session.takesTokens() ? session.authenticate(request.authBytes()) : unexpected();
            return answer.thenApply(result -> new SaslAuthenticateResponseData()
                    .setErrorCode(result.error().code())
                    .setErrorMessage(result.message())
                    .setAuthBytes(result.token().bytes())
                    .setSessionLifetimeMs(result.lifetimeMs()));
        }
    }

    private static CompletionStage<SaslAnswer> unexpected() {
        return CompletableFuture.completedFuture(
                SaslAnswer.error(ErrorCode.ILLEGAL_SASL_STATE, "This listener does not use SASL"));
    }
}
