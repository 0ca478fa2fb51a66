/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.sluice.cli.connect.ConnectClient;
import io.sluice.testing.Patience;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.common.security.oauthbearer.internals.unsecured.OAuthBearerUnsecuredLoginCallbackHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeClientTest {
    private static final Map<String, String> SCRAM = Map.of(
            "security.protocol", "SASL_PLAINTEXT",
            "sasl.mechanism", "SCRAM-SHA-512",
            "sasl.jaas.config",
                    "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"ann\" password=\"a\\\"b\";");

    /** The status, a space and the body. */
    private final Queue<String> answers = new ConcurrentLinkedQueue<>();

    private HttpServer server;
    private NodeClient client;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String answer = answers.remove();
            byte[] body = answer.substring(4).getBytes(UTF_8);
            exchange.getResponseHeaders().add("Retry-After", "1");
            exchange.sendResponseHeaders(Integer.parseInt(answer.substring(0, 3)), body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        URI address = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        client = new ConnectClient(Endpoint.of(address, new HttpLogin(Map.of()), Patience.WITHIN));
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void aCallIsRepeatedWhileTheWorkerStartsOrRebalances() {
        answers.addAll(List.of("503 {}", "409 {\"message\": \"Cannot complete request momentarily\"}", "200 7"));

        assertThat(client.get("/").asInt()).isEqualTo(7);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "409 {\"message\": \"Connector a already exists\"} | Connector a already exists",
                "403 {\"detail\": \"You need ALTER.\"} | You need ALTER.",
                "401 {\"detail\": \"Wrong.\"} | not logged in (see --client-config): Wrong.",
                "'200  ' | answered 200, and not as a node of Sluice does",
                "200 <html> | answered 200, and not as a node of Sluice does"
            })
    void aRefusalIsOneLine(String answer, String line) {
        answers.add(answer);

        assertThatThrownBy(() -> client.get("/")).hasMessageEndingWith(line);
    }

    @Test
    void aNodeOfAnotherClusterIsNotUsed() {
        answers.add("200 {\"id\": \"other\"}");

        assertThatThrownBy(() -> client.requireCluster("ours")).hasMessageContaining("belongs to another cluster");
    }

    @Test
    void theLoginOfKafkasClientsBecomesAHeader() {
        Map<String, String> oauth = Map.of(
                "security.protocol", "SASL_SSL",
                "sasl.mechanism", "OAUTHBEARER",
                "sasl.login.callback.handler.class", OAuthBearerUnsecuredLoginCallbackHandler.class.getName(),
                "sasl.jaas.config",
                        "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub=\"ann\";");

        assertThat(new HttpLogin(SCRAM).authorization()).contains("Basic YW5uOmEiYg==");
        assertThat(new HttpLogin(oauth).authorization().orElseThrow()).startsWith("Bearer eyJ");
    }

    @Test
    void noClientIsMadeThatWouldSendALoginInTheClear() {
        assertThatThrownBy(() -> Endpoint.of(URI.create("http://node.invalid"), new HttpLogin(SCRAM), Patience.WITHIN))
                .hasMessageContaining("unencrypted");
    }

    @Test
    void aPublishedPortIsTriedOnlyForALocalNodeAndWithoutALogin() {
        URI told = URI.create("http://sluice-2:8081");

        assertThat(HttpAddress.candidates(told, "127.0.0.1", true))
                .containsExactly(told, URI.create("http://127.0.0.1:8081"));
        assertThat(HttpAddress.candidates(told, "127.0.0.1", false)).containsExactly(told);
        assertThat(HttpAddress.candidates(told, "sluice-2", true)).containsExactly(told);
    }

    @Test
    void theLoopbackAddressOfAnotherMachineIsNotUsed() {
        assertThatThrownBy(() -> HttpAddress.requireSameMachine(URI.create("http://127.0.0.1:8080"), "203.0.113.7"))
                .hasMessageContaining("only on its own machine");
    }
}
