/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.directory;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps a data directory for one node: the file {@code lock} is locked against other processes, and a list against other nodes in this one. */
final class DirectoryLock implements AutoCloseable {
    /**
     * Directories that nodes of this process use. The one static with state, because the file's lock belongs to the process too: Linux gives it away as soon as the
     * process closes any channel of the file, also one that it has opened only to find the file locked.
     */
    private static final Set<Path> IN_USE = ConcurrentHashMap.newKeySet();

    private final Path directory;
    private final FileChannel channel;

    private DirectoryLock(Path directory, FileChannel channel) {
        this.directory = directory;
        this.channel = channel;
    }

    /** @return null if another node uses the directory */
    static DirectoryLock take(Path path) throws IOException {
        Path directory = path.toRealPath();
        if (!IN_USE.add(directory)) {
            return null;
        }
        FileChannel channel = null;
        FileLock lock = null;
        try {
            channel = FileChannel.open(directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            lock = channel.tryLock();
            return lock == null ? null : new DirectoryLock(directory, channel);
        } finally {
            if (lock == null) {
                release(directory, channel);
            }
        }
    }

    /** Any number of calls. */
    @Override
    public void close() throws IOException {
        if (channel.isOpen()) {
            release(directory, channel);
        }
    }

    private static void release(Path directory, FileChannel channel) throws IOException {
        try {
            if (channel != null) {
                channel.close();
            }
        } finally {
            IN_USE.remove(directory);
        }
    }
}
