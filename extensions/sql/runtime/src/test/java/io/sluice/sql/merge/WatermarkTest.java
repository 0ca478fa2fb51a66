/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.merge;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WatermarkTest {
    private static final Watermark SILENT_STREAMS = new Watermark(5_000, 4_000, 900_000);

    @Test
    void versionsStayForRowsThatAreHeldBack() {
        assertThat(SILENT_STREAMS.delayedBy(1_000)).isEqualTo(new Watermark(4_000, 3_000, 4_000));
    }

    @Test
    void versionsExpireIfNoRowIsHeldBack() {
        assertThat(SILENT_STREAMS.delayedBy(0).versions()).isEqualTo(900_000);
    }
}
