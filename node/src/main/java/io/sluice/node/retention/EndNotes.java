/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.retention;

import io.sluice.actors.replication.ReplicaKey;
import io.sluice.log.LogCorruptException;
import io.sluice.log.file.LogFiles;
import io.sluice.log.format.CheckedFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file of notes, each of which says where partitions ended at one time. Without the file there are none. Thread-safe.
 *
 * <pre>
 *   header of {@link CheckedFormat}: "SLAR", version 1
 *   for each note:  time int64 | count int32 | count times: topic id uuid | partition int32 | high watermark int64
 * </pre>
 */
public final class EndNotes {
    private static final Logger LOG = LoggerFactory.getLogger(EndNotes.class);
    private static final CheckedFormat FORMAT = new CheckedFormat("list of arrivals", 0x534C4152, (short) 1);
    private static final int NOTE_BYTES = 12;
    private static final int ENTRY_BYTES = 28;

    private final LogFiles files;
    private final Path file;
    private final NavigableMap<Long, Map<ReplicaKey, Long>> notes = new ConcurrentSkipListMap<>();

    public EndNotes(LogFiles files, Path file) throws IOException {
        this.files = files;
        this.file = file;
        ByteBuffer content = files.readWhole(file);
        try {
            if (content != null) {
                read(FORMAT.open(content, 0, file.toString()));
            }
        } catch (LogCorruptException damaged) {
            LOG.warn("{}; the node begins it again", damaged.getMessage());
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

    /** The notes by their time. Changes are kept with the next {@link #store}. */
    public NavigableMap<Long, Map<ReplicaKey, Long>> byTime() {
        return notes;
    }

    public synchronized void store() throws IOException {
        Map<Long, Map<ReplicaKey, Long>> copy = new TreeMap<>(notes);
        ByteBuffer out = FORMAT.begin(copy.values().stream()
                .mapToInt(note -> NOTE_BYTES + ENTRY_BYTES * note.size())
                .sum());
        copy.forEach((timeMs, note) -> {
            out.putLong(timeMs).putInt(note.size());
            note.forEach((key, end) -> out.putLong(key.topicId().getMostSignificantBits())
                    .putLong(key.topicId().getLeastSignificantBits())
                    .putInt(key.partition())
                    .putLong(end));
        });
        files.writeAtomically(file, FORMAT.seal(out), true);
    }
}
