/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.recovery;

import io.sluice.log.OffsetJumps;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.file.LogFiles;
import io.sluice.log.segment.Extent;
import io.sluice.log.segment.SegmentFiles;
import io.sluice.log.segment.SegmentList;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A segment that the folder has, or should have.
 *
 * @param fileBytes 0 if the file is missing
 * @param listed empty if the list does not have it
 * @param mayHaveGrown the list has no later segment
 */
record FoundSegment(int fileBytes, Extent listed, boolean mayHaveGrown) {
    /** Lists a folder, after it has completed an interrupted repair or truncation, and deleted temporary files. */
    static NavigableMap<Long, Long> sizes(LogFiles files, Path folder, List<LogFiles.Entry> entries)
            throws IOException {
        NavigableMap<Long, Long> sizes = new TreeMap<>();
        Truncation truncation = null;
        for (LogFiles.Entry entry : entries) {
            Path file = folder.resolve(entry.name());
            long base = SegmentFiles.baseOffset(entry.name(), SegmentFiles.LOG_ENDING);
            long repaired = SegmentFiles.baseOffset(entry.name(), SegmentFiles.REPAIRED_ENDING);
            long truncated = SegmentFiles.baseOffset(entry.name(), Truncation.ENDING);
            if (base >= 0) {
                sizes.putIfAbsent(base, entry.sizeBytes());
            } else if (repaired >= 0) {
                files.forceDirectory(folder);
                new SegmentList(files, folder).swap(repaired, repaired + 1, file);
                files.replace(file, folder.resolve(SegmentFiles.log(repaired)));
                files.forceDirectory(folder);
                sizes.put(repaired, entry.sizeBytes());
            } else if (truncated >= 0) {
                truncation = new Truncation(files, folder, truncated);
            } else if (entry.name().endsWith(".tmp") && !entry.name().equals(SegmentList.FILE)) {
                files.delete(file);
            }
        }
        if (truncation != null) {
            truncation.complete(sizes);
        }
        return sizes;
    }

    /** @param deletedBelow listed segments that end here or earlier may be gone */
    static List<FoundSegment> match(Map<Long, Long> sizes, List<Extent> list, long deletedBelow) {
        Map<Long, Extent> all = new TreeMap<>();
        sizes.keySet().forEach(base -> all.put(base, Extent.empty(base)));
        for (Extent extent : list) {
            if (sizes.containsKey(extent.baseOffset())
                    || (extent.endOffset() > deletedBelow && extent.sizeBytes() > 0)) {
                all.put(extent.baseOffset(), extent);
            }
        }
        long last = list.isEmpty() ? -1 : list.get(list.size() - 1).baseOffset();
        return all.values().stream()
                .map(extent -> new FoundSegment(
                        sizes.getOrDefault(extent.baseOffset(), 0L).intValue(), extent, extent.baseOffset() >= last))
                .toList();
    }

    long baseOffset() {
        return listed.baseOffset();
    }

    int sizeBytes() {
        return Math.max(fileBytes, listed.sizeBytes());
    }

    boolean isSuspicious() {
        return listed.damaged() || fileBytes < listed.sizeBytes() || (fileBytes > listed.sizeBytes() && !mayHaveGrown);
    }

    /** A follower may have left a gap before the next segment, which the list knows. */
    long endBefore(long nextBase) {
        if (OffsetJumps.within(baseOffset(), nextBase) && sizeBytes() == BatchHeader.SIZE) {
            // This is the first batch of a jump. Damage to it must not claim the offsets that follow.
            return Math.max(baseOffset() + 1, listed.endOffset());
        }
        return mayHaveGrown || fileBytes > listed.sizeBytes() || listed.sizeBytes() == 0
                ? nextBase
                : Math.min(nextBase, listed.endOffset());
    }

    Extent extent(long endOffset) {
        long fingerprint = sizeBytes() == listed.sizeBytes() ? listed.fingerprint() : Extent.UNKNOWN;
        return new Extent(baseOffset(), endOffset, sizeBytes(), fingerprint, false);
    }
}
