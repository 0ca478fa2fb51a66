/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.security.user.FirstUsers;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.ClientAuth;
import io.sluice.settings.Findings;
import io.sluice.settings.SettingsSource;
import io.sluice.settings.value.Secret;
import io.sluice.testing.Requirement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KafkaVariablesTest {
    private final Findings findings = new Findings();

    @TempDir
    private Path root;

    private BrokerSettings read(String... environment) {
        KafkaVariables variables = new KafkaVariables(
                Stream.of(environment)
                        .map(one -> one.split("=", 2))
                        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1])),
                new ImageFiles(root),
                findings);
        List<SettingsSource> sources = new ArrayList<>(variables.belowFile());
        sources.addAll(variables.aboveFile());
        BrokerSettings settings = BrokerSettings.read(variables.defaults(), sources, findings);
        assertThat(findings.refusals()).isEmpty();
        return settings;
    }

    private Path mount(String name, String content) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, content);
    }

    @ParameterizedTest
    @CsvSource({
        "KAFKA_NUM_PARTITIONS, num.partitions",
        "KAFKA_SLUICE_QUEUES_MAX, sluice.queues.max",
        "KAFKA_LISTENER_NAME_A__B___C_MAX_CONNECTIONS, listener.name.a_b-c.max.connections",
        "KAFKA_CFG_NUM_PARTITIONS, num.partitions",
        "KAFKA_CFG_LISTENER_NAME_SASL_SSL_SCRAM_SHA_256_CONNECTIONS_MAX_REAUTH_MS,"
                + " listener.name.sasl_ssl.scram-sha-256.connections.max.reauth.ms",
        "CLUSTER_ID, sluice.cluster.id"
    })
    void aVariableBecomesAKey(String variable, String key) {
        assertThat(read(variable + "=7").values()).containsEntry(key, "7");
    }

    @Test
    void whatKubernetesSaysAboutServicesIsNoSetting() {
        BrokerSettings settings = read(
                "KAFKA_PORT=tcp://10.0.0.1:9092",
                "KAFKA_PORT_9092_TCP_PORT=9092",
                "KAFKA_SLUICE_SERVICE_HOST=10.0.0.1",
                "KAFKA_SERVICE_PORT_CLIENT=9092",
                "OTHER=1");

        assertThat(settings.values()).isEmpty();
        assertThat(findings.warnings()).isEmpty();
    }

    @Test
    void aWarningNamesTheVariableAndNotItsValue() {
        read("KAFKA_JMX_PORT=MARK", "KAFKA_HEAP_OPTS=MARK", "KAFKA_SSL_KEY_CREDENTIALS=MARK");

        assertThat(findings.warnings())
                .hasSize(3)
                .allMatch(line -> line.startsWith("KAFKA_") && !line.contains("MARK"));
    }

    @Test
    void theAdvertisedListenersAreBoundAndTlsComesFromTheFolderOfSecrets() throws IOException {
        mount("etc/kafka/secrets/password", "sesame\n");

        BrokerSettings settings = read(
                "KAFKA_ADVERTISED_LISTENERS=SSL://a:1,PLAINTEXT://[::1]:2",
                "KAFKA_SSL_CLIENT_AUTH=required",
                "KAFKA_SSL_KEYSTORE_FILENAME=keys",
                "KAFKA_SSL_KEYSTORE_CREDENTIALS=password",
                "KAFKA_SSL_KEY_CREDENTIALS=password",
                "KAFKA_SSL_TRUSTSTORE_FILENAME=trusted",
                "KAFKA_SSL_TRUSTSTORE_CREDENTIALS=password");

        assertThat(settings.listeners()).hasToString("[SSL://0.0.0.0:1, PLAINTEXT://0.0.0.0:2]");
        assertThat(settings.values())
                .containsAllEntriesOf(Map.of(
                        "ssl.keystore.location", root + "/etc/kafka/secrets/keys",
                        "ssl.truststore.location", root + "/etc/kafka/secrets/trusted",
                        "ssl.keystore.password", "sesame",
                        "ssl.key.password", "sesame",
                        "ssl.truststore.password", "sesame"));
        assertThat(findings.warnings()).isEmpty();
    }

    @Test
    void aValueMayBeContinuedOnTheNextLine() {
        BrokerSettings settings = read(
                "KAFKA_SASL_JAAS_CONFIG="
                        + "org.apache.kafka.common.security.plain.PlainLoginModule required \\\n  user_a=\"1\"\nuser_b=\"2\";\n");

        assertThat(settings.security().passwords("PLAINTEXT")).containsOnlyKeys("a", "b");
    }

    @Test
    void bitnamisUsersCanUsePlainAndScram() {
        BrokerSettings settings = read(
                "KAFKA_CFG_LISTENERS=SASL_PLAINTEXT://:1",
                "KAFKA_CLIENT_USERS=ann,bob",
                "KAFKA_CLIENT_PASSWORDS=a\"b,c]");

        assertThat(settings.security().listener("SASL_PLAINTEXT").mechanisms()).hasSize(3);
        assertThat(settings.security().passwords("SASL_PLAINTEXT"))
                .isEqualTo(Map.of("ann", Secret.of("a\"b"), "bob", Secret.of("c]")));
        assertThat(FirstUsers.read(settings.security()).names()).containsOnly("ann", "bob");
    }

    @Test
    void bitnamisTlsRequiresClientCertificatesAndHasNoDefaultUser() throws IOException {
        Path keys = mount("opt/bitnami/kafka/config/certs/kafka.keystore.jks", "");

        BrokerSettings settings = read("KAFKA_CFG_LISTENERS=SSL://:1", "KAFKA_CERTIFICATE_PASSWORD=sesame");

        assertThat(settings.security().listener("SSL").clientAuth()).isEqualTo(ClientAuth.REQUIRED);
        assertThat(settings.values())
                .containsEntry("ssl.keystore.location", keys.toString())
                .containsEntry("ssl.keystore.password", "sesame")
                .doesNotContainKey("sasl.jaas.config");
    }

    @Test
    void bitnamisUsersMayBeSeparatedBySemicolonsOrSpaces() {
        BrokerSettings settings = read("KAFKA_CLIENT_USERS=ann;bob", "KAFKA_CLIENT_PASSWORDS=a b");

        assertThat(settings.security().passwords("PLAINTEXT"))
                .isEqualTo(Map.of("ann", Secret.of("a"), "bob", Secret.of("b")));
    }

    @Test
    void bitnamisTlsMayRequireClientCertificatesOnOneListener() {
        BrokerSettings settings = read(
                "KAFKA_CFG_LISTENERS=SSL://:1,SASL_SSL://:2",
                "KAFKA_TLS_CLIENT_AUTH=none",
                "KAFKA_TLS_SASL_SSL_CLIENT_AUTH=required");

        assertThat(settings.security().listener("SSL").clientAuth()).isEqualTo(ClientAuth.NONE);
        assertThat(settings.security().listener("SASL_SSL").clientAuth()).isEqualTo(ClientAuth.REQUIRED);
    }

    @Test
    void aMountedFileSwitchesBitnamisVariablesOff() throws IOException {
        Path file = mount("bitnami/kafka/config/server.properties", "");

        assertThat(read("KAFKA_CFG_NUM_PARTITIONS=7").values()).isEmpty();
        assertThat(new ImageFiles(root).serverProperties()).contains(file);
    }

    @Test
    void theDataGoesToAVolumeOfAnotherImage() throws IOException {
        Requirement.LINUX.check();
        Files.createSymbolicLink(root.resolve("bitnami"), Path.of("/proc"));

        BrokerSettings settings = read();

        Files.delete(root.resolve("bitnami"));
        assertThat(settings.dataDirectory()).isEqualTo(root.resolve("bitnami/kafka/data"));
    }
}
