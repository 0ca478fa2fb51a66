/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket;

import io.sluice.http.route.ProblemException;
import io.sluice.http.route.Subject;
import io.sluice.http.route.Subject.Limit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** Counts the subscriptions and queries of one socket against the limits of its subject. Runs on the socket's thread. */
final class SubjectSubscriptions {
    private final Deque<Runnable> subscriptions = new ArrayDeque<>(0);
    private final Deque<Runnable> queries = new ArrayDeque<>(0);

    /** Counts one more, or returns why the subject may not have it. */
    Optional<String> add(Subject subject, boolean isQuery) {
        try {
            subscriptions.add(subject.acquire(Limit.SUBSCRIPTIONS));
            if (isQuery) {
                queries.add(subject.acquire(Limit.QUERIES));
            }
            return Optional.empty();
        } catch (ProblemException refused) {
            return Optional.of(refused.problem().detail());
        }
    }

    /** Releases those that have ended or never began. {@code open} includes the queries. */
    void retain(int open, int openQueries) {
        while (subscriptions.size() > open) {
            subscriptions.remove().run();
        }
        while (queries.size() > openQueries) {
            queries.remove().run();
        }
    }
}
