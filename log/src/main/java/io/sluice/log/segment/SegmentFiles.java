/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.segment;

import io.sluice.log.file.LogFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Names of a segment's files: its base offset in 20 digits, so that names sort as offsets do, and an ending. */
public final class SegmentFiles {
    public static final String LOG_ENDING = ".log";
    public static final String INDEX_ENDING = ".index";
    public static final String ABORTED_ENDING = ".aborted";

    /** A repaired segment that counts, but is not in place yet. Builds without repairs delete it. */
    public static final String REPAIRED_ENDING = ".repaired.tmp";

    /** The files beside a segment's batches. They are deleted and replaced with it, and can be rebuilt from the log. */
    public static final List<String> DERIVED_ENDINGS = List.of(INDEX_ENDING, ABORTED_ENDING);

    private static final int DIGITS = 20;

    private SegmentFiles() {}

    public static String log(long baseOffset) {
        return name(baseOffset, LOG_ENDING);
    }

    public static String index(long baseOffset) {
        return name(baseOffset, INDEX_ENDING);
    }

    public static String aborted(long baseOffset) {
        return name(baseOffset, ABORTED_ENDING);
    }

    /**
     * Deletes all files of a segment.
     *
     * @param suffix follows the usual endings; empty for a segment that is in place
     */
    public static void delete(LogFiles files, Path folder, long baseOffset, String suffix) throws IOException {
        files.delete(folder.resolve(log(baseOffset) + suffix));
        for (String ending : DERIVED_ENDINGS) {
            files.delete(folder.resolve(name(baseOffset, ending) + suffix));
        }
    }

    /** The name of a segment's file with an ending of one's own. */
    public static String name(long baseOffset, String ending) {
        String digits = Long.toString(baseOffset);
        return "0".repeat(DIGITS - digits.length()) + digits + ending;
    }

    /** The base offset in a name with that ending; -1 if it is no such name. */
    public static long baseOffset(String name, String ending) {
        if (name.length() != DIGITS + ending.length() || !name.endsWith(ending)) {
            return -1;
        }
        try {
            return Long.parseLong(name, 0, DIGITS, 10);
        } catch (NumberFormatException e) {
            return -1;
        }
    }

    /** The base offset of the segment to which a file belongs; -1 if it belongs to none. */
    public static long segmentOf(String name) {
        String ending = name.substring(Math.min(DIGITS, name.length()));
        return ending.equals(LOG_ENDING) || DERIVED_ENDINGS.contains(ending) ? baseOffset(name, ending) : -1;
    }
}
