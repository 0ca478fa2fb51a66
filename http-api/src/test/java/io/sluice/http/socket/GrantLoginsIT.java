/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket;

import static io.sluice.http.testing.Web.json;
import static io.sluice.http.testing.Web.problem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.http.socket.frame.FrameFormat;
import io.sluice.http.testing.SecureWeb;
import io.sluice.http.testing.TestSocket;
import io.sluice.http.testing.Web;
import io.sluice.security.acl.Acl;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Permission;
import io.sluice.security.acl.Resource;
import io.sluice.settings.value.Principal;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When a grant is issued and accepted, and how it follows the login and the rights of its issuer. */
@Tag("slow")
class GrantLoginsIT {
    private static final String BODY = "{'subject':'ann','read':[{'topic':'orders','all':true}]}";
    private static final String ISSUE = "POST /v1/grants " + BODY;
    private static final String READ = "GET /v1/topics/orders/partitions/0/records";
    private static final String SHOP = "https://shop.example";
    private static final Resource ORDERS = Resource.topic("orders");

    private static SecureWeb node;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        node = new SecureWeb(
                folder,
                Map.of(
                        "sluice.websocket.origins", SHOP,
                        "sluice.http.proxies", "127.0.0.1",
                        "sluice.http.header.max.bytes", "8192",
                        "sluice.http.tickets.lifetime.ms", "90000"));
        node.topic("orders");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static String issue(HttpRequest.Builder request) throws Exception {
        return json(node.retry(request), 201).get("grant").asText();
    }

    private static String issueFor(long lifetimeMs) {
        return ISSUE.replace("'read'", "'lifetime_ms':" + lifetimeMs + ",'read'");
    }

    private static HttpRequest.Builder with(String token, String line) {
        return node.request(line).header("Authorization", "Bearer " + token);
    }

    private static HttpResponse<String> read(String grant) {
        return node.retry(with(grant, READ));
    }

    private static TestSocket socket(String ticket) {
        URI uri = URI.create("wss://127.0.0.1:" + node.port() + "/v1/subscribe?ticket=" + ticket);
        return new TestSocket(node.client, uri, FrameFormat.JSON);
    }

    private static void renew(TestSocket socket, String ticket) {
        socket.say("{'type':'authenticate','ticket':'" + ticket + "'}");
    }

    private static String ticket() throws Exception {
        return json(node.send(node.asRoot("POST /v1/tickets")), 201)
                .get("ticket")
                .asText();
    }

    @Test
    void aGrantLosesTheRightThatItsIssuerLoses() throws Exception {
        Acl acl = node.allow("loses", Operation.READ, ORDERS);
        String grant = issue(node.request("loses", ISSUE));
        json(read(grant), 200);

        node.remove(acl);

        problem(read(grant), 403, "forbidden");
        problem(node.send("loses", ISSUE), 403, "forbidden");
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = "changed")
    void aGrantEndsWithThePasswordOfItsIssuer(String password) throws Exception {
        String user = "user-" + password;
        node.setPassword(user, "first");
        node.allow(user, Operation.READ, ORDERS);
        String grant = issue(node.request(ISSUE).header("Authorization", SecureWeb.basic(user, "first")));
        try (TestSocket socket = socket(grant)) {
            node.setPassword(user, password);

            problem(read(grant), 401, "unauthorized");
            assertThat(socket.closed()).startsWith("1008");
        }
    }

    @Test
    void aGrantLastsNoLongerThanTheTokenOfItsIssuer() throws Exception {
        String token = SecureWeb.ISSUER.token(SecureWeb.ROOT, Duration.ofMinutes(10));

        JsonNode issued = json(node.send(with(token, issueFor(3_600_000))), 201);

        assertThat(issued.get("lifetime_ms").asLong()).isBetween(1L, 660_000L);
    }

    @Test
    void aclsForHostsSeeTheIssuerAndNotThePage() throws Exception {
        Acl anywhere = Acl.allow(Principal.user("host"), Operation.READ, ORDERS);
        node.add(List.of(
                new Acl(anywhere.pattern(), anywhere.principal(), "127.0.0.7", Operation.READ, Permission.ALLOW)));

        String grant = issue(node.request("host", ISSUE).header("X-Forwarded-For", "127.0.0.7"));

        json(read(grant), 200);
        problem(node.send("host", READ), 403, "forbidden");
    }

