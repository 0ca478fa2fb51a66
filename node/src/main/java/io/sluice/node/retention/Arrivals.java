/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.retention;

import io.sluice.actors.replication.ReplicaKey;
import io.sluice.log.file.LogFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.NavigableMap;
import java.util.function.Supplier;

/**
 * Remembers when records have arrived at this node, because their timestamps may be far older. Once a day it notes the high
 * watermark of each replica. Without the file, records count as new. Not thread-safe.
 */
final class Arrivals {
    static final String FILE = "arrivals";

    private static final long INTERVAL_MS = Duration.ofDays(1).toMillis();
    private final EndNotes file;
    private final NavigableMap<Long, Map<ReplicaKey, Long>> notes;

    Arrivals(LogFiles files, Path folder) throws IOException {
        this.file = new EndNotes(files, folder.resolve(FILE));
        this.notes = file.byTime();
    }

    /** For each replica, an offset below which all records had arrived at a time. */
    Map<ReplicaKey, Long> before(long timeMs) {
        var note = notes.floorEntry(timeMs);
        return note == null ? Map.of() : note.getValue();
    }

    /** Takes a note if one is due, and forgets those that no time from {@code oldestMs} on needs. */
    void note(long nowMs, long oldestMs, Supplier<Map<ReplicaKey, Long>> highWatermarks) throws IOException {
        Long last = notes.floorKey(nowMs);
        Map<ReplicaKey, Long> ends = last == null || nowMs - last >= INTERVAL_MS ? highWatermarks.get() : Map.of();
        if (ends.isEmpty()) {
            return;
        }
        notes.put(nowMs, ends);
        Long oldest = notes.floorKey(oldestMs);
        if (oldest != null) {
            notes.headMap(oldest).clear();
        }
        file.store();
    }
}
