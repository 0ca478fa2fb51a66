/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A subscription without clock and network: demand, credits, positions, and what to do when the connection is lost.
 *
 * <pre>
 *   start            onOpened             onFrame(subscribed)
 *  ------> CONNECTING --------> SUBSCRIBING ----------------> RUNNING
 *            ^   |                   |                           |
 *  onRetryDue|   | onLost            | onLost, bye,              | the same
 *            |   v                   v retriable error           v
 *            WAITING <------------------------------------------+
 *
 *  any -- onCancel, limit reached, fatal error, no retry left --> OVER
 * </pre>
 *
 * <p><b>Credit is demand.</b> What is granted to the node and not yet used is never more than what the subscriber has requested and not yet got, so that
 * every record that arrives may be delivered at once: nothing is fetched in advance, nothing is kept. Besides, it is bounded by a window of records and
 * bytes, and given back in halves of it, or a subscriber that requests one record after each would cost a frame for each.
 *
 * <p><b>Positions</b> move with what was delivered, so that a new connection begins at exactly the next record; credit that was granted to the old one is
 * gone with it.
 *
 * <p><b>A snapshot</b> is the exception to both: each connection takes a new one, and up to a window of it may wait in
 * the {@link SnapshotMerge}. Not thread-safe.
 */
final class SubscriptionCore implements PublisherCore {
    /** The only subscription of its socket. */
    static final String ID = "s";

    /** A program that has confirmed nothing for this many intervals, which is a minute, is warned. */
    static final int NEGLECTED_COMMITS_MAX = 12;

    /** What a node may do better next time, or another node now. */
    private static final Set<String> RETRIABLE = Set.of(
            "LEADER_NOT_AVAILABLE",
            "NOT_SERVED_HERE",
            "COORDINATOR_NOT_AVAILABLE",
            "READ_FAILED",
            "TOO_MANY_SUBSCRIPTIONS",
            "INTERNAL_ERROR",
            "GRANT_CHANGED",
            "SNAPSHOT_EXPIRED",
            "ENDED");

    /**
     * How much may be on its way.
     *
     * @param records granted at most
     * @param bytes granted at most; the last record may be over it
     */
    record Window(long records, long bytes) {
        Window {
            if (records < 1 || bytes < 1) {
                throw new IllegalArgumentException(
                        "the window must be at least 1 record and 1 byte, not " + records + " and " + bytes);
            }
        }
    }

    private enum State {
        CONNECTING,
        SUBSCRIBING,
        RUNNING,
        WAITING,
        OVER
    }

    private final Subscribe what;
    private final boolean queue;
    private final Window window;
    private final ConnectionPlan plan;
    private final SubscriptionOutput out;
    private final SortedMap<TopicPartition, Long> positions = new TreeMap<>();

    /** Null unless it starts from a snapshot. */
    private final SnapshotMerge snapshots;

    /** Of the topics that the positions are of, as far as the node has told them. */
    private Map<String, String> topicIds = Map.of();

    private State state = State.WAITING;

    private final GroupProgress progress = new GroupProgress();
    private int neglectedCommits;

    /** The subscriber has left in the middle of a frame, so the node's position is ahead of what was processed. */
    private boolean undelivered;

    private boolean began;
    private long demand;
    private long remaining;
    private long grantedRecords;
    private long grantedBytes;

    SubscriptionCore(Subscribe what, Window window, ConnectionPlan plan, SubscriptionOutput out) {
        this(what, false, window, plan, out);
    }

    /** @param queue whether the group of {@code what} is a share group, whose records are acknowledged through an {@link AckChannel} instead of committed */
    SubscriptionCore(Subscribe what, boolean queue, Window window, ConnectionPlan plan, SubscriptionOutput out) {
        this.queue = queue;
        this.what = what;
        this.window = window;
        this.plan = plan;
        this.out = out;
        this.remaining = what.limit();
        this.snapshots = what.from() instanceof StartFrom.Snapshot ? new SnapshotMerge() : null;
    }

    @Override
    public void start() {
        if (remaining == 0) {
            complete();
        } else {
            connect();
        }
    }

    private void connect() {
        state = State.CONNECTING;
        out.connect(plan.current());
    }

