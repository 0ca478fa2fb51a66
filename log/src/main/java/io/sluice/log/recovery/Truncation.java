/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.recovery;

import io.sluice.log.file.DiskFullException;
import io.sluice.log.file.LogFile;
import io.sluice.log.file.LogFiles;
import io.sluice.log.segment.Extent;
import io.sluice.log.segment.SegmentFiles;
import io.sluice.log.segment.SegmentList;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;

/**
 * An empty file that marks a truncation as under way. The list of segments is shortened before the segments are. After a
 * crash in between, the batches would otherwise come back without the list's protection, even those known to be damaged.
 */
public record Truncation(LogFiles files, Path folder, long endOffset) {
    static final String ENDING = ".truncated.tmp";

    /** Comes before the list is replaced. */
    public void begin() throws IOException {
        try {
            files.essential().create(mark()).close();
        } catch (DiskFullException full) {
            // A truncation frees space, so it goes on without the mark.
        }
    }

    /** Comes after the segments are cut and forced, and before any append. */
    public void end() throws IOException {
        files.delete(mark());
        files.forceDirectory(folder);
    }

    /** @param sizes of the segment files by their base offset; kept up to date */
    void complete(NavigableMap<Long, Long> sizes) throws IOException {
        files.forceDirectory(folder);
        SegmentList.Content list = new SegmentList(files, folder).read();
        if (list.endOffset() <= endOffset) {
            while (sizes.size() > 1 && sizes.lastKey() >= endOffset) {
                SegmentFiles.delete(files, folder, sizes.pollLastEntry().getKey(), "");
                files.forceDirectory(folder);
            }
            List<Extent> kept = list.extents();
            if (!sizes.isEmpty() && sizes.lastKey() >= endOffset) {
                shorten(Extent.empty(sizes.lastKey()), sizes);
            } else if (!kept.isEmpty() && list.endOffset() == endOffset) {
                shorten(kept.get(kept.size() - 1), sizes);
            }
        }
        end();
    }

    private void shorten(Extent kept, NavigableMap<Long, Long> sizes) throws IOException {
        if (sizes.containsKey(kept.baseOffset())) {
            try (LogFile file = files.open(folder.resolve(SegmentFiles.log(kept.baseOffset())))) {
                file.truncate(Math.min(file.size(), kept.sizeBytes()));
                file.force();
                sizes.put(kept.baseOffset(), file.size());
            }
        }
    }

    private Path mark() {
        return folder.resolve(SegmentFiles.name(endOffset, ENDING));
    }
}
