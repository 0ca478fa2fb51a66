/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.input;

/**
 * Says when a query that has caught up commits. The pause between two commits grows with their cost, so a large cache, a
 * slow cluster or many busy queries lead to fewer commits. Times are in milliseconds.
 */
final class EarlyCommits {
    static final long PAUSE_MS_MIN = 30;

    /** Commits take at most a fifth of a query's time. */
    static final int PAUSE_PER_COST = 4;

    /** A commit that waits for a failover says nothing about the next ones. */
    private static final long COST_MS_MAX = 250;

    private static final int COMMITS_AVERAGED = 8;

    private boolean hasChanges;
    private boolean isCommitting;
    private long requestedAt;
    private long dueAt;
    private double averageCost;

    void noteChanges() {
        hasChanges = true;
    }

    boolean hasChanges() {
        return hasChanges;
    }

    /** Zero if a commit is due, and {@code Long.MAX_VALUE} if there is nothing to commit. */
    long untilDue(long now) {
        return hasChanges ? Math.max(0, dueAt - now) : Long.MAX_VALUE;
    }

    void requested(long now) {
        hasChanges = false;
        isCommitting = true;
        requestedAt = now;
    }

    /** The query goes on, so a commit that was requested has ended. */
    void resumed(long now) {
        if (isCommitting) {
            isCommitting = false;
            averageCost += (Math.min(COST_MS_MAX, now - requestedAt) - averageCost) / COMMITS_AVERAGED;
            dueAt = now + Math.max(PAUSE_MS_MIN, Math.round(PAUSE_PER_COST * averageCost));
        }
    }
}
