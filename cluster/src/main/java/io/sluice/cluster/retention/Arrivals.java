/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.retention;

import io.sluice.actors.replication.ReplicaKey;
import io.sluice.log.LogCorruptException;
import io.sluice.log.file.LogFiles;
import io.sluice.log.format.CheckedFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers when records have arrived at this node, because their timestamps may be far older. Once a day it notes the high
 * watermark of each replica. Without the file, records count as new. Not thread-safe.
 *
 * <pre>
 *   header of {@link CheckedFormat}: "SLAR", version 1
 *   for each note:  time int64 | count int32 | count times: topic id uuid | partition int32 | high watermark int64
 * </pre>
 */
final class Arrivals {
    static final String FILE = "arrivals";

    private static final Logger LOG = LoggerFactory.getLogger(Arrivals.class);
    private static final CheckedFormat FORMAT = new CheckedFormat("list of arrivals", 0x534C4152, (short) 1);
    private static final long INTERVAL_MS = Duration.ofDays(1).toMillis();
    private static final int NOTE_BYTES = 12;
    private static final int ENTRY_BYTES = 28;

    private final LogFiles files;
    private final Path file;
    private final NavigableMap<Long, Map<ReplicaKey, Long>> notes = new TreeMap<>();

    Arrivals(LogFiles files, Path folder) throws IOException {
        this.files = files;
        this.file = folder.resolve(FILE);
        ByteBuffer content = files.readWhole(file);
        try {
            if (content != null) {
                read(FORMAT.open(content, 0, file.toString()));
            }
        } catch (LogCorruptException damaged) {
            LOG.warn("{}; the default retention counts from now", damaged.getMessage());
        }
    }

    private void read(ByteBuffer in) {
        while (in.hasRemaining()) {
            Map<ReplicaKey, Long> ends = new HashMap<>();
            notes.put(in.getLong(), ends);
            for (int count = in.getInt(); count > 0; count--) {
                ends.put(new ReplicaKey(new UUID(in.getLong(), in.getLong()), in.getInt()), in.getLong());
            }
        }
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
        ByteBuffer out = FORMAT.begin(notes.values().stream()
                .mapToInt(note -> NOTE_BYTES + ENTRY_BYTES * note.size())
                .sum());
        notes.forEach((timeMs, note) -> {
            out.putLong(timeMs).putInt(note.size());
            note.forEach((key, end) -> out.putLong(key.topicId().getMostSignificantBits())
                    .putLong(key.topicId().getLeastSignificantBits())
                    .putInt(key.partition())
                    .putLong(end));
        });
        files.writeAtomically(file, FORMAT.seal(out), true);
    }
}
