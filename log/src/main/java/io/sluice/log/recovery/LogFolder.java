/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.recovery;

import io.sluice.log.LogCorruptException;
import io.sluice.log.epoch.LeaderEpochHistory;
import io.sluice.log.file.LogFile;
import io.sluice.log.file.LogFiles;
import io.sluice.log.format.CheckedFormat;
import io.sluice.log.producer.ProducerSnapshot;
import io.sluice.log.producer.ProducerStates;
import io.sluice.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The small files beside a partition's segments.
 *
 * <pre>
 *   NNNNNNNNNNNNNNNNNNNN.log         batches from offset N on
 *   NNNNNNNNNNNNNNNNNNNN.index       its index
 *   NNNNNNNNNNNNNNNNNNNN.aborted     its aborted transactions
 *   NNNNNNNNNNNNNNNNNNNN.snapshot    producers as of offset N
 *   leader-epochs                    which leader epoch began where
 *   log-start                        log start offset, if it is not that of the first segment
 *   segments.list.tmp                see {@link io.sluice.log.segment.SegmentList}
 *   tier                             see {@link TierFile}
 *   recovery-point                   everything below this offset is forced to disk
 *   clean-stop                       end offset, last epoch, base offset and size of the last segment, when the log was closed
 *
 *   log-start, recovery-point and clean-stop:
 *        | magic "SLOF" | CRC-32C of what follows | number of values int32 | values int64 ... |
 * </pre>
 *
 * <p>None of these files but {@code tier} is needed: a log whose segments are whole opens without them, only slower. They are replaced, never changed.
 */
public final class LogFolder {
    private static final Logger LOG = LoggerFactory.getLogger(LogFolder.class);

    static final String SNAPSHOT_ENDING = ".snapshot";
    private static final String EPOCHS = "leader-epochs";
    private static final short EXACT = 1;
    private static final String LOG_START = "log-start";
    private static final String RECOVERY_POINT = "recovery-point";
    private static final String TIER = "tier";
    private static final String CLEAN_STOP = "clean-stop";

    private static final int MAGIC = 0x534c4f46;
    private static final int HEADER_BYTES = 12;

    /** Snapshots kept: of the active segment's begin, and one before for a truncation. */
    private static final int SNAPSHOTS_KEPT = 2;

    private final LogFiles files;
    private final Path folder;
    /** Null until the folder has been listed. Listing it for every roll and eviction would take longer with each segment. */
    private NavigableSet<Long> snapshots;

    public LogFolder(LogFiles files, Path folder) {
        this.files = files;
        this.folder = folder;
    }

    public Path path() {
        return folder;
    }

    /** See {@link LogFiles#essential}. */
    LogFolder essential() {
        return new LogFolder(files.essential(), folder);
    }

    /** What the log was when it was closed. */
    record CleanStop(long logEndOffset, int lastEpoch, long activeBaseOffset, long activeBytes) {}

    /** @return null if there is none, or it is damaged */
    CleanStop readCleanStop() throws IOException {
        long[] values = readValues(CLEAN_STOP, 4);
        return values == null ? null : new CleanStop(values[0], (int) values[1], values[2], values[3]);
    }

    public void writeCleanStop(long logEndOffset, int lastEpoch, long activeBaseOffset, long activeBytes)
            throws IOException {
        writeValues(CLEAN_STOP, false, logEndOffset, lastEpoch, activeBaseOffset, activeBytes);
    }

    public void deleteCleanStop() throws IOException {
        files.delete(folder.resolve(CLEAN_STOP));
    }

    /** @return -1 if the file is missing or damaged */
    long readLogStart() throws IOException {
        long[] values = readValues(LOG_START, 1);
        return values == null ? -1 : values[0];
    }

    /** @param durable after a power loss too */
    public void writeLogStart(long offset, boolean durable) throws IOException {
        essential().writeValues(LOG_START, durable, offset);
    }

    long readRecoveryPoint() throws IOException {
        long[] values = readValues(RECOVERY_POINT, 1);
        return values == null ? 0 : values[0];
    }

    public void writeRecoveryPoint(long offset) throws IOException {
        writeValues(RECOVERY_POINT, false, offset);
    }

    /** A power loss must not bring back the higher one, which would vouch for records that are cut or not forced. */
    void lowerRecoveryPoint(long offset) throws IOException {
        writeValues(RECOVERY_POINT, true, offset);
    }

    /** @return null if there is no history, or it is damaged */
    LeaderEpochHistory readEpochs() throws IOException {
        Path file = folder.resolve(EPOCHS);
        ByteBuffer content = files.readWhole(file);
        if (isUnwritten(content)) {
            return null;
        }
        try {
            return LeaderEpochHistory.decode(content, file.toString());
        } catch (LogCorruptException e) {
            LOG.warn("{}; it is rebuilt from the log", e.getMessage());
            return null;
        }
    }

    public void writeEpochs(LeaderEpochHistory history, boolean durable) throws IOException {
        files.writeAtomically(folder.resolve(EPOCHS), history.encode(), durable);
    }

    /** Also states that the batches from the recovery point on have exactly these epochs, and no gaps. */
    void writeExactEpochs(LeaderEpochHistory history, boolean durable) throws IOException {
        files.writeAtomically(
                folder.resolve(EPOCHS), history.encode().putShort(CheckedFormat.FLAGS_AT, EXACT), durable);
    }

