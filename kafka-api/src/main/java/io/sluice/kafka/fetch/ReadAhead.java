/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.fetch;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.read.Prefetcher;
import io.sluice.log.LogSlice;
import io.sluice.log.LogView;
import io.sluice.log.LogView.Bound;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Loads the records that follow a response, so that the client's next fetch need not wait for them. It begins when the
 * response has left, because the node is idle while the client parses it. An earlier start would slow the transfer.
 */
final class ReadAhead {
    private final List<Runnable> loads = new ArrayList<>();
    private final AtomicInteger unsent = new AtomicInteger();

    private ReadAhead() {}

    /** Returns the reads to send in place of these. */
    static List<PartitionRead> after(List<PartitionRead> reads, Prefetcher prefetcher, Bound bound) {
        ReadAhead ahead = null;
        List<PartitionRead> watched = reads;
        for (int i = 0; i < reads.size(); i++) {
            PartitionRead read = reads.get(i);
            Runnable load = read.length() == 0 ? null : nextLoad(read, prefetcher, bound);
            if (load != null) {
                if (ahead == null) {
                    ahead = new ReadAhead();
                    watched = new ArrayList<>(reads);
                }
                watched.set(i, read.withSlice(ahead.watch(read.slice(), load)));
            }
        }
        return watched;
    }

    /** Null if the client has caught up, or the next records are in memory. */
    private static Runnable nextLoad(PartitionRead read, Prefetcher prefetcher, Bound bound) {
        long next;
        try {
            next = read.slice().offsetLimit();
        } catch (IOException failure) {
            return null; // The next fetch meets the same failure, and reports it.
        }
        PartitionHandle handle = read.partition().readFrom;
        LogView view = handle.view();
        int maxBytes = read.partition().maxBytes;
        long end = bound == Bound.LAST_STABLE_OFFSET ? read.lastStableOffset() : read.highWatermark();
        return next >= end || view.isCached(next, maxBytes)
                ? null
                : () -> prefetcher.loadAhead(handle.partition(), view, next, maxBytes, bound);
    }

    private LogSlice watch(LogSlice slice, Runnable load) {
        loads.add(load);
        unsent.incrementAndGet();
        return new Watched(slice, this);
    }

    private void sent() {
        if (unsent.decrementAndGet() == 0) {
            loads.forEach(Runnable::run);
        }
    }

    /** A slice is released when the socket has taken it. */
    private record Watched(LogSlice slice, ReadAhead owner) implements LogSlice {
        @Override
        public FileChannel channel() {
            return slice.channel();
        }

        @Override
        public long position() {
            return slice.position();
        }

        @Override
        public int length() {
            return slice.length();
        }

        @Override
        public long baseOffset() {
            return slice.baseOffset();
        }

        @Override
        public ByteBuffer copy(int bytesMax) throws IOException {
            return slice.copy(bytesMax);
        }

        @Override
        public void release() {
            slice.release();
            owner.sent();
        }
    }
}
