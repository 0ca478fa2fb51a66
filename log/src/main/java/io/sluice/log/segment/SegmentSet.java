/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.segment;

import io.sluice.log.Damage;
import io.sluice.log.SegmentSummary;
import io.sluice.log.file.LogFiles;
import io.sluice.log.transaction.AbortedTransactions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The segments of one log, oldest first; the last one is appended to. Kept as an array that is never changed but replaced,
 * so that a view can hold on to it. The writer's.
 */
public final class SegmentSet {
    private final LogFiles files;
    private final OpenSegments pool;
    private final Path folder;
    private Segment[] segments;
    private long closedBytes;
    private List<Damage> damage = List.of();
    private List<Damage> undecided = List.of();

    /** @param segments oldest first; may be empty: the first append begins at {@code startOffset} then */
    public SegmentSet(LogFiles files, OpenSegments pool, Path folder, List<Segment> segments, long startOffset) {
        this.files = files;
        this.pool = pool;
        this.folder = folder;
        this.segments = segments.isEmpty()
                ? new Segment[] {Segment.create(files, pool, folder, startOffset)}
                : segments.toArray(new Segment[0]);
        sumClosed();
    }

    /** Never changed afterwards. */
    public Segment[] array() {
        return segments;
    }

    public List<Segment> list() {
        return List.of(segments);
    }

    public Segment active() {
        return segments[segments.length - 1];
    }

    /** What retention and compaction need to know; may read index files. */
    public List<SegmentSummary> summaries() throws IOException {
        List<SegmentSummary> summaries = new ArrayList<>(segments.length);
        for (int i = 0; i < segments.length; i++) {
            summaries.add(segments[i].summary(endOffset(i)));
        }
        return summaries;
    }

    private long endOffset(int segment) {
        return segment == segments.length - 1 ? segments[segment].endOffset() : segments[segment + 1].baseOffset();
    }

    /** The last segment that begins at or before an offset, or else the first. */
    public Segment holding(long offset) {
        return segments[indexOf(segments, offset)];
    }

