/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ShareLagMetersTest {
    private static final Tags KEPT = Tags.of("group", "kept");

    @Test
    void anUpdateRemovesOnlyTheGaugesWithoutALag() {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        List<String> removed = new ArrayList<>();
        registry.config().onMeterRemoved(meter -> removed.add(meter.getId().getTag("group")));
        ShareLagMeters meters = new ShareLagMeters(registry);
        meters.show(Map.of(KEPT, 1L, Tags.of("group", "deleted"), 2L));

        meters.show(Map.of(KEPT, 3L));

        assertThat(removed).containsExactly("deleted");
        assertThat(registry.get("sluice.share.lag").gauges())
                .extracting(Gauge::value)
                .containsExactly(3.0);
    }
}
