/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.cut;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.log.LogView;
import io.sluice.log.backup.PinnedLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** The part of one leader, in one epoch, in a cut. Thread-safe; only {@link #close} blocks. */
final class PartitionCut {
    /** Shorter than the coordinator's patience, so that the failure names the partition. */
    private static final int CONFIRM_TIMEOUT_MS = CutCalls.TIMEOUT_MS / 3;

    private final PartitionHandle leader;
    private final Path folder;
    private volatile PinnedLog pinned;

    PartitionCut(PartitionHandle leader, Path folder) {
        this.leader = leader;
        this.folder = folder;
    }

    CompletableFuture<Void> pin(CompletableFuture<?> resume) {
        return leader.pin(folder, pinned, resume).thenAccept(log -> pinned = log);
    }

    PinnedLog pinned() {
        return pinned;
    }

    CompletableFuture<Void> confirm() {
        return confirm(leader, pinned.endOffset());
    }

    /** Completes when all below the offset is committed in the leader's epoch, and it had no successor at this call. */
    static CompletableFuture<Void> confirm(PartitionHandle leader, long endOffset) {
        CompletableFuture<Boolean> leads = new CompletableFuture<>();
        confirmWhenCommitted(leader, endOffset, leads);
        return leads.completeOnTimeout(false, CONFIRM_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .thenAccept(confirmed -> {
                    // The same replica may have answered as the leader of a later epoch.
                    if (leader.isClosed()) {
                        throw new CompletionException(
                                new IOException("the leader of " + leader.partition() + " has changed"));
                    } else if (!confirmed) {
                        throw new CompletionException(new IOException(
                                "too few replicas of " + leader.partition() + " keep up with their leader"));
                    }
                });
    }

    private static void confirmWhenCommitted(PartitionHandle leader, long endOffset, CompletableFuture<Boolean> leads) {
        if (leader.isClosed() || leader.view().highWatermark() >= endOffset) {
            leader.confirmLeads(leads::complete);
        } else if (!leads.isDone()) {
            leader.await(
                    woken -> confirmWhenCommitted(leader, endOffset, leads),
                    endOffset - 1,
                    LogView.Bound.HIGH_WATERMARK);
        }
    }

    void close() {
        if (pinned != null) {
            pinned.close();
        }
    }
}
