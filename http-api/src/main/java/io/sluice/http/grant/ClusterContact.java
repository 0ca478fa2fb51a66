/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.grant;

import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * When this node last had all revocations of the cluster. A node that was cut off or frozen cannot know what it has missed,
 * so it needs a recent confirmation to accept a grant. Thread-safe.
 */
final class ClusterContact {
    static final Duration REFRESH_INTERVAL = Duration.ofSeconds(1);

    private final Supplier<CompletionStage<Boolean>> ask;
    private final long ageMaxMs;
    private final InstantSource clock;
    private volatile long confirmedMs;
    private volatile boolean needed;
    private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);
    private boolean lastHasBegun = true;

    /** @param ask is true once this node has all changes that the cluster had confirmed when it was called */
    ClusterContact(Supplier<CompletionStage<Boolean>> ask, long ageMaxMs, InstantSource clock) {
        this.ask = ask;
        this.ageMaxMs = ageMaxMs;
        this.clock = clock;
        this.confirmedMs = clock.millis();
    }

    boolean isRecent() {
        if (!needed) {
            needed = true;
        }
        return Math.abs(clock.millis() - confirmedMs) <= ageMaxMs;
    }

    /** A node that has never seen a grant leaves the controller alone. */
    void refresh() {
        if (needed) {
            var unused = catchUp();
        }
    }

    /**
     * All calls during one request to the controller share the next one, so that grants can't fill its queue. The stage
     * never fails.
     */
    synchronized CompletionStage<Void> catchUp() {
        if (lastHasBegun) {
            lastHasBegun = false;
            last = last.thenCompose(done -> begin()).exceptionally(failure -> null);
        }
        return last;
    }

    private synchronized CompletionStage<Void> begin() {
        lastHasBegun = true;
        // An answer may have waited while this node was frozen, so only the time of the question counts.
        long askedMs = clock.millis();
        return ask.get().thenAccept(confirmed -> {
            if (confirmed) {
                confirmedMs = askedMs;
            }
        });
    }
}
