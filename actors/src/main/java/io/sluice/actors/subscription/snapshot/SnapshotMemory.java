/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.snapshot;

import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the memory of tables and readers. Growth is never refused, because the one who grows is seldom the one who
 * should give way. The limit is exceeded until {@link Tables} has made room. Thread-safe.
 */
final class SnapshotMemory {
    /** Readers give way to tables while they hold more than this fraction of the limit. */
    private static final int READERS_DIVISOR = 4;

    private final long maxBytes;
    private final AtomicLong used;
    private final Runnable exceeded;
    private final Map<Account, Runnable> readers = new ConcurrentHashMap<>();

    SnapshotMemory(long maxBytes, AtomicLong used, Runnable exceeded) {
        this.maxBytes = maxBytes;
        this.used = used;
        this.exceeded = exceeded;
    }

    boolean isExceeded() {
        return used.get() > maxBytes;
    }

    Account forTable() {
        return new Account();
    }

    /** @param evict ends the reader */
    Account forReader(Runnable evict) {
        Account account = new Account();
        readers.put(account, evict);
        return account;
    }

    /** Ends the largest reader, unless readers are within their share. Returns whether it did. */
    boolean evictReader() {
        long bytes = readers.keySet().stream().mapToLong(Account::bytes).sum();
        var largest = readers.entrySet().stream()
                .max(Comparator.comparingLong(reader -> reader.getKey().bytes()))
                .filter(reader -> bytes > maxBytes / READERS_DIVISOR);
        largest.ifPresent(reader -> {
            reader.getKey().close();
            reader.getValue().run();
        });
        return largest.isPresent();
    }

    /** The memory of one owner. It counts nothing after it is closed. */
    final class Account {
        private long bytes;
        private boolean closed;

        synchronized long bytes() {
            return bytes;
        }

        synchronized void add(long more) {
            if (!closed) {
                bytes += more;
                if (used.addAndGet(more) > maxBytes && more > 0) {
                    exceeded.run();
                }
            }
        }

        synchronized void close() {
            add(-bytes);
            closed = true;
            readers.remove(this);
        }
    }
}
