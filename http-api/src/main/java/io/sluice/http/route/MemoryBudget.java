/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.route;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** Memory that bodies of requests and reads in progress may take together ({@code sluice.http.memory.max.bytes}). Any thread. */
public final class MemoryBudget {
    private final long bytesMax;
    private final AtomicLong used = new AtomicLong();
    private final LongAdder refused = new LongAdder();

    public MemoryBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Some of the budget, given back once: when its work is done, or at the latest when its connection is gone. */
    public final class Hold implements AutoCloseable {
        private final AtomicLong bytes;
        private final Peer peer;
        private final Runnable forget;

        private Hold(long bytes, Peer peer) {
            this.bytes = new AtomicLong(bytes);
            this.peer = peer;
            this.forget = peer.onClose(this::release);
        }

        private void release() {
            add(-bytes.getAndSet(0), peer);
        }

        /**
         * It becomes so much, if it is not more already. One thread at a time.
         *
         * @throws ProblemException if there is too little left; it is as it was then
         */
        void grow(long to) {
            long more = to - bytes.get();
            if (more > 0) {
                take(more, peer);
                if (bytes.getAndUpdate(held -> held == 0 ? 0 : held + more) == 0) {
                    add(-more, peer);
                }
            }
        }

        @Override
        public void close() {
            forget.run();
            release();
        }
    }

    /**
     * Takes some of it.
     *
     * @throws ProblemException if there is too little left
     */
    public Hold hold(long bytes, Peer peer) {
        take(bytes, peer);
        return new Hold(bytes, peer);
    }

    private void add(long bytes, Peer peer) {
        used.addAndGet(bytes);
        peer.subject().ifPresent(subject -> subject.addMemory(bytes));
    }

    private void take(long bytes, Peer peer) {
        peer.subject().ifPresent(subject -> subject.takeMemory(bytes));
        if (used.addAndGet(bytes) > bytesMax) {
            add(-bytes, peer);
            throw refusal("all");
        }
    }

    /**
     * For requests of clients that have not logged in.
     *
     * @throws ProblemException if more than a quarter is in use
     */
    public void requireMostlyFree() {
        if (used.get() > bytesMax / 4) {
            throw refusal("over a quarter of");
        }
    }

    private ProblemException refusal(String share) {
        refused.increment();
        return Problem.of(
                        ProblemKind.BUSY,
                        "Other requests and responses use " + share
                                + " the memory for HTTP (sluice.http.memory.max.bytes): retry later.")
                .asException();
    }

    /** Bytes that are held now. */
    public long used() {
        return used.get();
    }

    /** Times that there was too little left. */
    public long refused() {
        return refused.sum();
    }
}
