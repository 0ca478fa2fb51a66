/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.cluster.membership.Leaderships;
import io.sluice.cluster.sharding.FakeLeader;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class LeaderResolverTest {
    private static final UUID TOPIC = new UUID(6, 6);
    private static final int SELF = 2;

    private final Leaderships leaderships = new Leaderships();

    /** Leads, or follows, in epoch 1. */
    private final PartitionHandle here = new FakeLeader(TOPIC, 0);

    private Leadership told(PartitionHandle led, PartitionHandle followed) {
        return LeaderResolver.of(SELF, led, followed, leaderships.leader(TOPIC, 0));
    }

    @Test
    void nothingIsKnown() {
        assertThat(told(null, null)).isEqualTo(Leadership.NONE);
    }

    @Test
    void anotherLeads() {
        leaderships.led(TOPIC, 0, 3, 22);
        assertThat(told(null, here)).isEqualTo(new Leadership(3, 22));
    }

    @Test
    void thisNodeLeads() {
        assertThat(told(here, null)).isEqualTo(new Leadership(SELF, 1));
    }

    @Test
    void whoLedHereAndHasHeardOfANewerLeaderNamesThatOne() {
        leaderships.led(TOPIC, 0, 3, 22);
        assertThat(told(here, null)).isEqualTo(new Leadership(3, 22));
    }

    @Test
    void theEpochOutlivesItsLeader() {
        leaderships.led(TOPIC, 0, 3, 22);
        leaderships.left(TOPIC, 0, 3, 22);
        assertThat(told(null, here)).isEqualTo(new Leadership(-1, 22));
    }

    @Test
    void afterAStartTheEpochIsThatOfTheReplica() {
        assertThat(told(null, here)).isEqualTo(new Leadership(-1, 1));
    }
}
