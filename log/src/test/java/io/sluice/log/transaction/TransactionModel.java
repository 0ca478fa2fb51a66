/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.LogView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Everything that was written to a log, one entry for each offset, and what a read_committed reader may see of it. */
final class TransactionModel {
    /** A record has a key, a marker has none. Plain records have the producer id -1. */
    record Entry(long producerId, int epoch, String key, boolean commit) {}

    final List<Entry> entries = new ArrayList<>();

    void truncateTo(long offset) {
        entries.subList((int) offset, entries.size()).clear();
    }

    int epoch(long producerId) {
        return entries.stream()
                .filter(entry -> entry.producerId() == producerId)
                .mapToInt(Entry::epoch)
                .max()
                .orElse(0);
    }

    private int markerOf(int offset) {
        for (int i = offset; i < entries.size(); i++) {
            if (entries.get(i).key() == null
                    && entries.get(i).producerId() == entries.get(offset).producerId()) {
                return i;
            }
        }
        return Integer.MAX_VALUE;
    }

    private long firstUndecided(long from, long highWatermark) {
        for (int i = (int) from; i < highWatermark; i++) {
            if (entries.get(i).producerId() >= 0 && markerOf(i) >= highWatermark) {
                return i;
            }
        }
        return highWatermark;
    }

    /** A transaction whose first records were deleted, or never copied, may count from its first remaining one. */
    void verifyStableOffset(LogView view, boolean hasGaps) {
        long start = view.logStartOffset();
        long highest = hasGaps ? view.highWatermark() : firstUndecided(start, view.highWatermark());
        assertThat(view.lastStableOffset())
                .as("last stable offset")
                .isBetween(Math.max(start, firstUndecided(0, view.highWatermark())), highest);
    }

    /** @param compactedBelow a record may be missing if a committed one of its key follows below this offset */
    void verifyRecords(LogView view, int fetchBytes, long compactedBelow) throws IOException {
        Set<Long> allowed = new HashSet<>();
        List<Long> required = new ArrayList<>();
        Set<String> replaced = new HashSet<>();
        for (int i = entries.size() - 1; i >= view.logStartOffset(); i--) {
            Entry entry = entries.get(i);
            int decidedAt = entry.producerId() < 0 ? i : markerOf(i);
            if (entry.key() == null
                    || decidedAt == Integer.MAX_VALUE
                    || !entries.get(decidedAt).commit()) {
                continue;
            }
            if (i < view.lastStableOffset() && decidedAt < view.highWatermark()) {
                allowed.add((long) i);
                if (!replaced.contains(entry.key())) {
                    required.add((long) i);
                }
            }
            if (i < compactedBelow) {
                replaced.add(entry.key());
            }
        }
        List<Long> seen = TestReplica.readCommitted(view, fetchBytes);
        // This runs after every step, and AssertJ's own checks for subsets and duplicates are slow.
        Set<Long> distinct = new HashSet<>(seen);
        required.removeAll(distinct);
        assertThat(required).as("lost records").isEmpty();
        assertThat(seen).as("in order, and each once").isSorted().hasSize(distinct.size());
        distinct.removeAll(allowed);
        assertThat(distinct).as("records that a reader must not see").isEmpty();
    }
}
