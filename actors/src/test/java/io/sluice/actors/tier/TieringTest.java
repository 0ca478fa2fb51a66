/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.replication.ReplicaCore;
import io.sluice.actors.replication.ReplicaMessage;
import io.sluice.log.LogConfig;
import io.sluice.log.TierConfig;
import io.sluice.log.TierMark;
import io.sluice.log.segment.SegmentFiles;
import io.sluice.log.tier.Manifest;
import io.sluice.log.tier.ObjectStore;
import io.sluice.log.tier.PartitionObjects;
import io.sluice.testing.store.MemoryStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TieringTest {
    private final MemoryStore store = new MemoryStore();
    private TieringRig first;
    private TieringRig second;
    private PartitionObjects objects;

    @BeforeEach
    void uploadTwoRecords() throws IOException {
        first = new TieringRig(store);
        second = new TieringRig(store);
        objects = first.tiering.log().objects(1);
        first.append(1, "ab");
        first.lead(1);
    }

    @Test
    void withoutItsManifestALeaderLeavesTheObjectsAlone() throws IOException {
        first.tiering.freeDisk(Long.MAX_VALUE, false);
        store.delete(objects.manifestKey());
        List<String> before = store.keys();

        first.lead(2);

        assertThat(store.keys()).hasSize(2).isEqualTo(before);
        assertThat(first.tier().stoppedPartitions()).hasValue(1);
    }

    @Test
    void aRestoredManifestDoesNotMakeLaterObjectsOrphans() throws IOException {
        Manifest backup = manifest();
        first.append(1, "c");
        first.lead(1);
        objects.replace(objects.load(), backup);
        List<String> before = store.keys();

        first.lead(2);

        assertThat(store.keys()).isEqualTo(before);
        assertThat(first.tier().stoppedPartitions()).hasValue(1);
    }

    @ParameterizedTest
    @CsvSource({"1, a", "1, axc", "2, abc"})
    void aLeaderWithAnotherHistoryNeitherUploadsNorEvicts(int epoch, String records) throws IOException {
        Manifest before = manifest();
        second.append(epoch, records);

        second.lead(3);
        second.tiering.freeDisk(Long.MAX_VALUE, false);

        assertThat(manifest()).isEqualTo(before);
        assertThat(second.log.view().localStartOffset()).isZero();
        assertThat(second.tier().stoppedPartitions()).hasValue(1);
    }

    @ParameterizedTest
    @CsvSource({"false, 3", "true, 2"})
    void aLeaderWithTheSameHistoryUploadsUnlessCopyingIsDisabled(boolean disabled, long end) throws IOException {
        second.log.configure(TieringRig.config(1, disabled));
        second.append(1, "abc");

        second.lead(3);

        assertThat(manifest().endOffset()).isEqualTo(end);
        assertThat(second.tier().stoppedPartitions()).hasValue(0);
    }

    @Test
    void uploadsContinueWhenADamagedManifestIsPutBack() throws IOException {
        ByteBuffer intact = manifest().encode();
        store.put(objects.manifestKey(), ObjectStore.Content.of(ByteBuffer.allocate(100)));
        first.append(2, "c");
        first.lead(2);
        assertThat(first.tier().stoppedPartitions()).hasValue(1);

        store.put(objects.manifestKey(), ObjectStore.Content.of(intact));
        first.endPause();

        assertThat(manifest().endOffset()).isEqualTo(3);
        assertThat(first.tier().stoppedPartitions()).hasValue(0);
    }

    @Test
    void aLostObjectDoesNotStopLaterUploads() throws IOException {
        objects.delete(manifest().entries().get(1).name());
        first.append(1, "c");

        first.lead(1);

        assertThat(manifest().endOffset()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"true, 2", "false, 0"})
    void onlyALeaderWhoseEpochStandsAppliesTheRetention(boolean stands, long start) throws IOException {
        first.nowMs += LogConfig.DEFAULTS.retentionMs() + 1;
        first.epochStands = stands;

        first.lead(1);

        assertThat(manifest().startOffset()).isEqualTo(start);
    }

    @Test
    void anUncleanElectionSucceedsOnlyAboveTheEpochOfTheManifest() throws IOException {
        first.lead(9);
        second.startAmong(List.of(1));
        second.campaign(5);
        assertThat(second.core.role()).isEqualTo(ReplicaCore.Role.WAITING);
        assertThat(manifest().epoch()).isEqualTo(9);

        second.campaign(5);

        assertThat(second.core.role()).isEqualTo(ReplicaCore.Role.LEADER);
        assertThat(manifest().epoch()).isEqualTo(10);
        assertThat(second.log.view().logEndOffset()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 2})
    void aFollowerThatDivergesBelowItsTieredEndStartsOver(long evictedBefore) throws IOException {
        first.tiering.freeDisk(evictedBefore, false);
        first.startAmong(List.of(1, 2, 3));
        first.receive(2, new ReplicaMessage.Leading(2, 1, 0));

        first.receive(2, new ReplicaMessage.Diverging(2, first.lastFetch.number(), 1, 1, 0));

        assertThat(first.lastFetch.offset()).isZero();
        assertThat(first.lastFetch.highWatermark()).isZero();
        assertThat(first.log.view().tier()).isEqualTo(new TierMark(1, 0, 0));
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "2, 0"})
    void aFollowerSkipsToTheTieredEndUnlessThatGenerationHasEnded(int generation, long end) throws IOException {
        TierMark mark = first.log.view().tier();
        second.log.configure(TieringRig.config(generation, false));
        second.startAmong(List.of(1, 2, 3));
        second.receive(2, new ReplicaMessage.Leading(1, 0, 0));

        second.receive(2, new ReplicaMessage.Restart(1, second.lastFetch.number(), 0, mark));

        assertThat(second.log.view().logEndOffset()).isEqualTo(end);
    }

    @Test
    void aFollowerEvictsWhenOneAnswerBringsTheRecordsTheirCommitAndTheTieredEnd() throws IOException {
        TierMark mark = first.log.view().tier();
        second.log.configure(LogConfig.DEFAULTS.withTier(new TierConfig(1, true, false, -1, 0, Long.MAX_VALUE)));
        second.startAmong(List.of(1, 2, 3));
        second.receive(2, new ReplicaMessage.Leading(1, 0, 0));
        second.receive(2, new ReplicaMessage.Records(1, second.lastFetch.number(), 0, 2, 0, false, mark));
        second.appendUncommitted(1, "ab");

        second.core.appended(2);

        assertThat(second.log.view().localStartOffset()).isEqualTo(2);
    }

    @Test
    void withoutTheDeletePolicyOldObjectsStay() throws IOException {
        first.log.configure(withoutDeletion(TieringRig.config(1, false)));
        first.nowMs += LogConfig.DEFAULTS.retentionMs() + 1;

        first.lead(1);

        assertThat(manifest().entries()).hasSize(2);
    }

    @Test
    void theLogStartFollowsTheManifestOnceTheDiskHasSpace() throws IOException {
        first.nowMs += LogConfig.DEFAULTS.retentionMs() + 1;
        first.disk.setFull(true);
        first.lead(1);
        assertThat(first.log.view().logStartOffset()).isZero();

        first.disk.setFull(false);
        first.endPause();

        assertThat(first.log.view().logStartOffset()).isEqualTo(2);
    }

    @Test
    void anEvictionIsRepeatedUntilTheDiskHasSpace() throws IOException {
        Path segment = Path.of("/t/0", SegmentFiles.log(0));
        first.disk.setFull(true);
        first.tiering.freeDisk(Long.MAX_VALUE, false);
        first.tiering.freeDisk(Long.MAX_VALUE, false);
        assertThat(first.disk.readWhole(segment)).isNotNull();

        first.disk.setFull(false);
        first.tiering.freeDisk(Long.MAX_VALUE, false);

        assertThat(first.disk.readWhole(segment)).isNull();
    }

    private static LogConfig withoutDeletion(LogConfig config) {
        return new LogConfig(
                config.segmentBytes(),
                config.segmentMs(),
                config.indexIntervalBytes(),
                config.retentionMs(),
                config.retentionBytes(),
                config.maxMessageBytes(),
                config.maxRecordBytes(),
                config.compact(),
                false,
                config.compression(),
                config.compressionLevel(),
                config.logAppendTime(),
                config.timestampBeforeMaxMs(),
                config.timestampAfterMaxMs(),
                config.deleteRetentionMs(),
                config.minCompactionLagMs(),
                config.maxCompactionLagMs(),
                config.minCleanableDirtyRatio(),
                config.flushMessages(),
                config.flushMs(),
                config.minInsyncReplicas(),
                config.tier());
    }

    private Manifest manifest() throws IOException {
        return objects.load().manifest();
    }
}
