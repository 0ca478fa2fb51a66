/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.log.DamagedRangeException;
import io.sluice.log.LogCorruptException;
import io.sluice.log.TestConfig;
import io.sluice.log.batch.Batch;
import io.sluice.log.compaction.MemoryFiles;
import io.sluice.log.file.FaultyLogFiles;
import io.sluice.log.file.LogFiles;
import io.sluice.log.file.NioLogFiles;
import io.sluice.log.segment.LogLimits;
import io.sluice.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupUploadTest {
    private static final BackupKey OTHER_KEY = BackupKey.of(BackupSeries.SECRET + "!", "cluster");

    private final TestConfig config = new TestConfig().segmentBytes(1_000);
    private final BackupSeries backups = new BackupSeries(600);

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPinOutlivesCompactionAndTheDeletionOfItsLog(boolean hardLinks, @TempDir Path data) throws IOException {
        LogFiles files = hardLinks ? new NioLogFiles() : new FaultyLogFiles(new NioLogFiles(), 1);
        SourceLog source = new SourceLog(files, data, config.compactEagerly(), LogLimits.DEFAULTS).append(1, 30);
        PinnedLog prepared = source.pin();
        PinnedLog pinned = source.append(2, 30).log.pin(source.pins, prepared);
        prepared.close();
        SourceLog.Content content = source.content();
        assertThat(files.list(source.pins))
                .hasSize(hardLinks ? source.segments().size() : 0);

        source.append(3, 30).compact().log.delete();

        assertThat(backups.read(backups.save(pinned))).isEqualTo(content);
        assertThat(source.pins).isEmptyDirectory();
    }

    @Test
    void withoutHardLinksPinsLeaveHalfOfTheOpenFilesToTheLogs() throws IOException {
        LogLimits limits = new LogLimits(1 << 20, 2, () -> 1, 1, 1 << 20, Long.MAX_VALUE);
        SourceLog source = new SourceLog(new MemoryFiles(), Path.of("/data"), config, limits).append(1, 30);

        assertThatThrownBy(source::pin).hasMessageContaining("Raise sluice.log.open.segments.max");

        source.log.deleteRecordsBefore(source.log.view().logEndOffset() - 1);
        assertThat(backups.read(backups.save(source.pin()))).isEqualTo(source.content());
    }

    @Test
    void anEmptyLogCostsNoRequest() throws IOException {
        SourceLog source = new SourceLog(config).append("key", "value");
        source.log.deleteRecordsBefore(1);

        PartitionBackup backup = backups.save(source.pin());

        assertThat(backups.read(backup)).isEqualTo(new SourceLog.Content(1, 1, List.of()));
        assertThat(backups.store.requests()).isZero();
    }

    @Test
    void manySmallBackupsLeaveFewParts() throws IOException {
        BackupSeries hourly = new BackupSeries(8 << 20);
        SourceLog source = new SourceLog(config);
        long uploaded = 0;

        for (int hour = 0; hour < 256; hour++) {
            hourly.save(source.append("key", "x".repeat(256 - hour)).pin());
            uploaded += hourly.newPartBytes();
        }

        assertThat(hourly.reader(hourly.last).keys()).hasSizeLessThan(10);
        assertThat(uploaded).isLessThan(10 * hourly.last.bytes());
    }

    @Test
    void anotherHistoryWithTheSameOffsetsEpochsAndSizesIsNotReused() throws IOException {
        backups.save(new SourceLog(config).append("a", "1").append("b", "2").pin());
        SourceLog restored = new SourceLog(config).append("a", "1").append("b", "3");

        assertThat(backups.read(backups.save(restored.pin()))).isEqualTo(restored.content());
    }

    @Test
    void aCompactedLogIsComparedWholly() throws IOException {
        backups.save(new SourceLog(config.compact())
                .append("a", "1")
                .append("b", "2")
                .pin());
        SourceLog other = new SourceLog(config).append("c", "1").append("b", "2");

        assertThat(backups.read(backups.save(other.pin()))).isEqualTo(other.content());
    }

    @ParameterizedTest
    @ValueSource(strings = {".part", ".index"})
    void whatTheStoreHasLostIsUploadedAgain(String kind) throws IOException {
        SourceLog source = new SourceLog(config).append(1, 30);
        backups.save(source.pin());
        backups.store.keys().stream().filter(key -> key.endsWith(kind)).limit(1).forEach(backups.store::delete);

        assertThat(backups.read(backups.save(source.pin()))).isEqualTo(source.content());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLostOrShortenedSegmentIsDamage(boolean lost) throws IOException {
        SourceLog source = new SourceLog(config).append(1, 30);
        Path second = source.segments().get(1);
        source.files
                .open(second)
                .truncate(Batch.in(source.files.readWhole(second)).get(1).at());
        if (lost) {
            source.files.delete(second);
        }

        assertThatThrownBy(() -> backups.save(source.pin()))
                .isInstanceOfSatisfying(
                        LogCorruptException.class,
                        damage -> assertThat(second).hasFileName(SegmentFiles.log(damage.offset())));
    }

    @Test
    void knownDamageIsRefusedUntilItIsBelowTheLogStart() throws IOException {
        SourceLog source = new SourceLog(config).append(1, 30);
        source.flip(source.segments().get(0), 8, 1);
        source.scrub();
        assertThatThrownBy(() -> backups.save(source.pin())).isInstanceOf(DamagedRangeException.class);

        source.log.deleteRecordsBefore(source.log.view().damage().get(0).to());

        assertThat(backups.read(backups.save(source.pin()))).isEqualTo(source.content());
    }

    @Test
    void encryptedPartsNeedTheirKey() throws IOException {
        backups.key = BackupSeries.KEY;

        PartitionBackup backup = backups.save(
                new SourceLog(config).append("password", "swordfish").pin());

        assertThat(backups.store.keys())
                .hasSize(2)
                .noneMatch(
                        key -> UTF_8.decode(backups.store.peek(key)).toString().contains("swordfish"));
        for (BackupKey wrong : Arrays.asList(null, OTHER_KEY)) {
            assertThatThrownBy(() -> new BackupReader(backups.store, backup, wrong).verify(BackupProgress.NONE))
                    .isInstanceOf(BackupKey.WrongKeyException.class)
                    .hasMessageContaining("sluice.backup.key");
        }
    }

    @Test
    void aChangedKeyReusesNothing() throws IOException {
        SourceLog source = new SourceLog(config).append(1, 30);
        for (BackupKey key : Arrays.asList(null, BackupSeries.KEY, OTHER_KEY, null)) {
            backups.key = key;

            PartitionBackup backup = backups.save(source.pin());

            assertThat(backups.writtenBytes).isGreaterThan(backup.bytes());
            assertThat(backups.read(backup)).isEqualTo(source.content());
        }
    }

    @Test
    void aShortKeyIsRefused() {
        assertThatThrownBy(() -> BackupKey.of("short", "cluster"))
                .hasMessage("sluice.backup.key needs at least 16 characters");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void verifyFindsAnyDamage(boolean encrypted) throws IOException {
        backups.key = encrypted ? BackupSeries.KEY : null;

        PartitionBackup backup =
                backups.save(new SourceLog(config).append(1, 10).pin());

        BackupDamage.assertAllIsFound(backups.store, backup, backups.key);
    }
}
