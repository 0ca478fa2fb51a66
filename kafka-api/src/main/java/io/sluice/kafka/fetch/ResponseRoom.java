/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.fetch;

import io.sluice.log.LogView;
import io.sluice.log.LogView.Bound;
import io.sluice.log.NotCachedException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The room that is left in a response. It takes whole batches only, because clients fail on the beginning of one. The first batch is taken however large it is, so that
 * every response brings a client forward. In a session, partitions that got nothing come first in the next fetch.
 */
final class ResponseRoom {
    private int left;
    private boolean empty = true;
    private boolean scarce;

    /** What is left for partitions that wait for a download. They take no room from those that have records now. */
    private long leftForDownloads;

    private List<CompletableFuture<Void>> downloads = List.of();

    /** The loads from the disk that partitions wait for, and their bytes. They take no room either. */
    private List<CompletableFuture<Void>> loads = List.of();

    private long loadingBytes;

    ResponseRoom(int bytes) {
        this.left = bytes;
        this.leftForDownloads = bytes;
    }

    /** Whether nothing is in it yet. */
    boolean isEmpty() {
        return empty;
    }

    /** The most that a partition may give. */
    int bytes(FetchPartition partition) {
        return Math.max(0, Math.min(left, partition.maxBytes));
    }

    /**
     * Whether to look into a partition's files. After a batch that was too large for what is left, only partitions with little to read are looked into: to learn the size of
     * each other's next batch would cost a read, mostly for nothing.
     */
    boolean mayTake(FetchPartition partition, LogView view, Bound bound) {
        if (!downloads.isEmpty() && leftForDownloads <= 0 && partition.fetchOffset < view.localStartOffset()) {
            return false;
        }
        if (empty) {
            return true;
        }
        return bytes(partition) > 0 && (!scarce || view.bytesFrom(partition.fetchOffset, bound) <= left);
    }

    /** A partition gives nothing before a download has ended. No more are started than a response could hold. */
    void awaits(FetchPartition partition, NotCachedException download) {
        if (downloads.isEmpty()) {
            downloads = new ArrayList<>();
        }
        downloads.add(download.ready().toCompletableFuture());
        leftForDownloads -= Math.max(1, partition.maxBytes);
    }

    /** No more is loaded than the response could hold. */
    boolean mayLoad() {
        return loads.isEmpty() || loadingBytes < left;
    }

    void awaits(CompletableFuture<Void> load, long bytes) {
        if (loads.isEmpty()) {
            loads = new ArrayList<>();
        }
        loads.add(load);
        loadingBytes += bytes;
    }

    List<CompletableFuture<Void>> loads() {
        return loads;
    }

    /** Whether any partition waits for a download or a load. */
    boolean isIncomplete() {
        return !downloads.isEmpty() || !loads.isEmpty();
    }

    List<CompletableFuture<Void>> awaited() {
        return Stream.concat(downloads.stream(), loads.stream()).toList();
    }

    /** A partition has given so many bytes: 0 if its next batch does not fit. */
    void take(FetchPartition partition, int bytes) {
        if (bytes > 0) {
            left -= bytes;
            empty = false;
        } else if (left < partition.maxBytes) {
            scarce = true;
        }
    }
}
