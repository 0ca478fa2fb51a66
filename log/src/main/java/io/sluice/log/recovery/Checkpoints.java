/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.recovery;

import io.sluice.log.epoch.LeaderEpochHistory;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a log keeps in the small files beside its segments, and when it is stored there: the leader-epoch history, the recovery
 * point, the mark of a clean stop. The writer's.
 *
 * <p>The order matters at a crash: the mark goes before the first write; the recovery point passes an offset only after the epochs below it are
 * on disk, since recovery learns epochs from the batches beyond the recovery point alone.
 */
public final class Checkpoints {
    private static final Logger LOG = LoggerFactory.getLogger(Checkpoints.class);

    private final LogFolder folder;
    private final Executor background;
    private LeaderEpochHistory epochs;
    private boolean epochsUnsaved;
    private boolean epochsUnforced;
    /** Tells whether the file of the current epochs is on disk. Null if nobody forces it. */
    private CompletableFuture<Boolean> forcing;

    private long recoveryPoint;
    private boolean marked;

    /** From here on, the batches have the epochs of the history, and no gaps. */
    private long exactFrom;

    private boolean savedAsExact;

    /** Whether the file was replaced since {@link #forceFile} has last run. */
    private final AtomicBoolean fileReplaced;

    public Checkpoints(LogFolder folder, Executor background, Recovered recovered) {
        this.background = background;
        this.folder = folder;
        this.epochs = recovered.epochs();
        this.epochsUnsaved = recovered.epochsUnsaved();
        this.epochsUnforced = epochsUnsaved;
        this.fileReplaced = new AtomicBoolean(!recovered.cleanStop());
        this.recoveryPoint = recovered.recoveryPoint();
        this.marked = recovered.cleanStop();
        this.savedAsExact = recovered.epochsExact();
        this.exactFrom = savedAsExact ? recoveryPoint : recovered.logEndOffset();
    }

    public LeaderEpochHistory epochs() {
        return epochs;
    }

    /** An epoch begins; stored before its first batch. Nothing happens if the history knows it, or a later one. */
    public void epochBegins(int epoch, long startOffset) {
        if (epoch > epochs.lastEpoch()) {
            change(epochs.assign(epoch, startOffset));
        }
    }

    /** A batch that is about to be written follows a gap, or contradicts the history. Recovery must believe it. */
    public void inexactBelow(long offset) {
        exactFrom = Math.max(exactFrom, offset);
        if (savedAsExact) {
            markChanged();
        }
    }

    private void markChanged() {
        epochsUnsaved = true;
        epochsUnforced = true;
        forcing = null;
    }

    /** Whether recovery must believe the offsets and epochs of new batches until the log is forced. */
    public boolean hasInexactTail() {
        return exactFrom > recoveryPoint;
    }

    /** The whole log is forced and listed. When this returns, the history on disk is exact. */
    public void storeExact(long logEndOffset) throws IOException {
        forcedUpTo(logEndOffset);
        markChanged();
        storeEpochs();
    }

    private boolean isExact() {
        return exactFrom <= recoveryPoint && epochs.lastEpoch() >= 0;
    }

    private void save(LogFolder target, boolean durable) throws IOException {
        if (isExact()) {
            target.writeExactEpochs(epochs, durable);
        } else {
            target.writeEpochs(epochs, durable);
        }
        fileReplaced.set(true);
        savedAsExact = isExact();
        epochsUnsaved = false;
    }

    /** Comes before batches are forced, because recovery drops those that an older exact history does not have. */
    public void beforeForce() throws IOException {
        if (epochsUnforced && folder.hasEpochs()) {
            folder.forceEpochs();
            epochsUnforced = epochsUnsaved;
        }
    }

    /** Like {@link #beforeForce}, for a thread that is not the writer's. */
    void forceFile() throws IOException {
        if (fileReplaced.getAndSet(false)) {
            try {
                folder.forceEpochs();
            } catch (NoSuchFileException none) {
                // Without the file, recovery learns the epochs from the batches.
            }
        }
    }

