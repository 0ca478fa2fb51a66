/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.elasticsearch;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.connectors.Settings;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServerTest {
    @ParameterizedTest
    @ValueSource(strings = {"http://me:hunter2@127.0.0.1", "http://127.0.0.1?key=hunter2", "http://127.0.0.1/ hunter2"})
    void anAddressWithASecretIsRefusedWithoutShowingIt(String url) {
        var settings = new Settings(ElasticsearchSinkConnector.definition(), Map.of(Settings.URL, url));

        assertThatThrownBy(() -> new Server(settings))
                .hasMessageMatching("(Put the login|The address must) .*")
                .hasMessageNotContaining("hunter2")
                .hasNoCause();
    }
}
