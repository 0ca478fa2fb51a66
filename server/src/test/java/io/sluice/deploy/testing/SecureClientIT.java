/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import io.sluice.client.Produce;
import io.sluice.client.Record;
import io.sluice.client.SluiceClient;
import io.sluice.client.StartFrom;
import io.sluice.client.Subscribe;
import io.sluice.cluster.metadata.Controller;
import io.sluice.security.user.ScramCredential;
import io.sluice.security.user.ScramMechanism;
import io.sluice.settings.value.Secret;
import io.sluice.testing.Requirement;
import io.sluice.testing.TestCertificate;
import io.sluice.testing.TokenIssuer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Both clients against a broker with HTTPS, a private CA and logins. */
@Timeout(300)
class SecureClientIT {
    private static final TokenIssuer ISSUER = new TokenIssuer();

    @TempDir
    private static Path folder;

    private static SluiceBroker broker;
    private static Path ca;

    @BeforeAll
    static void start() throws Exception {
        TestCertificate authority = TestCertificate.authority("CN=ca");
        ca = Files.writeString(folder.resolve("ca.pem"), authority.certificatePem());
        SluiceBroker.Builder builder = SluiceBroker.builder()
                .config("sluice.http.listen", "https://127.0.0.1:0")
                .config("sluice.http.authentication", "basic,bearer")
                .config("sasl.oauthbearer.clock.skew.seconds", "0");
        authority.localhost().settings().forEach(builder::config);
        ISSUER.settings(folder).forEach(builder::config);
        broker = builder.start();
        broker.broker()
                .node()
                .controller()
                .alterUsers(List.of(Controller.UserChange.set(
                        "alice", ScramCredential.ofPassword(ScramMechanism.SHA_256, 4096, Secret.of("secret")))))
                .toCompletableFuture()
                .get();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrap()))) {
            admin.createTopics(Stream.of("java", "js", "renewed")
                            .map(name -> new NewTopic(name, 1, (short) 1))
                            .toList())
                    .all()
                    .get();
        }
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static SluiceClient.Builder builder() {
        return SluiceClient.builder(broker.http().orElseThrow().toString());
    }

    private static CompletableFuture<List<String>> read(SluiceClient client, String topic, int count) {
        return Source.fromPublisher(client.subscribe(
                        Subscribe.to(topic).from(StartFrom.earliest()).limit(count)))
                .map(Record::valueAsString)
                .runWith(Sink.seq(), broker.broker().actorSystem())
                .toCompletableFuture();
    }

    private static void write(SluiceClient client, String topic, Source<String, ?> values) {
        values.map(value -> Record.of(topic, null, value))
                .runWith(
                        Sink.fromSubscriber(client.produce(Produce.to(topic))),
                        broker.broker().actorSystem());
    }

    @Test
    void passwordsAndTokensWorkOverTls() throws Exception {
        try (SluiceClient writer =
                        builder().trust(ca).password("alice", "secret").build();
                SluiceClient reader = builder()
                        .trust(ca)
                        .token(() -> ISSUER.token("bob", Duration.ofHours(1)))
                        .build()) {
            write(writer, "java", Source.single("hello"));

            assertThat(read(reader, "java", 1).get()).containsExactly("hello");
        }
    }

    @Test
    void aWrongPasswordAndAnUnknownCaAreNotRetried() {
        try (SluiceClient wrong = builder().trust(ca).password("alice", "wrong").build();
                SluiceClient doubtful = builder().password("alice", "secret").build()) {
            assertThatThrownBy(read(wrong, "java", 1)::get).hasMessageContainingAll("REFUSED", "401");
            assertThatThrownBy(read(doubtful, "java", 1)::get).hasMessageContainingAll("REFUSED", "is not trusted");
        }
    }

    @Test
    void sluiceJsUsesThePrivateCa() throws Exception {
        Requirement.NODE.check();
        var node = new ProcessBuilder(
                        "node",
                        "--no-warnings",
                        "--input-type=module",
                        "-e",
                        """
    const url = process.argv[1], credentials = { user: 'alice', password: 'secret' };
    const source = await (await fetch(url + '/sluice.js')).text();
    const { produce, subscribe } = await import('data:text/javascript,' + encodeURIComponent(source));
    await produce(url, 'js', [{ value: 'hello' }], { credentials });
    console.log((await subscribe(url, { topic: 'js', from: 'earliest', retries: 5, credentials }).next()).value.value);
    process.exit();
    """,
                        broker.http().orElseThrow().toString())
                .redirectErrorStream(true);
        node.environment().put("NODE_EXTRA_CA_CERTS", ca.toString());

        assertThat(node.start().getInputStream()).hasContent("hello");
    }

    @Test
    @Tag("slow")
    void streamsOutliveTokensOfFiveSeconds() throws Exception {
        List<String> values =
                IntStream.range(0, 150).mapToObj(Integer::toString).toList();
        try (SluiceClient client = builder()
                .trust(ca)
                .retries(0)
                .token(() -> ISSUER.token("bob", Duration.ofSeconds(5)))
                .build()) {
            write(client, "renewed", Source.from(values).throttle(1, Duration.ofMillis(100)));

            assertThat(read(client, "renewed", values.size()).get()).isEqualTo(values);
        }
    }
}
