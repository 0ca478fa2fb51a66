/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.quota;

import static io.sluice.security.quota.QuotaEntity.DEFAULT;
import static io.sluice.security.quota.QuotaType.CONNECTION;
import static io.sluice.security.quota.QuotaType.FETCH;
import static io.sluice.security.quota.QuotaType.MUTATION;
import static io.sluice.security.quota.QuotaType.PRODUCE;
import static io.sluice.security.quota.QuotaType.REQUEST;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QuotasTest {
    private final MeterRegistry meters = new SimpleMeterRegistry();
    private QuotaRules rules = QuotaRules.EMPTY;
    private long nowMs = -5000;
    private final Quotas quotas = new Quotas(() -> rules, new QuotaSettings(11, 1000, 11_000, 10), () -> nowMs, meters);

    private void set(QuotaType type, String user, String clientId, double rate) {
        rules = rules.with(List.of(new QuotaChange(new QuotaEntity(user, clientId, null), type.key(), rate)));
    }

    @Test
    void theMostSpecificQuotaApplies() {
        String[][] levels = {
            {"ann", "app"},
            {"ann", DEFAULT},
            {"ann", null},
            {DEFAULT, "app"},
            {DEFAULT, DEFAULT},
            {DEFAULT, null},
            {null, "app"},
            {null, DEFAULT}
        };
        for (int i = 0; i < levels.length; i++) {
            set(FETCH, levels[i][0], levels[i][1], i + 1);
        }
        for (int i = 0; i < levels.length; i++) {
            assertThat(quotas.maxFetchBytes("ann", "app")).isEqualTo(10 * (i + 1));
            set(FETCH, levels[i][0], levels[i][1], QuotaChange.REMOVED);
        }
        assertThat(quotas.maxFetchBytes("ann", "app")).isEqualTo(Integer.MAX_VALUE);
        assertThat(rules).isEqualTo(QuotaRules.EMPTY);
    }

    @Test
    void theClientsOfAUserShareItsQuotaAndOtherUsersHaveTheirOwn() {
        set(PRODUCE, DEFAULT, null, 100);
        assertThat(quotas.record(PRODUCE, "ann", "a", 1000)).isZero();
        assertThat(quotas.record(PRODUCE, "ann", null, 250)).isEqualTo(2500);
        assertThat(quotas.record(PRODUCE, "bob", "a", 1000)).isZero();
        assertThat(quotas.record(FETCH, "ann", "a", 5000)).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {2000, 16_000, 100_000})
    void aClientThatKeepsItsPausesGetsItsRate(int requestBytes) {
        set(PRODUCE, "ann", null, 1_000_000);
        long bytes = 0;
        for (nowMs = 0; nowMs < 600_000; bytes += requestBytes) {
            nowMs += 1 + quotas.record(PRODUCE, "ann", "a", requestBytes);
        }
        assertThat(bytes / 600).isBetween(900_000L, 1_100_000L);
    }

    @Test
    void thePauseForRequestTimeIsAtMostOneSample() {
        set(REQUEST, null, "a", 1);
        assertThat(quotas.record(REQUEST, "ann", "a", 105_000_000)).isEqualTo(500);
        assertThat(quotas.record(REQUEST, "ann", "a", 900_000_000)).isEqualTo(1000);
    }

    @Test
    void partitionsBeyondTheBurstArePaidOffInFull() {
        set(MUTATION, "ann", null, 1);
        assertThat(quotas.record(MUTATION, "ann", "a", 100)).isEqualTo(89_000);
        nowMs += 88_000;
        assertThat(quotas.pause(MUTATION, "ann", "a")).isEqualTo(1000);
        nowMs += 1000;
        assertThat(quotas.pause(MUTATION, "ann", "a")).isZero();
    }

    @Test
    void anAddressThatKeepsTryingStillGetsItsConnections() {
        rules = rules.with(List.of(new QuotaChange(new QuotaEntity(null, null, DEFAULT), CONNECTION.key(), 10)));
        int admitted = 0;
        for (nowMs = 0; nowMs < 110_000; nowMs += 10) {
            admitted += quotas.admitConnection(InetAddress.getLoopbackAddress()) == 0 ? 1 : 0;
        }
        assertThat(admitted).isBetween(1000, 1200);
    }

    @Test
    void everNewClientIdsNeedBoundedMemoryAndStayLimited() {
        set(PRODUCE, null, DEFAULT, 100);
        for (int i = 0; i < 1000; i++) {
            quotas.record(PRODUCE, "ann", "id-" + i, 100);
        }
        assertThat(quotas.pause(PRODUCE, "ann", "another")).isPositive();
        assertThat(meters.get("sluice.quota.counters").gauge().value()).isEqualTo(11);
        nowMs += 11_000;
        assertThat(quotas.pause(PRODUCE, "ann", "another")).isZero();
        assertThat(meters.get("sluice.quota.counters").gauge().value()).isEqualTo(1);
    }
}
