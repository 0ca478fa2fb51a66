/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.system.broker.ClientLibrary;
import io.sluice.system.broker.SluiceProcess;
import io.sluice.testing.Patience;
import io.sluice.testing.TestCertificate;
import io.sluice.testing.TokenIssuer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with logins behind the manual's nginx, which ends TLS, has another port and adds a path prefix. */
@Tag("browser")
class BehindNginxIT {
    private static final int BROWSER_CHECKS = 7;
    private static final TestCertificate AUTHORITY = TestCertificate.authority("CN=ca");
    private static final TokenIssuer ISSUER = new TokenIssuer();
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().sslContext(AUTHORITY.context()).build();

    @TempDir
    private static Path folder;

    private static SluiceProcess node;
    private static Nginx nginx;

    @BeforeAll
    static void start() throws IOException {
        SluiceProcess.Builder builder = SluiceProcess.in(folder.resolve("data"))
                .config(Files.writeString(folder.resolve("broker.properties"), Nginx.fromManual("settings") + """
                        listeners=PLAINTEXT://127.0.0.1:0
                        sluice.http.listen=127.0.0.1:0
                        sluice.http.authentication=basic,bearer
                        sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required user_ann="sesame";
                        offsets.topic.num.partitions=1
                        transaction.state.log.num.partitions=1
                        """));
        ISSUER.settings(folder).forEach(builder::set);
        node = builder.start();
        nginx = new Nginx(folder, URI.create(node.http()).getAuthority(), AUTHORITY.localhost());
    }

    @AfterAll
    static void stop() {
        if (nginx != null) {
            nginx.close();
        }
        if (node != null) {
            node.close();
        }
    }

    private static HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(nginx.url() + path))
                .timeout(Patience.WITHIN)
                .header("Authorization", "Bearer " + ISSUER.token("ann", Duration.ofHours(1)));
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return CLIENT.send(request.build(), BodyHandlers.ofString());
    }

    private static JsonNode json(HttpRequest.Builder request, int status) throws Exception {
        HttpResponse<String> response = send(request);
        assertThat(response.statusCode()).as("%s", response.body()).isEqualTo(status);
        return new ObjectMapper().readTree(response.body());
    }

    private static HttpResponse<String> create(String topic) throws Exception {
        HttpResponse<String> created = send(request("/v1/topics")
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString("{\"name\": \"" + topic + "\"}")));
        assertThat(created.statusCode()).as("%s", created.body()).isEqualTo(201);
        return created;
    }

    @Test
    void addressesInAnswersHaveThePrefix() throws Exception {
        assertThat(create("located").headers().firstValue("Location")).contains("/sluice/v1/topics/located");
        assertThat(send(request("")).headers().firstValue("Location")).contains("/sluice/");
        assertThat(json(request("/v1/topics/missing"), 404).path("instance").asText())
                .isEqualTo("/sluice/v1/topics/missing");
        assertThat(json(request("/v1/openapi.json"), 200).at("/servers/0/url").asText())
                .isEqualTo("/sluice");
    }

    @Test
    void aSlashInANameStaysEncoded() throws Exception {
        assertThat(json(request("/v1/groups/a%2Fb"), 404).path("type").asText()).endsWith("unknown-group");
    }

    @Test
    void aLongTokenAndALargeUploadPass() throws Exception {
        create("uploaded");
        Map<String, Object> claims = new HashMap<>(TokenIssuer.claims("ann", Instant.now(), Duration.ofHours(1)));
        claims.put("groups", "g".repeat(48_500));
        String lines = ("{\"value\": \"" + "x".repeat(1_000) + "\"}\n").repeat(2_000);

        JsonNode summary = json(
                request("/v1/topics/uploaded/records")
                        .setHeader("Authorization", "Bearer " + ISSUER.sign(claims))
                        .header("Content-Type", "application/jsonl")
                        .POST(BodyPublishers.ofString(lines)),
                200);

        assertThat(summary.path("records").asInt()).isEqualTo(2_000);
    }

    @Test
    void sluiceClientWritesCommitsAndReads() throws Exception {
        create("java");
        Path authority = Files.writeString(folder.resolve("ca.pem"), AUTHORITY.certificatePem());

        Command client = Command.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                ClientLibrary.classPath(),
                Installed.program("proxy/RoundTrip.java").toString(),
                nginx.url(),
                authority.toString());

        assertThat(client.run("")).containsExactly("produced", "committed");
    }

    @Test
    void theConsoleAndSluiceJsWorkInABrowser() throws Exception {
        create("orders");

        Command.Result result = BrowserConsoleIT.browser("proxied.cjs", nginx.url(), BrowserConsoleIT.images())
                .tryRun("");

        assertThat(result.lines()).as("%s", result).hasSize(BROWSER_CHECKS).allMatch(line -> line.startsWith("ok "));
    }
}
