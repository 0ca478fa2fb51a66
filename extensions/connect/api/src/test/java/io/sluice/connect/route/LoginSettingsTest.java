/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.engine.secret.SecretCipher;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoginSettingsTest {
    @ParameterizedTest
    @CsvSource({
        "org.apache.kafka.connect.mirror.MirrorSourceConnector, source.cluster.bootstrap.servers, target.cluster.",
        "MirrorSourceConnector, admin.bootstrap.servers,",
        "MirrorCheckpoint, x, target.cluster.",
        "MirrorSourceConnector, target.admin.bootstrap.servers,",
        "io.debezium.MySqlConnector, schema.history.internal.kafka.topic, schema.history.internal.kafka.",
        "org.apache.iceberg.connect.IcebergSinkConnector, x, iceberg.kafka.",
        "org.apache.iceberg.connect.IcebergSinkConnector, iceberg.kafka.bootstrap.servers,",
        "io.debezium.PostgresConnector, x,"
    })
    void ownClientsGetTheLoginUnlessTheyGoToAnotherCluster(String type, String setting, String prefix) {
        Map<String, String> settings = new HashMap<>(Map.of("connector.class", type, setting, "given"));

        Map<String, String> login = LoginSettings.of(new SecretCipher(new byte[32]), "shop", "the login", settings);

        assertThat(login.values()).allMatch(LoginSettings::isInternal);
        assertThat(login).containsKey("producer.override.sasl.jaas.config");
        if (prefix == null) {
            assertThat(login).hasSize(3);
        } else {
            assertThat(login).containsEntry(prefix + "bootstrap.servers", "${node:bootstrap.servers}");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "producer.override.sasl.jaas.config, x",
        "consumer.override.bootstrap.servers, x",
        "admin.override.ssl.truststore.location, x",
        "admin.override.security.protocol, x",
        "topics, 'orders, __connect_offsets'",
        "config.providers, x",
        "source.cluster.config.providers, x",
        "topic, ${node:ssl.key.password}"
    })
    void aSettingThatLeavesTheUsersRightsIsRefusedByName(String name, String value) {
        assertThatThrownBy(() -> LoginSettings.requireAllowed(Map.of(name, value, "producer.override.linger.ms", "5")))
                .hasMessageStartingWith("Remove the setting \"" + name + "\"");
    }

    @ParameterizedTest
    @CsvSource({"JdbcSink, sluice.admin.", "io.debezium.MySqlConnector, schema.history.internal.producer."})
    void aClientLosesTheLoginWhenItGetsServersOfItsOwn(String type, String client) {
        var cipher = new SecretCipher(new byte[32]);
        var settings = new HashMap<>(Map.of("connector.class", type, "schema.history.internal.kafka.topic", "history"));
        assertThat(LoginSettings.of(cipher, "shop", "login", settings)).containsKey(client + "sasl.jaas.config");

        settings.put(client + "bootstrap.servers", "given");

        assertThat(LoginSettings.of(cipher, "shop", "login", settings)).doesNotContainKey(client + "sasl.jaas.config");
    }

    @Test
    void aStoredJdbcSinkDoesNotBecomeStrict() {
        Map<String, String> sink = Map.of("connector.class", "io.sluice.connectors.jdbc.JdbcSinkConnector");
        Map<String, String> marked = Map.of("connector.class", "JdbcSink", "sluice.strict", "");

        assertThat(LoginSettings.strict(sink, Map.of())).containsOnlyKeys("sluice.strict");
        assertThat(LoginSettings.strict(sink, marked)).isNotEmpty();
        assertThat(LoginSettings.strict(sink, sink)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"MongoSink", "io.sluice.connectors.elasticsearch.ElasticsearchSinkConnector"})
    void onlyANewSinkForDocumentsIsStrict(String type) {
        Map<String, String> sink = Map.of("connector.class", type);

        assertThat(LoginSettings.strict(sink, Map.of())).containsOnlyKeys("sluice.strict");
        assertThat(LoginSettings.strict(sink, sink)).isEmpty();
    }

    @Test
    void aJdbcSinkKeepsTheNameOfItsStoredOffsets() {
        Map<String, String> sink = Map.of("connector.class", "io.sluice.connectors.jdbc.JdbcSinkConnector");

        Map<String, String> ofNew = LoginSettings.clusterId(sink, Map.of());

        assertThat(ofNew).containsOnlyKeys("sluice.cluster.id");
        assertThat(LoginSettings.clusterId(sink, ofNew)).isEqualTo(ofNew);
        assertThat(LoginSettings.clusterId(sink, sink)).isEmpty();
    }
}
