/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlotCheckTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            99,     , initial, no_validation, true
            99,   90, initial, trust_offset,  true
            100,    , initial, no_validation, false
            90,  100, initial, no_validation, false
            110,  90, initial, no_validation, false
            99,   90, always,  no_validation, false
            99,   90, initial, TRUST_SLOT,    false
            """)
    void aSlotMayBeAheadOnlyIfTheSettingsAcceptIt(
            long change, Long commit, String snapshot, String strategy, boolean fails) {
        // Given
        var settings = new DebeziumSettings(Map.of("snapshot.mode", snapshot, "offset.mismatch.strategy", strategy));
        var slot = new SourceDatabase.Slot("shop", 0, false, false, 100);
        Map<String, Long> offset = new HashMap<>(Map.of("lsn", change));
        offset.put("lsn_commit", commit);

        // When
        Throwable failure = catchThrowable(() -> SlotCheck.requireNoGap(settings, slot, offset));

        // Then
        assertThat(failure != null).as("%s", failure).isEqualTo(fails);
    }

    @Test
    void aMissingSlotIsALossOnlyOnceTheStreamHasBegun() {
        var settings = new DebeziumSettings(Map.of("slot.name", "sluice_shop"));

        SlotCheck.requireNoPosition(settings, null);
        SlotCheck.requireNoPosition(settings, Map.of("lsn", 7, "snapshot", "INITIAL"));
        assertThatThrownBy(() -> SlotCheck.requireNoPosition(settings, Map.of("lsn", 7)))
                .hasMessageContainingAll("sluice_shop is gone", "empty the copies");
    }
}
