/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.security.audit.RefusalLog;
import io.sluice.settings.BrokerSettings;
import io.sluice.testing.LogLines;
import java.net.InetAddress;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AdmissionTest {
    private static final InetAddress HERE = InetAddress.getLoopbackAddress();

    private final HttpMetrics metrics = new HttpMetrics(new SimpleMeterRegistry());

    private Admission admission(int max, int perAddress) {
        return new Admission(
                HttpLimits.of(BrokerSettings.parse(Map.of(
                        "sluice.http.connections.max", Integer.toString(max),
                        "sluice.http.connections.per.address.max", Integer.toString(perAddress)))),
                metrics,
                address -> false,
                address -> 0);
    }

    @Test
    void theConnectionQuotaDoesNotApplyToProxies() {
        HttpLimits limits = HttpLimits.of(BrokerSettings.defaults());

        assertThat(new Admission(limits, metrics, address -> false, address -> 1).enter(HERE))
                .contains("connection_creation_rate");
        assertThat(new Admission(limits, metrics, address -> true, address -> 1).enter(HERE))
                .isNull();
    }

    @Test
    void refusedConnectionsAreLoggedOnce() {
        Admission admission = admission(1, 10);

        try (LogLines log = new LogLines(RefusalLog.class.getName())) {
            IntStream.range(0, 5).forEach(attempt -> admission.enter());

            assertThat(log.containing("sluice.http.connections.max")).hasSize(1);
        }
    }

    @Test
    void oneTooManyIsToldSoUntilAnotherLeaves() {
        Admission admission = admission(1, 10);
        assertThat(admission.enter()).isNull();

        assertThat(admission.enter())
                .isEqualTo("There are already 1 connections, the most allowed (sluice.http.connections.max).");
        assertThat(metrics.connectionsRefused.count()).isEqualTo(1);
        admission.leave(null);
        admission.leave(null);

        assertThat(admission.enter()).isNull();
        assertThat(metrics.connections).hasValue(1);
    }

    @Test
    void anAddressHasALimitOfItsOwnAndIsForgottenWithItsLastConnection() {
        Admission admission = admission(10, 1);
        assertThat(admission.enter(HERE)).isNull();

        assertThat(admission.enter(HERE)).contains("sluice.http.connections.per.address.max");

        admission.leave(HERE);
        assertThat(admission.addresses()).isEqualTo(1);
        admission.leave(HERE);
        assertThat(admission.addresses()).isZero();
    }
}
