/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class FlatteningTest {
    private final Change keyless = Records.change(null, "{'n':1}");

    @Test
    void theTransformationOfASinkHidesOnlyUpdatesWithoutKeyAndEnvelope() {
        var flattening = Flattening.of(Map.of("transforms", "a, b", "transforms.b.type", "ExtractNewRecordState"));

        assertThat(flattening.hidesUpdates(keyless)).isTrue();
        assertThat(flattening.hidesUpdates(Records.change("1", "{'n':1}"))).isFalse();
        assertThat(flattening.hidesUpdates(Records.envelope("mysql", "c", null, "{'n':1}")))
                .isFalse();
    }

    @Test
    void aHeaderRevealsTheTransformationOfASource() {
        var flattening = Flattening.of(Map.of());
        assertThat(flattening.hidesUpdates(keyless)).isFalse();

        keyless.record().headers().addString("__debezium.context.connectorName", "postgresql");

        assertThat(flattening.hidesUpdates(keyless)).isTrue();
    }
}
