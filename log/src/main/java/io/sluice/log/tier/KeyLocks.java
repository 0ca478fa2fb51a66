/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.tier;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/** Lets one thread of all processes change a key of a {@link FolderStore}. Keys share a fixed set of lock files, which are never deleted. */
final class KeyLocks {
    /** All processes must agree on this number. */
    private static final int FILES = 64;

    private static final Duration WAIT_MAX = Duration.ofSeconds(30);
    private static final Duration PAUSE = Duration.ofMillis(2);

    /** Static, because a file lock belongs to the process: closing any channel of its file releases it. */
    private static final List<ReentrantLock> IN_PROCESS =
            Stream.generate(ReentrantLock::new).limit(FILES).toList();

    @FunctionalInterface
    interface Change {
        void run() throws IOException;
    }

    private KeyLocks() {}

    static void run(Path folder, String key, Change change) throws IOException {
        int number = Math.floorMod(key.hashCode(), FILES);
        Path file = folder.resolve(number + ".lock");
        long startNanos = System.nanoTime();
        ReentrantLock inProcess = IN_PROCESS.get(number);
        try {
            if (!inProcess.tryLock(WAIT_MAX.toNanos(), TimeUnit.NANOSECONDS)) {
                throw heldTooLong(file);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for " + file);
        }
        try (FileChannel channel = FileChannel.open(file, CREATE, WRITE)) {
            while (channel.tryLock() == null) {
                if (System.nanoTime() - startNanos > WAIT_MAX.toNanos()
                        || Thread.currentThread().isInterrupted()) {
                    throw heldTooLong(file);
                }
                LockSupport.parkNanos(PAUSE.toNanos());
            }
            change.run();
        } finally {
            inProcess.unlock();
        }
    }

    private static IOException heldTooLong(Path file) {
        return new IOException("another writer does not release the lock " + file + ". Look for a node that hangs");
    }
}
