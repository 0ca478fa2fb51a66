/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.segment;

import io.sluice.log.LogCorruptException;
import io.sluice.log.epoch.LeaderEpochHistory;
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
 *    0  header of {@link CheckedFormat}: "SLSG", version 3; version 2 has the same fields
 *   12  length int32 and content of a {@link LeaderEpochHistory}; not in version 1
 *       then for each segment, oldest first:
 *       baseOffset int64 | endOffset int64 | bytes int32 | fingerprint int64 | damaged int8
 * </pre>
 */
public final class SegmentList {
    /** Builds that would not keep the list up to date delete files with this ending when they open a log. */
    public static final String FILE = "segments.list.tmp";

    private static final Logger LOG = LoggerFactory.getLogger(SegmentList.class);
    private static final CheckedFormat FORMAT = new CheckedFormat("list of segments", 0x534C5347, (short) 3);
    private static final CheckedFormat VERSION_2 = new CheckedFormat(FORMAT.name(), FORMAT.magic(), (short) 2);
    private static final CheckedFormat VERSION_1 = new CheckedFormat(FORMAT.name(), FORMAT.magic(), (short) 1);
    private static final int ENTRY_BYTES = 29;

    private final LogFiles files;
    private final Path path;

    /**
     * @param epochs of all listed batches, or empty. Their own file is often replaced, so a power loss can tear it
     * @param hasAllGaps each unlisted segment begins where the one before it ends. Only version 3 promises this
     */
    public record Content(List<Extent> extents, LeaderEpochHistory epochs, boolean hasAllGaps) {
        static final Content NONE = new Content(List.of(), LeaderEpochHistory.EMPTY, false);

        /** 0 if nothing is listed. */
        public long endOffset() {
            return extents.isEmpty() ? 0 : extents.get(extents.size() - 1).endOffset();
        }

        /** Without the segments that begin below an offset. */
        public Content from(long baseOffset) {
            return new Content(
                    extents.stream()
                            .filter(extent -> extent.baseOffset() >= baseOffset)
                            .toList(),
                    epochs,
                    hasAllGaps);
        }

        boolean hasDamage() {
            return extents.stream().anyMatch(Extent::damaged);
        }
    }

    public SegmentList(LogFiles files, Path folder) {
        this.files = files;
        this.path = folder.resolve(FILE);
    }

    /** Empty if the file is missing or damaged. */
    public Content read() throws IOException {
        ByteBuffer content = files.readWhole(path);
        if (content == null) {
            return Content.NONE;
        }
        try {
            boolean hasEpochs = !VERSION_1.isVersionOf(content);
            boolean hasAllGaps = hasEpochs && !VERSION_2.isVersionOf(content);
            CheckedFormat older = hasEpochs ? VERSION_2 : VERSION_1;
            ByteBuffer in = (hasAllGaps ? FORMAT : older).open(content, 0, path.toString());
            LeaderEpochHistory epochs = LeaderEpochHistory.EMPTY;
            if (hasEpochs) {
                int length = in.getInt();
                epochs = LeaderEpochHistory.decode(in.slice(in.position(), length), path.toString());
                in.position(in.position() + length);
            }
            List<Extent> extents = new ArrayList<>();
            while (in.remaining() >= ENTRY_BYTES) {
                extents.add(new Extent(in.getLong(), in.getLong(), in.getInt(), in.getLong(), in.get() != 0));
            }
            return new Content(extents, epochs, hasAllGaps);
        } catch (LogCorruptException e) {
            LOG.warn("{}; it is rebuilt from the segments that are there", e.getMessage());
            return Content.NONE;
        }
    }

    /** For a log that has only grown, so that the old list stays true. A power loss leaves one of the two. */
    public void update(Content list) throws IOException {
        Path draft = path.resolveSibling(FILE + ".tmp");
        try (LogFile out = files.create(draft)) {
            out.truncate(0);
            for (ByteBuffer content = encode(list); content.hasRemaining(); ) {
                out.append(content);
            }
            out.force();
        }
        files.replace(draft, path);
    }

    /** The list is on disk when this returns. Most logs are listed already at a shutdown, and need no new file. */
    public void store(Content list) throws IOException {
        ByteBuffer content = encode(list);
        if (content.equals(files.readWhole(path))) {
            files.forceDirectory(path.getParent());
        } else {
            files.writeAtomically(path, content, true);
        }
    }

    /**
     * The old list is gone for good when this returns, even on a full disk.
     *
     * @return false if there was no space for the new one
     */
    public boolean replace(Content list) throws IOException {
        try {
            files.essential().writeAtomically(path, encode(list), true);
            return true;
        } catch (DiskFullException full) {
            if (list.hasDamage()) {
                throw full;
            }
            files.delete(path);
            files.forceDirectory(path.getParent());
            return false;
        }
    }

    /**
     * The segments that begin below an offset were deleted. A power loss brings back neither them nor their entries.
     *
     * @return see {@link #replace}
     */
    public boolean dropBelow(long baseOffset) throws IOException {
        return replace(read().from(baseOffset));
    }

    /** Recovery is about to put a file in place of the segments that begin in a range. */
    public void swap(long from, long to, Path file) throws IOException {
        Content old = read();
        NavigableMap<Long, Extent> all = new TreeMap<>();
        old.extents().forEach(extent -> all.put(extent.baseOffset(), extent));
        NavigableMap<Long, Extent> gone = all.subMap(from, true, to, false);
        if (!gone.isEmpty()) {
            LeaderEpochHistory epochs = to <= old.endOffset() ? old.epochs() : LeaderEpochHistory.EMPTY;
            Extent last = gone.lastEntry().getValue();
            gone.clear();
            all.put(from, measure(file, from, Math.max(to, last.endOffset()), epochs));
            replace(new Content(List.copyOf(all.values()), epochs, old.hasAllGaps()));
        }
    }

    /** The process that knew the fingerprint has died. Without one, a later change of a header could stay hidden. */
    private Extent measure(Path file, long from, long to, LeaderEpochHistory epochs) throws IOException {
        try (LogFile open = files.open(file)) {
            Extent bare = new Extent(from, to, (int) open.size(), Extent.UNKNOWN, false);
            Findings found = new Inspection(bare, offset -> -1).quickBelow(to).run(open, bytes -> {});
            boolean damaged = !found.holes().isEmpty();
            if (damaged) {
                found = new Inspection(bare, offset -> -1).run(open, bytes -> {});
            }
            boolean agrees = epochs.lastEpoch() >= 0 && found.agreesWith(epochs::epochAt);
            return new Extent(
                    from,
                    to,
                    bare.sizeBytes(),
                    agrees ? found.fingerprintWith(found.holes()) : Extent.UNKNOWN,
                    damaged);
        }
    }

    private static ByteBuffer encode(Content list) {
        ByteBuffer epochs = list.epochs().truncateFromEnd(list.endOffset()).encode();
        CheckedFormat format = list.hasAllGaps() ? FORMAT : VERSION_2;
        ByteBuffer out = format.begin(Integer.BYTES
                + epochs.remaining()
                + ENTRY_BYTES * list.extents().size());
        out.putInt(epochs.remaining()).put(epochs);
        for (Extent extent : list.extents()) {
            out.putLong(extent.baseOffset()).putLong(extent.endOffset()).putInt(extent.sizeBytes());
            out.putLong(extent.fingerprint()).put((byte) (extent.damaged() ? 1 : 0));
        }
        return format.seal(out);
    }
}