    @Override
    public boolean isOver() {
        return state == State.OVER;
    }

    /** Behind the last record that was delivered. */
    Positions positions() {
        return Positions.of(positions).ofTopics(topicIds);
    }

    /** Whether the snapshot of the current connection has been delivered. */
    boolean hasWholeSnapshot() {
        return snapshots.isCaughtUp();
    }

    // --- the subscriber

    @Override
    public void onRequest(long n) {
        demand = demand + n < 0 ? Long.MAX_VALUE : demand + n;
        advance();
    }

    @Override
    public void onCancel() {
        if (state != State.OVER) {
            over();
        }
    }

    /** Of a group: what was processed. Without a connection it comes again, to whom the partition belongs then. */
    void onCommit(Positions processed) {
        if (!isGroup() || state == State.OVER) {
            return;
        }
        progress.confirmed(processed);
        if (state == State.RUNNING) {
            out.send(new ClientFrame.Commit(ID, processed));
        } else {
            out.listener()
                    .onWarning(new SluiceException(
                            SluiceException.CONNECTION_LOST,
                            "not committed, because the connection was lost: " + processed,
                            positions()));
        }
    }

    /** Commits what is processed, and what needs no processing. */
    void onCommitDue() {
        if (!queue && what.commitsByItself() && state == State.RUNNING) {
            progress.takeCommits().forEach(positions -> out.send(new ClientFrame.Commit(ID, positions)));
        }
        if (progress.isNeglected() && ++neglectedCommits == NEGLECTED_COMMITS_MAX) {
            warnOfNeglect();
        }
    }

    /** It is logged too, because most programs that make this mistake have no listener. */
    private void warnOfNeglect() {
        progress.warned();
        SluiceException warning = new SluiceException(
                SluiceException.NOT_CONFIRMED,
                "no record of " + what.topics().keySet() + " was confirmed, so the group will receive them all again;"
                        + " call RecordPublisher.commit, or use forEach",
                positions());
        PublisherCore.super.onWarning(warning);
        onWarning(warning);
    }

    boolean isGroup() {
        return what.from() instanceof StartFrom.Group;
    }

    private boolean resumesByOffsets() {
        return !isGroup() && snapshots == null;
    }

    // --- the connection

    @Override
    public void onOpened() {
        if (state != State.CONNECTING) {
            return;
        }
        state = State.SUBSCRIBING;
        grantedRecords = target();
        grantedBytes = window.bytes();
        // the members of a group share its partitions anew
        StartFrom from = began && resumesByOffsets() ? StartFrom.offsets(positions()) : what.from();
        out.send(new ClientFrame.Begin(ID, what, from, grantedRecords, grantedBytes, queue));
    }

    /** Another try might do. */
    @Override
    public void onLost(String reason) {
        if (state == State.CONNECTING || state == State.SUBSCRIBING || state == State.RUNNING) {
            retry(reason, plan.failed());
        }
    }

    /** Another try would end the same. */
    @Override
    public void onRefused(String code, String message) {
        if (state != State.OVER && state != State.WAITING) {
            fail(code, message);
        }
    }

    @Override
    public void onWarning(SluiceException warning) {
        out.listener().onWarning(warning);
    }

    /** The wait is over. */
    @Override
    public void onRetryDue() {
        if (state == State.WAITING) {
            connect();
        }
    }

    private void retry(String reason, OptionalLong wait) {
        out.disconnect();
        state = State.WAITING;
        grantedRecords = 0;
        grantedBytes = 0;
        if (snapshots != null) {
            snapshots.onDisconnected();
        }
        if (wait.isEmpty()) {
            fail(SluiceException.CONNECTION_LOST, reason);
            return;
        }
        out.listener().onDisconnected(reason, wait.getAsLong());
        out.retryAfter(wait.getAsLong());
    }

    // --- frames

