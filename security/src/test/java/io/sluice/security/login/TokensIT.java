/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.login;

import static io.sluice.security.TestSecurity.challenge;
import static io.sluice.security.TestSecurity.result;
import static io.sluice.security.TestSecurity.send;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.sluice.security.TestSecurity;
import io.sluice.security.identity.Identity;
import io.sluice.security.login.SaslExchange.Done;
import io.sluice.security.login.SaslExchange.Failed;
import io.sluice.settings.value.Principal;
import io.sluice.settings.value.Secret;
import io.sluice.testing.TokenIssuer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.CharBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** OAUTHBEARER against a mock JWKS server. */
class TokensIT {
    private static final Duration HOUR = Duration.ofHours(1);

    private final TokenIssuer issuer = new TokenIssuer();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private volatile String content = issuer.jwks();
    private volatile int status = 200;
    private HttpServer server;
    private TestSecurity node;

    private void start(Map<String, String> more) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                requests.add(exchange.getRequestURI().getPath());
                exchange.getResponseHeaders().set("Location", "/elsewhere");
                exchange.sendResponseHeaders(status, 0);
                exchange.getResponseBody().write(content.getBytes(UTF_8));
            }
        });
        server.start();
        Map<String, String> settings = new HashMap<>(TokenIssuer.settings(
                URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/keys")));
        settings.put("sasl.enabled.mechanisms", "OAUTHBEARER");
        settings.putAll(more);
        node = new TestSecurity(settings);
        node.security.start();
    }

    @AfterEach
    void stop() {
        node.close();
        server.stop(0);
    }

    private String token(TokenIssuer signer) {
        return signer.sign(TokenIssuer.claims("alice", node.now, HOUR));
    }

    /** Only a token that is too old to have a new key is refused whether or not its login causes a reload. */
    private Map<String, Object> oldClaims(String user) {
        return TokenIssuer.claims(user, node.now.minusSeconds(60), HOUR);
    }

    private Login check(String token) {
        return result(node.security.checkToken(Secret.of(token), TestSecurity.BROWSER));
    }

    private static String message(String authorizationId, String token) {
        return "n," + authorizationId + ",\1auth=Bearer " + token + "\1extension=x\1\1";
    }

    @Test
    void aSessionLastsAsLongAsItsToken() throws IOException {
        start(Map.of());
        Identity identity = ((Done) send(node.exchange("OAUTHBEARER"), message("a=alice", token(issuer)))).identity();
        assertThat(identity.principal()).isEqualTo(Principal.user("alice"));
        assertThat(identity.expiresAtMs()).isEqualTo(node.now.plus(HOUR).toEpochMilli());
    }

    @ParameterizedTest
    @ValueSource(ints = {-3620, 20})
    void clocksMayDifferSlightly(int seconds) throws IOException {
        start(Map.of());
        Login login = check(issuer.sign(TokenIssuer.claims("alice", node.now.plusSeconds(seconds), HOUR)));
        assertThat(node.security.isExpired(((Login.Accepted) login).identity())).isFalse();
    }

    @Test
    void theKeysMayBeginWithAByteOrderMark() throws IOException {
        content = "\uFEFF" + issuer.jwks();
        start(Map.of());
        assertThat(check(token(issuer))).isInstanceOf(Login.Accepted.class);
    }

    @Test
    void aTokenCannotActAsAnotherUser() throws IOException {
        start(Map.of());
        assertThat(send(node.exchange("OAUTHBEARER"), message("a=admin", token(issuer))))
                .isInstanceOf(Failed.class);
    }

    @Test
    void aRefusalIsAChallengeThatAllowsNoSecondTry() throws IOException {
        start(Map.of());
        SaslExchange exchange = node.exchange("OAUTHBEARER");
        assertThat(challenge(exchange, message("", "nonsense"))).isEqualTo("{\"status\":\"invalid_token\"}");
        assertThat(send(exchange, message("", token(issuer)))).isEqualTo(new Failed("{\"status\":\"invalid_token\"}"));
    }

    @ParameterizedTest
    @CsvSource({
        "exp, -31, has expired",
        "exp,, no claim exp",
        "iat,, no claim iat",
        "iat, 60, not valid yet",
        "nbf, 60, not valid yet",
        "aud, other, wrong audience",
        "aud,, wrong audience",
        "iss, other, wrong issuer",
        "iss,, wrong issuer",
        "sub,, no claim sub",
        "sub, ' ', no claim sub",
        "exp, text, malformed"
    })
    void aWrongOrMissingClaimIsRefused(String claim, String value, String reason) throws IOException {
        start(Map.of());
        Map<String, Object> claims = TokenIssuer.claims("alice", node.now.minus(HOUR), HOUR.plus(HOUR));
        claims.compute(
                claim,
                (name, old) -> value != null && value.matches("-?\\d+")
                        ? node.now.getEpochSecond() + Long.parseLong(value)
                        : value);
        assertThat(check(issuer.sign(claims))).isEqualTo(new Login.Refused("Invalid token"));
        assertThat(node.audit()).singleElement().asString().contains(reason).doesNotContain(TokenIssuer.part(claims));
    }

    @Test
    void changedClaimsAreRefused() throws IOException {
        start(Map.of());
        String changed = token(issuer).replaceFirst("\\..*\\.", "." + TokenIssuer.part(oldClaims("admin")) + ".");
        assertThat(check(changed)).isInstanceOf(Login.Refused.class);
        assertThat(node.audit()).singleElement().asString().contains("wrong signature");
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "HS256"})
    void algorithmsWithoutAPublicKeyAreRefused(String algorithm) throws IOException {
        start(Map.of());
        assertThat(check(token(issuer).replaceFirst("[^.]+", TokenIssuer.part(Map.of("alg", algorithm)))))
                .isInstanceOf(Login.Refused.class);
        assertThat(node.audit()).singleElement().asString().contains("algorithm is not allowed");
    }

    @Test
    void deeplyNestedJsonIsRefused() throws IOException {
        start(Map.of());
        Object nested = CharBuffer.wrap("[".repeat(20_000) + "]".repeat(20_000));
        assertThat(check(issuer.sign(Map.of("aud", nested)))).isInstanceOf(Login.Refused.class);
    }

    @Test
    void unknownKeysCauseOneReloadInEachPause() throws IOException {
        start(Map.of());
        TokenIssuer next = new TokenIssuer();
        String stale = next.sign(oldClaims("alice"));
        for (int i = 0; i < 5; i++) {
            assertThat(check(stale)).isInstanceOf(Login.Refused.class);
        }
        assertThat(check(token(next))).isInstanceOf(Login.Unavailable.class);
        assertThat(requests).hasSize(2);

        content = next.jwks();
        node.now = node.now.plusSeconds(10);

        assertThat(check(token(next))).isInstanceOf(Login.Accepted.class);
        assertThat(check(token(issuer))).isNotInstanceOf(Login.Accepted.class);
        assertThat(requests).hasSize(3);
    }

    @Test
    void aNewKeyIsLoadedForATokenThatNamesNone() throws IOException {
        start(Map.of());
        assertThat(check(token(issuer))).isInstanceOf(Login.Accepted.class);
        TokenIssuer next = new TokenIssuer();
        content = next.jwks();
        node.now = node.now.plusSeconds(10);
        String token = next.sign(Map.of("alg", "ES256"), TokenIssuer.claims("alice", node.now, HOUR));

        Login login = await().until(() -> check(token), result -> !(result instanceof Login.Unavailable));

        assertThat(login).isInstanceOf(Login.Accepted.class);
    }

    @ParameterizedTest
    @CsvSource({"web, access, true", "app, access, true", "other, access, false", ", access, false", "web, id, false"})
    void requiredClaimsAdmitOnlyTheAccessTokensOfSomeApplications(String client, String use, boolean accepted)
            throws IOException {
        start(Map.of(
                "sasl.oauthbearer.expected.audience",
                "",
                "sluice.authentication.token.claims",
                "client_id=web,client_id=app,token_use=access"));
        Map<String, Object> claims = TokenIssuer.claims("alice", node.now, HOUR);
        claims.remove("aud");
        claims.compute("client_id", (_, _) -> client);
        claims.put("token_use", use);

        assertThat(check(issuer.sign(claims))).isInstanceOf(accepted ? Login.Accepted.class : Login.Refused.class);
    }

    @ParameterizedTest
    @CsvSource({
        "'', JWT, true",
        "'', at+jwt, true",
        "'', logout+jwt, false",
        "at+jwt, application/AT+JWT, true",
        "at+jwt, JWT, false"
    })
    void aTokenForAnotherPurposeIsRefused(String types, String type, boolean accepted) throws IOException {
        start(Map.of("sluice.authentication.token.types", types));

        Login login =
                check(issuer.sign(Map.of("alg", "ES256", "typ", type), TokenIssuer.claims("alice", node.now, HOUR)));

        assertThat(login).isInstanceOf(accepted ? Login.Accepted.class : Login.Refused.class);
    }

    @Test
    void keysSurviveAnOutageUntilTheIssuerWithdrawsThem() throws IOException {
        start(Map.of("sasl.oauthbearer.jwks.endpoint.refresh.ms", "20"));
        String token = issuer.sign(oldClaims("alice"));
        assertThat(check(token)).isInstanceOf(Login.Accepted.class);
        content = "not JSON";
        await().until(() ->
                node.meters.counter("sluice.authentication.jwks.failed").count() > 0);
        assertThat(check(token)).isInstanceOf(Login.Accepted.class);
        content = "{\"keys\":[]}";
        await().untilAsserted(() -> assertThat(check(token)).isInstanceOf(Login.Refused.class));
    }

    @Test
    void aRedirectIsNotFollowed() throws IOException {
        status = 302;
        start(Map.of());
        assertThat(((Failed) send(node.exchange("OAUTHBEARER"), message("", token(issuer)))).retriable())
                .isTrue();
        assertThat(requests).containsOnly("/keys");
    }

    @Test
    void anOversizedKeySetIsNotUsed() throws IOException {
        content = issuer.jwks() + " ".repeat(Jwks.BYTES_MAX);
        start(Map.of());
        assertThat(check(token(issuer))).isInstanceOf(Login.Unavailable.class);
    }

    @Test
    void anOversizedTokenIsRefusedDespiteItsSignature() throws IOException {
        start(Map.of());
        Map<String, Object> claims = TokenIssuer.claims("alice", node.now, HOUR);
        claims.put("padding", "x".repeat(65_536));

        assertThat(check(issuer.sign(claims))).isInstanceOf(Login.Refused.class);
    }

    @Test
    void aMessageWithoutATokenIsRefused() throws IOException {
        start(Map.of());

        assertThat(send(node.exchange("OAUTHBEARER"), "n,a=alice,\1extension=x\1\1"))
                .isInstanceOf(Failed.class);
    }
}
