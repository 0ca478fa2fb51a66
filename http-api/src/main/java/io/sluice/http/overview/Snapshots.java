/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.overview;

import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Takes snapshots when they are wanted, and lets all clients share them. So a list of a large cluster is answered at
 * once, and many open pages cost no more than one. Thread-safe.
 */
final class Snapshots {
    /** A snapshot is used for four times as long as it took, within these limits. */
    private static final long REUSE_MIN_MS = 1_000;

    private static final long REUSE_MAX_MS = 10_000;
    private static final int REUSE_FACTOR = 4;

    /** A client waits so long for a new snapshot, if there is one that is not too old. */
    private static final long PATIENCE_MS = 250;

    private static final long TOO_OLD_MS = 60_000;

    /** Consumers commit every few seconds, so a rate over a shorter time would jump. */
    private static final long RATE_MS = 10_000;

    /** @param earlier the snapshot from which rates are counted; {@code now} if there is none */
    record Latest(Snapshot now, Snapshot earlier) {}

    private final Supplier<CompletableFuture<Snapshot>> source;
    private final InstantSource clock;
    private CompletableFuture<Latest> taking;
    private Latest latest;
    private Snapshot nextEarlier;
    private long tookMs;

    Snapshots(Supplier<CompletableFuture<Snapshot>> source, InstantSource clock) {
        this.source = source;
        this.clock = clock;
    }

    synchronized CompletableFuture<Latest> latest() {
        Latest known = latest;
        long ageMs =
                known == null ? Long.MAX_VALUE : clock.millis() - known.now().timeMs() - tookMs;
        if (ageMs >= 0 && ageMs < Math.min(REUSE_MAX_MS, Math.max(REUSE_MIN_MS, tookMs * REUSE_FACTOR))) {
            return CompletableFuture.completedFuture(known);
        }
        long patienceMs = tookMs > PATIENCE_MS ? 0 : PATIENCE_MS;
        return ageMs > TOO_OLD_MS ? take() : take().completeOnTimeout(known, patienceMs, TimeUnit.MILLISECONDS);
    }

    /** A new snapshot, or the one that is being taken. */
    synchronized CompletableFuture<Latest> take() {
        if (taking == null || taking.isDone()) {
            taking = source.get().thenApply(this::keep);
        }
        return taking.copy();
    }

    private synchronized Latest keep(Snapshot snapshot) {
        tookMs = Math.max(0, clock.millis() - snapshot.timeMs());
        long ageMs = nextEarlier == null ? Long.MAX_VALUE : snapshot.timeMs() - nextEarlier.timeMs();
        if (ageMs >= 0 && ageMs < RATE_MS) {
            latest = new Latest(snapshot, latest.earlier());
        } else {
            latest = new Latest(snapshot, ageMs < 0 || ageMs > TOO_OLD_MS ? snapshot : nextEarlier);
            nextEarlier = snapshot;
        }
        return latest;
    }
}
