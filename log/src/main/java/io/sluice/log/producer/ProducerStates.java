/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.producer;

import io.sluice.log.AbortedTransaction;
import io.sluice.log.AppendOrigin;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogCorruptException;
import io.sluice.log.batch.Batch;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.batch.EndMarker;
import io.sluice.log.transaction.AbortedTransactions;
import io.sluice.log.transaction.OpenTransactions;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The idempotent producers of one partition (KIP-98): per producer its epoch and its last {@value #REMEMBERED_BATCHES}
 * batches. This class is not thread-safe: the partition's writer owns it. It does not read or write files.
 *
 * <p>A batch is checked ({@link #check}) and then counted ({@link #prepared}) before it is written, so that batches that leave in one
 * gathering write are checked against each other. {@link #written} makes that final; {@link #rollbackTo} and
 * {@link #rollback} undo it when a later batch of the same request is refused or the write fails.
 *
 * <p>A producer with an open transaction never expires, is never evicted, and does not count towards the limit: the
 * coordinators bound their number. {@link #transactions} follows only what is written, so it needs no rollback.
 *
 * <p>Time is the broker's, not that of the records: a producer that copies old records must not expire while it is at it.
 */
public final class ProducerStates {
    /** Batches remembered for each producer: as many as a producer may have in flight. */
    public static final int REMEMBERED_BATCHES = 5;

    /**
     * Default of {@code sluice.producers.max.per.partition}; about 350 bytes of heap each.
     */
    public static final int DEFAULT_MAX_PRODUCERS = 10_000;

    /** Ids from here on are those of named producers; the cluster never gives out as many. */
    public static final long FIRST_NAMED_ID = 1L << 62;

    /** Told when producers are forgotten, for metrics. */
    public interface Listener {
        /** For those who don't count. */
        Listener NONE = new Listener() {};

        /** {@code count} producers were silent for {@code producer.id.expiration.ms}. */
        default void expired(int count) {}

        /** The limit {@code sluice.producers.max.per.partition} was reached: the producer silent for longest was forgotten. */
        default void evicted(long producerId) {}
    }

    private record Undo(long producerId, ProducerState before) {}

    /** A prepared start or end of a transaction. {@code step} is its place in the undo list; a start has no marker. */
    private record Boundary(int step, long firstOffset, EndMarker marker, long offset, long timeMs) {}

    private final int maxProducers;
    private final Listener listener;
    /** Those without an open transaction, in order of last use, so that the one silent for longest is first. */
    private final LinkedHashMap<Long, ProducerState> producers = new LinkedHashMap<>(16, 0.75f, true);

    private final Map<Long, ProducerState> inTransaction = new HashMap<>();
    private final OpenTransactions transactions = new OpenTransactions();
    private final List<Boundary> boundaries = new ArrayList<>();
    private final List<Undo> undo = new ArrayList<>();
    private final Latecomers latecomers = new Latecomers();
    private long firstAbortOffset = ProducerSnapshot.NO_ABORT;
    private long seenSinceMs = Long.MAX_VALUE;

    public ProducerStates() {
        this(DEFAULT_MAX_PRODUCERS, Listener.NONE);
    }

    /**
     * @param maxProducers most producers remembered ({@code sluice.producers.max.per.partition}), at least 1
     * @param listener told when producers are forgotten
     */
    public ProducerStates(int maxProducers, Listener listener) {
        if (maxProducers < 1) {
            throw new IllegalArgumentException(
                    "sluice.producers.max.per.partition must be at least 1: " + maxProducers);
        }
        this.maxProducers = maxProducers;
        this.listener = listener;
    }

    /**
     * What to do with a producer's batch. Changes nothing but what is known of batches that were refused.
     *
     * @param producerId not negative
     * @param baseSequence sequence of the first record
     * @param lastSequence sequence of the last record: {@code Sequences.plus(baseSequence, records - 1)}
     */
    public Verdict check(long producerId, short epoch, int baseSequence, int lastSequence) {
        return SequenceCheck.check(get(producerId), latecomers, producerId, epoch, baseSequence, lastSequence);
    }

    /**
     * What a leader does with the batch at an index of a buffer. A coordinator's transactional batches are not
     * checked: it has enrolled them itself, and they have no sequence of their own.
     *
     * @param enrolled whether a client's batch may open a transaction
     */
    public Verdict check(ByteBuffer batches, int at, AppendOrigin origin, boolean enrolled) {
        long producerId = BatchHeader.producerId(batches, at);
        if (producerId == BatchHeader.NO_PRODUCER_ID) {
            return Verdict.Accept.INSTANCE;
        }
        short epoch = BatchHeader.producerEpoch(batches, at);
        boolean transactional = BatchHeader.isTransactional(batches, at);
        if (BatchHeader.isControl(batches, at)) {
            EndMarker marker = EndMarker.read(new Batch(batches, at));
            return marker == null ? Verdict.Accept.INSTANCE : MarkerCheck.check(get(producerId), marker, 0);
        }
        if (transactional && origin == AppendOrigin.COORDINATOR) {
            return Verdict.Accept.INSTANCE;
        }
        if (!enrolled && needsEnrolment(batches, at)) {
            return new Verdict.Refuse(ErrorCode.INVALID_TXN_STATE, "the producer has no open transaction");
        }
        Verdict verdict = check(producerId, epoch, BatchHeader.baseSequence(batches, at), lastSequence(batches, at));
        ProducerState open = inTransaction.isEmpty() ? null : inTransaction.get(producerId);
        if (verdict instanceof Verdict.Accept && open != null && (!transactional || epoch != open.epoch())) {
            return new Verdict.Refuse(
                    ErrorCode.INVALID_TXN_STATE,
                    "producer " + producerId + " must first end its transaction of epoch " + open.epoch()
                            + ", open since offset " + open.transactionFirstOffset());
        }
        return verdict;
    }

    /** See {@link io.sluice.log.partition.PartitionLog#expectRetry}. */
    public void expectRetry(ByteBuffer batches, int at) {
        long producerId = BatchHeader.producerId(batches, at);
        if (producerId >= 0 && get(producerId) == null) {
            latecomers.mayComeAgain(
                    producerId, BatchHeader.producerEpoch(batches, at), BatchHeader.baseSequence(batches, at));
        }
    }

    /** Whether a client's batch would open a transaction, and is neither repeated nor known to be refused. */
    public boolean needsEnrolment(ByteBuffer batches, int at) {
        long producerId = BatchHeader.producerId(batches, at);
        if (!BatchHeader.isTransactional(batches, at) || producerId < 0) {
            return false;
        }
        ProducerState state = get(producerId);
        short epoch = BatchHeader.producerEpoch(batches, at);
        if (state == null) {
            latecomers.mayComeAgain(producerId, epoch, BatchHeader.baseSequence(batches, at));
            return true;
        }
        if (state.inTransaction() && state.epoch() == epoch) {
            return false;
        }
        return check(producerId, epoch, BatchHeader.baseSequence(batches, at), lastSequence(batches, at))
                instanceof Verdict.Accept;
    }

    private static int lastSequence(ByteBuffer batches, int at) {
        return Sequences.plus(BatchHeader.baseSequence(batches, at), BatchHeader.lastOffsetDelta(batches, at));
    }

    /** Like {@link #prepared} for a batch that has its offset and time already: on a follower, and in recovery. */
    public void copied(ByteBuffer batches, int at, long nowMs) {
        long timestampMs = BatchHeader.isLogAppendTime(batches, at) ? BatchHeader.maxTimestamp(batches, at) : -1;
        prepared(batches, at, BatchHeader.baseOffset(batches, at), timestampMs, nowMs);
    }

    /**
     * An accepted batch or marker has its offset: later ones are checked against it. To be followed by {@link #written} or a
     * rollback.
     *
     * @param timestampMs the batch's log append time, or -1 with create time
     * @param nowMs the broker's time
     */
    public void prepared(ByteBuffer batches, int at, long baseOffset, long timestampMs, long nowMs) {
        long producerId = BatchHeader.producerId(batches, at);
        if (producerId == BatchHeader.NO_PRODUCER_ID) {
            return;
        }
        if (BatchHeader.isControl(batches, at)) {
            EndMarker marker = EndMarker.read(new Batch(batches, at));
            if (marker != null) {
                preparedMarker(marker, baseOffset, nowMs);
            }
            return;
        }
        int baseSequence = BatchHeader.baseSequence(batches, at);
        long lastOffset = baseOffset + BatchHeader.lastOffsetDelta(batches, at);
        preparedRecords(
                producerId,
                BatchHeader.producerEpoch(batches, at),
                baseSequence < 0
                        ? null
                        : new BatchMetadata(baseSequence, lastSequence(batches, at), lastOffset, timestampMs),
                BatchHeader.isTransactional(batches, at) ? baseOffset : ProducerState.NO_TRANSACTION,
                nowMs);
    }

    /** @param transaction the batch's base offset if it is transactional */
    void preparedRecords(long producerId, short epoch, BatchMetadata batch, long transaction, long nowMs) {
        ProducerState before = get(producerId);
        ProducerState known = before == null ? ProducerState.NEW : before;
        if (transaction != ProducerState.NO_TRANSACTION && !known.inTransaction()) {
            boundaries.add(new Boundary(undo.size(), transaction, null, transaction, nowMs));
        }
        change(producerId, before, known.afterBatch(epoch, batch, transaction, nowMs));
        latecomers.arrived(producerId);
    }

    /** Like {@link #prepared} for a marker that is not in a buffer. */
    public void preparedMarker(EndMarker marker, long offset, long nowMs) {
        ProducerState before = get(marker.producerId());
        ProducerState known = before == null ? ProducerState.NEW : before;
        if (known.inTransaction()) {
            boundaries.add(new Boundary(undo.size(), known.transactionFirstOffset(), marker, offset, nowMs));
        }
        change(marker.producerId(), before, known.afterMarker(marker, offset, nowMs));
    }

    private void change(long producerId, ProducerState before, ProducerState after) {
        undo.add(new Undo(producerId, before));
        put(producerId, after);
        if (producers.size() > maxProducers) {
            long eldest = producers.keySet().iterator().next();
            undo.add(new Undo(eldest, producers.remove(eldest)));
            listener.evicted(eldest);
        }
    }

    /** @param state null to forget the producer */
    private void put(Long producerId, ProducerState state) {
        if (state == null) {
            producers.remove(producerId);
            inTransaction.remove(producerId);
        } else if (state.inTransaction()) {
            producers.remove(producerId);
            inTransaction.put(producerId, state);
        } else {
            inTransaction.remove(producerId);
            producers.put(producerId, state);
            seenSinceMs = Math.min(seenSinceMs, state.lastSeenMs());
        }
    }

    /** Where {@link #rollbackTo} can return to. */
    public int mark() {
        return undo.size();
    }

    /** Undoes what was prepared since {@link #mark}. */
    public void rollbackTo(int mark) {
        for (int i = undo.size() - 1; i >= mark; i--) {
            Undo step = undo.remove(i);
            put(step.producerId(), step.before());
        }
        while (!boundaries.isEmpty() && boundaries.get(boundaries.size() - 1).step() >= mark) {
            boundaries.remove(boundaries.size() - 1);
        }
    }

    /** Undoes all that was prepared and not written. */
    public void rollback() {
        rollbackTo(0);
        latecomers.clear();
    }

    /** A leader's term begins: what was refused in an earlier one says nothing of what is on its way now. */
    public void termBegins() {
        latecomers.clear();
    }

    /**
     * All that was prepared is in the log.
     *
     * @return the transactions that it has aborted
     */
    public List<AbortedTransactions.Entry> written() {
        undo.clear();
        if (boundaries.isEmpty()) {
            return Collections.emptyList();
        }
        List<AbortedTransactions.Entry> aborted = new ArrayList<>();
        for (Boundary boundary : boundaries) {
            EndMarker marker = boundary.marker();
            if (marker == null) {
                transactions.begin(boundary.firstOffset(), boundary.timeMs());
                continue;
            }
            long stableOffset = transactions.end(boundary.firstOffset(), boundary.offset());
            if (!marker.commit()) {
                aborted.add(new AbortedTransactions.Entry(
                        new AbortedTransaction(marker.producerId(), boundary.firstOffset(), boundary.offset()),
                        stableOffset));
                firstAbortOffset = Math.min(firstAbortOffset, boundary.offset());
            }
        }
        boundaries.clear();
        return Collections.unmodifiableList(aborted);
    }

    /**
     * Forgets producers that have been silent for {@code expirationMs} ({@code producer.id.expiration.ms}) and have no
     * transaction open. To be called between writes.
     *
     * @return how many
     */
    public int expire(long nowMs, long expirationMs) {
        if (!undo.isEmpty()) {
            throw new IllegalStateException(
                    "producers can't expire while " + undo.size() + " prepared steps are not written yet");
        }
        int before = producers.size();
        producers.values().removeIf(state -> nowMs - state.lastSeenMs() >= expirationMs);
        seenSinceMs = producers.values().stream()
                .mapToLong(ProducerState::lastSeenMs)
                .min()
                .orElse(Long.MAX_VALUE);
        int expired = before - producers.size();
        if (expired > 0) {
            listener.expired(expired);
        }
        return expired;
    }

    /** Every producer that can expire was last seen at or after this time. {@link #expire} makes it exact. */
    public long seenSinceMs() {
        return seenSinceMs;
    }

    public OpenTransactions transactions() {
        return transactions;
    }

    /** See {@link ProducerSnapshot#firstAbortOffset}. */
    public long firstAbortOffset() {
        return firstAbortOffset;
    }

    /** Producers remembered. */
    public int size() {
        return producers.size() + inTransaction.size();
    }

    /** What is known of a producer, prepared batches included; null if nothing. */
    public ProducerState get(long producerId) {
        ProducerState state = producers.get(producerId);
        return state != null ? state : inTransaction.get(producerId);
    }

    /** An immutable copy of what is written (without what is only prepared), for readers on other threads. */
    public Map<Long, ProducerState> snapshot() {
        Map<Long, ProducerState> copy = new LinkedHashMap<>(producers);
        copy.putAll(inTransaction);
        for (int i = undo.size() - 1; i >= 0; i--) {
            restore(copy, undo.get(i));
        }
        return Collections.unmodifiableMap(copy);
    }

    private static void restore(Map<Long, ProducerState> producers, Undo step) {
        if (step.before() == null) {
            producers.remove(step.producerId());
        } else {
            producers.put(step.producerId(), step.before());
        }
    }

    /** What is written, as a snapshot file's content; ready to be read. See {@link ProducerSnapshot} for the layout. */
    public ByteBuffer encode(long logEndOffset) {
        return ProducerSnapshot.encode(
                new ProducerSnapshot(logEndOffset, firstAbortOffset, snapshot(), transactions.unconfirmed()));
    }

    /**
     * The states of a snapshot file.
     *
     * @param snapshot from {@link ProducerSnapshot#decode}
     */
    public static ProducerStates restore(ProducerSnapshot snapshot, int maxProducers, Listener listener) {
        ProducerStates states = new ProducerStates(maxProducers, listener);
        snapshot.producers().entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.comparingLong(ProducerState::lastSeenMs)))
                .forEach(producer -> states.change(producer.getKey(), null, producer.getValue()));
        states.inTransaction.values().stream()
                .sorted(Comparator.comparingLong(ProducerState::transactionFirstOffset))
                .forEach(open -> states.transactions.begin(open.transactionFirstOffset(), open.lastSeenMs()));
        snapshot.unconfirmed().forEach(ended -> states.transactions.end(ended.firstOffset(), ended.markerOffset()));
        states.firstAbortOffset = snapshot.firstAbortOffset();
        states.written();
        return states;
    }

    /** Reads a snapshot's content with the default limit. */
    public static ProducerStates decode(ByteBuffer content, String file) throws LogCorruptException {
        return restore(ProducerSnapshot.decode(content, file), DEFAULT_MAX_PRODUCERS, Listener.NONE);
    }
}
