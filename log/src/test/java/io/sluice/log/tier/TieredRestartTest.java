/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.tier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.log.TierMark;
import io.sluice.log.batch.BatchBuilder;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TieredRestartTest {
    @ParameterizedTest
    @CsvSource({
        "delete leader-epochs, 20",
        "replace tier, 20",
        "replace log-start, 40",
        "delete 00000000000000000000.log, 40"
    })
    void aFailedRestartStopsAppendsAndLosesNoRecord(String operation, int records) throws IOException {
        TieredRig leader = new TieredRig();
        leader.append(40);
        leader.tiered.roll();
        leader.upload();
        Trailer trailer = leader.objects().trailerAt(leader.objects().load().manifest(), 40);
        TieredRig follower = new TieredRig();
        follower.append(20);
        follower.faults.failOn(operation::equals);

        assertThatThrownBy(() -> follower.tiered.restartAt(0, leader.tiered.mark(), trailer))
                .hasMessageContaining(operation);

        assertThatThrownBy(() -> follower.append(1)).hasMessageContaining("must be reopened");
        follower.log.close();
        follower.open(follower.files, leader.store);
        follower.log.advanceHighWatermark(Long.MAX_VALUE);
        assertThat(follower.readCommitted()).hasSize(records);
        assertThat(follower.log.view().epochAt(0)).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"1, 20", "2, 20", "2, 60"})
    void aRestartReplacesTheEvictedHistory(int generation, int end) throws IOException {
        TieredRig leader = evicted(generation, end);
        TieredRig follower = followerOf(leader);

        restart(follower, leader);
        follower.append(1);

        assertThat(follower.readCommitted()).hasSize(end + 1);
        reopen(follower, leader);
        assertThat(follower.readCommitted()).hasSize(end + 1);
    }

    @Test
    void aRestartAfterARollbackOfTheStoreForgetsTheCachedManifest() throws IOException {
        TieredRig rig = evicted(1, 20);
        Manifest early = rig.objects().load().manifest();
        TierMark mark = rig.tiered.mark();
        rig.append(20);
        rig.tiered.roll();
        rig.uploadAndEvict();
        assertThat(rig.readCommitted()).hasSize(40);
        rig.objects().replace(rig.objects().load(), early);

        rig.tiered.restartAt(0, mark, rig.objects().trailerAt(early, 20));
        rig.append(BatchBuilder.create().add(7, null, new byte[1]));
        rig.tiered.roll();
        rig.uploadAndEvict();

        assertThat(rig.batchesAt(20).get(0).maxTimestampMs()).isEqualTo(7);
    }

    @Test
    void aFailedRestartBelowTheLocalStartLeavesNoGap() throws IOException {
        TieredRig leader = evicted(1, 20);
        TieredRig follower = followerOf(leader);
        follower.faults.failOn("replace log-start"::equals);

        assertThatThrownBy(() -> restart(follower, leader)).hasMessageContaining("replace log-start");

        reopen(follower, leader);
        assertThat(follower.log.view().logEndOffset()).isEqualTo(20);
        assertThat(follower.readCommitted()).hasSize(20);
    }

    @Test
    void aFailedRestartInALaterGenerationKeepsOnlyTheLocalRecords() throws IOException {
        TieredRig leader = evicted(2, 60);
        TieredRig follower = followerOf(leader);
        follower.faults.failOn("replace tier"::equals);

        assertThatThrownBy(() -> restart(follower, leader)).hasMessageContaining("replace tier");

        reopen(follower, leader);
        assertThat(follower.readCommitted()).containsExactly(40L, 41L);
    }

    private static TieredRig evicted(int generation, int records) throws IOException {
        TieredRig rig = new TieredRig();
        rig.generation = generation;
        rig.append(records);
        rig.tiered.roll();
        rig.uploadAndEvict();
        return rig;
    }

    /** The leader's store does not have the objects of the 40 records that this follower has evicted. */
    private static TieredRig followerOf(TieredRig leader) throws IOException {
        TieredRig follower = evicted(1, 40);
        follower.append(2);
        reopen(follower, leader);
        return follower;
    }

    private static void restart(TieredRig follower, TieredRig leader) throws IOException {
        Manifest manifest = leader.objects().load().manifest();
        follower.tiered.restartAt(0, leader.tiered.mark(), leader.objects().trailerAt(manifest, manifest.endOffset()));
    }

    private static void reopen(TieredRig follower, TieredRig leader) throws IOException {
        follower.log.close();
        follower.open(follower.files, leader.store);
        follower.log.advanceHighWatermark(Long.MAX_VALUE);
    }
}
