/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.tier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.sluice.log.NotCachedException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The cache stays within its limit, and still lets every reader make progress. */
class DownloadCacheTest {
    private final Deque<Runnable> downloads = new ArrayDeque<>();
    private final Deque<Runnable> pauses = new ArrayDeque<>();
    private final List<String> evicted = new ArrayList<>();
    private long nowMs;
    private final DownloadCache<String> cache = new DownloadCache<>(
            100,
            new Tier.Threads(Runnable::run, downloads::add, pauses::add),
            () -> Instant.ofEpochMilli(nowMs),
            evicted::add);

    private String get(String key, long bytes) throws IOException {
        return cache.get(key, bytes, () -> new DownloadCache.Sized<>(key, bytes));
    }

    private CompletableFuture<Void> miss(String key, long bytes) {
        return catchThrowableOfType(NotCachedException.class, () -> get(key, bytes))
                .ready()
                .toCompletableFuture();
    }

    private void download(String key, long bytes) {
        assertThat(miss(key, bytes)).isNotDone();
        downloads.remove().run();
    }

    @Test
    void readersOfOneKeyShareADownload() throws IOException {
        List<CompletableFuture<Void>> readers = List.of(miss("a", 10), miss("a", 10));

        downloads.remove().run();

        assertThat(downloads).isEmpty();
        assertThat(readers).allMatch(CompletableFuture::isDone);
        assertThat(get("a", 10)).isEqualTo("a");
    }

    @Test
    void whatWasReadLeastRecentlyGoes() throws IOException {
        download("a", 40);
        download("b", 40);
        get("b", 40);
        get("a", 40);

        download("c", 40);

        assertThat(evicted).containsExactly("b");
        assertThat(cache.bytes()).isEqualTo(80);
    }

    @Test
    void whatNobodyHasReadStaysForHalfAMinute() {
        download("a", 80);
        assertThat(miss("b", 80)).isNotDone();
        assertThat(downloads).isEmpty();
        assertThat(cache.refusals()).isEqualTo(1);

        nowMs += 30_000;
        download("b", 80);

        assertThat(evicted).containsExactly("a");
    }

    @Test
    void whatIsLargerThanTheCacheIsAdmittedAlone() throws IOException {
        download("a", 10);
        get("a", 10);

        download("large", 500);

        assertThat(get("large", 500)).isEqualTo("large");
        assertThat(evicted).containsExactly("a");
    }

    @Test
    void readingAheadLeavesHalfOfTheCacheToOthers() {
        for (String key : List.of("a", "b", "c", "d")) {
            cache.prefetch(key, 25, () -> new DownloadCache.Sized<>(key, 25));
        }

        assertThat(downloads).hasSize(2);
    }

    @Test
    void afterAFailureReadersAskAgainOnlyAfterAPause() {
        NotCachedException first = catchThrowableOfType(
                NotCachedException.class,
                () -> cache.get("a", 10, () -> {
                    throw new IOException("the store is down");
                }));

        downloads.remove().run();

        assertThat(miss("a", 10)).isNotDone();
        assertThat(downloads).isEmpty();
        pauses.remove().run();
        assertThat(first.ready().toCompletableFuture()).isCompleted();
        assertThat(cache.bytes()).isZero();
    }
}
