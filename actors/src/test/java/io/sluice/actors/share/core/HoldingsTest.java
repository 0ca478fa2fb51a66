/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.share.Acknowledgement;
import io.sluice.actors.share.AcquiredRange;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.Suspect;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HoldingsTest {
    private static final ShareKey FIRST = new ShareKey("g", new UUID(1, 1), 0);
    private static final ShareKey SECOND = new ShareKey("g", new UUID(1, 1), 1);
    private static final int LOCK_MS = 100;

    private long nowMs;
    private final Holdings holdings = new Holdings(() -> nowMs);

    @BeforeEach
    void holdTwoAndMeetASuspectElsewhere() {
        holdings.acquired(FIRST, List.of(new AcquiredRange(0, 1, 1)), Suspect.NONE, LOCK_MS);
        assertThat(holdings.waitMs()).isZero();
        assertThat(holdings.takesSuspects()).isFalse();
        holdings.acquired(SECOND, List.of(), Suspect.WAITS, LOCK_MS);
    }

    @Test
    void anOwnerTakesNothingBeforeASuspectAndNothingBesideIt() {
        holdings.acknowledged(FIRST, List.of(new Acknowledgement(0, 0, Acknowledgement.Type.ACCEPT)));
        assertThat(holdings.waitMs()).isEqualTo(LOCK_MS);
        holdings.returned(FIRST, List.of(new AcquiredRange(1, 1, 1)));
        assertThat(holdings.takesSuspects()).isTrue();

        holdings.acquired(SECOND, List.of(new AcquiredRange(7, 7, 3)), Suspect.TAKEN, LOCK_MS);

        assertThat(holdings.waitMs()).isEqualTo(LOCK_MS);
    }

    @Test
    void aLongJobStopsItsOwnerForOneLockOnly() {
        nowMs = LOCK_MS - 1;
        holdings.acknowledged(FIRST, List.of(new Acknowledgement(1, 1, Acknowledgement.Type.RENEW)));

        nowMs = LOCK_MS;

        assertThat(holdings.isEmpty()).isFalse();
        assertThat(holdings.takesSuspects()).isTrue();
    }

    @Test
    void anyRangeOfAClientEnds() {
        holdings.acknowledged(FIRST, List.of(new Acknowledgement(1, 0, Acknowledgement.Type.ACCEPT)));
        assertThat(holdings.isEmpty()).isFalse();

        holdings.acknowledged(
                FIRST, List.of(new Acknowledgement(Long.MIN_VALUE, Long.MAX_VALUE, Acknowledgement.Type.ACCEPT)));

        assertThat(holdings.isEmpty()).isTrue();
    }

    @Test
    void expiredLocksAreNotHeld() {
        nowMs = LOCK_MS;

        assertThat(holdings.isEmpty()).isTrue();
    }
}