    static int indexOf(Segment[] segments, long offset) {
        int low = 0;
        int high = segments.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (segments[middle].baseOffset() <= offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return Math.max(0, low - 1);
    }

    /** Where the next segment begins, or the log ends. */
    public long endOf(Segment segment) {
        return endOffset(indexOf(segments, segment.baseOffset()));
    }

    /** What the {@link SegmentList} says of this log. */
    public List<Extent> extents() {
        return withFiles(Arrays.stream(segments).map(Segment::extent).toList());
    }

    /** The same after a truncation. */
    public List<Extent> extentsBelow(long offset) throws IOException {
        List<Extent> extents = new ArrayList<>(segments.length);
        for (int i = 0; i < segments.length && segments[i].baseOffset() < offset; i++) {
            extents.add(segments[i].extentBelow(offset));
        }
        return withFiles(extents);
    }

    /** An empty segment at the end may have no file, and may be replaced by a later one. */
    private static List<Extent> withFiles(List<Extent> extents) {
        int count = extents.size();
        while (count > 0 && extents.get(count - 1).sizeBytes() == 0) {
            count--;
        }
        return List.copyOf(extents.subList(0, count));
    }

    /** The holes of all segments, also below the log start. */
    public List<Damage> damage() {
        return damage;
    }

    /** The holes that the last replay has passed over, each with the transactions that were open before it. */
    public List<Damage> undecided() {
        return undecided;
    }

    public void setUndecided(List<Damage> ranges) {
        undecided = ranges;
    }

    /** To be called when holes have changed. A damaged segment is complete. */
    public void holesChanged() throws IOException {
        if (!active().holes().isEmpty()) {
            roll(active().endOffset());
        }
        sumClosed();
    }

    /** The segment with that base offset, or null. */
    public Segment at(long baseOffset) {
        for (Segment segment : segments) {
            if (segment.baseOffset() == baseOffset) {
                return segment;
            }
        }
        return null;
    }

    /** Adds a transaction to the segment to which its abort marker was just written. */
    public void addAborted(AbortedTransactions.Entry entry) throws IOException {
        int i = segments.length - 1;
        while (segments[i].baseOffset() > entry.transaction().lastOffset()) {
            i--;
        }
        AbortedFile aborted = segments[i].aborted();
        aborted.set(aborted.get().plus(entry));
    }

    /** Stores the aborted transactions of the complete segments that end at or after an offset. */
    public void storeAborted(long from) throws IOException {
        for (int i = segments.length - 2; i >= 0 && endOffset(i) >= from; i--) {
            segments[i].aborted().store(endOffset(i));
        }
    }

    /** The newest segment that has a file; null in an empty log. */
    public Segment lastWithBatches() {
        for (int i = segments.length - 1; i >= 0; i--) {
            if (segments[i].sizeBytes() > 0) {
                return segments[i];
            }
        }
        return null;
    }

    /** Bytes of all segments. */
    public long sizeBytes() {
        return closedBytes + active().sizeBytes();
    }

    /** Begins a new segment; the one before is complete. An active segment without batches is replaced, with the empty file that a cut may have left of it. */
    public Segment roll(long baseOffset) throws IOException {
        Segment old = active();
        Segment next = Segment.create(files, pool, folder, baseOffset);
        if (old.sizeBytes() == 0) {
            old.delete();
            Segment[] replaced = Arrays.copyOf(segments, segments.length);
            replaced[replaced.length - 1] = next;
            segments = replaced;
        } else {
            old.seal();
            Segment[] longer = Arrays.copyOf(segments, segments.length + 1);
            longer[longer.length - 1] = next;
            segments = longer;
        }
        sumClosed();
        return next;
    }

    /** Takes segments out of the log, not the active one, and puts others in their place (none: they are just gone). Deletes no file. */
    public void replace(List<Segment> gone, List<Segment> instead) {
        List<Segment> kept = new ArrayList<>(Arrays.asList(segments));
        if (gone.contains(active())) {
            throw new IllegalArgumentException("the active segment can't be replaced");
        }
        int at = gone.isEmpty() ? 0 : kept.indexOf(gone.get(0));
        kept.removeAll(gone);
        kept.addAll(at, instead);
        segments = kept.toArray(new Segment[0]);
        sumClosed();
    }

    public void close() {
        for (Segment segment : segments) {
            segment.close();
        }
    }

    private void sumClosed() {
        closedBytes = 0;
        List<Damage> found = new ArrayList<>();
        for (int i = 0; i < segments.length - 1; i++) {
            closedBytes += segments[i].sizeBytes();
            segments[i].holes().forEach(hole -> found.add(hole.damage()));
        }
        damage = List.copyOf(found);
    }

    /**
     * Cuts the log at an offset: later segments go, newest first, so that a crash or a power loss in between leaves no gap.
     */
    public void truncateTo(long offset) throws IOException {
        List<Segment> kept = new ArrayList<>(Arrays.asList(segments));
        while (kept.size() > 1 && active(kept).baseOffset() >= offset) {
            kept.remove(kept.size() - 1).delete();
            segments = kept.toArray(new Segment[0]);
            files.forceDirectory(folder);
        }
        Segment last = active();
        if (last.baseOffset() > offset) {
            last.delete();
            segments = new Segment[] {Segment.create(files, pool, folder, offset)};
        } else {
            last.truncateTo(offset);
        }
        sumClosed();
    }

    private static Segment active(List<Segment> segments) {
        return segments.get(segments.size() - 1);
    }

    /** Takes the oldest segments out of the log. Not the active one. */
    public List<Segment> takeOldest(int count) {
        List<Segment> gone = List.of(Arrays.copyOf(segments, count));
        segments = Arrays.copyOfRange(segments, count, segments.length);
        sumClosed();
        return gone;
    }

    /** The same, and deletes their files. */
    public void deleteOldest(int count) throws IOException {
        for (Segment segment : takeOldest(count)) {
            segment.delete();
        }
    }
}
