/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HttpsSettingsTest {
    private static final String HOST_CHECK = "listeners.https.ssl.endpoint.identification.algorithm";

    @TempDir
    Path folder;

    @Test
    void theWorkerChecksHostNamesIfItsNodeDoes() throws Exception {
        assertThat(settings(Map.of(), "https")).containsEntry(HOST_CHECK, "https");
        assertThat(settings(Map.of(), null)).containsEntry(HOST_CHECK, "");
    }

    @Test
    void httpsGetsTheKeyStoreOfTheKafkaClientsButNotTheirLogin() throws Exception {
        var client = Map.of("ssl.keystore.location", "node.p12", "sasl.jaas.config", "login");

        assertThat(settings(client, "https"))
                .containsEntry("listeners.https.ssl.keystore.location", "node.p12")
                .doesNotContainValue("login");
    }

    private Map<String, String> settings(Map<String, String> client, String hostCheck) throws Exception {
        return HttpsSettings.of("", folder.resolve("trust.jks"), client, hostCheck);
    }
}
