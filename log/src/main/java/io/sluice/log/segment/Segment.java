/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.segment;

import io.sluice.log.LogCorruptException;
import io.sluice.log.SegmentSummary;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.file.LogFile;
import io.sluice.log.file.LogFiles;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;

/**
 * One file of batches and its index. The log's writer appends to the last segment of a log; readers on any thread use what
 * the writer has published. A segment object costs no file handle until it is used.
 */
public final class Segment {
    /** Timestamp of a segment without batches. */
    public static final long NO_TIMESTAMP = BatchHeader.NO_TIMESTAMP;

    private final long baseOffset;
    private final SegmentHandle handle;
    private final LogFiles files;
    private final IndexFile indexFile;
    private final AbortedFile aborted;
    private final SegmentReader reader;

    // The writer's.
    private int sizeBytes;
    private long endOffset;
    private long fingerprint = Extent.UNKNOWN;
    private SegmentIndex index;
    private RecentBatches recent = new RecentBatches();

    private long sinceMs = UNKNOWN;
    private long firstTimestampMs = UNKNOWN;

    // Published. The size and end of a segment that is no longer written to never change.
    private volatile SegmentIndex.Snapshot publishedIndex;
    /** Takes its place unless the segment is written to. Indexes can need 4 MB for each GB, so the collector may drop this one. */
    private volatile SoftReference<SegmentIndex.Snapshot> cachedIndex;

    private volatile RecentBatches.Snapshot publishedRecent = RecentBatches.Snapshot.EMPTY;
    private volatile long maxTimestampMs = UNKNOWN;
    private volatile List<Hole> holes = List.of();
    private volatile boolean dense;

    private volatile OffsetCheck offsetCheck;
    private volatile SegmentLoader loader;

    /** What compaction made of this segment; views that were taken before go on with it. */
    private volatile Segment replacement;

    private static final long UNKNOWN = Long.MIN_VALUE;

    private Segment(LogFiles files, OpenSegments pool, Path folder, long baseOffset) {
        this(files, pool, folder, baseOffset, folder.resolve(SegmentFiles.log(baseOffset)));
    }

    private Segment(LogFiles files, OpenSegments pool, Path folder, long baseOffset, Path file) {
        this.files = files;
        this.baseOffset = baseOffset;
        this.handle = new SegmentHandle(files, pool, file, baseOffset);
        this.reader = new SegmentReader(this, handle);
        this.loader = new SegmentLoader(this, handle);
        this.offsetCheck = new OffsetCheck(this, handle);
        this.aborted = new AbortedFile(files, folder.resolve(SegmentFiles.aborted(baseOffset)));
        this.indexFile = new IndexFile(files, folder.resolve(SegmentFiles.index(baseOffset)), baseOffset);
    }

    /** A segment without a file yet: the first append makes it. */
    public static Segment create(LogFiles files, OpenSegments pool, Path folder, long baseOffset) {
        Segment segment = new Segment(files, pool, folder, baseOffset);
        segment.endOffset = baseOffset;
        segment.setFingerprint(0);
        segment.maxTimestampMs = NO_TIMESTAMP;
        segment.index = new SegmentIndex();
        segment.publishedIndex = segment.index.snapshot();
        return segment;
    }

    /** A segment that is on disk. Its index is loaded when it is needed. */
    public static Segment existing(LogFiles files, OpenSegments pool, Path file, Extent extent) {
        Segment segment = new Segment(files, pool, file.getParent(), extent.baseOffset(), file);
        segment.sizeBytes = extent.sizeBytes();
        segment.endOffset = extent.endOffset();
        segment.setFingerprint(extent.fingerprint());
        return segment;
    }

    /** A segment that compaction has written, complete, under a name of its own. */
    static Segment built(
            LogFiles files,
            OpenSegments pool,
            Path folder,
            long baseOffset,
            Path file,
            int sizeBytes,
            long endOffset,
            IndexFile.Content content) {
        Segment segment = new Segment(files, pool, folder, baseOffset, file);
        segment.sizeBytes = sizeBytes;
        segment.endOffset = endOffset;
        segment.maxTimestampMs = content.maxTimestampMs();
        segment.index = content.index();
        segment.publishedIndex = segment.index.snapshot();
        return segment;
    }

