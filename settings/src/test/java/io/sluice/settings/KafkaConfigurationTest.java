/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.settings.value.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A configuration that was written for Kafka: what is obeyed, what gets a warning, and what is refused. */
class KafkaConfigurationTest {
    private static final String PROVIDER = "org.apache.kafka.common.config.provider.";
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String THREE_VOTERS = "controller.quorum.voters=3@c:9093,1@a:9093,2@b:9093";

    private final Map<String, String> defaults = new HashMap<>();
    private Findings findings;

    @TempDir
    private Path folder;

    private BrokerSettings read(String... lines) {
        Map<String, String> values = new HashMap<>(Map.of("log.dir", folder.toString()));
        for (String line : lines) {
            String[] setting = line.split("=", 2);
            values.put(setting[0], setting[1]);
        }
        findings = new Findings();
        return BrokerSettings.read(defaults, List.of(new SettingsSource("file", values)), findings);
    }

    private BrokerSettings accepted(String... lines) {
        BrokerSettings settings = read(lines);
        assertThat(findings.refusals()).isEmpty();
        return settings;
    }

    private static void markAsUsed(Path data) throws IOException {
        Files.writeString(Files.createDirectories(data).resolve("node.properties"), "node.id=1\ncluster.id=old\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "vendor.feature.enable=true | file: vendor.feature.enable: unknown key (ignored)",
                "num.partitons=3 | did you mean num.partitions?",
                "log.retention.hour=1 log.retention.ms=5 | log.retention.hour: unknown key",
                "num.io.threads=0 | num.io.threads: without effect in Sluice",
                "sasl.kerberos.service.name=kafka | sasl.kerberos.service.name: without effect",
                "sasl.login.callback.handler.class=a.B | sasl.login.callback.handler.class: without effect",
                "replica.selector.class=a.B | the default applies",
                "replica.socket.timeout.ms=0 | the default applies",
                "log.cleaner.io.max.bytes.per.second=-1 | the default applies",
                "group.min.session.timeout.ms=1900000 | contradicts group.max.session.timeout.ms=1800000",
                "broker.id=-1 | the default applies",
                "listener.name.plaintext.num.network.threads=2 | (ignored)",
                "listener.name.gone.ssl.keystore.location=a | there is no listener gone",
                "inter.broker.listener.name=GONE | there is no such listener; the nodes use PLAINTEXT",
                "advertised.listeners=GONE://a:1 | there is no listener GONE",
                "advertised.listeners=PLAINTEXT://a:1 | add listeners=PLAINTEXT://:9092",
                "listeners=SSL://:1 ssl.enabled.protocols=TLSv1.2,TLSv1 | offers only TLSv1.2",
                "listeners=SSL://:1 ssl.cipher.suites=OLD,TLS_AES_128_GCM_SHA256 | offers only TLS_AES_128_GCM_SHA256",
                "listeners=SASL_SSL://:1 sasl.enabled.mechanisms=GSSAPI,PLAIN | offers only PLAIN",
                "listeners=SASL_SSL://:1 sasl.enabled.mechanisms=PLAIN | has no users",
                "listeners=SASL_SSL://:1 sasl.enabled.mechanisms=SCRAM-SHA-256 | sluice.security.bootstrap.file",
                "authorizer.class.name=kafka.security.auth.SimpleAclAuthorizer | ACLs are enforced",
                "zookeeper.connect=z:2181 | this node runs alone",
                "controller.quorum.bootstrap.servers=a:9093 | this node runs alone",
                "controller.quorum.voters=1@a:1,2@b:1 | those that vote are 1",
                "process.roles=broker sluice.cluster.voters=1 | because --seeds or --voters is set",
                "log.dirs=first,second | uses only the first directory, first",
                "log.dirs=~/data | ~ is not replaced",
                "broker.rack=${vault:a:b} | stays as it is written"
            })
    void aLineWithoutEffectGetsAWarning(String lines, String warning) {
        accepted(lines.split(" "));

        assertThat(findings.warnings()).anySatisfy(line -> assertThat(line).contains(warning));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "sluice.no.such.key=1 | unknown key",
                "authoriser.class.name=a | did you mean authorizer.class.name?",
                "SSL_CLIENT_AUTH=required | did you mean ssl.client.auth?",
                "listener.name.ssl.ssl.client.auht=required | unknown key",
                "log.retention.hour=9999 | did you mean log.retention.hours?",
                "remote.log.storage.system.enable=true | would be missing",
                "sluice.tier.store=gs://archive | must be a folder or s3://bucket/prefix",
                "sluice.tier.store=s3:/archive | must be a folder or s3://bucket/prefix",
                "sluice.tier.store=s3://archive/../other | must be a folder or s3://bucket/prefix",
                "sluice.tier.store=s3://key:secret@archive | must be a folder or s3://bucket/prefix",
                "sluice.backup.key=short | at least 16 characters",
                "sluice.backup.interval.ms=1000 | set sluice.tier.store on every node",
                "sluice.tier.restore=../a | must be true, false, the name of a backup",
                THREE_VOTERS + " sluice.tier.default=true | set sluice.tier.store on every node",
                "listener.name.plaintext.principal.builder.class=a.B | DefaultKafkaPrincipalBuilder",
                "create.topic.policy.class.name=a.B | what the policy forbids",
                "advertised.listeners=SSL://a:1 | there is no listener SSL",
                "broker.rack=${env:SLUICE_UNSET} | is not set",
                "config.providers=v config.providers.v.class=a.B ssl.key.password=${v:a} | needs Kafka's",
                "zookeeper.connect=z:2181 default.replication.factor=2 | set --seeds and --voters",
                "process.roles=controller | no separate controllers",
                "process.roles=broker controller.quorum.voters=7@a:1 | no separate controllers",
                "controller.quorum.voters=7@a:1 | node 1 is not among them",
                "controller.quorum.voters=1@a:1,2@a:1,3@a:1 | the same address",
                "controller.quorum.bootstrap.servers=a:1,b:1,c:1 | set --seeds and --voters",
                THREE_VOTERS + " controller.listener.names=SSL | sluice.cluster.tls=true"
            })
    void aLineThatMustNotBeIgnoredIsRefused(String lines, String refusal) {
        read(lines.split(" "));

        assertThat(findings.refusals()).singleElement().asString().contains(refusal);
    }

    @Test
    void allProblemsAreNamedAtOnce() {
        read("num.partitions=x", "sluice.x=1", "listeners=A://:1,b", "sluice.http.listen=c", "sluice.cluster.seeds=d");

        assertThat(findings.refusals()).hasSize(6);
    }

    @Test
    void noFindingQuotesASecret() throws IOException {
        Path file = Files.writeString(folder.resolve("secret"), "MARK");

        read(
                "plugin.secret.key=MARK",
                "delegation.token.secret.key=MARK",
                "MARK+of/a+broken+line=",
                "token.MARK.signature=",
                "ssl.key.password=~MARK #${MARK:x}",
                "sasl.jaas.config=MARK",
                "num.partitions=${file:" + file + "}");

        assertThat(findings.refusals()).hasSize(2);
        assertThat(findings.warnings()).hasSize(5);
        assertThat(findings.refusals() + " " + findings.warnings()).doesNotContain("MARK");
    }

    @Test
    void aCommentAfterAValueIsPartOfItAndGetsAWarning() {
        assertThat(accepted("broker.rack=north # hall 2").rack()).contains("north # hall 2");
        assertThat(findings.warnings()).singleElement().asString().startsWith("file: broker.rack: the #");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "group.min.session.timeout.ms=0",
                "max.connections=0",
                "max.connections.per.ip=0",
                "log.retention.bytes=-2",
                "log.retention.hours=-5",
                "log.cleanup.policy=delete,delete",
                "follower.replication.throttled.rate=0",
                "queued.max.request.bytes=-2"
            })
    void anExtremeThatKafkaAllowsIsObeyed(String line) {
        String key = line.substring(0, line.indexOf('='));

        assertThat(key + "=" + accepted(line).string(key)).isEqualTo(line);
    }

    @ParameterizedTest
    @ValueSource(longs = {-1, Long.MAX_VALUE})
    void connectionsMayBeIdleForEver(long setting) {
        long idleMs = accepted("connections.max.idle.ms=" + setting).connectionsMaxIdleMs();

        assertThat(idleMs * 1_000_000).as("in nanoseconds").isGreaterThan(Long.MAX_VALUE / 2);
    }

    @Test
    void withoutThreadsNothingIsCompacted() {
        assertThat(accepted("log.cleaner.threads=0").logCleanerEnable()).isFalse();
    }

    @Test
    void aListenerMayHaveAnyNameAndItsOwnSettings() {
        BrokerSettings settings = accepted(
                "listeners=TLS-9093://:1,a.b://:2,controller://:3",
                "advertised.listeners=tls-9093://host:4",
                "controller.listener.names=CONTROLLER",
                "listener.security.protocol.map=TLS-9093:SSL,A.B:SSL",
                "listener.name.tls-9093.ssl.client.auth=required",
                "listener.name.a.b.ssl.client.auth=requested");

        assertThat(settings.security().kafkaListeners())
                .map(ListenerSettings::clientAuth)
                .containsExactly(ClientAuth.REQUIRED, ClientAuth.REQUESTED);
        assertThat(settings.advertised("TLS-9093")).contains(new Listener("TLS-9093", "host", 4));
    }

    @Test
    void nodesPreferTheListenerThatIsNamedAfterTheProtocol() {
        BrokerSettings settings =
                accepted("listeners=OUT://:1,PLAINTEXT://:2", "listener.security.protocol.map=OUT:PLAINTEXT");

        assertThat(settings.security().interBrokerListener()).isEqualTo("PLAINTEXT");
    }

    @ParameterizedTest
    @CsvSource({
        "port=7, '', PLAINTEXT://127.0.0.1:7, ",
        "port=7, PLAINTEXT://0.0.0.0:9092, PLAINTEXT://0.0.0.0:7, ",
        "host.name=10.0.0.1 advertised.host.name=b, '', PLAINTEXT://10.0.0.1:9092, PLAINTEXT://b:9092",
        "port=7 advertised.port=8, '', PLAINTEXT://127.0.0.1:7, PLAINTEXT://:8",
        "port=7 listeners=PLAINTEXT://:1, '', PLAINTEXT://:1, "
    })
    void hostAndPortStandInForListeners(String lines, String standard, String bound, String advertised) {
        if (!standard.isEmpty()) {
            defaults.put("listeners", standard);
        }

        BrokerSettings settings = accepted(lines.split(" "));

        assertThat(settings.listeners()).singleElement().hasToString(bound);
        assertThat(settings.advertisedHostOrPort("PLAINTEXT")
                        .map(Listener::toString)
                        .orElse(null))
                .isEqualTo(advertised);
    }

    @Test
    void providersWorkInEveryKeyAndUnderAnyName() throws IOException {
        Files.writeString(folder.resolve("partitions"), "4\n");
        Path file = Files.writeString(folder.resolve("values"), "jaas=" + PLAIN + "user_a=\"b\";");

        BrokerSettings settings = accepted(
                "config.providers=e,f,d",
                "config.providers.e.class=" + PROVIDER + "EnvVarConfigProvider",
                "config.providers.f.class=" + PROVIDER + "FileConfigProvider",
                "config.providers.d.class=" + PROVIDER + "DirectoryConfigProvider",
                "broker.rack=in ${e:PATH}",
                "sasl.jaas.config=${f:" + file + ":jaas}",
                "num.partitions=${d:" + folder + ":partitions}");

        assertThat(findings.warnings()).isEmpty();
        assertThat(settings.rack()).contains("in " + System.getenv("PATH"));
        assertThat(settings.security().passwords("PLAINTEXT")).isEqualTo(Map.of("a", Secret.of("b")));
        assertThat(settings.defaultPartitions()).isEqualTo(4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0123456789abcdef\n", "\uFEFF0123456789abcdef\r\n", " 0123456789abcdef \n\n"})
    void aBackupKeyIsTheSameHoweverItWasSaved(String saved) throws IOException {
        Path file = Files.writeString(folder.resolve("key"), saved);

        assertThat(List.of(saved, "${file:" + file + "}"))
                .allSatisfy(value -> assertThat(BrokerSettings.parse(Map.of("sluice.backup.key", value))
                                .backupKey())
                        .contains("0123456789abcdef"));
    }

    private BrokerSettings withJaasFile(String content) throws IOException {
        return accepted(
                "sluice.security.jaas.file=" + Files.writeString(folder.resolve("jaas.conf"), content),
                "listeners=A://:1,B://:2,C://:3",
                "listener.security.protocol.map=A:SASL_SSL,B:SASL_SSL,C:SASL_SSL",
                "sasl.enabled.mechanisms=PLAIN",
                "listener.name.c.plain.sasl.jaas.config=" + PLAIN + "user_nobody=\"\";");
    }

    @Test
    void aJaasFileHasUsersForAllListenersOrForOne() throws IOException {
        SecuritySettings settings = withJaasFile("KafkaServer { " + PLAIN + "user_ann=\"1\"; };\n"
                        + "b.KafkaServer { " + PLAIN + "user_bob=\"2\"; };\n"
                        + "Client { other.Module required user_eve=\"3\"; };")
                .security();

        assertThat(settings.passwords("A")).isEqualTo(Map.of("ann", Secret.of("1")));
        assertThat(settings.passwords("B")).containsOnlyKeys("bob");
        assertThat(settings.passwords("C")).as("its own text wins").isEmpty();
    }

    @Test
    void aBrokenJaasFileGetsAWarningThatDoesNotQuoteIt() throws IOException {
        withJaasFile("KafkaServer { " + PLAIN + "user_ann MARK; };");

        assertThat(findings.warnings().toString())
                .contains("no valid JAAS file")
                .doesNotContain("MARK");
    }

    @Test
    void kafkasVotersBecomeSeedsAndVoters() {
        ClusterSettings cluster = accepted(THREE_VOTERS, "node.id=2").cluster();

        assertThat(cluster.seeds()).hasToString("[a:9093, b:9093, c:9093]");
        assertThat(cluster.voters()).containsExactly(1, 2, 3);
        assertThat(cluster.listen()).hasToString("b:9093");
    }

    @Test
    void aVoterMayLeaveOutItsHost() {
        assertThat(accepted("controller.quorum.voters=1@:9093").cluster().voters())
                .containsExactly(1);
    }

    @Test
    void aNodeThatHasJoinedThemJoinsThemAgain() throws IOException {
        KafkaQuorum.remember(accepted(THREE_VOTERS));
        markAsUsed(folder);

        assertThat(accepted(THREE_VOTERS).cluster().voters()).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {THREE_VOTERS, "process.roles=broker", "zookeeper.connect=z:1 default.replication.factor=3"})
    void aNodeThatHasRunAloneGoesOnWithAWarning(String lines) throws IOException {
        markAsUsed(folder);

        assertThat(accepted(lines.split(" ")).cluster().hasSeeds()).isFalse();
        assertThat(findings.warnings()).anyMatch(line -> line.contains("keeps running alone"));
    }

    @Test
    void aSecondFolderWithDataIsRefused() throws IOException {
        markAsUsed(folder);

        read("log.dirs=first," + folder);

        assertThat(findings.refusals()).singleElement().asString().contains(folder + " is not empty");
    }

    @Test
    void dataInTheDefaultFolderOfAnImageIsNotLeftBehind() throws IOException {
        Path standard = folder.resolve("standard");
        markAsUsed(standard);
        defaults.put("log.dir", standard.toString());

        assertThat(accepted("log.dirs=" + folder.resolve("other")).dataDirectory())
                .isEqualTo(standard);
    }
}
