/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import io.sluice.log.ErrorCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the writes and markers of transactions in order at one leader. A write that would open a transaction waits here while the
 * coordinator is asked. Answers and markers travel separately, so two things can go wrong:
 *
 * <ul>
 *   <li>The marker overtakes the answer. The write would open a transaction that nobody ends, so the answer is void.
 *   <li>A copy of a marker arrives during the producer's next transaction. It would end the wrong one, so it is not admitted.
 * </ul>
 *
 * <p>Only open transactions use memory. This class has no clock and is not thread-safe.
 *
 * @param <W> a write that waits: record batches or offsets
 */
public final class Enrolments<W> {
    /** How long a write waits. It is longer than a coordinator holds a question while the previous transaction completes. */
    public static final long WAIT_MAX_MS = 2_000;

    /** A question for the coordinator. The id keeps a late answer from being taken for that of a newer question. */
    public record Question(Enrolment enrolment, long id) {}

    /** Writes that wait no longer, in order of arrival. Without an error they must be stored before the next marker is admitted. */
    public record Outcome<W>(ErrorCode error, List<W> writes) {}

    private static final class Waiting<W> {
        final Question question;
        final long dueMs;
        final List<W> writes = new ArrayList<>(2);

        /** The latest transaction of this producer that ended during the wait, or null. */
        TransactionNumber ended;

        Waiting(Question question, long dueMs) {
            this.question = question;
            this.dueMs = dueMs;
        }
    }

    private final Map<Long, Map<Enrolment, Waiting<W>>> waitingByProducer = new LinkedHashMap<>();
    private final Map<Long, TransactionNumber> enrolledByProducer = new HashMap<>();
    private long questions;

    /** Whether earlier writes of this transaction wait. A new one must then wait behind them. */
    public boolean isWaiting(Enrolment enrolment) {
        return waitingOf(enrolment.producerId()).containsKey(enrolment);
    }

    public boolean anyWaiting() {
        return !waitingByProducer.isEmpty();
    }

    /** Holds a write back. Returns the question to ask, unless it has been asked already. */
    public Optional<Question> hold(Enrolment enrolment, W write, long nowMs) {
        Waiting<W> waiting = waitingByProducer
                .computeIfAbsent(enrolment.producerId(), id -> new LinkedHashMap<>(2))
                .computeIfAbsent(
                        enrolment, first -> new Waiting<>(new Question(first, questions++), nowMs + WAIT_MAX_MS));
        waiting.writes.add(write);
        return waiting.writes.size() == 1 ? Optional.of(waiting.question) : Optional.empty();
    }

    /** The writes of this transaction that wait. */
    List<W> held(Enrolment enrolment) {
        Waiting<W> waiting = waitingOf(enrolment.producerId()).get(enrolment);
        return waiting == null ? List.of() : waiting.writes;
    }

    /**
     * Releases the writes that waited for this answer; there are none if the question has expired. A void answer becomes the retriable
     * {@code CONCURRENT_TRANSACTIONS}, because some of the writes may belong to the next transaction.
     */
    public Outcome<W> answered(Question question, Enroller.Verdict verdict) {
        long producerId = question.enrolment().producerId();
        Map<Enrolment, Waiting<W>> ofProducer = waitingOf(producerId);
        Waiting<W> waiting = ofProducer.get(question.enrolment());
        if (waiting == null || waiting.question.id() != question.id()) {
            return new Outcome<>(verdict.error(), List.of());
        }
        ofProducer.remove(question.enrolment());
        if (ofProducer.isEmpty()) {
            waitingByProducer.remove(producerId);
        }
        if (verdict.error() == ErrorCode.NONE) {
            if (waiting.ended != null && !waiting.ended.isBefore(verdict.transaction())) {
                return new Outcome<>(ErrorCode.CONCURRENT_TRANSACTIONS, waiting.writes);
            }
            enrolledByProducer.merge(producerId, verdict.transaction(), Enrolments::later);
        }
        return new Outcome<>(verdict.error(), waiting.writes);
    }

    /**
     * Call this before a marker is written.
     *
     * @return false if a later transaction has begun here. The marker's own is complete then: write nothing and report success
     */
    public boolean admit(TransactionMarker marker) {
        if (isLate(marker)) {
            return false;
        }
        for (Waiting<W> waiting : waitingOf(marker.producerId()).values()) {
            waiting.ended = later(waiting.ended, marker.transaction());
        }
        return true;
    }

    /** Forgets the marker's transaction. Call this only when the marker is in the log, because a failed write leaves it open. */
    public void ended(TransactionMarker marker) {
        if (!isLate(marker)) {
            enrolledByProducer.remove(marker.producerId());
        }
    }

    /** Removes and returns the writes that have waited too long. */
    public List<W> expire(long nowMs) {
        List<W> expired = new ArrayList<>();
        for (Map<Enrolment, Waiting<W>> ofProducer : waitingByProducer.values()) {
            ofProducer.values().removeIf(waiting -> waiting.dueMs <= nowMs && expired.addAll(waiting.writes));
        }
        waitingByProducer.values().removeIf(Map::isEmpty);
        return expired;
    }

    /** Removes and returns all writes that wait. */
    public List<W> releaseAll() {
        return expire(Long.MAX_VALUE);
    }

    private boolean isLate(TransactionMarker marker) {
        TransactionNumber enrolled = enrolledByProducer.get(marker.producerId());
        return enrolled != null && marker.transaction().isBefore(enrolled);
    }

    private Map<Enrolment, Waiting<W>> waitingOf(long producerId) {
        return waitingByProducer.getOrDefault(producerId, Map.of());
    }

    private static TransactionNumber later(TransactionNumber known, TransactionNumber other) {
        return known == null || known.isBefore(other) ? other : known;
    }
}
