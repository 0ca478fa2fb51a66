/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.Counter;
import io.sluice.cli.Cli;
import io.sluice.cli.connection.PropertiesFile;
import io.sluice.server.Broker;
import io.sluice.settings.BrokerSettings;
import io.sluice.testing.Patience;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code sluice security}, with a broker that runs on what {@code init} has written. */
@Isolated
@Tag("slow")
class SecurityCommandIT {
    private static final String PASSWORD = "a \"ü\", \\b=]; $c";

    @TempDir
    private static Path temp;

    private static Path folder;
    private static Cli.Said init;
    private static Broker broker;

    @BeforeAll
    static void start() throws IOException {
        folder = temp.resolve("with space");
        init = Cli.succeeded(Cli.offline("", "security", "init", folder.toString(), "--alias", "*.example.com,::1"));
        Path users = Files.writeString(
                temp.resolve("users"),
                Files.readString(folder.resolve("first-users"))
                        + Files.readString(login("first", PASSWORD).resolve("first-users")));
        Map<String, String> settings = new HashMap<>(PropertiesFile.read("", folder.resolve("broker.properties")));
        settings.putAll(Map.of(
                "listeners",
                "SASL_SSL://127.0.0.1:0",
                "sluice.http.listen",
                "none",
                "log.dirs",
                temp.resolve("data").toString(),
                "sluice.security.bootstrap.file",
                users.toString(),
                "sluice.tls.reload.interval.ms",
                "100",
                "sluice.authentication.timeout.ms",
                "90000"));
        broker = Broker.start(BrokerSettings.parse(settings));
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @Test
    void onlyTheOwnerCanReadTheSecrets() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files)
                    .hasSize(8)
                    .allSatisfy(file -> assertThat(mode(file)).isEqualTo("rw-------"));
        }
        assertThat(List.of(folder, temp.resolve("data"), metadata()))
                .allSatisfy(one -> assertThat(mode(one)).isEqualTo("rwx------"));
        assertThat(init.toString())
                .doesNotContain(
                        Files.readString(folder.resolve("admin.password")).strip());
    }

    @Test
    void initPrintsCommandsThatCanBePastedAndWhatABrowserNeeds() {
        assertThat(init.out())
                .contains(" start --config '" + folder.resolve("broker.properties") + "'\n")
                .contains("until you import " + folder.resolve("ca.pem"));
    }

    @Test
    void initNeverOverwrites() throws IOException {
        String key = Files.readString(folder.resolve("ca.key"));

        Cli.Said said = Cli.offline("", "security", "init", folder.toString());

        assertThat(said.exitCode()).isEqualTo(2);
        assertThat(folder.resolve("ca.key")).hasContent(key);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a:9092", "*.example.com", "a b", ""})
    void anInvalidHostLeavesNothingBehind(String host) {
        Cli.Said said =
                Cli.offline("", "security", "init", temp.resolve("never").toString(), "--host", host);

        assertThat(said.err()).startsWith("sluice: --host: ").hasLineCount(1);
        assertThat(temp.resolve("never")).doesNotExist();
    }

    @Test
    void aRunningNodeLoadsTheRenewedCertificate() throws Exception {
        Cli.succeeded(Cli.offline("", "security", "renew", folder.toString(), "--host", "new.example.org"));

        Awaitility.await()
                .untilAsserted(() -> assertThat(broker.node()
                                .tls("SASL_SSL")
                                .material()
                                .chain()
                                .get(0)
                                .getSubjectAlternativeNames()
                                .toString())
                        .contains("new.example.org", "*.example.com", "localhost"));
        assertThat(admin("", "security status")).containsPattern("SASL_SSL://.* TLS +on +User:admin");
    }

    @Test
    void aByteOrderMarkIsNoPartOfANameOrAPassword() throws IOException {
        // Given
        Path marked = login("marked", "\uFEFFcarol", "\uFEFF" + PASSWORD);

        // When
        admin("\uFEFF" + PASSWORD + "\r\n", "security user set carol");

        // Then
        assertThat(Files.readString(marked.resolve("client.properties")))
                .contains("username=\"carol\"")
                .doesNotContain("feff");
        Cli.succeeded(run(marked, "", "cluster status"));
        admin("", "security user delete carol");
    }

    @Test
    void certificatesThatAnEditorHasSavedAreRenewed() throws IOException {
        // Given
        Path edited = Files.createDirectory(temp.resolve("edited"));
        for (String name : List.of("ca.pem", "ca.key", "node.pem")) {
            Files.writeString(edited.resolve(name), "\uFEFF" + Files.readString(folder.resolve(name)));
        }

        // When
        Cli.succeeded(Cli.offline("", "security", "renew", edited.toString()));

        // Then
        assertThat(edited.resolve("node.key")).exists();
    }

    @Test
    void aWrongKeyOfTheAuthorityRenewsNothing() throws IOException {
        Path mixed = Files.createDirectory(temp.resolve("mixed"));
        for (String name : List.of("ca.pem", "node.pem", "node.key")) {
            Files.copy(folder.resolve(name), mixed.resolve(name));
        }
        Files.copy(folder.resolve("node.key"), mixed.resolve("ca.key"));

        Cli.Said said = Cli.offline("", "security", "renew", mixed.toString());

        assertThat(said.exitCode()).isEqualTo(1);
        assertThat(said.err()).contains("ca.key is not the key of ca.pem");
        assertThat(mixed.resolve("node.pem")).hasSameBinaryContentAs(folder.resolve("node.pem"));
        assertThat(mixed.resolve("node.key")).hasSameBinaryContentAs(folder.resolve("node.key"));
    }

    @Test
    void anEmptyPasswordCreatesNoAdministrator(@TempDir Path own) throws IOException {
        Files.writeString(own.resolve("username"), "admin");
        Files.writeString(own.resolve("password"), "\n");
        String path = own.toString();

        Cli.Said said = Cli.offline("", "security", "login-files", path, "--admin", path, "--ca", "ca.pem");

        assertThat(said).isEqualTo(new Cli.Said(2, "", "sluice: " + own.resolve("password") + " is empty\n"));
        assertThat(own.resolve("first-users")).doesNotExist();
    }

    @Test
    void aFirstUserMayHaveAnyPasswordAndNeedsNoRightForTheClusterStatus() {
        Cli.Said said = run(temp.resolve("first"), "", "cluster status");

        assertThat(Cli.succeeded(said).out()).contains("security    not checked");
    }

    @Test
    void aUserCanDoWhatItsAclsAllowUntilItIsDeleted() throws IOException {
        Path alice = login("alice", PASSWORD);
        admin(PASSWORD + "\n", "security user set alice");
        assertThat(admin("", "security user list")).containsPattern("alice +SCRAM-SHA-256, SCRAM-SHA-512");
        assertThat(run(alice, "no\n", "produce shop.a").err())
                .contains("needs WRITE on topic shop.a")
                .hasLineCount(1);

        admin("", "security acl add alice --producer --consumer --topic shop. --group g --prefixed");
        Cli.succeeded(run(alice, "yes\n", "produce shop.a"));
        assertThat(Cli.succeeded(run(alice, "", "consume shop.a")).out()).isEqualTo("yes\n");
        assertThat(admin("", "security acl list alice --topic shop.a")).hasLineCount(5);
        assertThat(admin("", "security acl list bob")).isEqualTo("no ACLs\n");

        admin("", "security acl remove alice --operation read --topic shop. --prefixed");
        assertThat(run(alice, "", "consume shop.a").err())
                .contains("needs READ on topic shop.a")
                .hasLineCount(1);

        admin("", "security user delete alice");
        assertThat(admin("", "security acl list alice")).isEqualTo("no ACLs\n");
        assertThat(run(alice, "", "topics list").err())
                .contains("Authentication failed")
                .hasLineCount(1);
    }

    @Test
    void aWaitingConsumerLearnsThatItsUserWasDeleted() throws IOException {
        Path waiter = login("waiter", PASSWORD);
        admin(PASSWORD + "\n", "security user set waiter");
        admin("first\n", "produce waited");
        admin("", "security acl add waiter --operation read --topic waited");
        Map<String, Object> settings = new HashMap<>(PropertiesFile.read("", waiter.resolve("client.properties")));
        settings.putAll(Map.of(
                "bootstrap.servers", broker.bootstrap(), "auto.offset.reset", "earliest", "fetch.max.wait.ms", 20_000));
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(consumer.partitionsFor("waited").stream()
                    .map(one -> new TopicPartition("waited", one.partition()))
                    .toList());
            Awaitility.await()
                    .pollInSameThread()
                    .until(() -> !consumer.poll(Duration.ofMillis(100)).isEmpty());

            admin("", "security user delete waiter");
            admin("second\n", "produce waited");

            assertThatThrownBy(() -> consumer.poll(Patience.WITHIN)).isInstanceOf(SaslAuthenticationException.class);
        }
    }

    @Test
    void theSamePasswordChangesNothing() {
        admin(PASSWORD + "\n", "security user set same");
        var before = broker.node().security().image().users().credentials("same");

        String said = admin(PASSWORD + "\n", "security user set same");

        assertThat(said).isEqualTo("same has this password already\n");
        assertThat(broker.node().security().image().users().credentials("same")).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SCRAM-SHA-256", "SCRAM-SHA-512"})
    void anAdministratorChangesTheirOwnPassword(String mechanism) throws IOException {
        Path own = login(mechanism, PASSWORD);
        Path settings = own.resolve("client.properties");
        Files.writeString(
                settings, Files.readString(settings).replace("mechanism=SCRAM-SHA-512", "mechanism=" + mechanism));
        admin(PASSWORD + "\n", "security user set " + mechanism);
        admin("", "security acl add " + mechanism + " --operation alter --cluster");

        Cli.Said said = run(own, "another\n", "security user set " + mechanism);

        assertThat(said).isEqualTo(new Cli.Said(0, "set the password of " + mechanism + "\n", ""));
        assertThat(admin("another\n", "security user set " + mechanism)).contains("already");
        admin("", "security user delete " + mechanism);
    }

    @Test
    void aRepeatedInitChangesNothingOrSaysWhatDiffers(@TempDir Path own) throws IOException {
        String path = own.toString();
        Cli.succeeded(Cli.offline("", "security", "init", path, "--alias", "*.example.com,::1"));
        String key = Files.readString(own.resolve("node.key"));

        Cli.Said same = Cli.offline("", "security", "init", path, "--alias", "*.example.com,::1");
        Cli.Said other = Cli.offline("", "security", "init", path, "--host", "east", "--alias", "*.example.com,::1");

        assertThat(same).isEqualTo(new Cli.Said(0, path + " has these certificates and settings already\n", ""));
        assertThat(other.err())
                .contains("the certificate lacks east", "broker.properties lacks listeners=")
                .hasLineCount(1);
        assertThat(own.resolve("node.key")).hasContent(key);
    }

    @Test
    void theOnlyAdministratorKeepsAllCredentialsAfterARefusedDeletion() {
        var before = broker.node().security().image().users().credentials("admin");

        Cli.Said said = run(folder, "", "security user delete admin");

        assertThat(said.err()).contains("No other user may administer").hasLineCount(1);
        assertThat(broker.node().security().image().users().credentials("admin"))
                .hasSize(2)
                .isEqualTo(before);
    }

    @Test
    void aReaderWhoWritesIsToldWhichRightIsMissing() throws IOException {
        Path reader = login("reader", PASSWORD);
        admin(PASSWORD + "\n", "security user set reader");
        admin("", "topics create news");
        admin("", "security acl add reader --consumer --topic news --topic unborn --group readers");
        double before = denials();

        assertThat(run(reader, "no\n", "produce news").err())
                .startsWith("sluice: not authorized: the user needs WRITE on topic news ")
                .hasLineCount(1);
        assertThat(denials()).isEqualTo(before);
        assertThat(run(reader, "no\n", "produce unborn").err()).contains("needs CREATE and WRITE on topic unborn");
        assertThat(run(reader, "", "consume news --group others").err()).contains("needs READ on group others");
    }

    @Test
    void aClientWithoutTlsGetsOnlyTheHint() {
        Cli.Said said = new Cli(broker.bootstrap()).run("", "topics", "list", "--timeout", "1");

        assertThat(said.err()).startsWith("sluice: no answer ").doesNotContain("Call", "node assignment");
    }

    @ParameterizedTest
    @CsvSource({
        "user set bob, 2, the password is empty",
        "user delete bob, 1, there is no user bob",
        "acl add bob, 2, name a resource",
        "acl add Group:customers --topic t --operation read, 1, User:",
        "acl add user:bob --topic t --operation read, 1, User:",
        "acl add bob --topic t, 2, no operation for topic t",
        "acl add bob --producer, 2, need a --topic",
        "acl add bob --cluster --operation any, 2, is not an operation",
        "acl remove bob --cluster --operation DescribeConfigs, 1, no ACL matches"
    })
    void aMistakeCostsOneLine(String words, int exitCode, String message) {
        Cli.Said said = run(folder, "", "security " + words);

        assertThat(said.err()).contains(message).hasLineCount(1);
        assertThat(said.exitCode()).isEqualTo(exitCode);
    }

    @Test
    void theStatusIsAvailableAsJson() {
        assertThat(admin("", "security status --json")).contains("\"clusterTls\" : true");
    }

    @Test
    void aDumpOfTheMetadataShowsNoCredentials() throws IOException {
        try (Stream<Path> partitions = Files.list(metadata())) {
            Cli.Said said = Cli.offline(
                    "",
                    "log",
                    "dump",
                    "--records",
                    "--json",
                    partitions.findFirst().orElseThrow().toString());

            assertThat(said.out()).contains("baseOffset").doesNotContain("admin", "\"value\"");
        }
    }

    private static double denials() {
        return broker.metrics().find("sluice.authorization.denied").counters().stream()
                .mapToDouble(Counter::count)
                .sum();
    }

    private static Path metadata() {
        return temp.resolve("data/topics/__cluster_metadata");
    }

    private static Path login(String user, String password) throws IOException {
        return login(user, user, password);
    }

    private static Path login(String name, String user, String password) throws IOException {
        Path own = Files.createDirectory(temp.resolve(name));
        Files.writeString(own.resolve("username"), user);
        Files.writeString(own.resolve("password"), password + "\n");
        Cli.succeeded(Cli.offline(
                "",
                "security",
                "login-files",
                own.toString(),
                "--admin",
                own.toString(),
                "--ca",
                folder.resolve("ca.pem").toString()));
        return own;
    }

    private static String admin(String stdin, String words) {
        return Cli.succeeded(run(folder, stdin, words)).out();
    }

    private static Cli.Said run(Path login, String stdin, String words) {
        Stream<String> options = Stream.of(
                "--timeout",
                "90",
                "--client-config",
                login.resolve("client.properties").toString());
        return new Cli(broker.bootstrap())
                .run(stdin, Stream.concat(Stream.of(words.split(" ")), options).toArray(String[]::new));
    }

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }
}
