/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.backup;

import io.sluice.log.LogView;
import io.sluice.log.TierMark;
import io.sluice.log.epoch.LeaderEpochHistory;
import io.sluice.log.segment.Extent;
import io.sluice.log.segment.Hole;
import io.sluice.log.segment.LogContext;
import io.sluice.log.segment.Segment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A log as it was at one moment, whatever compaction, retention or a deletion do to it later. Only a truncation reaches
 * it, so its end must be committed before it is read. Segments below the tiered end are left out, so that their eviction
 * still frees the disk. Thread-safe.
 */
public final class PinnedLog implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PinnedLog.class);

    record PinnedSegment(PinnedFile file, Extent extent, List<Hole> holes) {}

    private final long startOffset;
    private final long endOffset;
    private final TierMark mark;
    private final LeaderEpochHistory epochs;
    private final boolean compacted;
    private final List<PinnedSegment> segments = new ArrayList<>();

    /** Null once it is closed. */
    private Map<Segment, PinnedFile> files;

    private PinnedLog(LogView view, LeaderEpochHistory epochs, boolean compacted, Map<Segment, PinnedFile> files) {
        this.startOffset = view.logStartOffset();
        this.endOffset = view.logEndOffset();
        this.mark = view.tier();
        this.epochs = epochs;
        this.compacted = compacted;
        this.files = files;
    }

    /** See {@link io.sluice.log.partition.PartitionLog#pin}. */
    public static PinnedLog of(
            LogContext context,
            LogView view,
            List<Segment> segments,
            LeaderEpochHistory epochs,
            boolean compacted,
            Path folder,
            PinnedLog earlier)
            throws IOException {
        Map<Segment, PinnedFile> files = earlier == null ? new HashMap<>() : earlier.takeFiles();
        PinnedLog pinned = new PinnedLog(view, epochs, compacted, files);
        try {
            for (Segment segment : segments) {
                if (segment.sizeBytes() > 0 && segment.endOffset() > pinned.localStartOffset()) {
                    if (!files.containsKey(segment)) {
                        files.put(segment, PinnedFile.of(context, segment, folder));
                    }
                    pinned.segments.add(new PinnedSegment(files.get(segment), segment.extent(), segment.holes()));
                }
            }
            return pinned;
        } catch (IOException | RuntimeException failure) {
            pinned.close();
            throw failure;
        }
    }

    public long startOffset() {
        return startOffset;
    }

    public long endOffset() {
        return endOffset;
    }

    public TierMark mark() {
        return mark;
    }

    /** About as many bytes as its backup will have. Deleted records in the first segment count too. */
    public long bytes() {
        return mark.bytes()
                + segments.stream()
                        .mapToLong(segment -> segment.extent().sizeBytes())
                        .sum();
    }

    /** The records below it come from the store, or are deleted. */
    long localStartOffset() {
        return Math.max(startOffset, mark.endOffset());
    }

    List<PinnedSegment> segments() {
        return segments;
    }

    LeaderEpochHistory epochs() {
        return epochs;
    }

    boolean mayBeCompacted() {
        return compacted;
    }

    synchronized boolean isClosed() {
        return files == null;
    }

    private synchronized Map<Segment, PinnedFile> takeFiles() {
        Map<Segment, PinnedFile> taken = files == null ? new HashMap<>() : files;
        files = null;
        return taken;
    }

    /** Deletes its links, but not their folder. This can take long for large files. It may be repeated. */
    @Override
    public void close() {
        for (PinnedFile file : takeFiles().values()) {
            try {
                file.unpin();
            } catch (IOException failure) {
                LOG.warn("cannot delete {}: {}; the next start deletes it", file.link(), failure.toString());
            }
        }
    }
}
