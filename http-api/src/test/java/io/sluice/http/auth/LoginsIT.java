/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.auth;

import static io.sluice.http.testing.SecureWeb.AUTHORITY;
import static io.sluice.http.testing.SecureWeb.ISSUER;
import static io.sluice.http.testing.SecureWeb.basic;
import static io.sluice.http.testing.Web.json;
import static io.sluice.http.testing.Web.problem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.http.route.SignedText;
import io.sluice.http.testing.SecureWeb;
import io.sluice.log.format.ByteWriter;
import io.sluice.security.acl.Acl;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Permission;
import io.sluice.security.acl.Resource;
import io.sluice.security.acl.ResourcePattern;
import io.sluice.security.identity.Identity;
import io.sluice.settings.value.Principal;
import io.sluice.testing.TokenIssuer;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The ways to log in, and the pages and proxies that they are accepted from. */
class LoginsIT {
    private static final String WHO = "GET /v1/session";
    private static final String BASIC = "Basic realm=\"sluice\", charset=\"UTF-8\"";
    private static final String BEARER = "Bearer realm=\"sluice\"";

    private static SecureWeb node;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        node = new SecureWeb(
                folder,
                Map.of(
                        "sluice.http.proxies",
                        "127.0.0.0/8",
                        "sluice.websocket.origins",
                        "*,https://app.example,http://app.example",
                        "sluice.security.open",
                        "metrics",
                        "sluice.http.tickets.lifetime.ms",
                        "600000"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static HttpResponse<String> send(String line, String... headers) throws Exception {
        return node.send(
                headers.length == 0 ? node.request(line) : node.request(line).headers(headers));
    }

    private static String principal(HttpResponse<String> response) throws Exception {
        return json(response, 200).get("principal").asText();
    }

    private static String cookie(HttpResponse<String> login) {
        return login.headers().firstValue("Set-Cookie").orElseThrow().split(";", -1)[0];
    }

    private static HttpResponse<String> logIn(String user) throws Exception {
        node.setPassword(user, "secret");
        return send("POST /v1/session {'user': '" + user + "', 'password': 'secret'}");
    }

    @Test
    void aWrongPasswordLooksLikeAnUnknownUser() throws Exception {
        node.setPassword("zoë", "pä:ss");

        assertThat(principal(send(WHO, "Authorization", basic("zoë", "pä:ss")))).isEqualTo("User:zoë");
        assertThat(problem(send(WHO, "Authorization", basic("zoë", "wrong")), 401, "unauthorized"))
                .isEqualTo(json(send(WHO, "Authorization", basic("unknown", "wrong")), 401));
    }

    @Test
    void malformedCredentialsAreRefusedWithoutBeingQuoted() throws Exception {
        for (String header : List.of(
                "Basic",
                "Basic !MARK",
                "Basic MARK",
                "Digest MARK",
                "Bearer MARK",
                basic("", ""),
                "Bearer " + ISSUER.sign(TokenIssuer.claims("late", Instant.EPOCH, Duration.ofHours(1))))) {
            assertThat(problem(send(WHO, "Authorization", header), 401, "unauthorized")
                            .toString())
                    .doesNotContain("MARK");
        }
        assertThat(problem(send("POST /v1/session {'user': 'a', 'password': MARK}"), 400, "bad-body")
                        .toString())
                .doesNotContain("MARK");
        problem(send("POST /v1/session {'token': '" + "x".repeat(70_000) + "'}"), 400, "bad-body");
        problem(send(WHO, "Cookie", "__Host-sluice=MARK"), 401, "unauthorized");
    }

    private static List<String> challenges(String... headers) throws Exception {
        return send(WHO, headers).headers().allValues("WWW-Authenticate");
    }

    @Test
    void programsAreOfferedBothSchemesButBrowsersNoBasic() throws Exception {
        assertThat(challenges()).containsExactly(BASIC, BEARER);
        assertThat(challenges("Authorization", basic("unknown", "wrong"))).containsExactly(BASIC, BEARER);
        assertThat(challenges("Sec-Fetch-Mode", "cors")).containsExactly(BEARER);
    }

    @Test
    void anExpiredTokenIsCalledInvalid() throws Exception {
        String expired = "Bearer " + ISSUER.sign(TokenIssuer.claims("late", Instant.EPOCH, Duration.ofHours(1)));
        String invalid = BEARER + ", error=\"invalid_token\"";

        assertThat(challenges("Authorization", expired)).containsExactly(invalid, BASIC);
        assertThat(challenges("Authorization", expired, "Sec-Fetch-Mode", "cors"))
                .containsExactly(invalid);
    }

    @Test
    void theLongestTokenWorksInALoginAndInTheHeader() throws Exception {
        Map<String, Object> claims = new HashMap<>(TokenIssuer.claims("big", Instant.now(), Duration.ofHours(1)));
        claims.put("groups", "g".repeat(48_500));
        String token = ISSUER.sign(claims);
        assertThat(token.length()).isBetween(63 << 10, 64 << 10);

        assertThat(principal(send(WHO, "Cookie", cookie(send("POST /v1/session {'token': '" + token + "'}")))))
                .isEqualTo("User:big");
        assertThat(principal(send(WHO, "Authorization", "Bearer " + token))).isEqualTo("User:big");
    }

    @Test
    void aLogoutEndsCopiesOfTheCookieAndTheirTicketsButNoOtherLogin() throws Exception {
        // Given two logins with the same token
        String token = ISSUER.token("lou", Duration.ofHours(1));
        String login = "POST /v1/session {'token': '" + token + "'}";
        String other = cookie(send(login));
        String cookie = cookie(send(login));
        String ticket = json(send("POST /v1/tickets", "Cookie", cookie), 201)
                .get("ticket")
                .asText();

        // When
        HttpResponse<String> logout = send("DELETE /v1/session", "Cookie", cookie);

        // Then
        assertThat(logout.statusCode()).isEqualTo(204);
        assertThat(logout.headers().allValues("Set-Cookie")).hasSize(2).allMatch(line -> line.contains("Max-Age=0"));
        problem(send(WHO, "Cookie", cookie), 401, "unauthorized");
        problem(send("GET /v1/topics/t/stream?ticket=" + ticket), 401, "unauthorized");
        assertThat(principal(send(WHO, "Cookie", other))).isEqualTo("User:lou");
        assertThat(principal(send(WHO, "Cookie", cookie(send(login))))).isEqualTo("User:lou");
        assertThat(principal(send(WHO, "Authorization", "Bearer " + token))).isEqualTo("User:lou");
    }

    @Test
    void aLogoutEndsTheStreamsOfItsSession() throws Exception {
        node.topic("watched");
        node.allow("sam", Operation.READ, Resource.topic("watched"));
        String cookie = cookie(logIn("sam"));
        HttpRequest open = node.request("GET /v1/topics/watched/stream")
                .header("Cookie", cookie)
                .build();
        try (Stream<String> events =
                node.client.send(open, BodyHandlers.ofLines()).body()) {
            send("DELETE /v1/session", "Cookie", cookie);

            assertThat(events.toList()).contains("event: subscribed").anyMatch(line -> line.contains("log in again"));
        }
    }

    @Test
    void theCookieOfAnEarlierReleaseIsValidUntilItsLogout() throws Exception {
        ByteWriter data = new ByteWriter();
        Identity.of(Principal.user("old"))
                .withExpiry(Instant.now().plusSeconds(3600).toEpochMilli())
                .write(data);
        String cookie = signedCookie(data);
        assertThat(principal(send(WHO, "Cookie", cookie))).isEqualTo("User:old");

        send("DELETE /v1/session", "Cookie", cookie);

        problem(send(WHO, "Cookie", cookie), 401, "unauthorized");
    }

    private static String signedCookie(ByteWriter data) {
        return "__Host-sluice="
                + SignedText.write(
                        data.toBytes(), bytes -> node.web.node.security().sign("http session", bytes));
    }

    @Test
    void twoClustersOnOneHostDoNotLogEachOtherOut(@TempDir Path folder) throws Exception {
        HttpClient browser = HttpClient.newBuilder()
                .sslContext(AUTHORITY.context())
                .cookieHandler(new CookieManager())
                .build();
        String login = "POST /v1/session {'token': '" + ISSUER.token("two", Duration.ofHours(1)) + "'}";
        try (SecureWeb second = new SecureWeb(folder, Map.of())) {
            browser.send(node.request(login).build(), BodyHandlers.discarding());

            browser.send(second.request(login).build(), BodyHandlers.discarding());

            for (SecureWeb each : List.of(node, second)) {
                assertThat(principal(browser.send(each.request(WHO).build(), BodyHandlers.ofString())))
                        .isEqualTo("User:two");
            }
        }
    }

    @Test
    void aCertificateLogsInIfARuleMapsItAndThePageIsKnown() throws Exception {
        HttpClient staff = SecureWeb.client(AUTHORITY.issue("CN=carl,O=staff"));
        HttpClient other = SecureWeb.client(AUTHORITY.issue("CN=root,O=other"));

        assertThat(principal(staff.send(node.request(WHO).build(), BodyHandlers.ofString())))
                .isEqualTo("User:carl");
        problem(other.send(node.request(WHO).build(), BodyHandlers.ofString()), 401, "unauthorized");
        problem(
                staff.send(
                        node.request(WHO)
                                .header("Origin", "https://evil.example")
                                .build(),
                        BodyHandlers.ofString()),
                403,
                "forbidden");
        problem(staff.send(node.request("dora", WHO).build(), BodyHandlers.ofString()), 400, "bad-request");
    }

    @Test
    void aCookieEndsWithThePassword() throws Exception {
        HttpResponse<String> login = logIn("ann");
        assertThat(login.headers().firstValue("Set-Cookie").orElseThrow())
                .matches("__Host-sluice=[\\w-]+; Path=/; HttpOnly; SameSite=Strict; Secure");
        assertThat(principal(send(WHO, "Cookie", "other=1; " + cookie(login)))).isEqualTo("User:ann");

        node.setPassword("ann", "changed");

        problem(send(WHO, "Cookie", cookie(login)), 401, "unauthorized");
        assertThat(principal(send(WHO, "Cookie", cookie(login), "Authorization", basic("ann", "changed"))))
                .isEqualTo("User:ann");
    }

    @Test
    void aCookieExpiresWithItsTokenOrAfterEightHours() throws Exception {
        for (int hours : new int[] {1, 100}) {
            String cookie =
                    cookie(send("POST /v1/session {'token': '" + ISSUER.token("tom", Duration.ofHours(hours)) + "'}"));

            Instant expires = Instant.ofEpochMilli(
                    json(send(WHO, "Cookie", cookie), 200).get("expires").asLong());

            assertThat(Duration.between(Instant.now(), expires))
                    .isCloseTo(Duration.ofHours(Math.min(8, hours)), Duration.ofMinutes(10));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "POST /v1/tickets, own, same-origin, 201",
        "POST /v1/tickets, , , 201",
        "POST /v1/tickets, own, cross-site, 403",
        "POST /v1/tickets, https://evil.example, , 403",
        "POST /v1/tickets, null, , 403",
        "POST /v1/tickets, https://app.example, same-site, 403",
        "POST /v1/session {}, https://evil.example, cross-site, 403",
        "GET /v1/session, https://app.example, same-site, 200",
        "GET /v1/session, https://evil.example, same-site, 403",
        "GET /v1/session, , same-site, 403",
        "GET /v1/session, http://app.example, , 403",
        "GET /v1/session, , none, 200"
    })
    void aCookieCountsOnlyForKnownPages(String line, String origin, String site, int status) throws Exception {
        HttpRequest.Builder request = node.request(line).header("Cookie", cookie(logIn("bob")));
        if (origin != null) {
            request.header("Origin", origin.equals("own") ? "https://127.0.0.1:" + node.port() : origin);
        }
        if (site != null) {
            request.header("Sec-Fetch-Site", site);
        }

        assertThat(node.send(request).statusCode()).isEqualTo(status);
    }

    @Test
    void aForeignPageOpensAWebSocketWithATicketButNotWithTheCookie() throws Exception {
        String cookie = cookie(logIn("wes"));
        String ticket = json(send("POST /v1/tickets", "Cookie", cookie), 201)
                .get("ticket")
                .asText();
        URI uri = URI.create("wss://127.0.0.1:" + node.port() + "/v1/subscribe");
        WebSocket.Builder page =
                node.client.newWebSocketBuilder().header("Cookie", cookie).header("Origin", "https://evil.example");

        assertThatThrownBy(
                        () -> page.buildAsync(uri, new WebSocket.Listener() {}).join())
                .hasStackTraceContaining("403");
        page.subprotocols(Tickets.SUBPROTOCOL + ticket)
                .buildAsync(uri, new WebSocket.Listener() {})
                .join()
                .abort();
        assertThatThrownBy(
                        () -> page.buildAsync(uri, new WebSocket.Listener() {}).join())
                .hasStackTraceContaining("401");
        problem(send(WHO, "Cookie", "__Host-sluice=" + ticket), 401, "unauthorized");
    }

    @Test
    void aPreflightNeedsNoLoginAndThePageCanReadARefusal() throws Exception {
        HttpResponse<String> preflight = send(
                "OPTIONS /v1/topics",
                "Origin",
                "https://app.example",
                "Access-Control-Request-Method",
                "POST",
                "Access-Control-Request-Headers",
                "authorization");

        assertThat(preflight.statusCode()).isEqualTo(204);
        assertThat(preflight.headers().firstValue("Access-Control-Allow-Headers"))
                .contains("authorization");
        assertThat(send(WHO, "Origin", "https://app.example").headers().firstValue("Access-Control-Allow-Origin"))
                .contains("https://app.example");
    }

    @Test
    void aPasswordThatCrossedTheNetworkInPlainTextIsRefused() throws Exception {
        node.setPassword("pat", "secret");
        String[] plain = {
            "X-Forwarded-For", "192.0.2.1", "X-Forwarded-Proto", "http", "Authorization", basic("pat", "secret")
        };

        problem(send(WHO, plain), 403, "forbidden");
        problem(send("POST /v1/session {'user': 'pat', 'password': 'secret'}", plain), 403, "forbidden");
    }

    @Test
    void aclsSeeTheAddressBehindTheProxy() throws Exception {
        node.add(List.of(new Acl(
                ResourcePattern.literal(Resource.topic("t")),
                Principal.user("far"),
                "192.0.2.1",
                Operation.DESCRIBE,
                Permission.ALLOW)));

        problem(
                node.send(node.request("far", "GET /v1/topics/t").header("X-Forwarded-For", "192.0.2.1")),
                404,
                "unknown-topic");
        problem(
                node.send(node.request("far", "GET /v1/topics/t").header("X-Forwarded-For", "192.0.2.1, 192.0.2.2")),
                403,
                "forbidden");
    }

    @Test
    void metricsCanBeOpened() throws Exception {
        assertThat(send("GET /metrics").statusCode()).isEqualTo(200);
    }

    @Test
    void aCorrectPasswordIsRefusedWherePasswordsAreTurnedOff(@TempDir Path folder) throws Exception {
        try (SecureWeb strict = new SecureWeb(folder, Map.of("sluice.http.authentication", "bearer,certificate"))) {
            strict.setPassword("kim", "secret");

            for (HttpRequest.Builder request : List.of(
                    strict.request(WHO).header("Authorization", basic("kim", "secret")),
                    strict.request("POST /v1/session {'user': 'kim', 'password': 'secret'}"))) {
                assertThat(problem(strict.send(request), 401, "unauthorized").toString())
                        .contains("does not accept passwords");
            }
        }
    }

    @Test
    void anExpiredCookieNeitherLogsInNorHindersAnotherLogin() throws Exception {
        ByteWriter data = new ByteWriter();
        Identity.of(Principal.user("expired")).withExpiry(1).write(data);
        String cookie = signedCookie(data);

        problem(send(WHO, "Cookie", cookie), 401, "unauthorized");
        assertThat(principal(node.send(node.request("next", WHO).header("Cookie", cookie))))
                .isEqualTo("User:next");
    }

    @Test
    void aClientWithoutTlsIsNotAskedForItsPassword() throws Exception {
        assertThat(challenges("X-Forwarded-For", "192.0.2.1", "X-Forwarded-Proto", "http"))
                .containsExactly(BEARER);
    }
}
