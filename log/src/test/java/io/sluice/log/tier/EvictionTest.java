/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.tier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.log.LogCorruptException;
import io.sluice.log.TierConfig;
import io.sluice.log.TierMark;
import io.sluice.log.file.LogFiles;
import io.sluice.log.segment.SegmentFiles;
import io.sluice.testing.Stubs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EvictionTest {
    private static final Path FOLDER = Path.of("/data/t/0");

    private final Deque<Runnable> background = new ArrayDeque<>();

    private TieredRig uploaded(int records) throws IOException {
        TieredRig rig = new TieredRig();
        rig.append(records);
        rig.tiered.roll();
        rig.upload();
        rig.background = background::add;
        return rig;
    }

    private static List<String> names(TieredRig rig) {
        return rig.files.list(FOLDER).stream().map(LogFiles.Entry::name).toList();
    }

    @Test
    void theWriterDoesNotWaitForTheDisk() throws IOException {
        TieredRig rig = uploaded(40);

        rig.tiered.evictBefore(Long.MAX_VALUE);

        assertThat(rig.log.view().localStartOffset()).isEqualTo(40);
        assertThat(names(rig)).contains(SegmentFiles.log(0)).doesNotContain("tier");
        assertThat(rig.context.meters().evictingBytes.sum())
                .isEqualTo(rig.tiered.mark().bytes());
        background.forEach(Runnable::run);
        assertThat(names(rig)).contains("tier").doesNotContain(SegmentFiles.log(0));
        assertThat(rig.context.meters().evictingBytes.sum()).isZero();
    }

    @Test
    void rollsDoNotWaitForTheDiskEither() throws IOException {
        TieredRig rig = uploaded(0);
        rig.append(40);
        background.forEach(Runnable::run);
        int before = rig.files.forces();

        rig.append(40);

        assertThat(rig.files.forces()).isEqualTo(before);
        assertThat(names(rig)).contains("recovery-point");
    }

    @Test
    void theRecoveryPointMovesAlthoughTheLogStartKeepsMoving() throws IOException {
        TieredRig rig = uploaded(0);

        for (int round = 1; round <= 3; round++) {
            rig.append(2);
            rig.log.deleteRecordsBefore(round);
            rig.log.maintain();
            background.forEach(Runnable::run);
        }

        assertThat(names(rig)).contains("recovery-point");
    }

    @Test
    void anEpochWithoutRecordsDoesNotClaimThoseThatComeAfterARestart() throws IOException {
        TieredRig rig = uploaded(0);
        rig.append(2);
        rig.log.beginEpoch(5);
        rig.log.close();
        rig.open(rig.files);
        rig.append(2);
        rig.log.close();

        rig.open(rig.files);

        assertThat(rig.log.view().epochAt(3)).isEqualTo(1);
    }

    @Test
    void aSegmentOfAKilledProcessIsForcedWithItsFolder() throws IOException {
        TieredRig rig = new TieredRig();
        rig.append(2);
        int before = rig.files.forces();

        rig.open(rig.files);
        rig.log.force();

        assertThat(rig.files.forces()).isGreaterThan(before);
    }

    @Test
    void aStopCompletesIt() throws IOException {
        TieredRig rig = uploaded(40);
        rig.tiered.evictBefore(Long.MAX_VALUE);

        rig.log.close();

        assertThat(names(rig)).contains("tier").doesNotContain(SegmentFiles.log(0));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void aPowerLossLeavesNoHoleWhereAnEvictedSegmentWasNeverForced(int seed) throws IOException {
        TieredRig rig = uploaded(0);
        rig.append(40);
        rig.tiered.roll();
        rig.uploadAndEvict();
        rig.append(40);
        rig.log.force();
        rig.log.maintain();
        rig.files.forceDirectory(FOLDER);

        rig.open(rig.files.afterPowerLoss(new Random(seed)));

        rig.log.advanceHighWatermark(Long.MAX_VALUE);
        assertThat(rig.readCommitted()).hasSize(80);
    }

    @Test
    void rollsAndEvictionsDoNotListTheFolder() throws IOException {
        TieredRig rig = uploaded(40);
        int before = rig.files.listings();

        rig.append(40);
        rig.uploadAndEvict();

        assertThat(rig.log.view().localStartOffset()).isGreaterThan(40);
        assertThat(rig.files.listings()).isEqualTo(before);
    }

    @Test
    void aFailedEvictionKeepsItsSegmentsAndIsRepeated() throws IOException {
        TieredRig rig = uploaded(40);
        rig.faults.failOn("replace tier"::equals);
        rig.tiered.evictBefore(Long.MAX_VALUE);
        background.forEach(Runnable::run);
        List<String> afterFailure = names(rig);
        rig.faults.failOn(operation -> false);

        rig.log.maintain();

        assertThat(afterFailure).contains(SegmentFiles.log(0));
        assertThat(names(rig)).contains("tier").doesNotContain(SegmentFiles.log(0));
    }

    @Test
    void aMarkOfAnEarlierGenerationEvictsNothing() throws IOException {
        TieredRig rig = uploaded(40);
        TierMark earlier = rig.tiered.mark();
        rig.tiered.acknowledge(new TierMark(2, 0, 0));

        rig.tiered.acknowledge(earlier);
        rig.tiered.evictBefore(Long.MAX_VALUE);

        assertThat(rig.log.view().localStartOffset()).isZero();
    }

    @Test
    void aMarkThatArrivesAfterTieringWasTurnedOffEvictsNothing() throws IOException {
        TieredRig rig = uploaded(40);
        TierMark late = rig.tiered.mark();
        rig.log.configure(rig.tiered.config().withTier(new TierConfig(1, false, false, -1, 0, Long.MAX_VALUE)));
        rig.log.maintain();

        rig.tiered.acknowledge(late);

        assertThat(rig.log.view().localStartOffset()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNodeWithTheWrongStoreKeepsItsSegments(boolean wrong) throws IOException {
        TieredRig follower = new TieredRig();
        follower.open(follower.files, Stubs.stub(ObjectStore.class, Map.of("isWrong", wrong)));
        follower.append(40);
        follower.tiered.roll();
        follower.tiered.acknowledge(uploaded(40).tiered.mark());

        follower.tiered.evictBefore(Long.MAX_VALUE);

        assertThat(follower.log.view().localStartOffset()).isEqualTo(wrong ? 0 : 40);
    }

    @Test
    void aDamagedSegmentIsNotUploaded() throws IOException {
        TieredRig rig = new TieredRig();
        rig.append(40);
        rig.files.damage(FOLDER.resolve(SegmentFiles.log(0)), 200);

        assertThatThrownBy(rig::upload).isInstanceOf(LogCorruptException.class).hasMessageContaining("CRC");
        assertThat(rig.store.keys()).containsExactly(rig.objects().manifestKey());
    }
}
