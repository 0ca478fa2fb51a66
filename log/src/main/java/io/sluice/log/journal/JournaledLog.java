/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.journal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * One log as the {@link Journal} sees it. It sends each write through the journal or has its segment forced, and knows how far
 * the log is durable. The log's writer calls it, and the journal's threads do.
 *
 * <p>A <i>generation</i> begins whenever the log is opened or truncated. It voids all earlier entries, so a replay can't bring
 * back what was cut off.
 */
public final class JournaledLog {
    /** A log that gets {@value #BULK_APPENDS} large appends' worth of bytes within this time is being loaded in bulk. */
    private static final long BULK_PERIOD_MS = 100;

    private static final int BULK_APPENDS = 8;
    private static final long NO_GROUP = Long.MAX_VALUE;

    /** Forces the log's own files, up to the end of one write. Any thread may run it. */
    @FunctionalInterface
    public interface Force {
        void run() throws IOException;
    }

    /**
     * What the log has just written to its segments.
     *
     * @param from the log's end before it
     * @param to the log's end after it
     * @param batches copies the bytes into a buffer
     */
    public record Write(long from, long to, long bytes, Consumer<ByteBuffer> batches, Force force) {}

    private record Pending(long to, long group) {}

    private enum State {
        /** The log is not open, and its files may lack something. */
        UNSETTLED,
        OPENING,
        OPEN,
        SETTLED
    }

    private final Journal journal;
    private final Path folder;
    private final byte[] name;
    private final Deque<Pending> pending = new ArrayDeque<>();
    private final Set<JournalFile> neededFiles = new HashSet<>();
    private State state = State.UNSETTLED;
    private Redo redo;
    private long closings;
    private long generation;
    private long firstGroup;
    private long lastGroup;
    private long lastGroupWithBatches;

    /** The log's own files have everything below this offset. */
    private long forcedOffset;

    private long writtenOffset;
    private Force force;
    private long wantedOffset;
    private boolean forceRuns;
    private long periodStartMs;
    private long periodBytes;
    private boolean bulk;
    private volatile long durableOffset = -1;
    private volatile IOException failure;
    private volatile Runnable listener = () -> {};

    JournaledLog(Journal journal, Path folder, String name, Redo redo, List<JournalFile> damaged) {
        this.journal = journal;
        this.folder = folder;
        this.name = name.getBytes(StandardCharsets.UTF_8);
        this.redo = redo;
        this.generation = redo.generation();
        this.forcedOffset = redo.forcedOffset();
        redo.writes().forEach(write -> neededFiles.add(write.file));
        neededFiles.addAll(damaged);
    }

    /** Returns what the log must replay before it calls {@link #begin}. If opening fails, call {@link #close}. */
    public Redo open() throws IOException {
        synchronized (journal.lock) {
            requireIntact();
            state = State.OPENING;
            return redo == null ? new Redo() : redo;
        }
    }

    /**
     * Begins a generation. Nothing is durable until the journal has stored that.
     *
     * @param forced the log's end, up to which its own files are forced; {@link Redo#UNKNOWN} if its writes will not be forced
     */
    public void begin(long forced) {
        boolean starts;
        synchronized (journal.lock) {
            if (state != State.OPEN) {
                state = State.OPEN;
                journal.opened(folder);
            }
            generation = journal.nextGeneration();
            pending.clear();
            neededFiles.clear();
            forcedOffset = forced;
            writtenOffset = forced;
            wantedOffset = forced;
            durableOffset = -1;
            firstGroup = journal.openNumber();
            mark();
            endReplay();
            starts = journal.claimsCommit();
        }
        if (starts) {
            journal.startCommit();
        }
    }

    private void endReplay() {
        if (redo != null) {
            redo = null;
            journal.replayed();
        }
    }

    /** Waits for the disk until the generation has begun. */
    public void awaitBegin() throws IOException {
        journal.commit();
        requireIntact();
    }

    /** Makes a write durable soon. It never waits for the disk. */
    public void append(Write write, long nowMs) {
        boolean startsCommit = false;
        boolean startsForce = false;
        synchronized (journal.lock) {
            writtenOffset = write.to();
            force = write.force();
            boolean small = !isBulk(write.bytes(), nowMs) && write.bytes() < journal.sizes.largeBytes();
            if (small && journal.hasRoom(write.bytes())) {
                write.batches().accept(journal.add(this, write.from(), write.to(), (int) write.bytes()));
                lastGroupWithBatches = journal.openNumber();
                expect(lastGroupWithBatches);
                startsCommit = journal.claimsCommit();
            } else {
                if (small) {
                    journal.meters.journalOverflows.increment();
                }
                expect(NO_GROUP);
                wantedOffset = writtenOffset;
                startsForce = !forceRuns;
                forceRuns = true;
            }
        }
        if (startsCommit) {
            journal.startCommit();
        } else if (startsForce) {
            journal.startForce(this::forceWanted);
        }
    }

    private boolean isBulk(long bytes, long nowMs) {
        long bulkBytes = (long) BULK_APPENDS * journal.sizes.largeBytes();
        long elapsedMs = Math.abs(nowMs - periodStartMs);
        if (elapsedMs >= BULK_PERIOD_MS) {
            bulk = periodBytes * BULK_PERIOD_MS / elapsedMs >= bulkBytes;
            periodStartMs = nowMs;
            periodBytes = 0;
        }
        periodBytes += bytes;
        return bulk || periodBytes >= bulkBytes;
    }

