/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FormerKeysTest {
    @ParameterizedTest
    @ValueSource(strings = {"metrics.jmx.whitelist", "metrics.jmx.blacklist", "zookeeper.connect"})
    void aKeyThatKafka4HasDroppedIsKnown(String key) {
        assertThat(FormerKeys.contains(key)).isTrue();
        assertThat(ConfigCatalog.BROKER.find(key)).isEmpty();
    }
}
