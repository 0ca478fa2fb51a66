/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.subscription.SubscriptionMeters;
import io.sluice.security.audit.RefusalLog;
import io.sluice.testing.LogLines;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SubscriptionLossesTest {
    private final LogLines lines = new LogLines(RefusalLog.class.getName());

    @AfterEach
    void detach() {
        lines.close();
    }

    @Test
    void recordsThatSubscribersHaveLostAreLoggedOnce() {
        SubscriptionMeters meters = new SubscriptionMeters();
        SubscriptionLosses losses = new SubscriptionLosses(meters);
        losses.check();
        meters.dropped.add(7);

        losses.check();
        losses.check();

        assertThat(lines.containing("subscriber")).singleElement().asString().endsWith("drop: 7");
    }
}
