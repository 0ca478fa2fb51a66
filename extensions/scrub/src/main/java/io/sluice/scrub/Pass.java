/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.scrub;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** One check of all replicas. Those that cannot be checked are deferred, so they hold up no others. Not thread-safe. */
final class Pass {
    private static final long RETRY_FIRST_MS = 100;
    private static final long RETRY_MAX_MS = 3_600_000;

    final long startedMs;
    final long bytesPerSecond;
    final long totalBytes;
    long checkedBytes;

    private final Deque<Remainder> queue;
    private final List<Remainder> later = new ArrayList<>();
    /** A reason stays until its replica advances, so that a retry does not pass for progress. */
    private final Map<Remainder, String> deferred = new LinkedHashMap<>();

    /** A copy of {@link #deferred}, or null. Most steps change nothing in it. */
    private Map<Remainder, String> published;

    private long retryMs = RETRY_FIRST_MS;

    Pass(ScrubState state) {
        this.startedMs = state.startedMs();
        this.bytesPerSecond = state.bytesPerSecond();
        this.totalBytes = state.totalBytes();
        this.checkedBytes = state.checkedBytes();
        this.queue = new ArrayDeque<>(state.remaining());
    }

    boolean hasNext() {
        return !queue.isEmpty();
    }

    Remainder next() {
        return queue.getFirst();
    }

    void advance(Remainder rest) {
        if (deferred.remove(queue.removeFirst()) != null) {
            published = null;
        }
        if (!rest.isEmpty()) {
            queue.addFirst(rest);
        }
    }

    void defer(String reason) {
        if (!reason.equals(deferred.put(next(), reason))) {
            published = null;
        }
        later.add(queue.removeFirst());
    }

    Map<Remainder, String> deferred() {
        if (published == null) {
            published = Collections.unmodifiableMap(new LinkedHashMap<>(deferred));
        }
        return published;
    }

    long retryMs() {
        return retryMs;
    }

    void retry() {
        queue.addAll(later);
        later.clear();
        retryMs = Math.min(2 * retryMs, RETRY_MAX_MS);
    }

    boolean isAdvancing() {
        return size() > deferred.size();
    }

    boolean isComplete() {
        return size() == 0;
    }

    int size() {
        return queue.size() + later.size();
    }

    List<Remainder> remaining() {
        return Stream.concat(queue.stream(), later.stream()).toList();
    }
}
