/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import io.sluice.actors.read.Prefetcher;
import io.sluice.actors.repair.FetchCheck;
import io.sluice.actors.replication.FetchReply;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.actors.replication.ReplicaMessage;
import io.sluice.log.LogView;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** One fetch of a replica on another broker, from its arrival until its answer leaves. */
final class ServedFetch implements FetchReply, Runnable {
    private final ServedFetches owner;
    private final ReplicaKey key;
    private final AtomicBoolean answered = new AtomicBoolean();
    private ReplicaMessage.Answer answer;
    private LogView view;
    private volatile boolean givenUp;
    private boolean prepared;
    private Exception failure;

    ServedFetch(ServedFetches owner, ReplicaKey key) {
        this.owner = owner;
        this.key = key;
    }

    ReplicaKey key() {
        return key;
    }

    /** On the partition's thread. */
    @Override
    public void answer(ReplicaMessage.Answer partitionsAnswer, LogView partitionsView) {
        if (answered.compareAndSet(false, true)) {
            answer = partitionsAnswer;
            view = partitionsView;
            owner.answered(this);
        }
    }

    /** Comes home, with its answer; on the event loop. */
    @Override
    public void run() {
        owner.comesHome(this);
    }

    /** Set before the fetch comes home. */
    ReplicaMessage.Answer answer() {
        return answer;
    }

    /** Null where there are no records to send. */
    LogView view() {
        return view;
    }

    boolean needsLoad(int maxBytes) {
        return view != null
                && answer instanceof ReplicaMessage.Records records
                && !view.isCached(records.offset(), maxBytes);
    }

    /** Has its records brought into the page cache, and comes home again. */
    void load(Prefetcher prefetcher, int maxBytes) {
        CompletableFuture<Void> unused = prefetcher
                .load(key, view, ((ReplicaMessage.Records) answer).offset(), maxBytes, LogView.Bound.LOG_END)
                .thenRun(() -> owner.answered(this));
    }

    boolean needsPreparation() {
        return !prepared
                && view != null
                && answer instanceof ReplicaMessage.Records records
                && records.offset() < view.logEndOffset()
                && view.mayHaveGaps(records.offset());
    }

    /** Verifies the gaps of its segment, and comes home again. Not on the event loop. */
    void prepare() {
        try {
            if (!givenUp) {
                FetchCheck.prepare(view, ((ReplicaMessage.Records) answer).offset());
            }
        } catch (IOException | RuntimeException e) {
            failure = e;
        } finally {
            prepared = true;
            owner.answered(this);
        }
    }

    /** Throws what {@link #prepare} has met, so that the event loop does not read the segment again. */
    void rethrowFailure() throws IOException {
        if (failure instanceof IOException unreadable) {
            throw unreadable;
        }
        if (failure instanceof RuntimeException unexpected) {
            throw unexpected;
        }
    }

    /** Its log can't be read: the answer goes alone. */
    void withoutRecords() {
        view = null;
    }

    /** Nobody wants the answer any more. On the event loop, as {@link #isGivenUp}. */
    void giveUp() {
        givenUp = true;
    }

    boolean isGivenUp() {
        return givenUp;
    }
}