    /** The file must be intact. */
    boolean hasExactEpochs() throws IOException {
        return files.readWhole(folder.resolve(EPOCHS)).getShort(CheckedFormat.FLAGS_AT) == EXACT;
    }

    /** Any thread may call this. */
    void forceEpochs() throws IOException {
        force(EPOCHS);
    }

    /** Whether the file is there, intact or not. */
    boolean hasEpochs() throws IOException {
        return files.readWhole(folder.resolve(EPOCHS)) != null;
    }

    /** A killed process may have left the file in the page cache only. */
    void forceLogStart() throws IOException {
        if (readLogStart() > 0) {
            force(LOG_START);
        }
    }

    private void force(String name) throws IOException {
        try (LogFile file = files.open(folder.resolve(name))) {
            file.force();
        }
        files.forceDirectory(folder);
    }

    /**
     * The newest whole snapshot that is not beyond an offset.
     *
     * @return null if there is none
     */
    public ProducerSnapshot readSnapshot(long upTo) throws IOException {
        for (long offset : snapshots().headSet(upTo, true).descendingSet()) {
            Path file = folder.resolve(SegmentFiles.name(offset, SNAPSHOT_ENDING));
            ByteBuffer content = files.readWhole(file);
            if (!isUnwritten(content)) {
                try {
                    return ProducerSnapshot.decode(content, file.toString());
                } catch (LogCorruptException e) {
                    LOG.warn("{}; using an older snapshot or the log instead", e.getMessage());
                }
            }
        }
        return null;
    }

    /** Stores the producers' states as of an offset and deletes snapshots that are of no use any more. */
    public void writeSnapshot(ProducerStates producers, long logEndOffset) throws IOException {
        Path file = folder.resolve(SegmentFiles.name(logEndOffset, SNAPSHOT_ENDING));
        files.writeAtomically(file, producers.encode(logEndOffset), false);
        snapshots().add(logEndOffset);
        // An eviction needs one below the high watermark, so a tiered log deletes its snapshots with their segments.
        TierFile tier = readTier();
        long keptFrom = tier.mark().isTiered() ? tier.evictedBefore() : Long.MAX_VALUE;
        while (snapshots.size() > SNAPSHOTS_KEPT && snapshots.first() < keptFrom) {
            deleteSnapshot(snapshots.first());
        }
    }

    public void deleteSnapshotsBelow(long offset) throws IOException {
        for (long snapshot : List.copyOf(snapshots().headSet(offset))) {
            deleteSnapshot(snapshot);
        }
    }

    /** @throws LogCorruptException if it is damaged: without it, the log would give up its history in the store */
    public TierFile readTier() throws IOException {
        ByteBuffer content = files.readWhole(folder.resolve(TIER));
        return content == null
                ? TierFile.NONE
                : TierFile.decode(content, folder.resolve(TIER).toString());
    }

    public void writeTier(TierFile tier) throws IOException {
        files.essential().writeAtomically(folder.resolve(TIER), tier.encode(), true);
    }

    public void deleteTier() throws IOException {
        files.delete(folder.resolve(TIER));
        files.forceDirectory(folder);
    }

    /** The next opening rebuilds them from the log. */
    public void deleteEpochs() throws IOException {
        files.delete(folder.resolve(EPOCHS));
        files.forceDirectory(folder);
    }

    /** A truncated log: what was known of producers beyond its end is wrong now. */
    public void deleteSnapshotsBeyond(long offset) throws IOException {
        for (long snapshot : List.copyOf(snapshots().tailSet(offset, false))) {
            deleteSnapshot(snapshot);
            // If a power loss brought it back, it would be applied to other records.
            files.forceDirectory(folder);
        }
    }

    private void deleteSnapshot(long offset) throws IOException {
        files.delete(folder.resolve(SegmentFiles.name(offset, SNAPSHOT_ENDING)));
        snapshots.remove(offset);
    }

    private NavigableSet<Long> snapshots() throws IOException {
        if (snapshots == null) {
            snapshots = files.list(folder).stream()
                    .map(entry -> SegmentFiles.baseOffset(entry.name(), SNAPSHOT_ENDING))
                    .filter(offset -> offset >= 0)
                    .collect(Collectors.toCollection(TreeSet::new));
        }
        return snapshots;
    }

    private long[] readValues(String name, int count) throws IOException {
        ByteBuffer in = files.readWhole(folder.resolve(name));
        if (isUnwritten(in)) {
            return null;
        }
        if (in.remaining() != HEADER_BYTES + Long.BYTES * count
                || in.getInt(0) != MAGIC
                || in.getInt(4) != crc(in)
                || in.getInt(8) != count) {
            LOG.warn("{} is damaged and is ignored", folder.resolve(name));
            return null;
        }
        long[] values = new long[count];
        in.position(HEADER_BYTES).asLongBuffer().get(values);
        return values;
    }

    /** A power loss often leaves an unforced file empty, which is not worth a warning. */
    private static boolean isUnwritten(ByteBuffer content) {
        return content == null || !content.hasRemaining();
    }

    private void writeValues(String name, boolean durable, long... values) throws IOException {
        ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + Long.BYTES * values.length);
        out.putInt(MAGIC).putInt(0).putInt(values.length);
        for (long value : values) {
            out.putLong(value);
        }
        out.flip();
        out.putInt(4, crc(out));
        files.writeAtomically(folder.resolve(name), out, durable);
    }

    private static int crc(ByteBuffer file) {
        CRC32C crc = new CRC32C();
        crc.update(file.duplicate().position(8));
        return (int) crc.getValue();
    }
}