    /** A frame of the connection that there is. */
    @Override
    public void onFrame(ServerFrame frame) {
        if (state != State.SUBSCRIBING && state != State.RUNNING) {
            return;
        }
        if (frame instanceof ServerFrame.Bye bye) {
            onBye(bye);
        } else if (frame instanceof ServerFrame.Error error) {
            onError(error);
        } else if (!ID.equals(frame.id())) {
            violated("the node sent a frame for the unknown subscription '" + frame.id() + "'");
        } else if (frame instanceof ServerFrame.Subscribed subscribed) {
            onSubscribed(subscribed.positions());
        } else if (state != State.RUNNING) {
            // a progress says only that the node lives, while a group waits for its members
            if (!(frame instanceof ServerFrame.Progress)) {
                violated("the node sent records before it confirmed the subscription");
            }
        } else if (frame instanceof ServerFrame.Records records) {
            onRecords(records);
        } else if (frame instanceof ServerFrame.Progress reached) {
            reached.positions().offsets().forEach(this::passed);
            out.listener().onProgress(positions());
        } else if (frame instanceof ServerFrame.CaughtUp caughtUp) {
            onCaughtUp(caughtUp.positions());
        } else if (frame instanceof ServerFrame.GapNotice notice) {
            onGap(notice.gap());
        } else {
            violated("the node sent a frame for a producer to a subscription");
        }
    }

    private void onSubscribed(Positions at) {
        List<Gap> gaps = new ArrayList<>();
        if (!resumesByOffsets()) {
            positions.clear();
        }
        forgetWhatWasMadeAgain(at.topicIds());
        for (Map.Entry<TopicPartition, Long> entry : at.offsets().entrySet()) {
            TopicPartition partition = entry.getKey();
            Long expected = positions.put(partition, entry.getValue());
            if (expected != null && entry.getValue() < expected) {
                violated("the node continues " + partition + " at offset " + entry.getValue() + " instead of "
                        + expected);
                return;
            }
            if (expected != null && entry.getValue() > expected) {
                gaps.add(new Gap(
                        partition.topic(), partition.partition(), expected, entry.getValue(), Gap.Reason.DELETED));
            }
        }
        // After a rebalance, the partitions that stayed may still be committed.
        progress.keepOnly(state == State.RUNNING ? at.offsets().keySet() : Set.of());
        state = State.RUNNING;
        began = true;
        if (snapshots == null) {
            plan.succeeded();
        } else {
            snapshots.onSubscribed(at.topicIds());
        }
        out.listener().onSubscribed(positions());
        if (gaps.stream().allMatch(this::tell)) {
            advance();
        }
    }

    private void onCaughtUp(Positions at) {
        at.offsets().forEach(this::passed);
        if (snapshots == null) {
            out.listener().onCaughtUp(positions());
        } else {
            // A snapshot that fails halfway costs the node much, so the delay keeps growing until here.
            plan.succeeded();
            snapshots.onCaughtUp();
            advance();
        }
    }

    /** A topic that was deleted and made again begins at its start: that is no step back. */
    private void forgetWhatWasMadeAgain(Map<String, String> ids) {
        positions.keySet().removeIf(partition -> {
            String before = topicIds.get(partition.topic());
            return before != null && !before.equals(ids.getOrDefault(partition.topic(), before));
        });
        topicIds = ids;
    }

    private void onRecords(ServerFrame.Records frame) {
        List<Record> records = frame.records();
        TopicPartition partition = new TopicPartition(frame.topic(), frame.partition());
        if (records.size() > grantedRecords || (grantedBytes <= 0 && !records.isEmpty())) {
            violated("the node sent " + records.size() + " records, but only " + grantedRecords + " and " + grantedBytes
                    + " bytes were requested");
            return;
        }
        grantedRecords -= records.size();
        grantedBytes -= frame.bytes();
        if (snapshots != null) {
            records.forEach(snapshots::onRecord);
            passed(partition, frame.next());
            advance();
            return;
        }
        long next = positions.getOrDefault(partition, 0L);
        for (Record record : records) {
            // a partition that comes back to a member of a group may come from further behind
            if (record.offset() < next && !isGroup()) {
                violated("the node sent offset " + record.offset() + " of " + partition + " twice or out of order");
                return;
            }
            if (!deliver(record)) {
                undelivered = true;
                return;
            }
            next = record.offset() + 1;
            moved(partition, next);
            if (!queue && what.needsConfirmation()) {
                progress.awaitConfirmation(partition, next);
            }
        }
        if (frame.next() < next) {
            violated("the node sent position " + frame.next() + " of " + partition
                    + ", which is before the last record");
            return;
        }
        moved(partition, frame.next());
        advance();
    }

