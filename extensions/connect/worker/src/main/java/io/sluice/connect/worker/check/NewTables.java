/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Restarts a task when a new table passes the check. The next task publishes it, and takes its snapshot. */
final class NewTables {
    private static final Logger LOG = LoggerFactory.getLogger(NewTables.class);

    private final Duration interval;
    private final Supplier<Future<Boolean>> search;
    private final Runnable restart;
    private Future<Boolean> found;
    private long lastNanos = System.nanoTime();

    NewTables(Duration interval, Supplier<Future<Boolean>> search, Runnable restart) {
        this.interval = interval;
        this.search = search;
        this.restart = restart;
    }

    /** Does not block. */
    void poll() throws InterruptedException {
        if (found == null && System.nanoTime() - lastNanos >= interval.toNanos()) {
            found = search.get();
        } else if (found != null && found.isDone()) {
            try {
                if (found.get()) {
                    LOG.info("The task restarts to copy a new table");
                    restart.run();
                }
            } catch (ExecutionException e) {
                // The monitor warns of a database that can't be checked.
                LOG.debug("The search for new tables has failed", e);
            }
            found = null;
            lastNanos = System.nanoTime();
        }
    }
}