    private void expect(long group) {
        if (!pending.isEmpty() && pending.getLast().group() == group && group != NO_GROUP) {
            pending.removeLast();
        }
        pending.add(new Pending(writtenOffset, group));
    }

    /** A log that has more to force queues up again, so that no log keeps a thread to itself. */
    private void forceWanted() {
        forceFiles();
        boolean more;
        synchronized (journal.lock) {
            more = state == State.OPEN && failure == null && wantedOffset > forcedOffset;
            forceRuns = more;
        }
        if (more) {
            journal.startForce(this::forceWanted);
        }
    }

    /** Returns whether the log's own files have all that was written before the call. */
    private boolean forceFiles() {
        long forcedGeneration;
        long closingsBefore;
        long upTo;
        Force task;
        synchronized (journal.lock) {
            if (state != State.OPEN || failure != null || writtenOffset <= forcedOffset) {
                return state == State.OPEN && failure == null;
            }
            forcedGeneration = generation;
            closingsBefore = closings;
            upTo = writtenOffset;
            task = force;
        }
        try {
            task.run();
        } catch (IOException | UncheckedIOException failed) {
            synchronized (journal.lock) {
                if (state == State.OPEN && closings == closingsBefore) {
                    failure = new IOException(folder + " can't be forced to disk: " + failed.getMessage(), failed);
                }
            }
            tell();
            return false;
        }
        synchronized (journal.lock) {
            // A closed log skips its segments, so the task may have forced nothing.
            if (state != State.OPEN || generation != forcedGeneration) {
                return false;
            }
            forcedOffset = Math.max(forcedOffset, upTo);
            journal.markLater(this);
            advance();
        }
        tell();
        return true;
    }

    /** A power loss leaves everything below this offset. It is -1 until the generation has begun. */
    public long durableOffset() {
        return durableOffset;
    }

    /** Fails if a force has. */
    public void requireIntact() throws IOException {
        IOException failed = failure == null ? journal.failure() : failure;
        if (failed != null) {
            throw new IOException(failed.getMessage(), failed);
        }
    }

    /** The listener runs on a thread of the journal when more is durable, or a force has failed. It must not block. */
    public void onProgress(Runnable next) {
        listener = next;
    }

    /**
     * Comes before the log closes its segments.
     *
     * @param forced whether its own files have everything. Otherwise its entries stay for the next start
     */
    public void close(boolean forced) {
        synchronized (journal.lock) {
            boolean settled = forced && state == State.OPEN && failure == null;
            if (settled) {
                forcedOffset = writtenOffset;
                neededFiles.clear();
            } else if (state == State.OPEN) {
                failure = new IOException(folder + " has failed, and only a start of the node can recover it");
            }
            state = settled ? State.SETTLED : State.UNSETTLED;
            closings++;
            force = null;
            listener = () -> {};
        }
    }

    /** The log's folder is gone, or about to go. */
    public void deleted() {
        synchronized (journal.lock) {
            state = State.SETTLED;
            endReplay();
            journal.forget(this);
        }
    }

    // The journal calls the following methods without its lock.

    void tell() {
        listener.run();
    }

    Path folder() {
        return folder;
    }

    /** How often the log was closed, or -1 while it is in use. */
    long closings() {
        synchronized (journal.lock) {
            return state == State.OPEN || state == State.OPENING ? -1 : closings;
        }
    }

    /** Forces the log if it has entries in these complete files, so that it needs them no more. */
    void checkpoint(List<JournalFile> complete) {
        boolean needs;
        synchronized (journal.lock) {
            needs = complete.stream().anyMatch(neededFiles::contains);
        }
        if (needs && forceFiles()) {
            synchronized (journal.lock) {
                complete.forEach(neededFiles::remove);
            }
        }
    }

    // The journal calls the following methods with its lock.

    byte[] name() {
        return name;
    }

    long generation() {
        return generation;
    }

    Set<JournalFile> neededFiles() {
        return neededFiles;
    }

    boolean isSettled() {
        return state == State.SETTLED;
    }

    /** Whether this is the log's first entry in a group. */
    boolean joins(long group) {
        boolean first = lastGroup != group;
        lastGroup = group;
        return first;
    }

    void mark() {
        journal.add(this, forcedOffset, forcedOffset, 0);
    }

    /** A group with entries of this log is on disk. Returns whether more of the log is durable now. */
    boolean committed(JournalFile file) {
        if (state != State.SETTLED && lastGroupWithBatches >= journal.committedNumber()) {
            neededFiles.add(file);
        }
        long before = durableOffset;
        advance();
        return durableOffset > before;
    }

    private void advance() {
        if (state != State.OPEN || firstGroup > journal.committedNumber()) {
            return;
        }
        long durable = Math.max(durableOffset, forcedOffset);
        while (!pending.isEmpty()
                && (pending.peek().to() <= forcedOffset || pending.peek().group() <= journal.committedNumber())) {
            durable = Math.max(durable, pending.remove().to());
        }
        durableOffset = durable;
    }
}
