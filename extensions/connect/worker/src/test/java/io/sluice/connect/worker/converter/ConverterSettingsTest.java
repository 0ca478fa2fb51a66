/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ConverterSettingsTest {
    @Test
    void aRegistryAddressWithALoginIsRefusedWithoutShowingIt() {
        var given = Map.of("schema.registry.url", "https://me:hunter2@127.0.0.1");

        assertThatThrownBy(() -> new ConverterSettings(given, false))
                .hasMessageContaining("without a login")
                .hasMessageNotContaining("hunter2");
    }
}
