/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import io.sluice.actors.partition.PartitionCommand.Append;
import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Applies {@link Enrolments} to the transactional batches and the markers of one leader, before they reach {@link Appends}. A batch
 * that waits keeps its share of the {@link MailboxBudget}, and other producers pass it.
 *
 * <p>This class is not thread-safe: its partition's actor owns it.
 */
final class TransactionGate {
    private static final AppendResult ALREADY_ENDED = new AppendResult.Duplicate(-1, -1, -1, -1);

    private final PartitionContext node;
    private final PartitionStore store;
    private final ReadablePartition handle;
    private final Appends appends;
    private final Enrolments<Append> enrolments = new Enrolments<>();
    private final List<TransactionMarker> unwritten = new ArrayList<>();

    TransactionGate(PartitionContext node, PartitionStore store, ReadablePartition handle, Appends appends) {
        this.node = node;
        this.store = store;
        this.handle = handle;
        this.appends = appends;
    }

    void onBatch(Append append) throws IOException {
        if (enrolments.isWaiting(append.enrolment) || store.needsEnrolment(append.batches)) {
            enrolments.hold(append.enrolment, append, node.clock().millis()).ifPresent(this::ask);
        } else {
            appends.gather(append, false);
        }
    }

    private void ask(Enrolments.Question question) {
        node.enroller().enrol(question.enrolment(), handle.partition(), verdict -> send(question, verdict, false));
    }

    private void send(Enrolments.Question question, Enroller.Verdict verdict, boolean large) {
        handle.send(new PartitionEvent.Enrolled(handle.leaderEpoch(), question, verdict, large), large);
    }

    private boolean releasesMuchWork(Enrolments.Question question) {
        long work = 0;
        for (Append append : enrolments.held(question.enrolment())) {
            work += append.work;
        }
        return work > AppendWork.CALLER_MAX;
    }

    void onEnrolled(PartitionEvent.Enrolled answer) throws IOException {
        if (answer.leaderEpoch() != handle.leaderEpoch()) {
            return;
        }
        // Only now is it known which batches wait. Later ones queue behind them until the answer comes again.
        if (!answer.isLarge() && releasesMuchWork(answer.question())) {
            send(answer.question(), answer.verdict(), true);
            return;
        }
        Enrolments.Outcome<Append> outcome = enrolments.answered(answer.question(), answer.verdict());
        if (outcome.error() != ErrorCode.NONE) {
            refuse(outcome.writes(), outcome.error());
            return;
        }
        Iterator<Append> released = outcome.writes().iterator();
        try {
            while (released.hasNext()) {
                appends.gather(released.next(), true);
            }
        } finally {
            // If the log has failed, nothing else knows of the remaining ones.
            released.forEachRemaining(handle::refuseClaimed);
        }
    }

    void onMarker(Append append) throws IOException {
        if (append.marker.leaderEpoch() != handle.leaderEpoch()) {
            handle.refuseClaimed(append);
        } else if (!enrolments.admit(append.marker)) {
            handle.answer(append, ALREADY_ENDED);
        } else if (appends.gather(append, false)) {
            unwritten.add(append.marker);
        }
    }

    /** The gathered markers are in the log. */
    void written() {
        if (!unwritten.isEmpty()) {
            unwritten.forEach(enrolments::ended);
            unwritten.clear();
        }
    }

    /** The gathered markers could not be written, so their transactions stay open. */
    void discarded() {
        unwritten.clear();
    }

    boolean anyWaiting() {
        return enrolments.anyWaiting();
    }

    void expire(long nowMs) {
        refuse(enrolments.expire(nowMs), ErrorCode.COORDINATOR_NOT_AVAILABLE);
    }

    /** The leadership is over. */
    void end() {
        enrolments.releaseAll().forEach(handle::refuseClaimed);
    }

    private void refuse(List<Append> refused, ErrorCode error) {
        for (Append append : refused) {
            node.meters().rejectedAppends.increment();
            if (error == ErrorCode.COORDINATOR_NOT_AVAILABLE) {
                node.meters().enrolmentsUnanswered.increment();
            }
            handle.answer(append, new AppendResult.Rejected(error, "not written: " + reason(error)));
        }
    }

    private static String reason(ErrorCode error) {
        return switch (error) {
            case PRODUCER_FENCED -> "the transaction has ended or timed out, or a newer producer uses its id";
            case INVALID_PRODUCER_ID_MAPPING -> "the transactional id is unknown or has another producer id";
            case TRANSACTION_ABORTABLE -> "the partition is not part of the transaction; abort it";
            case CONCURRENT_TRANSACTIONS -> "the previous transaction is still completing; retry";
            default -> "the transaction coordinator did not confirm the partition (" + error + ")";
        };
    }
}
