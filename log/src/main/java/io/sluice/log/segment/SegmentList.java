/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.segment;

import io.sluice.log.LogCorruptException;
import io.sluice.log.file.DiskFullException;
import io.sluice.log.file.LogFile;
import io.sluice.log.file.LogFiles;
import io.sluice.log.format.CheckedFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file that lists the segments which a log must have. It names only bytes that were forced to disk, so the last
 * segment may have grown, and others may follow it. Big-endian.
 *
 * <pre>
 *    0  header of {@link CheckedFormat}: "SLSG", version 1
 *   12  then for each segment, oldest first:
 *       baseOffset int64 | endOffset int64 | bytes int32 | fingerprint int64 | damaged int8
 * </pre>
 */
public final class SegmentList {
    /** Builds that would not keep the list up to date delete files with this ending when they open a log. */
    public static final String FILE = "segments.list.tmp";

    private static final Logger LOG = LoggerFactory.getLogger(SegmentList.class);
    private static final CheckedFormat FORMAT = new CheckedFormat("list of segments", 0x534C5347, (short) 1);
    private static final int ENTRY_BYTES = 29;

    private final LogFiles files;
    private final Path path;

    public SegmentList(LogFiles files, Path folder) {
        this.files = files;
        this.path = folder.resolve(FILE);
    }

    /** Empty if the file is missing or damaged. */
    public List<Extent> read() throws IOException {
        ByteBuffer content = files.readWhole(path);
        if (content == null) {
            return List.of();
        }
        try {
            ByteBuffer in = FORMAT.open(content, 0, path.toString());
            List<Extent> extents = new ArrayList<>();
            while (in.remaining() >= ENTRY_BYTES) {
                extents.add(new Extent(in.getLong(), in.getLong(), in.getInt(), in.getLong(), in.get() != 0));
            }
            return extents;
        } catch (LogCorruptException e) {
            LOG.warn("{}; it is rebuilt from the segments that are there", e.getMessage());
            return List.of();
        }
    }

    /** For a log that has only grown, so that the old list stays true. A power loss leaves one of the two. */
    public void update(List<Extent> extents) throws IOException {
        Path draft = path.resolveSibling(FILE + ".tmp");
        try (LogFile out = files.create(draft)) {
            out.truncate(0);
            for (ByteBuffer content = encode(extents); content.hasRemaining(); ) {
                out.append(content);
            }
            out.force();
        }
        files.replace(draft, path);
    }

    /** The same for a shutdown, which waits for the disk only to keep known damage. A power loss may leave no list. */
    public void updateQuickly(List<Extent> extents) throws IOException {
        files.writeAtomically(path, encode(extents), extents.stream().anyMatch(Extent::damaged));
    }

    /**
     * The old list is gone for good when this returns, even on a full disk.
     *
     * @return false if there was no space for the new one
     */
    public boolean replace(List<Extent> extents) throws IOException {
        try {
            files.essential().writeAtomically(path, encode(extents), true);
            return true;
        } catch (DiskFullException full) {
            if (extents.stream().anyMatch(Extent::damaged)) {
                throw full;
            }
            files.delete(path);
            files.forceDirectory(path.getParent());
            return false;
        }
    }

    /** The segments that begin below an offset were deleted. A power loss brings back neither them nor their entries. */
    public void dropBelow(long baseOffset) throws IOException {
        replace(from(baseOffset, read()));
    }

    public static List<Extent> from(long baseOffset, List<Extent> extents) {
        return extents.stream()
                .filter(extent -> extent.baseOffset() >= baseOffset)
                .toList();
    }

    /** Recovery is about to put a file in place of the segments that begin in a range. */
    public void swap(long from, long to, long sizeBytes) throws IOException {
        NavigableMap<Long, Extent> all = new TreeMap<>();
        read().forEach(extent -> all.put(extent.baseOffset(), extent));
        NavigableMap<Long, Extent> gone = all.subMap(from, true, to, false);
        if (!gone.isEmpty()) {
            Extent last = gone.lastEntry().getValue();
            gone.clear();
            all.put(
                    from,
                    new Extent(from, Math.max(to, last.endOffset()), (int) sizeBytes, Extent.UNKNOWN, last.damaged()));
            replace(List.copyOf(all.values()));
        }
    }

    private static ByteBuffer encode(List<Extent> extents) {
        ByteBuffer out = FORMAT.begin(ENTRY_BYTES * extents.size());
        for (Extent extent : extents) {
            out.putLong(extent.baseOffset()).putLong(extent.endOffset()).putInt(extent.sizeBytes());
            out.putLong(extent.fingerprint()).put((byte) (extent.damaged() ? 1 : 0));
        }
        return FORMAT.seal(out);
    }
}
