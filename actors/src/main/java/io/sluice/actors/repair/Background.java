/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair;

import io.sluice.actors.tier.TierStep;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/** Runs work that waits for a disk or the store, and brings its outcome back to the partition. */
final class Background {
    /** Runs on the partition's thread. */
    @FunctionalInterface
    interface OnFailure {
        void handle(Throwable failure) throws IOException;
    }

    private Background() {}

    static void run(RepairHost host, Executor threads, TierStep work, OnFailure onFailure) {
        try {
            threads.execute(() -> {
                try {
                    host.tell(work.run());
                } catch (IOException | RuntimeException | OutOfMemoryError failure) {
                    host.tell(() -> onFailure.handle(failure));
                }
            });
        } catch (RejectedExecutionException stopping) {
            host.logger().debug("no more checks or repairs, because the node is stopping");
        }
    }
}