    @Test
    void aPageOfAnotherOriginLearnsThatItsGrantHasExpired() throws Exception {
        String grant = issue(node.asRoot(issueFor(1)));

        HttpResponse<String> refused = await().until(
                        () -> node.send(with(grant, READ).header("Origin", SHOP)),
                        answer -> answer.statusCode() == 401);

        assertThat(refused.body()).contains("has expired").doesNotContain(grant);
        assertThat(refused.headers().firstValue("Access-Control-Allow-Origin")).contains(SHOP);
    }

    @Test
    void anAlteredGrantIsRefused() throws Exception {
        String grant = issue(node.asRoot(ISSUE));

        // The last character of base64 may have unused bits.
        for (int i = 0; i < grant.length() - 1; i += 5) {
            String start = grant.substring(0, i) + (grant.charAt(i) == 'A' ? 'B' : 'A');
            assertThat(read(start + grant.substring(i + 1)).statusCode()).isEqualTo(401);
            assertThat(read(start).statusCode()).isEqualTo(401);
        }
        problem(read("sluice-grant." + ticket()), 401, "unauthorized");
        String asTicket = grant.substring(grant.indexOf('.') + 1);
        problem(node.send(node.request("GET /v1/subscribe?ticket=" + asTicket)), 401, "unauthorized");
    }

    @Test
    void aGrantGainsNothingFromOtherCredentials() throws Exception {
        String grant = issue(node.asRoot(ISSUE));
        var certified = SecureWeb.client(SecureWeb.AUTHORITY.issue("CN=root,O=staff"));
        String other = "GET /v1/topics/other/stream?ticket=";

        problem(node.send(node.asRoot("GET /v1/users").header("Authorization", "Bearer " + grant)), 403, "forbidden");
        problem(certified.send(with(grant, "GET /v1/users").build(), BodyHandlers.ofString()), 403, "forbidden");
        problem(node.send(SecureWeb.ROOT, other + grant), 403, "forbidden");
        problem(node.send(with(grant, other + ticket())), 403, "forbidden");
        problem(node.send(with(grant, other + issue(node.asRoot(issueFor(1))))), 400, "bad-request");
        problem(node.send(node.request("POST /v1/session {'token':'" + grant + "'}")), 401, "unauthorized");
    }

    @Test
    void aSocketIsRenewedOnlyForItsIssuerAndSubject() throws Exception {
        node.allow("other", Operation.READ, ORDERS);
        String grant = issue(node.asRoot(ISSUE));
        try (TestSocket page = socket(grant);
                TestSocket user = socket(ticket())) {
            for (String wrong : List.of(
                    ticket(), issue(node.request("other", ISSUE)), issue(node.asRoot(ISSUE.replace("ann", "bob"))))) {
                renew(page, wrong);
                page.expectError("UNAUTHORIZED");
            }
            renew(user, grant);
            user.expectError("UNAUTHORIZED");

            renew(page, issue(node.asRoot(ISSUE)));

            page.expect("authenticated");
        }
    }

    @Test
    void aLargeGrantFitsAHeaderAndAUrlAndTheLimitsAreNamed() throws Exception {
        String large = ISSUE.replace("'read'", "'query':{'sql':'" + "x".repeat(4400) + "'},'read'");

        String grant = issue(node.asRoot(large));

        json(read(grant), 200);
        socket(grant).close();
        assertThat(node.send(node.asRoot(large.replace("x'", "x".repeat(100) + "'")))
                        .body())
                .contains("sluice.grants.max.bytes");
        assertThat(node.send(node.asRoot(issueFor(3_600_001))).body()).contains("sluice.grants.lifetime.max.ms");
    }

    @Test
    void aGrantOfAnOpenNodeRestrictsThereAndIsValidNowhereElse(@TempDir Path data) throws Exception {
        String grant;
        try (Web open = Web.start(data, Map.of())) {
            HttpResponse<String> issued = await().until(
                            () -> open.send("POST", "/v1/grants", BODY.replace('\'', '"')),
                            answer -> answer.statusCode() == 201);
            grant = json(issued, 201).get("grant").asText();
            problem(listTopics(open, grant), 403, "forbidden");
            problem(listTopics(open, issue(node.asRoot(ISSUE))), 401, "unauthorized");
        }

        try (Web secured = Web.start(data, Map.of("sluice.http.authentication", "basic"))) {
            await().until(secured.node::isReady);

            problem(listTopics(secured, grant), 401, "unauthorized");
        }
    }

    private static HttpResponse<String> listTopics(Web web, String grant) throws Exception {
        return web.send(web.request("/v1/topics").header("Authorization", "Bearer " + grant));
    }
}
