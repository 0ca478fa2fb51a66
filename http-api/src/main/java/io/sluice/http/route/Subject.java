/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.route;

import io.sluice.security.quota.QuotaType;

/** The customer behind a grant. All grants that one issuer has given it share its limits on this node. Thread-safe. */
public interface Subject {
    /** What a subject may have only so many of at a time. */
    enum Limit {
        CONNECTIONS,
        SUBSCRIPTIONS,
        QUERIES;

        public String setting() {
            return switch (this) {
                case CONNECTIONS -> "sluice.grants.subject.connections.max";
                case SUBSCRIPTIONS -> "sluice.grants.subject.subscriptions.max";
                case QUERIES -> "sluice.grants.subject.queries.max";
            };
        }
    }

    /** Whether the grant with this stamp has been revoked. */
    boolean isRevoked(long stamp);

    /** Like {@link Caller#charge}, for the subject's own rate and its issuer's quota. */
    int charge(QuotaType type, long amount);

    /** Throws a 429 problem if the subject or its issuer is over a rate. */
    void requireQuota(QuotaType type);

    /** Counts bytes of the {@link MemoryBudget}, or throws a 429 problem if the subject would then hold too many. */
    void takeMemory(long bytes);

    /** Corrects that count, and never refuses. */
    void addMemory(long bytes);

    /** Counts a write of a named producer, or throws a 429 problem if the subject has used too many other names. */
    void useProducer(long producerId);

    /**
     * Counts one more against a limit, and returns the action that releases it. That action may run several times.
     *
     * @throws ProblemException if the limit is reached
     */
    Runnable acquire(Limit limit);
}
