/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.sluice.system.broker.SluiceProcess;
import io.sluice.testing.TestCertificate;
import io.sluice.testing.TokenIssuer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The console of a secured node in headless Chromium: the login, a session that expires, a user with few rights, and a work queue. */
@Tag("browser")
@Timeout(420)
class BrowserSecurityIT {
    private static final int CHECKS = 20;

    private final TokenIssuer issuer = new TokenIssuer();

    private SluiceProcess start(Path data) throws IOException {
        TestCertificate certificate = TestCertificate.authority("CN=ca").localhost();
        SluiceProcess.Builder node = SluiceProcess.in(data.resolve("node"))
                .config(Files.writeString(data.resolve("broker.properties"), """
                        listeners=PLAINTEXT://127.0.0.1:0
                        sluice.http.listen=https://127.0.0.1:0
                        sluice.http.authentication=basic,bearer
                        authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                        super.users=User:admin;User:ANONYMOUS
                        sasl.oauthbearer.clock.skew.seconds=0
                        ssl.keystore.type=PEM
                        group.share.max.record.lock.duration.ms=600000
                        share.coordinator.state.topic.num.partitions=1
                        offsets.topic.num.partitions=1
                        """))
                .set(
                        "ssl.keystore.location",
                        Files.writeString(
                                data.resolve("node.pem"), certificate.keyPem() + certificate.certificatePem()));
        issuer.settings(data).forEach(node::set);
        return node.start();
    }

    static void prepare(Admin admin) throws Exception {
        for (String user : List.of("admin", "reader")) {
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            user, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), "correct horse")))
                    .all()
                    .get();
        }
        admin.createTopics(List.of(
                        new NewTopic("orders", 1, (short) 1),
                        new NewTopic("invoices", 2, (short) 1),
                        new NewTopic("dlq.billing", 1, (short) 1)
                                .configs(Map.of("errors.deadletterqueue.group.enable", "true"))))
                .all()
                .get();
        List<AlterConfigOp> queue = Stream.of(
                        new ConfigEntry("share.auto.offset.reset", "earliest"),
                        new ConfigEntry("errors.deadletterqueue.topic.name", "dlq.billing"),
                        new ConfigEntry("errors.deadletterqueue.copy.record.enable", "true"))
                .map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.SET))
                .toList();
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, "billing"), queue))
                .all()
                .get();
        admin.createAcls(List.of(new AclBinding(
                        new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
                        new AccessControlEntry("User:reader", "*", AclOperation.READ, AclPermissionType.ALLOW))))
                .all()
                .get();
    }

    private HttpServer serveTokens() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody()
                        .write(issuer.token("reader", Duration.ofSeconds(3)).getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
        return server;
    }

    @Test
    void usersSeeWhatTheyMay(@TempDir Path data) throws Exception {
        // Given
        HttpServer tokens = serveTokens();
        try (SluiceProcess node = start(data);
                Admin admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()))) {
            prepare(admin);

            // When
            Command.Result result = BrowserConsoleIT.browser(
                            "secured.cjs", node.http().replaceFirst(".*//", "https://"), BrowserConsoleIT.images())
                    .withEnvironment(
                            "TOKENS", "http://127.0.0.1:" + tokens.getAddress().getPort())
                    .tryRun("");

            // Then
            assertThat(result.lines()).as("%s", result).hasSize(CHECKS).allMatch(line -> line.startsWith("ok "));
        } finally {
            tokens.stop(0);
        }
    }
}
