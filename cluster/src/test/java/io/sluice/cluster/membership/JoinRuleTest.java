/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.membership.DoorMessage.Waits;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the {@link MembershipSimulation} does not have: other clusters, and the loss of all voters' disks. */
class JoinRuleTest {
    private static final List<Integer> THREE = List.of(1, 2, 3);

    private final MemoryVoterStore store = MemoryVoterStore.ofFlag(List.of(1));
    private final JoinRule blank = new JoinRule(1, store, () -> null, false);

    @Test
    void theVotersOfAnotherClusterAreNotTaken() {
        JoinRule rule = new JoinRule(1, store, () -> "other", true);

        rule.onKnock(2, stored(THREE, true), 0);
        rule.hearAsMember(stored(THREE, true), 0);
        store.finishWrite();

        assertThat(store.isStored()).isFalse();
    }

    @Test
    void theOnlyVoterWithoutDataNeitherFoundsNorJoins() {
        blank.onKnock(2, stored(List.of(1), true), 0);
        store.finishWrite();

        assertThat(blank.founds(0)).isFalse();
        assertThat(blank.onOpened(2, stored(List.of(1), true), 0)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void votersFoundAnExistingClusterOnlyIfOneHasMetadata(boolean thirdHasIt) {
        blank.onWaits(4, Waits.NOBODY, stored(THREE, true), 0);
        store.finishWrite();

        blank.onWaits(2, 1, stored(THREE, false), 0);
        blank.onWaits(3, 1, stored(THREE, thirdHasIt), 0);

        assertThat(blank.founds(0)).isEqualTo(thirdHasIt);
    }

    private static VoterView stored(List<Integer> voters, boolean hasMetadata) {
        return new VoterView("id", voters, 4, true, false, hasMetadata);
    }
}