    /** A complete segment in a file of any name, without other files: a chunk that was just downloaded. */
    public static Segment ofFile(
            LogFiles files, OpenSegments pool, Path file, SegmentSummary content, SegmentIndex index, long nowMs) {
        Segment segment = built(
                files,
                pool,
                file.getParent(),
                content.baseOffset(),
                file,
                (int) content.sizeBytes(),
                content.endOffset(),
                new IndexFile.Content(index, content.maxTimestampMs()));
        segment.loader.written(0, nowMs);
        return segment;
    }

    public long baseOffset() {
        return baseOffset;
    }

    /** The offset after the last batch. */
    public long endOffset() {
        return endOffset;
    }

    public int sizeBytes() {
        return sizeBytes;
    }

    public Extent extent() {
        return new Extent(baseOffset, endOffset, sizeBytes, fingerprint, !holes.isEmpty());
    }

    public void setFingerprint(long value) {
        fingerprint = value;
        dense = extent().isDense();
    }

    boolean isDense() {
        return dense;
    }

    /** Whether no gap follows an offset. Reads no file. */
    boolean isDenseFrom(long offset) {
        return dense || publishedRecent.isDenseFrom(offset);
    }

    OffsetCheck offsetCheck() {
        return offsetCheck;
    }

    /** The known damage, ascending. Nothing is appended to a segment that has any. */
    public List<Hole> holes() {
        return holes;
    }

    /** The first hole that ends after an offset, or null. */
    public Hole holeFrom(long offset) {
        List<Hole> known = holes;
        return known.isEmpty()
                ? null
                : known.stream().filter(hole -> hole.to() > offset).findFirst().orElse(null);
    }

    /** Opens the file for the caller to close, outside the pool; null if it is missing. */
    public LogFile openAgain() throws IOException {
        return handle.openAgain();
    }

    /** Reads the whole segment as fast as the disk allows. */
    public Findings inspect(Inspection inspection) throws IOException {
        try (LogFile file = openAgain()) {
            return inspection.run(file, bytes -> {});
        }
    }

    /** Takes over the result of an inspection of all its bytes. */
    public synchronized void adopt(Findings findings, List<Hole> damage) throws IOException {
        holes = List.copyOf(damage);
        index = findings.index();
        maxTimestampMs = findings.maxTimestampMs();
        recent = new RecentBatches();
        publish();
        handle.letGo(); // The name may belong to another file by now.
        loader = new SegmentLoader(this, handle);
        if (!damage.isEmpty()) {
            files.delete(indexFile.path());
            files.essential().create(path()).close();
        }
    }

    /** Whether the index file is intact. For a complete segment, on any thread. */
    public boolean hasStoredIndex() throws IOException {
        return sizeBytes == 0 || indexFile.load(sizeBytes) != null;
    }

    public Path path() {
        return handle.path();
    }

    /** The transactions whose abort markers are in this segment. */
    public AbortedFile aborted() {
        return aborted;
    }

    /** Largest timestamp in the segment (may read the index file, or the headers); {@link #NO_TIMESTAMP} if there is none. */
    public long maxTimestampMs() throws IOException {
        if (maxTimestampMs == UNKNOWN) {
            Long stored = indexFile.loadMaxTimestamp(sizeBytes);
            if (stored == null) {
                index();
            } else {
                maxTimestampMs = stored;
            }
        }
        return maxTimestampMs;
    }

    /** What retention and compaction need to know. The largest timestamp is the file's where no record has any: else such records would stay for ever. */
    SegmentSummary summary(long end) throws IOException {
        try {
            long largest = maxTimestampMs();
            boolean unknown = (largest < 0 && sizeBytes > 0) || !holes.isEmpty();
            return new SegmentSummary(
                    baseOffset, end, sizeBytes, unknown ? Math.max(largest, files.lastWrittenMs(path())) : largest);
        } catch (LogCorruptException | NoSuchFileException damaged) {
            // It does not expire before a check has recorded the damage.
            return new SegmentSummary(baseOffset, end, sizeBytes, Long.MAX_VALUE);
        }
    }

