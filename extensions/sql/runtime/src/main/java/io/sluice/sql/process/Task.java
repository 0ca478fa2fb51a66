/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.process;

import io.sluice.sql.Limits;
import io.sluice.sql.broker.RequestException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Work that is repeated on a thread of its own, because each kind may wait for the broker. A failure costs only one turn. */
final class Task {
    private static final Logger LOG = LoggerFactory.getLogger(Task.class);

    private final String name;
    private final Duration pause;
    private final Runnable work;
    private final Semaphore woken = new Semaphore(0);
    private String lastFailure = "";

    Task(String name, Duration pause, Runnable work) {
        this.name = name;
        this.pause = pause;
        this.work = work;
    }

    void start() {
        Thread thread = new Thread(null, this::repeat, "sql-" + name, Limits.STACK_BYTES);
        thread.setDaemon(true);
        thread.start();
    }

    /** Ends the pause. */
    void wake() {
        woken.release();
    }

    private void repeat() {
        try {
            while (true) {
                boolean unused = woken.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS);
                woken.drainPermits();
                runOnce();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void runOnce() {
        try {
            work.run();
            lastFailure = "";
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            if (!e.toString().equals(lastFailure)) {
                LOG.warn(
                        "The task '{}' has failed, and is repeated: {}",
                        name,
                        RequestException.of(e).getMessage(),
                        e);
            }
            lastFailure = e.toString();
        }
    }
}
