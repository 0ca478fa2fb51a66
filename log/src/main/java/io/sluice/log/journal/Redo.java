/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** What the journal of an earlier run knows of one log. Only the log's newest generation counts. */
public final class Redo {
    /** The value of {@link #forcedOffset} for a log of which the journal promises nothing. */
    public static final long UNKNOWN = -1;

    /** The batches of one write, which has taken the log's end from one offset to the other. */
    public static final class Write {
        public final long from;
        public final long to;

        final JournalFile file;

        private final long position;
        private final int length;

        private Write(Group.Entry entry, JournalFile file, long groupPosition) {
            this.from = entry.from();
            this.to = entry.to();
            this.file = file;
            this.position = groupPosition + entry.at();
            this.length = entry.length();
        }

        public ByteBuffer batches() throws IOException {
            return file.read(position, length);
        }
    }

    private final List<Write> writes = new ArrayList<>();
    private long generation;
    private long forcedOffset = UNKNOWN;
    private boolean incomplete;

    /** Everything below this offset is in the log's own files. What was acknowledged beyond it is among the writes. */
    public long forcedOffset() {
        return incomplete ? UNKNOWN : forcedOffset;
    }

    /** Oldest first. A large append that was never forced leaves a gap between them. */
    public List<Write> writes() {
        return writes;
    }

    /** Whether the journal is damaged. The lost part may have had acknowledged writes of this log. */
    public boolean isIncomplete() {
        return incomplete;
    }

    void setIncomplete() {
        incomplete = true;
    }

    long generation() {
        return generation;
    }

    void add(Group.Entry entry, JournalFile file, long groupPosition) {
        if (entry.generation() > generation) {
            generation = entry.generation();
            forcedOffset = UNKNOWN;
            writes.clear();
        }
        if (entry.generation() == generation && entry.length() == 0) {
            forcedOffset = Math.max(forcedOffset, entry.to());
        } else if (entry.generation() == generation) {
            writes.add(new Write(entry, file, groupPosition));
        }
    }
}