    /**
     * Appends the buffers' remaining bytes with as few calls as the system takes. If it fails the file is cut back to what it was;
     * if that fails too, the exception carries the second one as suppressed.
     */
    public void write(ByteBuffer[] buffers, int count, long nowMs) throws IOException {
        loadIndex();
        SegmentHandle.OpenFile open = handle.acquire(true);
        try {
            writeFully(open.file(), buffers, count);
            loader.written(sizeBytes, nowMs);
            if (sizeBytes == 0) {
                sinceMs = nowMs;
            }
        } catch (IOException e) {
            try {
                boolean hasGrown = open.file().size() > sizeBytes;
                open.file().truncate(sizeBytes);
                if (hasGrown) {
                    // A power loss must not bring these batches back in the place of those that follow.
                    open.file().force();
                }
            } catch (IOException again) {
                e.addSuppressed(again);
            }
            throw e;
        } finally {
            open.release();
        }
    }

    private static void writeFully(LogFile file, ByteBuffer[] buffers, int count) throws IOException {
        int first = 0;
        while (first < count) {
            if (buffers[first].hasRemaining()) {
                long written = file.append(buffers, first, count - first);
                if (written <= 0) {
                    throw new IOException("could not write to the segment file");
                }
            } else {
                first++;
            }
        }
    }

    /** A batch was written: to the index with it. Readers see it after {@link #publish}. */
    public void added(
            long batchBaseOffset, int lastOffsetDelta, int batchBytes, long batchMaxTimestampMs, int intervalBytes) {
        index.add((int) (batchBaseOffset - baseOffset), sizeBytes, batchBytes, maxTimestampMs, intervalBytes);
        recent.add(batchBaseOffset, lastOffsetDelta, sizeBytes);
        maxTimestampMs = Math.max(maxTimestampMs, batchMaxTimestampMs);
        sizeBytes += batchBytes;
        if (batchBaseOffset != endOffset) {
            dense = false;
        }
        endOffset = batchBaseOffset + lastOffsetDelta + 1;
        if (fingerprint != Extent.UNKNOWN) {
            fingerprint += Extent.fingerprintOf(batchBaseOffset, endOffset);
        }
    }

    /** Makes what was added visible to readers that learn of the new size. */
    public void publish() {
        publishedIndex = index.snapshot();
        publishedRecent = recent.snapshot();
    }

    public void force() throws IOException {
        if (sizeBytes > 0) {
            SegmentHandle.OpenFile open = handle.acquire(false);
            try {
                open.file().force();
            } finally {
                open.release();
            }
        }
    }

    /** Writes the index file: at a roll and at a clean stop. */
    public void storeIndex() throws IOException {
        if (sizeBytes > 0 && holes.isEmpty()) {
            indexFile.store(index(), sizeBytes, maxTimestampMs);
        }
    }

    /**
     * When the segment got its first batch. For a segment of an earlier run that is the time of its first batch, as far as that
     * is not in the future; the present if it has none.
     */
    public long sinceMs(InstantSource clock) throws IOException {
        if (sizeBytes == 0) {
            return clock.millis();
        }
        if (sinceMs == UNKNOWN) {
            long first = firstTimestampMs();
            long nowMs = clock.millis();
            sinceMs = first == NO_TIMESTAMP ? nowMs : Math.min(first, nowMs);
        }
        return sinceMs;
    }

    /** Timestamp of the first batch, {@link #NO_TIMESTAMP} if there is none; reads its header once. */
    public long firstTimestampMs() throws IOException {
        if (sizeBytes == 0) {
            return NO_TIMESTAMP;
        }
        if (firstTimestampMs == UNKNOWN) {
            try {
                firstTimestampMs = reader.firstTimestampMs();
            } catch (LogCorruptException missingFile) {
                return NO_TIMESTAMP; // This only decides when to roll or compact. A check reports the damage.
            }
        }
        return firstTimestampMs;
    }

