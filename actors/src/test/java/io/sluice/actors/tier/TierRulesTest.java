/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.tier.Manifest;
import io.sluice.log.tier.ObjectName;
import java.util.List;
import org.junit.jupiter.api.Test;

class TierRulesTest {
    @Test
    void anUnlistedPageIsKeptWhileAWriteOfItsLeaderMayStillListIt() {
        var manifest = new Manifest(1, 5, 0, 40, 5, 0, List.of(segment(0), segment(10), segment(20), segment(30)));
        var pending = new ObjectName(10, 30, 5, true);
        var outdated = new ObjectName(10, 20, 5, true);

        assertThat(List.of(pending, outdated))
                .filteredOn(page -> new TierRules().isOrphan(page, manifest))
                .containsExactly(outdated);
    }

    private static Manifest.Entry segment(long baseOffset) {
        return new Manifest.Entry(new ObjectName(baseOffset, baseOffset + 10, 5, false), 100, 0, 0);
    }
}