    /** Another history: of a log that was cut, or whose write was undone. */
    public void change(LeaderEpochHistory history) {
        if (!history.equals(epochs)) {
            epochs = history;
            markChanged();
        }
    }

    /** The log start has moved. This needs no force: recovery trims an older file in the same way. */
    public void startAt(long offset) {
        LeaderEpochHistory trimmed = epochs.truncateFromStart(offset);
        epochsUnsaved |= !trimmed.equals(epochs);
        epochs = trimmed;
    }

    /** The log is about to be changed. */
    public void beforeWrite() throws IOException {
        if (isExact() && !savedAsExact) {
            markChanged();
        }
        beforeWrite(folder);
    }

    private void beforeWrite(LogFolder target) throws IOException {
        if (marked) {
            folder.deleteCleanStop();
            marked = false;
        }
        if (epochsUnsaved) {
            save(target, false);
        }
    }

    /** Like {@link #forcedUpTo}, but never waits for the disk: the recovery point stays until the epochs have been forced in the background. */
    public void advanceTo(long offset, long logEndOffset) throws IOException {
        if (epochsUnforced && forcing == null && logEndOffset > recoveryPoint) {
            forceEpochsInBackground();
        }
        if (forcing != null && forcing.isDone()) {
            epochsUnforced &= !forcing.join();
            epochsUnsaved |= epochsUnforced; // After a failed force, the kernel may have dropped the content.
            forcing = null;
        }
        if (!epochsUnforced) {
            forcedUpTo(offset);
        }
    }

    private void forceEpochsInBackground() throws IOException {
        if (epochsUnsaved) {
            save(folder, false);
        }
        CompletableFuture<Boolean> forced = new CompletableFuture<>();
        try {
            background.execute(() -> forced.complete(forceEpochs()));
            forcing = forced;
        } catch (RejectedExecutionException stopping) {
            LOG.debug("{}: closing the log forces its epochs", folder.path());
        }
    }

    private boolean forceEpochs() {
        try {
            folder.forceEpochs();
            return true;
        } catch (IOException failure) {
            LOG.debug("{}: the epochs are written again at the next flush", folder.path(), failure);
            return false;
        }
    }

    /** Everything below an offset is on disk. */
    public void forcedUpTo(long offset) throws IOException {
        if (offset > recoveryPoint) {
            if (epochsUnforced) {
                save(folder, true);
                epochsUnforced = false;
            }
            folder.writeRecoveryPoint(offset);
            recoveryPoint = offset;
        }
    }

    /** Writes the epochs without waiting for the disk. The result forces them, or tells why they were not written. */
    public Durability.Listing planEpochs() {
        if (!epochsUnforced) {
            return () -> {};
        }
        try {
            if (epochsUnsaved) {
                save(folder.essential(), false);
            }
            return folder::forceEpochs;
        } catch (IOException failure) {
            return () -> {
                throw failure;
            };
        }
    }

    /** Returns when the epochs are on disk. */
    public void storeEpochs() throws IOException {
        if (epochsUnsaved || epochsUnforced) {
            save(folder, true);
            epochsUnforced = false;
        }
    }

    /** The log is about to be cut: after a crash in between, what was cut must not count as forced. */
    public void beforeCut(long offset) throws IOException {
        LogFolder essential = folder.essential();
        beforeWrite(essential);
        if (recoveryPoint > offset) {
            essential.lowerRecoveryPoint(offset);
            recoveryPoint = offset;
        }
        exactFrom = Math.min(exactFrom, offset);
        folder.deleteSnapshotsBeyond(offset);
    }

    /** The log is closed and on disk as a whole. */
    public void cleanStop(long logEndOffset, int lastEpoch, long activeBaseOffset, long activeBytes)
            throws IOException {
        storeEpochs();
        forcedUpTo(logEndOffset);
        folder.writeCleanStop(logEndOffset, lastEpoch, activeBaseOffset, activeBytes);
        marked = true;
    }
}
