/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.segment;

import io.sluice.log.LogCorruptException;
import io.sluice.log.OffsetOutOfRangeException;
import io.sluice.log.file.LogFiles;
import io.sluice.log.transaction.AbortedTransactions;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * The aborted transactions of a segment, in memory and in its {@code .aborted} file. Once they are stored, the garbage
 * collector may drop them, so a long log with many aborts cannot fill the heap. One thread writes; any may {@link #get}.
 */
public final class AbortedFile {
    private final LogFiles files;
    private final Path path;

    /** Null if the file has the same content and {@link #cached} is used instead. */
    private volatile AbortedTransactions pinned = AbortedTransactions.NONE;

    private SoftReference<AbortedTransactions> cached;
    private boolean retired;

    AbortedFile(LogFiles files, Path path) {
        this.files = files;
        this.path = path;
    }

    /** @throws OffsetOutOfRangeException if the segment was deleted or replaced, and they are no longer in memory */
    public AbortedTransactions get() throws IOException {
        AbortedTransactions known = pinned;
        return known != null ? known : cachedOrRead();
    }

    private synchronized AbortedTransactions cachedOrRead() throws IOException {
        AbortedTransactions known = pinned != null ? pinned : cached.get();
        if (known == null) {
            if (retired) {
                throw new OffsetOutOfRangeException(path + " was deleted");
            }
            try {
                known = read().transactions();
            } catch (LogCorruptException damaged) {
                throw new LogCorruptException(
                        damaged.getMessage(),
                        SegmentFiles.segmentOf(path.getFileName().toString()));
            }
            cache(known);
        }
        return known;
    }

    public synchronized void set(AbortedTransactions transactions) {
        pinned = transactions;
    }

    /** Takes over from the segment that a repair replaces. The file stays as it is. */
    public synchronized void inherit(AbortedFile old) {
        cached = new SoftReference<>(null);
        pinned = old.pinned;
    }

    /** Takes over what the file is known to hold. */
    public synchronized void cache(AbortedTransactions stored) {
        cached = new SoftReference<>(stored);
        pinned = stored.isEmpty() ? AbortedTransactions.NONE : null;
    }

    /** @throws LogCorruptException if the file is missing or damaged */
    public AbortedTransactions.Stored read() throws IOException {
        ByteBuffer content = files.readWhole(path);
        if (content == null) {
            throw new LogCorruptException(path + " is missing");
        }
        return AbortedTransactions.decode(content, path.toString());
    }

    /** Writes the file without forcing it: recovery rebuilds one that is lost. */
    public void store(long endOffset) throws IOException {
        AbortedTransactions transactions = get();
        files.writeAtomically(path, transactions.encode(endOffset), false);
        cache(transactions);
    }

    /** The file is about to be deleted, or to belong to another segment. */
    synchronized void retire() {
        retired = true;
    }
}
