/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.coordinator;

import io.sluice.actors.coordinator.Effects;
import io.sluice.actors.coordinator.Shard;
import io.sluice.actors.coordinator.ShardHost;
import io.sluice.actors.group.GroupMetrics;
import io.sluice.actors.group.GroupRequest;
import io.sluice.actors.group.GroupRequest.TransactionalCommit;
import io.sluice.actors.group.GroupResponse;
import io.sluice.actors.group.GroupSettings;
import io.sluice.actors.group.core.GroupShard;
import io.sluice.actors.group.record.GroupEvent;
import io.sluice.actors.partition.Enroller;
import io.sluice.actors.partition.Enrolment;
import io.sluice.actors.partition.Enrolments;
import io.sluice.actors.partition.TransactionMarker;
import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A {@link GroupShard} behind a gate that keeps the offsets and markers of transactions in order.
 *
 * <pre>
 *   offsets   ask the transaction's coordinator  ->  pending in the shard  ->  committed in the log  ->  answer
 *   marker    earlier events are committed       ->  committed in the log  ->  applied to the shard  ->  answer
 * </pre>
 *
 * <p>Both pass here, on one thread. If offsets were enrolled anywhere else, their marker could overtake them, and they would stay pending for ever.
 * Every commit is enrolled, not only the first of its transaction: there is rarely a second. This class is not thread-safe.
 */
public final class GatedGroupShard implements Shard<GroupEvent> {
    private static final long NEVER = Long.MAX_VALUE;
    private static final long EXPIRY_CHECK_INTERVAL_MS = Enrolments.WAIT_MAX_MS / 2;

    /** Offsets that wait for their enrolment. */
    public record HeldCommit(TransactionalCommit request, Consumer<GroupResponse> reply) {
        void refuse(ErrorCode error) {
            reply.accept(request.failed(error));
        }
    }

    private final GroupShard groups;
    private final GroupSettings settings;
    private final GroupMetrics metrics;
    private final ShardHost<GatedGroupShard> host;
    private final Enroller enroller;
    private final Enrolments<HeldCommit> enrolments;
    /** The replies to the markers that are being written, by producer id. */
    private final Map<Long, List<Consumer<ErrorCode>>> ending = new HashMap<>();

    private int held;
    private long expiryCheckMs = NEVER;

    /**
     * Puts a gate in front of a shard.
     *
     * @param enrolments the same for all shards of one leader epoch: they recognise a late marker, and the log does not store them
     */
    public GatedGroupShard(
            GroupShard groups,
            GroupSettings settings,
            GroupMetrics metrics,
            ShardHost<GatedGroupShard> host,
            Enroller enroller,
            Enrolments<HeldCommit> enrolments) {
        this.groups = groups;
        this.settings = settings;
        this.metrics = metrics;
        this.host = host;
        this.enroller = enroller;
        this.enrolments = enrolments;
    }

    GroupShard groups() {
        return groups;
    }

    /** Like {@link GroupShard#handle}, but enrols transactional offsets first. */
    @SuppressWarnings("unchecked") // the type of the answer is the request's
    public <R extends GroupResponse> void handle(GroupRequest<R> request, Consumer<? super R> reply, long nowMs) {
        if (request instanceof TransactionalCommit commit) {
            hold(new HeldCommit(commit, (Consumer<GroupResponse>) reply), nowMs);
        } else {
            groups.handle(request, reply, nowMs);
        }
    }

    /** See {@code GroupCoordinators.endTransaction}. */
    public void endTransaction(TransactionMarker marker, Consumer<ErrorCode> reply) {
        if (!enrolments.admit(marker)) {
            reply.accept(ErrorCode.NONE);
            return;
        }
        ending.computeIfAbsent(marker.producerId(), id -> new ArrayList<>(1)).add(reply);
        groups.whenCommitted(() -> host.write(
                written -> host.partition().endTransaction(marker, written),
                result -> (shard, nowMs) -> onMarkerWritten(marker, result, reply)));
    }

    @Override
    public void replay(GroupEvent event) {
        groups.replay(event);
    }

    @Override
    public void begin(long nowMs) {
        groups.begin(nowMs);
    }

    @Override
    public long nextDeadlineMs() {
        return Math.min(groups.nextDeadlineMs(), expiryCheckMs);
    }

