/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.quota;

import io.sluice.settings.BrokerSettings;

/**
 * How use is measured.
 *
 * @param mutationBurstMs for how long a client can save up its {@code controller_mutation_rate}
 * @param countersMax {@value #COUNTERS_MAX}
 */
public record QuotaSettings(int samples, long sampleMs, long mutationBurstMs, int countersMax) {
    static final String COUNTERS_MAX = "sluice.quota.counters.max";

    public static QuotaSettings of(BrokerSettings settings) {
        return new QuotaSettings(
                settings.intValue("quota.window.num"),
                1000L * settings.intValue("quota.window.size.seconds"),
                1000L
                        * settings.intValue("controller.quota.window.num")
                        * settings.intValue("controller.quota.window.size.seconds"),
                settings.intValue(COUNTERS_MAX));
    }
}
