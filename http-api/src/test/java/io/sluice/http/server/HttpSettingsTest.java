/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.settings.BrokerSettings;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The settings of this module are checked like the node's own. */
class HttpSettingsTest {
    @Test
    void anOriginWithAPathIsRefused() {
        assertThatThrownBy(() -> BrokerSettings.parse(Map.of("sluice.websocket.origins", "https://a.example/app")))
                .hasMessage(
                        "sluice.websocket.origins=https://a.example/app: must be a list of origins like https://example.org"
                                + " or http://example.org:3000 (scheme, host and port, no path), null or *");
    }
}