    @Override
    public void advance(long nowMs) {
        if (expiryCheckMs <= nowMs) {
            refuse(enrolments.expire(nowMs), ErrorCode.COORDINATOR_NOT_AVAILABLE);
            expiryCheckMs = held > 0 ? nowMs + EXPIRY_CHECK_INTERVAL_MS : NEVER;
        }
        groups.advance(nowMs);
    }

    @Override
    public Effects<GroupEvent> drain() {
        return groups.drain();
    }

    @Override
    public void dispose(ErrorCode error) {
        refuse(enrolments.releaseAll(), error);
        ending.values().forEach(replies -> replies.forEach(reply -> reply.accept(ErrorCode.NOT_LEADER_OR_FOLLOWER)));
        ending.clear();
        groups.dispose(error);
    }

    private void hold(HeldCommit commit, long nowMs) {
        Enrolment enrolment = commit.request().enrolment();
        if (enrolment.producerId() < 0 || enrolment.producerEpoch() < 0) {
            commit.refuse(ErrorCode.INVALID_PRODUCER_ID_MAPPING);
        } else if (held >= settings.maxPendingRequests()) {
            metrics.refusedRequests().increment();
            commit.refuse(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        } else {
            held++;
            expiryCheckMs = Math.min(expiryCheckMs, nowMs + EXPIRY_CHECK_INTERVAL_MS);
            enrolments.hold(enrolment, commit, nowMs).ifPresent(this::ask);
        }
    }

    private void ask(Enrolments.Question question) {
        enroller.enrol(
                question.enrolment(),
                host.partition().partition(),
                verdict -> host.tell((shard, nowMs) -> onVerdict(question, verdict, nowMs)));
    }

    private void onVerdict(Enrolments.Question question, Enroller.Verdict verdict, long nowMs) {
        Enrolments.Outcome<HeldCommit> outcome = enrolments.answered(question, verdict);
        if (outcome.error() != ErrorCode.NONE) {
            refuse(outcome.writes(), refusalFor(outcome.error()));
        } else if (ending.containsKey(question.enrolment().producerId())) {
            // A repeated marker of the previous transaction is being written, and must not end these offsets.
            refuse(outcome.writes(), ErrorCode.COORDINATOR_NOT_AVAILABLE);
        } else {
            held -= outcome.writes().size();
            outcome.writes().forEach(commit -> groups.handle(commit.request(), commit.reply(), nowMs));
        }
    }

    /** A producer gives up on any error that it does not expect from a group's coordinator. */
    private static ErrorCode refusalFor(ErrorCode enrolmentError) {
        return switch (enrolmentError) {
            case PRODUCER_FENCED, INVALID_PRODUCER_ID_MAPPING, TRANSACTION_ABORTABLE -> enrolmentError;
            case INVALID_REQUEST -> ErrorCode.INVALID_PRODUCER_ID_MAPPING;
            case POLICY_VIOLATION, INVALID_TXN_STATE -> ErrorCode.TRANSACTION_ABORTABLE;
            default -> ErrorCode.COORDINATOR_NOT_AVAILABLE;
        };
    }

    private void refuse(List<HeldCommit> commits, ErrorCode error) {
        held -= commits.size();
        commits.forEach(commit -> commit.refuse(error));
    }

    private void onMarkerWritten(TransactionMarker marker, AppendResult result, Consumer<ErrorCode> reply) {
        List<Consumer<ErrorCode>> replies = ending.get(marker.producerId());
        replies.remove(reply);
        if (replies.isEmpty()) {
            ending.remove(marker.producerId());
        }
        if (result instanceof AppendResult.Rejected rejected) {
            if (mayBeWritten(rejected.error())) {
                host.reload(rejected);
            }
            reply.accept(rejected.error());
            return;
        }
        if (result instanceof AppendResult.Appended) {
            groups.endTransaction(marker.producerId(), marker.commit());
        }
        enrolments.ended(marker);
        reply.accept(ErrorCode.NONE);
    }

    /** After any other error the marker is not in the log, or the leadership and this shard are about to end. */
    private static boolean mayBeWritten(ErrorCode error) {
        return error == ErrorCode.REQUEST_TIMED_OUT || error == ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND;
    }
}
