/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.http.testing.SecureWeb;
import io.sluice.http.testing.Web;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Users, ACLs and quotas over REST, and what they do to later requests. */
@Tag("slow")
class SecurityRoutesIT {
    private static SecureWeb node;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        node = new SecureWeb(folder, Map.of("sluice.history.interval.ms", "200"));
        node.topic("orders");
        change(
                "POST /v1/acls {'acls': ["
                        + "{'principal': 'User:ann', 'operation': 'READ', 'resourceType': 'TOPIC', 'name': 'ord', 'patternType': 'PREFIXED'},"
                        + "{'principal': 'User:ann', 'operation': 'CREATE', 'resourceType': 'CLUSTER'},"
                        + "{'principal': 'User:*', 'operation': 'READ', 'resourceType': 'TOPIC', 'name': 'ordinary', 'permission': 'DENY'},"
                        + "{'principal': 'User:bob', 'operation': 'read', 'resourceType': 'topic', 'name': 'orders', 'host': '10.0.0.0/8'}]}");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static void change(String line) {
        var response = node.retry(node.asRoot(line));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(204);
    }

    private static JsonNode get(String path) throws Exception {
        return Web.json(node.retry(node.asRoot("GET " + path)), 200);
    }

    private static int logIn(String user, String password) {
        return node.retry(node.request("GET /v1/session").header("Authorization", SecureWeb.basic(user, password)))
                .statusCode();
    }

    @Test
    void aUserCanLogInUntilItIsDeleted() throws Exception {
        change("PUT /v1/users/carl {'password': 'first'}");
        change("PUT /v1/users/carl {'password': 'sécond'}");
        assertThat(get("/v1/users?search=CARL").path("users"))
                .hasToString(
                        "[{\"user\":\"carl\",\"mechanisms\":[\"SCRAM-SHA-256\",\"SCRAM-SHA-512\"],\"superUser\":false}]");
        assertThat(List.of(logIn("carl", "sécond"), logIn("carl", "first"))).containsExactly(200, 401);

        change("DELETE /v1/users/carl");

        assertThat(logIn("carl", "sécond")).isEqualTo(401);
    }

    @Test
    void theSamePasswordKeepsTheSessions() {
        change("PUT /v1/users/sam {'password': 'same'}");
        String cookie = node.retry(node.request("POST /v1/session {'user': 'sam', 'password': 'same'}")
                        .header("Sec-Fetch-Site", "same-origin"))
                .headers()
                .firstValue("Set-Cookie")
                .orElseThrow()
                .split(";", 2)[0];

        change("PUT /v1/users/sam {'password': 'same'}");

        assertThat(node.retry(node.request("GET /v1/session").header("Cookie", cookie))
                        .statusCode())
                .isEqualTo(200);
        change("DELETE /v1/users/sam");
    }

    @Test
    void theOnlyAdministratorCannotDeleteTheirOwnUser() {
        change("PUT /v1/users/olga {'password': 'only'}");
        change("POST /v1/acls {'acls': [{'principal': 'User:olga', 'operation': 'ALTER', 'resourceType': 'CLUSTER'}]}");

        var refusal = node.retry(
                node.request("DELETE /v1/users/olga").header("Authorization", SecureWeb.basic("olga", "only")));

        assertThat(refusal.body()).contains("No other user may administer");
        assertThat(logIn("olga", "only")).isEqualTo(200);
        change("DELETE /v1/users/olga");
    }

