/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.download;

import io.sluice.log.LogCorruptException;
import io.sluice.log.LogView;
import io.sluice.log.NotCachedException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Waits for the download that a {@link NotCachedException} announces.
 *
 * <p>A download can take very long while the store hangs, and clients keep polling meanwhile. So every wait here has an
 * end of its own, and then removes its callback from the download, as {@link CompletableFuture#anyOf} does.
 */
public final class Downloads {
    /** A reader looks again after this time, because its partition may have moved or its client may have left. */
    public static final long MAX_WAIT_MS = 1_000;

    /** One attempt. It takes a new view of the log. */
    @FunctionalInterface
    public interface Read<T> {
        T run() throws IOException;
    }

    private Downloads() {}

    /** Completes when one of the downloads has ended, or when the caller completes {@code stop}, as it must. */
    public static CompletableFuture<?> any(List<CompletableFuture<Void>> downloads, CompletableFuture<Void> stop) {
        CompletableFuture<?>[] ends = downloads.toArray(new CompletableFuture<?>[downloads.size() + 1]);
        ends[downloads.size()] = stop;
        return CompletableFuture.anyOf(ends);
    }

    /** Completes when it is time to read again, on a thread that must not be held up. Never fails. */
    public static CompletableFuture<?> await(NotCachedException download) {
        return await(download, MAX_WAIT_MS);
    }

    private static CompletableFuture<?> await(NotCachedException download, long timeoutMs) {
        CompletableFuture<Void> timer =
                new CompletableFuture<Void>().completeOnTimeout(null, timeoutMs, TimeUnit.MILLISECONDS);
        return any(List.of(download.ready().toCompletableFuture()), timer).thenRun(() -> timer.complete(null));
    }

    /**
     * Runs a read on the executor, and again after each download that it needs.
     *
     * @return fails with what the read or the executor throws; with a {@link NotCachedException} after the timeout
     */
    public static <T> CompletableFuture<T> retry(Executor executor, long timeoutMs, Read<T> read) {
        Retry<T> retry = new Retry<>(executor, System.nanoTime(), timeoutMs, read, new CompletableFuture<>());
        retry.submit();
        return retry.result();
    }

    private record Retry<T>(
            Executor executor, long startNanos, long timeoutMs, Read<T> read, CompletableFuture<T> result) {
        void submit() {
            try {
                executor.execute(this::attempt);
            } catch (RuntimeException refused) {
                result.completeExceptionally(refused);
            }
        }

        private void attempt() {
            try {
                result.complete(read.run());
            } catch (NotCachedException download) {
                long leftMs = timeoutMs - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
                if (leftMs > 0) {
                    CompletableFuture<?> unused =
                            await(download, Math.min(leftMs, MAX_WAIT_MS)).thenRun(this::submit);
                } else {
                    result.completeExceptionally(download);
                }
            } catch (IOException | RuntimeException | Error failure) {
                result.completeExceptionally(failure);
            }
        }
    }

    /**
     * Whether a read has met a damaged or missing object. The cache has logged that, so readers only tell their client.
     *
     * @param offset where the read began; the log start for a search
     */
    public static boolean isDamage(Throwable failure, LogView view, long offset) {
        return failure instanceof LogCorruptException && offset < view.localStartOffset();
    }
}
