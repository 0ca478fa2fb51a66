/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GroupProgressTest {
    private static final TopicPartition BUSY = new TopicPartition("t", 0);
    private static final TopicPartition FILTERED = new TopicPartition("t", 1);

    @Test
    void markersAndFilteredRecordsAreCommittedOnlyAfterTheRecordsBeforeThem() {
        GroupProgress progress = new GroupProgress();
        progress.awaitConfirmation(BUSY, 2);
        progress.moved(BUSY, 9);
        progress.moved(FILTERED, 5);

        progress.confirmed(Positions.parse("t:0=1"));
        assertThat(progress.takeCommits()).containsExactly(Positions.parse("t:1=5"));

        progress.confirmed(Positions.parse("t:0=2"));
        assertThat(progress.takeCommits()).containsExactly(Positions.parse("t:0=9"));
        assertThat(progress.takeCommits()).isEmpty();
    }

    @Test
    void eachPartitionIsCommittedByItself() {
        GroupProgress progress = new GroupProgress();
        progress.moved(BUSY, 1);
        progress.moved(FILTERED, 8);

        assertThat(progress.takeCommits()).containsExactly(Positions.parse("t:0=1"), Positions.parse("t:1=8"));
    }
}