    @Test
    void anAclAppliesUntilItIsDeleted() throws Exception {
        change(
                "POST /v1/acls {'acls': [{'principal': 'User:dora', 'operation': 'DESCRIBE', 'resourceType': 'TOPIC', 'name': '*'}]}");
        assertThat(get("/v1/acls?search=dora").path("total").asInt()).isOne();
        assertThat(node.send("dora", "GET /v1/topics/orders").statusCode()).isEqualTo(200);

        change("DELETE /v1/acls?principal=User:dora&operation=DESCRIBE&resourceType=TOPIC&name=*");

        assertThat(node.send("dora", "GET /v1/topics/orders").statusCode()).isEqualTo(403);
        assertThat(get("/v1/acls").path("total").asInt()).isGreaterThanOrEqualTo(4);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            User:ann&operation=READ&name=orders | true | This ACL allows it: ALLOW User:ann READ on topic prefix ord
            User:ann&operation=DESCRIBE&name=orders | true | This ACL allows it: ALLOW User:ann READ
            User:ann&operation=CREATE&name=new | true | CREATE on cluster
            User:ann&operation=WRITE&name=orders | false | No ACL allows it. User:ann needs the right WRITE
            User:ann&operation=READ&name=ordinary | false | This ACL denies it, whatever others allow: DENY User:*
            User:bob&operation=READ&name=orders&host=10.1.2.3 | true | from 10.0.0.0/8
            User:bob&operation=READ&name=orders&host=11.1.2.3 | false | No ACL allows it.
            User:root&operation=READ&name=ordinary | true | is a super user
            """)
    void theNodeSaysWhy(String question, boolean allowed, String reason) throws Exception {
        JsonNode answer = get("/v1/acls/check?resourceType=TOPIC&principal=" + question);

        assertThat(answer.path("allowed").asBoolean()).isEqualTo(allowed);
        assertThat(answer.path("reason").asText()).contains(reason);
    }

    @Test
    void aRepeatedDenialIsListedOnce() throws Exception {
        node.retry(node.request("eve", "GET /v1/topics/orders"));
        node.retry(node.request("eve", "GET /v1/topics/orders"));

        assertThat(get("/v1/denials?search=eve").path("denials"))
                .singleElement()
                .asString()
                .contains("\"operation\":\"DESCRIBE\",\"resourceType\":\"TOPIC\",\"name\":\"orders\"", "127.0.0.1");
    }

    @Test
    void quotasAreSetAndRemovedOneByOne() throws Exception {
        change(
                "PATCH /v1/quotas {'user': 'fay', 'clientId': '', 'rates': {'producer_byte_rate': 1024, 'request_percentage': 12.5}}");

        change("PATCH /v1/quotas {'user': 'fay', 'clientId': '', 'rates': {'producer_byte_rate': null}}");

        assertThat(get("/v1/quotas?search=fay").path("quotas"))
                .hasToString(
                        "[{\"user\":\"fay\",\"clientId\":\"\",\"ip\":null,\"rates\":{\"request_percentage\":12.5}}]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            PUT /v1/users/x {'password': ''} | 1 to 1024 characters
            POST /v1/acls {'acls': [{'principal': 'ann', 'operation': 'READ', 'resourceType': 'CLUSTER'}]} | needs a type
            POST /v1/acls {'acls': [{'principal': 'User:a', 'operation': 'FLY', 'resourceType': 'CLUSTER'}]} | operation must be one of
            POST /v1/acls {'acls': [{'principal': 'User:a', 'operation': 'READ', 'resourceType': 'TOPIC'}]} | name is missing
            POST /v1/acls {'acls': [{'principal': 'User:a', 'operation': 'READ', 'resourceType': 'CLUSTER', 'host': 'localhost'}]} | not resolved
            GET /v1/acls/check?principal=User:a&operation=READ&resourceType=CLUSTER&host=localhost | must be an IP address
            PATCH /v1/quotas {'rates': {'producer_byte_rate': 1}} | A quota is for
            PATCH /v1/quotas {'ip': '10.0.0.1', 'rates': {'producer_byte_rate': 1}} | can have connection_creation_rate
            PATCH /v1/quotas {'user': 'a', 'rates': {'producer_byte_rate': 0}} | above 0
            PATCH /v1/quotas {'user': 'a', 'rates': {'producer_byte_rate': 'much'}} | must be a number
            """)
    void aWrongRequestIsExplained(String line, String detail) throws Exception {
        assertThat(Web.json(node.send(node.asRoot(line)), 400).path("detail").asText())
                .contains(detail);
    }

    @Test
    void aPageFromLocalhostMayNotCreateUsers() throws Exception {
        var response = node.send(node.request(SecureWeb.ROOT, "PUT /v1/users/x {'password': 'y'}")
                .header("Origin", "http://localhost:3000"));

        assertThat(Web.problem(response, 403, "forbidden").toString()).contains("may not change users");
    }

    @Test
    void behindAProxyNobodyCreatesUsersWithoutALogin(@TempDir Path data) throws Exception {
        try (Web open = Web.start(data, Map.of("sluice.http.proxies", "127.0.0.1"))) {
            await().until(open.node::isReady);

            var response = open.send(open.request("/v1/users/x")
                    .header("X-Forwarded-For", "192.0.2.1")
                    .header("Content-Type", "application/json")
                    .PUT(BodyPublishers.ofString("{\"password\": \"y\"}")));

            assertThat(Web.problem(response, 403, "forbidden").toString()).contains("only after a login");
            Web.problem(
                    open.send("DELETE", "/v1/acls?principal=User:a&operation=READ&resourceType=CLUSTER", null),
                    501,
                    "no-security");
        }
    }

    @Test
    void theFiguresOfAGroupOmitTopicsThatTheUserMayNotSee() throws Exception {
        node.topic("secret");
        for (String topic : List.of("orders", "secret")) {
            Web.json(
                    node.retry(
                            node.asRoot("POST /v1/groups/both/offsets {'topic': '" + topic + "', 'to': 'earliest'}")),
                    200);
        }
        node.allow("gil", Operation.DESCRIBE, Resource.group("both"));
        node.allow("gil", Operation.DESCRIBE, Resource.topic("orders"));
        await().until(() -> get("/v1/history?group=both").path("lag").toString().endsWith("2.0]"));

        JsonNode row =
                Web.json(node.send("gil", "GET /v1/overview/groups"), 200).at("/groups/0");

        assertThat(row.toString()).contains("\"lags\":null").doesNotContain("secret");
        assertThat(row.path("lag").asInt()).isOne();
        assertThat(Web.json(node.send("gil", "GET /v1/history?group=both"), 200).has("lag"))
                .isFalse();
    }
}
