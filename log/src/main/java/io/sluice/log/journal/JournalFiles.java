/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.journal;

import io.sluice.log.file.LogFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folder of the journal: the file that is written, the spare that follows it, and complete files that wait for a checkpoint.
 * One thread at a time writes, and one frees files.
 */
final class JournalFiles {
    private static final Logger LOG = LoggerFactory.getLogger(JournalFiles.class);

    private final LogFiles files;
    private final Path folder;
    private final LongSupplier salts;
    private final List<JournalFile> complete = new CopyOnWriteArrayList<>();
    private final List<JournalFile> damaged = new ArrayList<>();
    private volatile JournalFile current;
    private volatile JournalFile spare;
    private long lastNumber;

    JournalFiles(LogFiles files, Path folder, LongSupplier salts) {
        this.files = files;
        this.folder = folder;
        this.salts = salts;
    }

    /** Reads the files of earlier runs, and begins a new one. Returns what they know, by the folder of each log. */
    Map<String, Redo> open() throws IOException {
        files.essential().makeDirectories(folder);
        List<JournalFile> found = files.list(folder).stream()
                .flatMap(entry -> JournalFile.named(files, folder, entry.name()).stream())
                .sorted(Comparator.comparingLong(file -> file.number))
                .toList();
        Map<String, Redo> logs = new HashMap<>();
        JournalFile previous = null;
        for (JournalFile file : found) {
            boolean intact = file.open()
                    .scan((group, position) -> Group.entries(group)
                            .forEach(entry -> logs.computeIfAbsent(entry.folder(), name -> new Redo())
                                    .add(entry, file, position)));
            if (!intact) {
                foundDamaged(file, List.of(file));
            } else if (previous != null
                    && previous.number + 1 == file.number
                    && previous.groups() < file.groupsBefore()) {
                foundDamaged(previous, List.of(previous, file));
            }
            previous = file;
            lastNumber = file.number;
        }
        for (JournalFile file : found) {
            if (file.groups() == 0 && !damaged.contains(file)) {
                file.delete();
            } else {
                complete.add(file);
            }
        }
        current = next().open();
        spare = next().open();
        files.forceDirectory(folder);
        files.forceDirectory(folder.getParent());
        return logs;
    }

    private void foundDamaged(JournalFile file, List<JournalFile> evidence) {
        LOG.error(
                "{} is damaged, so the newest records of this node may be lost. Its replicas count again when they have"
                        + " caught up with the others. Check the disk",
                file.path());
        damaged.addAll(evidence);
    }

    private JournalFile next() {
        return new JournalFile(files, folder, ++lastNumber, salts.getAsLong());
    }

    /** The files that show damage. The next start must find it again for the logs that are not open by then. */
    List<JournalFile> damaged() {
        return damaged;
    }

    JournalFile current() {
        return current;
    }

    List<JournalFile> complete() {
        return List.copyOf(complete);
    }

    /** Continues in the spare file, unless the checkpoint that provides it is still running. */
    boolean rotate() {
        JournalFile next = spare;
        if (next == null) {
            return false;
        }
        next.follow(current);
        complete.add(current);
        current = next;
        spare = null;
        return true;
    }

    /** Removes the complete files that no log needs, and provides a spare. */
    void free(List<JournalFile> candidates, Set<JournalFile> needed) throws IOException {
        for (JournalFile file : candidates) {
            if (needed.contains(file)) {
                continue;
            }
            if (spare == null) {
                JournalFile next = next();
                file.recycleAs(next);
                provide(next);
            } else {
                file.delete();
            }
            complete.remove(file);
        }
        if (spare == null) {
            provide(next());
        }
    }

    private void provide(JournalFile next) throws IOException {
        next.open();
        files.forceDirectory(folder);
        spare = next;
    }

    /** @param delete whether the logs have everything in their own files */
    void close(boolean delete) throws IOException {
        List<JournalFile> all = new ArrayList<>(complete);
        all.add(current);
        if (spare != null) {
            all.add(spare);
        }
        for (JournalFile file : all) {
            if (delete) {
                file.delete();
            } else {
                file.close();
            }
        }
    }
}
