/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.connection;

import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.mqtt.MqttConnectMessage;
import io.netty.handler.codec.mqtt.MqttConnectPayload;
import io.netty.handler.codec.mqtt.MqttConnectVariableHeader;
import io.netty.handler.codec.mqtt.MqttProperties;
import io.sluice.mqtt.MqttMetrics;
import io.sluice.mqtt.message.Reason;
import io.sluice.mqtt.message.TopicFilter;
import io.sluice.security.Security;
import io.sluice.security.identity.Identity;
import io.sluice.security.identity.Session;
import io.sluice.security.login.Login;
import io.sluice.settings.value.Secret;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Decides whether a CONNECT may ask for its session: by the packet itself, the login, and the state of the node. */
final class Admission {
    private static final long START_TIMEOUT_MS = 20_000;

    /** The client's identity, or why it is refused. One of the two is null. */
    record Verdict(Identity identity, Reason refusal) {}

    private Admission() {}

    /** The stage never fails, and may complete on any thread. */
    static CompletionStage<Verdict> check(Connections node, Peer peer, MqttConnectMessage connect, Terms terms) {
        Reason refusal = Optional.ofNullable(node.unavailable()).orElseGet(() -> refusal(node, connect, terms));
        if (refusal != null) {
            return refused(refusal);
        }
        return login(node.node.security(), peer, connect.payload())
                .thenCompose(
                        verdict -> verdict.refusal() == null ? started(node, verdict) : refused(verdict.refusal()));
    }

    private static Reason refusal(Connections node, MqttConnectMessage connect, Terms terms) {
        MqttConnectVariableHeader header = connect.variableHeader();
        if (header.properties().getProperty(MqttProperties.AUTHENTICATION_METHOD) != null) {
            return new Reason(Reason.BAD_AUTHENTICATION_METHOD, "Use a password, a token or a certificate.");
        } else if (terms.assignedId() && !terms.version5() && !header.isCleanSession()) {
            return new Reason(Reason.CLIENT_IDENTIFIER_NOT_VALID, "A persistent session needs a client id.");
        } else if (ByteBufUtil.utf8Bytes(terms.clientId()) > Terms.CLIENT_ID_BYTES_MAX) {
            node.metrics.reached(MqttMetrics.Limit.CLIENT_ID);
            return new Reason(
                    Reason.CLIENT_IDENTIFIER_NOT_VALID,
                    "A client id may have at most " + Terms.CLIENT_ID_BYTES_MAX + " bytes.");
        } else if (header.isWillFlag()
                && !TopicFilter.isTopicName(connect.payload().willTopic())) {
            return new Reason(Reason.TOPIC_NAME_INVALID, "The topic of the will is empty, or has a wildcard.");
        }
        return null;
    }

    private static CompletionStage<Verdict> login(Security security, Peer peer, MqttConnectPayload payload) {
        byte[] password = payload.passwordInBytes();
        if (!peer.requiresLogin() || (password == null && peer.certificate().isPresent())) {
            return CompletableFuture.completedFuture(
                    new Verdict(peer.certificate().map(Identity::of).orElse(Identity.ANONYMOUS), null));
        } else if (password == null) {
            return refused(new Reason(Reason.NOT_AUTHORIZED, "Log in with a password, a token or a certificate."));
        }
        Session anonymous = Session.anonymous(peer.address().getAddress(), peer.listener());
        Secret secret = Secret.of(password);
        CompletionStage<Login> login = security.checksTokens(peer.listener()) && isToken(secret.text())
                ? security.checkToken(secret, anonymous)
                : security.checkPassword(Objects.requireNonNullElse(payload.userName(), ""), secret, anonymous);
        return login.thenApply(result -> {
            if (result instanceof Login.Accepted accepted) {
                return new Verdict(accepted.identity(), null);
            }
            return new Verdict(
                    null,
                    result instanceof Login.Refused wrong
                            ? new Reason(Reason.BAD_USER_NAME_OR_PASSWORD, wrong.message())
                            : new Reason(Reason.SERVER_BUSY, ((Login.Unavailable) result).message()));
        });
    }

    /** A signed JWT has three parts, and the first is a JSON object in Base64. */
    private static boolean isToken(String password) {
        return password.startsWith("ey")
                && password.chars().filter(c -> c == '.').count() == 2;
    }

    private static CompletionStage<Verdict> started(Connections node, Verdict admitted) {
        Reason late = new Reason(Reason.SERVER_UNAVAILABLE, "The retained messages are not loaded yet. Try again.");
        return node.parts
                .feed()
                .start()
                .thenApply(started -> admitted)
                .toCompletableFuture()
                .completeOnTimeout(new Verdict(null, late), START_TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    private static CompletionStage<Verdict> refused(Reason reason) {
        return CompletableFuture.completedFuture(new Verdict(null, reason));
    }
}
