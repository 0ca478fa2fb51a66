/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.share;

import io.sluice.actors.share.AcquiredRange;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.ShareRequest;
import io.sluice.actors.share.core.Holdings;
import io.sluice.actors.share.leader.SharePartitions;
import io.sluice.log.ErrorCode;
import io.sluice.queues.share.ShareGroups;
import io.sluice.queues.share.SuspectTurns;
import io.sluice.settings.value.Principal;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/**
 * What a share consumer fetches from this broker. Locks belong to the session and not to the member, so the end of an old session never releases what its
 * successor has acquired. Thread-safe.
 */
final class ShareSession {
    /** The principal is part of it, so that no other user can continue or replace a session. */
    record Id(Principal principal, String group, String member) {}

    final Id id;
    final UUID owner;
    final SharePartitions partitions;

    /** The open sessions of the connection that opened this one. */
    final Set<ShareSession> siblings;

    final Holdings holdings;

    private final SuspectTurns turns;
    private final Set<ShareKey> fetched = new LinkedHashSet<>();
    private final Set<ShareKey> holding = new HashSet<>();
    private final Set<ShareFetchCall> unanswered = new HashSet<>();
    private int nextEpoch = 1;
    private boolean closed;
    private boolean hasTurn;

    ShareSession(Id id, UUID owner, ShareGroups groups, Set<ShareSession> siblings) {
        this.id = id;
        this.owner = owner;
        this.partitions = groups.partitions();
        this.turns = groups.turns();
        this.holdings = partitions.newHoldings();
        this.siblings = siblings;
    }

    ShareKey key(UUID topicId, int partition) {
        return new ShareKey(id.group(), topicId, partition);
    }

    synchronized void advance(int epoch) throws RefusedException {
        if (epoch != nextEpoch) {
            throw new RefusedException(
                    ErrorCode.INVALID_SHARE_SESSION_EPOCH,
                    "The session expects epoch " + nextEpoch + ", not " + epoch + ".");
        }
        nextEpoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
    }

    synchronized void add(ShareKey key) {
        fetched.add(key);
    }

    /** Keeps the locks, because the consumer may still be working on records of the partition. */
    synchronized void forget(ShareKey key) {
        fetched.remove(key);
    }

    /** The partitions to fetch. Those that have waited longest come first. */
    synchronized List<ShareKey> keys() {
        return List.copyOf(fetched);
    }

    /** The partitions that a request may have to visit. A forgotten one may still hold records. */
    synchronized int size() {
        return Math.max(fetched.size(), holding.size());
    }

    synchronized boolean isClosed() {
        return closed;
    }

    /** Notes that the session has acquired records. The result is false if it has ended meanwhile. */
    synchronized boolean hold(ShareKey key) {
        if (closed) {
            return false;
        }
        holding.add(key);
        if (fetched.remove(key)) {
            fetched.add(key);
        }
        return true;
    }

    /** Returns records that the consumer never gets, so that their delivery does not count. */
    void undo(ShareKey key, List<AcquiredRange> ranges) {
        if (!ranges.isEmpty()) {
            partitions.submit(new ShareRequest.Undo(key, owner, ranges), undone -> {});
            holdings.returned(key, ranges);
        }
    }

    /** Whether the member may get a suspect from this node. It then gets none from others until {@link #endTurn}. */
    CompletionStage<Boolean> takeTurn(int lockMs) {
        return turns.take(id.group(), id.member(), owner, lockMs).thenApply(this::noteTurn);
    }

    private synchronized boolean noteTurn(boolean granted) {
        hasTurn |= granted;
        return granted;
    }

    /** Gives the turn back, once the session holds nothing. */
    synchronized void endTurn() {
        if (hasTurn && holdings.isEmpty()) {
            hasTurn = false;
            turns.take(id.group(), id.member(), owner, 0);
        }
    }

    synchronized void fetchStarted(ShareFetchCall fetch) {
        unanswered.add(fetch);
    }

    /** The fetch has sent its records, or has {@linkplain #undo returned} them. */
    synchronized void fetchEnded(ShareFetchCall fetch) {
        unanswered.remove(fetch);
        releaseIfOver();
    }

    /** Releases everything that the session holds. These deliveries count. */
    synchronized void close() {
        closed = true;
        unanswered.forEach(ShareFetchCall::cancel);
        releaseIfOver();
    }

    /** Waits for the fetches in progress, because only they know whether their records were sent. */
    private void releaseIfOver() {
        if (closed && unanswered.isEmpty()) {
            holding.forEach(key -> partitions.submit(new ShareRequest.Release(key, owner, false), released -> {}));
            holding.clear();
        }
    }
}