    private boolean deliver(Record record) {
        if (demand == 0 || remaining == 0 || !out.next(record)) {
            return false;
        }
        demand = demand == Long.MAX_VALUE ? demand : demand - 1;
        remaining = remaining == Long.MAX_VALUE ? remaining : remaining - 1;
        return true;
    }

    private void advance() {
        if (state == State.RUNNING && snapshots != null) {
            snapshots.drain(this::deliver, () -> out.listener().onCaughtUp(positions()));
        }
        if (state == State.RUNNING && remaining == 0) {
            complete();
        } else if (snapshots == null || !snapshots.hasWaiting()) {
            grant();
        }
    }

    /** Markers, aborted and filtered records need no processing. A group commits past them, or its lag would never reach zero. */
    private void passed(TopicPartition partition, long next) {
        if (!undelivered && next > positions.getOrDefault(partition, -1L)) {
            moved(partition, next);
        }
    }

    private void moved(TopicPartition partition, long next) {
        positions.put(partition, next);
        if (isGroup()) {
            progress.moved(partition, next);
        }
    }

    private void onGap(Gap gap) {
        if (tell(gap)) {
            positions.merge(new TopicPartition(gap.topic(), gap.partition()), gap.toOffset(), Math::max);
        }
    }

    /** Returns false if the gap has ended the subscription. */
    private boolean tell(Gap gap) {
        try {
            out.listener().onGap(gap);
        } catch (UnhandledGapException unhandled) {
            if (snapshots == null) {
                fail(
                        SluiceException.RECORDS_DELETED,
                        "offsets " + gap.fromOffset() + " to " + (gap.toOffset() - 1) + " of " + gap.topic() + "-"
                                + gap.partition()
                                + " were deleted before they were read; override SubscriptionListener.onGap to go on without them");
                return false;
            }
        }
        return true;
    }

    private void onBye(ServerFrame.Bye bye) {
        if (!bye.reconnect()) {
            fail(SluiceException.BYE, bye.reason());
            return;
        }
        retry("the node asked the client to reconnect: " + bye.reason(), plan.sentTo(NodeAddress.valid(bye.to())));
    }

    private void onError(ServerFrame.Error error) {
        if (error.fatal() && RETRIABLE.contains(error.code())) {
            retry(error.code() + ": " + error.message(), plan.failed());
        } else if (error.fatal() || state != State.RUNNING) {
            fail(error.code(), error.message());
        } else {
            out.listener().onWarning(new SluiceException(error.code(), error.message(), positions()));
        }
    }

    // --- credit

    /** What may be on its way: what was requested, within the window, and no more than is left of the limit. */
    private long target() {
        if (snapshots != null && snapshots.isReloading()) {
            // Most of these records are left out. A small demand would cost a round trip for each.
            return window.records();
        }
        return Math.min(Math.min(demand, remaining), window.records());
    }

    private void grant() {
        if (state != State.SUBSCRIBING && state != State.RUNNING) {
            return;
        }
        long target = target();
        boolean fewRecords = target > grantedRecords && grantedRecords * 2 <= target;
        boolean fewBytes = grantedBytes * 2 <= window.bytes();
        if (!fewRecords && !fewBytes) {
            return;
        }
        long records = Math.max(0, target - grantedRecords);
        long bytes = Math.max(0, window.bytes() - grantedBytes);
        grantedRecords += records;
        grantedBytes += bytes;
        out.send(new ClientFrame.Credit(ID, records, bytes));
    }

    // --- the end

    private void violated(String what) {
        fail(SluiceException.PROTOCOL_ERROR, what);
    }

    private void fail(String code, String message) {
        fail(new SluiceException(code, message, positions()));
    }

    @Override
    public void fail(Throwable error) {
        if (state != State.OVER) {
            over();
            out.fail(error);
        }
    }

    private void complete() {
        over();
        out.complete();
    }

    private void over() {
        out.confirmations().forEach(this::onCommit);
        onCommitDue();
        state = State.OVER;
        out.disconnect();
        if (progress.isNeglected()) {
            warnOfNeglect();
        }
    }
}
