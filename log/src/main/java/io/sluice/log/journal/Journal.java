/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.journal;

import io.sluice.log.file.LogFiles;
import io.sluice.log.meters.LogMeters;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the small appends of all logs of a node durable with one force (group commit). A group is what has arrived during the
 * force before it, so no append waits for a timer. docs/internals/journal.md describes the design.
 *
 * <p>Segments remain the log. The journal is read only after a crash, and a checkpoint frees its files. Thread-safe.
 */
public final class Journal implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Journal.class);

    /** More than this does not wait in memory for one force. */
    private static final int GROUP_BYTES_MAX = 8 << 20;

    /**
     * Who waits for the disk.
     *
     * @param commits writes and forces the groups
     * @param forces forces segments, for large appends and for checkpoints
     * @param later like {@code commits} after a moment, for marks that no append takes along
     */
    public record Threads(Executor commits, Executor forces, Executor later) {}

    /**
     * How much goes through the journal.
     *
     * @param fileBytes a checkpoint begins when a file has this size, and the next file may reach it meanwhile
     * @param largeBytes an append of this size is forced in its segment, so that it is written only once
     */
    public record Sizes(long fileBytes, int largeBytes) {
        private static final long FILE_BYTES_MAX = 128 << 20;
        private static final int DISK_PARTS = 100;
        private static final int LARGE_BYTES = 128 << 10;

        /** A small disk gives the journal's two files a fiftieth of its space. */
        public static Sizes forDisk(long diskBytes) {
            return new Sizes(Math.min(FILE_BYTES_MAX, diskBytes / DISK_PARTS), LARGE_BYTES);
        }
    }

    /** Guards this journal and its logs, and is never held while waiting for the disk. */
    final Object lock = new Object();

    final Sizes sizes;
    final LogMeters meters;

    private final Object writing = new Object();
    private final Object checkpointing = new Object();
    private final LogFiles files;
    private final Path home;
    private final Threads threads;
    private final JournalFiles ring;
    private final Map<Path, JournaledLog> logs = new LinkedHashMap<>();
    private final Set<JournaledLog> unmarked = new LinkedHashSet<>();
    private final Set<Path> newFolders = new LinkedHashSet<>();
    private List<JournaledLog> members = new ArrayList<>();
    private Group open = new Group();
    private Group idle = new Group();
    private long openNumber = 1;
    private long committedNumber;
    private long lastGeneration;
    private int unopened;
    private boolean commitRuns;
    private boolean commitLingers;
    private boolean full;
    private volatile IOException failure;

    private Journal(LogFiles files, Path home, Sizes sizes, Threads threads, LongSupplier salts, LogMeters meters) {
        this.files = files;
        this.home = home;
        this.sizes = sizes;
        this.threads = threads;
        this.meters = meters;
        this.ring = new JournalFiles(files, home.resolve("journal"), salts);
    }

    /**
     * Reads what an earlier run has left. Each log replays its part when it is opened.
     *
     * @param home the data folder, which has the folders of all logs below it
     * @param salts random numbers that no client can guess
     */
    public static Journal open(
            LogFiles files, Path home, Sizes sizes, Threads threads, LongSupplier salts, LogMeters meters)
            throws IOException {
        Journal journal = new Journal(files, home, sizes, threads, salts, meters);
        for (Map.Entry<String, Redo> found : journal.ring.open().entrySet()) {
            journal.recovered(home.resolve(found.getKey()), found.getValue());
        }
        if (journal.unopened == 0) {
            journal.checkpointSoon();
        }
        return journal;
    }

    private void recovered(Path folder, Redo redo) throws IOException {
        lastGeneration = Math.max(lastGeneration, redo.generation());
        // A log's folder is forced before its first entry, so a missing one was deleted.
        if (files.exists(folder)) {
            logs.put(folder, newLog(folder, redo, false));
            unopened++;
        }
    }

    private JournaledLog newLog(Path folder, Redo redo, boolean isNew) {
        if (!isNew && !ring.damaged().isEmpty()) {
            redo.setIncomplete();
        }
        return new JournaledLog(this, folder, home.relativize(folder).toString(), redo, ring.damaged());
    }

    /** The journal's side of the log in a folder. Only one open log may use it at a time. */
    public JournaledLog log(Path folder) throws IOException {
        boolean isNew = !files.exists(folder);
        synchronized (lock) {
            if (isNew && logs.containsKey(folder)) {
                logs.get(folder).deleted();
            }
            return logs.computeIfAbsent(folder, key -> {
                unopened++;
                return newLog(folder, new Redo(), isNew);
            });
        }
    }

    IOException failure() {
        return failure;
    }

    // The callers of the following methods hold the lock.

    long nextGeneration() {
        return ++lastGeneration;
    }

    long committedNumber() {
        return committedNumber;
    }

    long openNumber() {
        return openNumber;
    }

    /** The log's first entry makes its folder durable, with one force for all new logs of a topic. */
    void opened(Path folder) {
        for (Path parent = folder.getParent(); !parent.equals(home); parent = parent.getParent()) {
            newFolders.add(parent);
        }
        newFolders.add(home);
    }

    /** A log has everything in its own files that earlier runs have left for it. */
    void replayed() {
        if (--unopened == 0 && !ring.complete().isEmpty()) {
            checkpointSoon();
        }
    }

    void forget(JournaledLog log) {
        logs.remove(log.folder(), log);
        unmarked.remove(log);
    }

    boolean hasRoom(long bytes) {
        return !full && failure == null && open.bytes() + bytes <= GROUP_BYTES_MAX;
    }

    /** Adds an entry to the open group, and returns the buffer for its batches. */
    ByteBuffer add(JournaledLog log, long from, long to, int length) {
        if (log.joins(openNumber)) {
            members.add(log);
        }
        return open.add(log.name(), log.generation(), from, to, length);
    }

    /** Whether the caller must call {@link #startCommit} when it has released the lock. */
    boolean claimsCommit() {
        boolean claims = !commitRuns;
        commitRuns = true;
        return claims;
    }

    /** The next group takes the log's mark along. Nobody waits for it. */
    void markLater(JournaledLog log) {
        unmarked.add(log);
        if (!commitLingers) {
            commitLingers = true;
            execute(threads.later(), () -> {
                synchronized (lock) {
                    commitLingers = false;
                }
                commit();
            });
        }
    }

    // The callers of the following methods do not hold the lock.

    void startCommit() {
        execute(threads.commits(), () -> {
            boolean more;
            do {
                commit();
                synchronized (lock) {
                    more = !open.isEmpty() && failure == null;
                    commitRuns = more;
                }
            } while (more);
        });
    }

    void startForce(Runnable force) {
        execute(threads.forces(), force);
    }

    /** Returns when all entries so far are on disk, or the journal has failed. */
    void commit() {
        synchronized (writing) {
            Group group;
            List<JournaledLog> waiting;
            List<Path> folders;
            synchronized (lock) {
                unmarked.forEach(JournaledLog::mark);
                unmarked.clear();
                if (open.isEmpty() || failure != null) {
                    return;
                }
                group = open;
                open = idle;
                idle = group;
                openNumber++;
                waiting = members;
                members = new ArrayList<>();
                folders = List.copyOf(newFolders);
                newFolders.clear();
            }
            try {
                forceFolders(folders);
                meters.journalBytes.add(ring.current().write(group));
                meters.journalForces.increment();
                committed(waiting);
            } catch (IOException | UncheckedIOException failed) {
                fail(failed);
            }
        }
    }

    private void forceFolders(List<Path> folders) throws IOException {
        for (Path folder : folders) {
            try {
                files.forceDirectory(folder);
            } catch (NoSuchFileException topicDeleted) {
                // No log in it needs its entry.
            }
        }
    }

    private void committed(List<JournaledLog> waiting) {
        boolean rotated;
        synchronized (lock) {
            committedNumber++;
            JournalFile file = ring.current();
            waiting.removeIf(log -> !log.committed(file));
            rotated = file.position() >= sizes.fileBytes() && ring.rotate();
            full = ring.current().position() >= sizes.fileBytes();
        }
        waiting.forEach(JournaledLog::tell);
        if (rotated) {
            checkpointSoon();
        }
    }

    private void checkpointSoon() {
        execute(threads.forces(), () -> {
            try {
                checkpoint();
            } catch (IOException failed) {
                fail(failed);
            }
        });
    }

    /** Forces one log after the other, so that the disk has time for the groups, and then frees the complete files. */
    private void checkpoint() throws IOException {
        synchronized (checkpointing) {
            if (failure != null) {
                return;
            }
            List<JournalFile> complete = ring.complete();
            forgetDeleted();
            allLogs().forEach(log -> log.checkpoint(complete));
            Set<JournalFile> needed = new HashSet<>();
            synchronized (lock) {
                for (JournaledLog log : logs.values()) {
                    needed.addAll(log.neededFiles());
                    unmarked.add(log);
                }
            }
            commit();
            if (failure == null) {
                ring.free(complete, needed);
                synchronized (lock) {
                    full = false;
                }
            }
        }
    }

    private List<JournaledLog> allLogs() {
        synchronized (lock) {
            return List.copyOf(logs.values());
        }
    }

    /** The folder of a log that is not open can be deleted without the journal's knowledge. */
    private void forgetDeleted() throws IOException {
        for (JournaledLog log : allLogs()) {
            long closings = log.closings();
            if (closings >= 0 && !files.exists(log.folder())) {
                synchronized (lock) {
                    if (log.closings() == closings) {
                        log.deleted();
                    }
                }
            }
        }
    }

    /** After a failed force the kernel may have dropped the pages, so another attempt would succeed falsely. */
    private void fail(Throwable cause) {
        synchronized (lock) {
            if (failure != null) {
                return;
            }
            failure = new IOException("the journal can't be written: " + cause.getMessage(), cause);
        }
        LOG.error(
                "{}. Nothing is acknowledged any more. Check the disk of {}, and restart the node",
                failure.getMessage(),
                home);
        allLogs().forEach(JournaledLog::tell);
    }

    /** A task that ended halfway would leave its logs waiting for ever. */
    private void execute(Executor executor, Runnable task) {
        try {
            executor.execute(() -> {
                try {
                    task.run();
                } catch (RuntimeException | OutOfMemoryError failed) {
                    fail(failed);
                }
            });
        } catch (RejectedExecutionException stopping) {
            LOG.debug("the node stops, and closing its logs forces them");
        }
    }

    /** Leaves no file behind if all logs were closed cleanly. */
    @Override
    public void close() throws IOException {
        synchronized (checkpointing) {
            synchronized (writing) {
                commit();
                forgetDeleted();
                boolean settled;
                synchronized (lock) {
                    settled = failure == null && logs.values().stream().allMatch(JournaledLog::isSettled);
                    failure = new IOException("the node has stopped");
                }
                ring.close(settled);
            }
        }
    }
}
