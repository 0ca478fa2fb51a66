/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.http.forward.OtherNodes;
import io.sluice.http.route.Json;
import io.sluice.node.Node;
import io.sluice.security.acl.Acl;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.value.Principal;
import io.sluice.testing.NodeSettings;
import io.sluice.testing.ReservedPorts;
import io.sluice.testing.TestCertificate;
import io.sluice.testing.TokenIssuer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** HTTP requests between two nodes with HTTPS and ACLs. Each node has one of the topic's two partitions, and each user is named after its only right. */
@Tag("slow")
class SecureForwardingIT {
    private static final TestCertificate CERTIFICATE =
            TestCertificate.authority("CN=ca").localhost();
    private static final TokenIssuer ISSUER = new TokenIssuer();
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().sslContext(CERTIFICATE.context()).build();

    private static Broker one;
    private static Broker two;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        List<Integer> ports = ReservedPorts.next(2);
        one = broker(folder, 1, ports);
        two = broker(folder, 2, ports);
        await().until(() -> knows(one.node(), 2) && knows(two.node(), 1));
        ask("root", "POST /v1/topics {'name': 'split', 'partitions': 2, 'replicas': 1}", 201);
        one.node()
                .controller()
                .createAcls(Stream.of(Operation.WRITE, Operation.READ, Operation.DELETE)
                        .map(operation ->
                                Acl.allow(Principal.user(operation.name()), operation, Resource.topic("split")))
                        .toList())
                .toCompletableFuture()
                .join();
        await().until(() -> two.node().security().image().acls().all().size() == 3);
        await().untilAsserted(() -> assertThat(
                        ask("root", "GET /v1/topics/split", 200).findValuesAsText("leader"))
                .containsExactlyInAnyOrder("1", "2"));
    }

    private static Broker broker(Path folder, int id, List<Integer> ports) throws Exception {
        Map<String, String> settings = new HashMap<>(CERTIFICATE.settings());
        settings.putAll(ISSUER.settings(Files.createDirectory(folder.resolve("issuer-" + id))));
        settings.putAll(Map.of(
                "log.dirs",
                folder.resolve("node-" + id).toString(),
                "listeners",
                "PLAINTEXT://127.0.0.1:0",
                "sluice.cluster.seeds",
                "127.0.0.1:" + ports.get(0),
                "sluice.cluster.voters",
                "1",
                "transaction.state.log.num.partitions",
                "1"));
        settings.putAll(Map.of(
                "sluice.http.listen",
                "https://127.0.0.1:0",
                "sluice.http.authentication",
                "bearer",
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users",
                "User:root;User:root-of-" + id));
        return Broker.start(BrokerSettings.parse(NodeSettings.ofMember(id, ports, settings)));
    }

    private static boolean knows(Node node, int other) {
        return node.httpAddresses().containsKey(other)
                && node.servesHttps(other)
                && node.liveBrokers().contains(other)
                && node.metadata().brokers().containsKey(other)
                && node.linkKeys().toward(other).isPresent()
                && node.security().image().secret().isPresent();
    }

    @AfterAll
    static void stop() {
        Stream.of(two, one).filter(Objects::nonNull).forEach(Broker::close);
    }

    /** Repeats the request while the node asks for that. */
    private static HttpResponse<String> send(Broker broker, String line, String... headers) {
        String[] parts = line.split(" ", 3);
        HttpRequest request = HttpRequest.newBuilder(URI.create("https://127.0.0.1:"
                        + broker.node().httpAddress().orElseThrow().getPort() + parts[1]))
                .header("Content-Type", "application/json")
                .headers(headers)
                .method(parts[0], BodyPublishers.ofString(parts.length < 3 ? "" : parts[2].replace('\'', '"')))
                .build();
        return await().until(
                        () -> CLIENT.send(request, BodyHandlers.ofString()), response -> response.statusCode() < 503);
    }

    private static String token(String user) {
        return ISSUER.token(user, Duration.ofHours(1));
    }

    private static JsonNode ask(String user, String line, int status) throws Exception {
        HttpResponse<String> response = send(one, line, "Authorization", "Bearer " + token(user));
        assertThat(response.statusCode()).as("%s", response.body()).isEqualTo(status);
        return Json.MAPPER.readTree(response.body());
    }

    @Test
    void aClientNeedsNoMoreRightsForPartitionsOfAnotherNode() throws Exception {
        ask(
                "WRITE",
                "POST /v1/transactions {'records': [{'topic': 'split', 'partition': 0, 'value': 'v0'}, {'topic': 'split', 'partition': 1, 'value': 'v1'}]}",
                200);

        for (int partition = 0; partition < 2; partition++) {
            String read = "GET /v1/topics/split/partitions/" + partition + "/records?isolation=read_uncommitted";
            assertThat(ask("READ", read, 200).findValuesAsText("value")).contains("v" + partition);
            ask("WRITE", read, 403);
        }
        assertThat(ask("READ", "GET /v1/topics?details=true&offsets=all&after=a+%2B%26%C3%A4", 200)
                        .findValues("offsets"))
                .hasSize(2);
        assertThat(ask("DELETE", "POST /v1/topics/split/purge {'before': 'latest'}", 200)
                        .findValuesAsText("deleted"))
                .hasSize(2)
                .doesNotContain("0");
    }

    @Test
    void theReceiverChecksTheClientAgain() throws Exception {
        int remote = ask("root", "GET /v1/topics/split", 200)
                .findValuesAsText("leader")
                .indexOf("2");

        JsonNode refusal = ask("root-of-1", "GET /v1/topics/split/partitions/" + remote + "/records", 403);

        assertThat(refusal.toString()).contains("User:root-of-1 needs the right READ");
        ask("root-of-1", "GET /v1/topics/split/partitions/" + (1 - remote) + "/records", 200);
    }

    @Test
    void aNodeCollectsTheReportsOfTheOtherAndAppliesTheRightsOfTheClient() throws Exception {
        send(two, "GET /v1/users", "Authorization", "Bearer " + token("denied-at-two"));

        await().untilAsserted(() -> assertThat(
                        ask("READ", "GET /v1/overview/topics", 200).findValuesAsText("counted"))
                .containsExactly("2"));
        assertThat(ask("nobody", "GET /v1/overview/topics", 200).path("topics")).isEmpty();
        await().untilAsserted(() -> assertThat(
                        ask("READ", "GET /v1/transactions", 200).path("missing"))
                .isEmpty());
        assertThat(ask("root", "GET /v1/denials?search=denied-at-two", 200).path("denials"))
                .hasSize(1);
        assertThat(ask("root", "GET /v1/nodes/2/configs", 200).toString())
                .contains("User:root-of-2")
                .doesNotContain("PRIVATE KEY");
    }

    @Test
    void theLeaderDecidesOnTheAbortOfAHangingTransaction() throws Exception {
        int remote = ask("root", "GET /v1/topics/split", 200)
                .findValuesAsText("leader")
                .indexOf("2");
        String abort =
                "POST /v1/transactions/abort-hanging {'topic': 'split', 'partition': " + remote + ", 'startOffset': 0}";

        assertThat(ask("root-of-1", abort, 403).toString()).contains("User:root-of-1 needs the right ALTER");
        assertThat(ask("root", abort, 409).toString()).contains("No transaction hangs");
    }

    @Test
    void notEvenTheSuperUserCanPoseAsANode() {
        assertThat(send(two, "GET /v1/topics", "Authorization", "Bearer " + token("root"), OtherNodes.HEADER, "1")
                        .body())
                .contains("problem:not-a-node");
    }

    @Test
    void aLoginAtOneNodeIsValidAtTheOther() {
        String cookie = send(one, "POST /v1/session {'token': '" + token("ann") + "'}", "Sec-Fetch-Site", "same-origin")
                .headers()
                .firstValue("Set-Cookie")
                .orElseThrow()
                .split(";", -1)[0];

        assertThat(send(two, "GET /v1/session", "Cookie", cookie).body()).contains("User:ann");
    }
}
