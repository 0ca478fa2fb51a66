/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.compaction;

import io.sluice.log.LogCorruptException;
import io.sluice.log.file.LogFiles;
import io.sluice.log.format.CheckedFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * The file {@code cleaner-marks}, which tells whether records of two replicas may be mixed: an old value of one must not
 * meet the other's lack of its tombstone. Big-endian.
 * <pre>
 *    0  header of {@link CheckedFormat}: "SLCM", version 1
 *   12  purgedBefore int64 | cleanedBefore int64
 * </pre>
 *
 * @param purgedBefore no tombstone or marker from this offset on has expired
 * @param cleanedBefore the highest {@link CleanerCheckpoint} that a repair has taken back
 */
record CleanerMarks(long purgedBefore, long cleanedBefore) {
    private static final String FILE = "cleaner-marks";
    private static final CheckedFormat FORMAT = new CheckedFormat("file of cleaner marks", 0x534C434D, (short) 1);

    /** @param checkpoint stands in for a damaged file, because nothing expires beyond it */
    static CleanerMarks read(LogFiles files, Path folder, long checkpoint) throws IOException {
        ByteBuffer content = files.readWhole(folder.resolve(FILE));
        if (content == null) {
            return new CleanerMarks(0, 0);
        }
        try {
            ByteBuffer in = FORMAT.open(content, 2 * Long.BYTES, FILE);
            return new CleanerMarks(in.getLong(), in.getLong());
        } catch (LogCorruptException damaged) {
            return new CleanerMarks(checkpoint, 0);
        }
    }

    /** Raises the stored marks to these. */
    void raise(LogFiles files, Path folder, long checkpoint) throws IOException {
        CleanerMarks old = read(files, folder, checkpoint);
        if (purgedBefore > old.purgedBefore || cleanedBefore > old.cleanedBefore) {
            ByteBuffer out = FORMAT.begin(2 * Long.BYTES)
                    .putLong(Math.max(purgedBefore, old.purgedBefore))
                    .putLong(Math.max(cleanedBefore, old.cleanedBefore));
            files.writeAtomically(folder.resolve(FILE), FORMAT.seal(out), true);
        }
    }
}