    /** Closes the file once the last slice is released; the segment can't be read any more. */
    public void close() {
        handle.retire();
    }

    /** The same, and the files go. Slices already taken stay readable. */
    public void delete() throws IOException {
        handle.retire();
        aborted.retire();
        SegmentFiles.delete(files, path().getParent(), baseOffset, "");
    }

    /** Gives the file of batches another name. Readers are not disturbed. */
    public void moveTo(Path file) throws IOException {
        handle.moveTo(file);
    }

    /** Compaction has put another segment in place of this one: to be said before this one is closed. */
    public void replaceBy(Segment segment) {
        replacement = segment;
        aborted.retire();
    }

    // ---- readers, any thread ------------------------------------------------------------------------------------

    /** This segment, or what compaction has put in its place since. */
    Segment latest() {
        Segment segment = this;
        for (Segment next = replacement; next != null; next = next.replacement) {
            segment = next;
        }
        return segment;
    }

    /**
     * Holds the file open for a reader of all of the segment.
     *
     * @param end base offset of the next segment
     */
    public HeldSegment hold(long end) throws IOException {
        SegmentHandle.OpenFile open = handle.acquire(false);
        try {
            return new HeldSegment(this, open, summary(end));
        } catch (IOException | RuntimeException e) {
            open.release();
            throw e;
        }
    }

    /** The index; loaded, or built anew from the batches' headers, if it is not in memory. */
    public SegmentIndex.Snapshot index() throws IOException {
        SegmentIndex.Snapshot known = publishedIndex;
        return known != null ? known : cachedIndex();
    }

    /** Null if the index would have to be read. It does not wait for a thread that reads it. */
    SegmentIndex.Snapshot indexInMemory() {
        SegmentIndex.Snapshot known = publishedIndex;
        SoftReference<SegmentIndex.Snapshot> cached = cachedIndex;
        return known != null || cached == null ? known : cached.get();
    }

    private synchronized SegmentIndex.Snapshot cachedIndex() throws IOException {
        SegmentIndex.Snapshot known = indexInMemory();
        if (known == null) {
            known = readIndex().snapshot();
            cachedIndex = new SoftReference<>(known);
        }
        return known;
    }

    /** For the writer. */
    private synchronized void loadIndex() throws IOException {
        if (index == null) {
            index = readIndex();
            publishedIndex = index.snapshot();
            cachedIndex = null;
        }
    }

    private SegmentIndex readIndex() throws IOException {
        IndexFile.Content content = indexFile.load(sizeBytes);
        if (content == null) {
            content = buildIndex(IndexFile.REBUILD_INTERVAL_BYTES);
        }
        maxTimestampMs = content.maxTimestampMs();
        return content.index();
    }

    private IndexFile.Content buildIndex(int intervalBytes) throws IOException {
        SegmentIndex built = new SegmentIndex();
        long largest = NO_TIMESTAMP;
        SegmentHandle.OpenFile open = handle.acquire(false);
        try {
            HeaderReader header = new HeaderReader(open.file(), this, 0, sizeBytes);
            for (; header.load(); header.skip()) {
                int relative = (int) (header.baseOffset() - baseOffset);
                built.add(relative, header.position(), (int) header.sizeInBytes(), largest, intervalBytes);
                largest = Math.max(largest, header.maxTimestamp());
            }
        } finally {
            open.release();
        }
        return new IndexFile.Content(built, largest);
    }

    /** Shows every batch from the one that holds an offset on. */
    public void visit(long fromOffset, HeaderVisitor visitor) throws IOException {
        if (sizeBytes > 0) {
            reader.visit(fromOffset, sizeBytes, visitor);
        }
    }

    /** Position of the first batch that ends at or behind an offset. */
    public int positionOf(long offset) throws IOException {
        return reader.locate(offset, sizeBytes);
    }

    /** Finds batches and cuts slices; any thread. */
    SegmentReader reader() {
        return reader;
    }

    SegmentLoader loader() {
        return loader;
    }

