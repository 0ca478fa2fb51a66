/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.backup;

import io.sluice.log.LogCorruptException;
import io.sluice.log.tier.ObjectStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;

/**
 * Repeats failed requests with growing pauses. A backup may take hours, and a store that throttles for a moment must not
 * discard it. A repeated {@link #replace} could conflict with itself, so that is left to the caller.
 *
 * @param timeoutMs for how long one request is repeated
 * @param mayRun is asked during the pauses
 */
public record RetryingStore(ObjectStore store, long timeoutMs, Check mayRun, LongAdder retries) implements ObjectStore {
    public static final String SETTING = "sluice.backup.retry.timeout.ms";

    private static final long FIRST_PAUSE_MS = 100;
    private static final long PAUSE_MAX_MS = 10_000;

    /** Ends the retries by throwing. */
    @FunctionalInterface
    public interface Check {
        void run() throws IOException;
    }

    @FunctionalInterface
    private interface Request<T> {
        T send() throws IOException;
    }

    private <T> T repeat(Request<T> request) throws IOException {
        long startNanos = System.nanoTime();
        for (long pauseMs = FIRST_PAUSE_MS; ; pauseMs = Math.min(2 * pauseMs, PAUSE_MAX_MS)) {
            try {
                return request.send();
            } catch (NoSuchObjectException | LogCorruptException answer) {
                throw answer;
            } catch (IOException failure) {
                long leftMs = timeoutMs - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
                if (store.isWrong() || Thread.currentThread().isInterrupted()) {
                    throw failure;
                } else if (leftMs <= 0) {
                    throw new IOException(
                            failure.getMessage() + " (tried for " + timeoutMs + " ms, " + SETTING + ")", failure);
                }
                pause(Math.min(pauseMs, leftMs));
                retries.increment();
            }
        }
    }

    private void pause(long ms) throws IOException {
        for (long pausedMs = 0; pausedMs < ms; pausedMs += FIRST_PAUSE_MS) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(FIRST_PAUSE_MS));
            mayRun.run();
        }
    }

    @Override
    public void put(String key, Content content) throws IOException {
        repeat(() -> {
            store.put(key, content);
            return null;
        });
    }

    @Override
    public void copy(String from, String to) throws IOException {
        repeat(() -> {
            store.copy(from, to);
            return null;
        });
    }

    @Override
    public String replace(String key, ByteBuffer bytes, String version) throws IOException {
        return store.replace(key, bytes, version);
    }

    @Override
    public Versioned get(String key, long position) throws IOException {
        return repeat(() -> store.get(key, position));
    }

    @Override
    public void read(String key, long position, ByteBuffer into) throws IOException {
        int start = into.position();
        repeat(() -> {
            store.read(key, position, into.position(start));
            return null;
        });
    }

    @Override
    public List<String> list(String prefix, String after) throws IOException {
        return repeat(() -> store.list(prefix, after));
    }

    @Override
    public void delete(String key) throws IOException {
        repeat(() -> {
            store.delete(key);
            return null;
        });
    }

    @Override
    public boolean isFailing() {
        return store.isFailing();
    }

    @Override
    public boolean isWrong() {
        return store.isWrong();
    }

    /** Whoever has opened the store closes it. */
    @Override
    public void close() {}

    @Override
    public String toString() {
        return store.toString();
    }
}
