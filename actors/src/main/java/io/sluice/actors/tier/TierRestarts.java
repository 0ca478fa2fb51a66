/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.tier;

import io.sluice.actors.replication.ReplicaCore;
import io.sluice.actors.replication.ReplicaEffect;
import io.sluice.log.LogView;
import io.sluice.log.TierMark;
import io.sluice.log.partition.TieredLog;
import io.sluice.log.tier.Manifest;
import io.sluice.log.tier.PartitionObjects;
import io.sluice.log.tier.Trailer;
import java.io.IOException;
import java.util.List;

/** The two cases in which a replica continues its log at the tiered end, and copies no history. */
public final class TierRestarts {
    private TierRestarts() {}

    /**
     * What a follower needs before it can obey a leader's {@code Restart}.
     *
     * @param deletedBelow the manifest's log start, but at most the mark's end
     */
    record Download(TierMark mark, long deletedBelow, Trailer trailer) {}

    /**
     * This blocks. A new leader may name an object that its predecessor has deleted. It finds that out only when it serves,
     * for which it may need this follower.
     */
    static Download download(PartitionObjects objects, TierMark mark) throws IOException {
        Manifest manifest = objects.load().manifest();
        long end = mark.endOffset();
        return manifest.startOffset() >= end
                ? new Download(mark, end, Trailer.ofNothing(end))
                : new Download(mark, manifest.startOffset(), objects.trailerAt(manifest, end));
    }

    /**
     * No trusted majority is left, so the best log may be shorter than the store's. The candidate claims the manifest,
     * which fences all earlier leaders, makes its own log reach the tiered end, and only then lets the election end.
     *
     * @param perform carries out what the replica wants done
     */
    static TierStep beforeUncleanElection(TieredLog log, ReplicaCore replica, int epoch, Effects perform) {
        PartitionObjects objects = log.objects(log.mark().generation());
        return () -> {
            PartitionObjects.Stored found = objects.load();
            Manifest manifest = found.manifest();
            if (manifest.epoch() > epoch) {
                return () -> perform.perform(replica.outbid(epoch, manifest.epoch()));
            } else if (manifest.epoch() < epoch) {
                objects.replace(found, manifest.claimedBy(epoch));
            }
            Trailer trailer = manifest.entries().isEmpty() ? null : objects.trailerAt(manifest, manifest.endOffset());
            return () -> {
                if (replica.awaitsSetConfirmation(epoch) && log.mark().generation() == objects.generation()) {
                    reach(log, manifest, trailer);
                    perform.perform(replica.setConfirmed(epoch, manifest.endOffset(), manifest.lastEpoch()));
                }
            };
        };
    }

    /** @param trailer null if the manifest lists nothing */
    private static void reach(TieredLog log, Manifest manifest, Trailer trailer) throws IOException {
        LogView view = log.view();
        if (ManifestMatch.continues(view, manifest)) {
            return;
        }
        long end = manifest.endOffset();
        log.restartAt(
                Math.max(view.logStartOffset(), manifest.startOffset()),
                new TierMark(log.mark().generation(), end, manifest.bytes()),
                trailer == null ? Trailer.ofNothing(end) : trailer);
    }

    /** The driver of a {@link ReplicaCore}. */
    @FunctionalInterface
    public interface Effects {
        void perform(List<ReplicaEffect> effects) throws IOException;
    }
}