    RecentBatches.Snapshot recent() {
        return publishedRecent;
    }

    /** Searches the segment by time. */
    TimeSearch timeSearch(int size) {
        return new TimeSearch(this, handle, size);
    }

    // ---- the writer again ---------------------------------------------------------------------------------------

    /** The segment is complete: nothing is appended any more. */
    public synchronized void seal() {
        if (dense) { // Otherwise they spare a follower at the tail the check of the whole segment.
            publishedRecent = RecentBatches.Snapshot.EMPTY;
        }
        if (index != null) {
            cachedIndex = new SoftReference<>(index.snapshot());
            index = null;
            publishedIndex = null;
        }
    }

    /** What {@link #truncateTo} would leave. Damage below the offset stays damage. */
    Extent extentBelow(long offset) throws IOException {
        int position = offset >= endOffset ? sizeBytes : positionOf(offset);
        long end = offset;
        Hole hole = holeFrom(offset);
        if (hole != null && (hole.from() <= offset || hole.start() <= position)) {
            position = hole.from() < offset ? hole.end() : hole.start();
        } else if (position >= sizeBytes) {
            return extent();
        } else if (offset > baseOffset) {
            SegmentHandle.OpenFile open = handle.acquire(false);
            try {
                end = Math.min(
                        offset,
                        reader.headerAt(open.file(), position, sizeBytes).baseOffset());
            } finally {
                open.release();
            }
        }
        boolean damaged = !holes.isEmpty() && holes.get(0).start() < position;
        return new Extent(baseOffset, end, position, position == 0 ? 0 : fingerprintBelow(end), damaged);
    }

    private long fingerprintBelow(long end) throws IOException {
        if (dense) {
            return Extent.fingerprintOf(baseOffset, end);
        }
        if (fingerprint == Extent.UNKNOWN || !holes.isEmpty()) {
            return Extent.UNKNOWN;
        }
        long[] left = {fingerprint};
        visit(
                end,
                (buffer, at, position) -> left[0] -= Extent.fingerprintOf(
                        BatchHeader.baseOffset(buffer, at), BatchHeader.lastOffset(buffer, at) + 1));
        return left[0];
    }

    /** Cuts off the batch that holds {@code offset} and all behind it. */
    public void truncateTo(long offset) throws IOException {
        loadIndex();
        Extent left = extentBelow(offset);
        if (left.equals(extent())) {
            return;
        }
        List<Hole> kept = holes.stream()
                .filter(hole -> hole.start() < left.sizeBytes())
                .map(hole -> new Hole(hole.from(), Math.min(hole.to(), offset), hole.start(), hole.end(), hole.cause()))
                .toList();
        // The bytes of a hole at the end go too: without the batches after them, they could pass for intact.
        Hole tail = kept.isEmpty() ? null : kept.get(kept.size() - 1);
        int position = tail != null && tail.end() == left.sizeBytes() ? tail.start() : left.sizeBytes();
        SegmentHandle.OpenFile open = handle.acquire(false);
        try {
            open.file().truncate(position);
            if (position == 0) {
                // force() skips an empty segment, which may have no file.
                open.file().force();
            }
            sizeBytes = left.sizeBytes();
            firstTimestampMs = UNKNOWN;
            endOffset = left.endOffset();
            holes = kept;
            offsetCheck = new OffsetCheck(this, handle);
            setFingerprint(left.fingerprint());
        } finally {
            open.release();
        }
        files.delete(indexFile.path());
        index = index.cutAt(position);
        recent = new RecentBatches();
        SegmentIndex.Snapshot entries = index.snapshot();
        int last = entries.count() - 1;
        long[] largest = {Math.max(NO_TIMESTAMP, entries.maxTimestampBefore(last))};
        visit(
                baseOffset + entries.relativeOffset(last),
                (buffer, at, ignored) -> largest[0] = Math.max(largest[0], BatchHeader.maxTimestamp(buffer, at)));
        // at once: a reader that saw less than is there would pass the segment over
        maxTimestampMs = largest[0];
        publish();
        loader = new SegmentLoader(this, handle);
    }
}
