/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.transaction.core;

import io.sluice.actors.coordinator.Deadlines;
import io.sluice.actors.coordinator.Effects;
import io.sluice.actors.coordinator.Outbox;
import io.sluice.actors.coordinator.Shard;
import io.sluice.actors.coordinator.ShardInput;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.partition.TransactionMarker;
import io.sluice.actors.transaction.MarkerSender;
import io.sluice.actors.transaction.ProducerIdSource;
import io.sluice.actors.transaction.TransactionFilter;
import io.sluice.actors.transaction.TransactionMetrics;
import io.sluice.actors.transaction.TransactionRequest;
import io.sluice.actors.transaction.TransactionResponse;
import io.sluice.actors.transaction.TransactionSettings;
import io.sluice.actors.transaction.record.Transaction;
import io.sluice.actors.transaction.record.TransactionEvent;
import io.sluice.log.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The transactions of one partition of {@code __transaction_state}. It runs a two-phase commit: the decision is committed to this partition, then a
 * marker to each partition of the transaction, and only then can the producer's next transaction start.
 *
 * <p>Every response waits for proof that this is still the coordinator. One that is cut off could otherwise fence a healthy producer, or admit a
 * batch to a transaction that its successor has ended. This class is not thread-safe.
 */
public final class TransactionShard implements Shard<TransactionEvent> {
    private static final Logger LOG = LoggerFactory.getLogger(TransactionShard.class);
    private static final long PRODUCER_ID_RETRY_MS = 100;

    /**
     * What a shard needs from outside.
     *
     * @param mailbox calls the shard later, on its own thread
     */
    public record Ports(
            ProducerIdSource producerIds, MarkerSender markers, Consumer<ShardInput<TransactionShard>> mailbox) {}

    private final Outbox<TransactionEvent> outbox = new Outbox<>();
    private final Deadlines deadlines = new Deadlines();
    private final Identities identities = new Identities(this::orderProducerId);
    private final TransactionMetrics metrics;
    private final int coordinatorEpoch;
    private final Ports ports;
    private final Transactions transactions;
    private final WaitingRequests waiting;
    private final InitHandler inits;
    private final AddHandler additions;
    private final EndHandler ends;

    /** The marker sender reads this on its own threads. */
    private volatile boolean disposed;

    /** Creates an empty shard. The coordinator epoch is the leader epoch of its partition. */
    public TransactionShard(
            TransactionSettings settings, TransactionMetrics metrics, int coordinatorEpoch, Ports ports) {
        this.metrics = metrics;
        this.coordinatorEpoch = coordinatorEpoch;
        this.ports = ports;
        Admission admission = new Admission(settings, metrics);
        transactions = new Transactions(
                settings.idExpirationMs(), metrics, outbox, deadlines, this::onPrepared, this::onTimeout);
        waiting = new WaitingRequests(settings.maxPendingRequests(), metrics, outbox, deadlines);
        inits = new InitHandler(transactions, identities, admission);
        additions = new AddHandler(transactions, admission, coordinatorEpoch);
        ends = new EndHandler(transactions, identities);
    }

    /** Handles a request with a valid transactional id. The reply is called through an answer of {@link #drain}. */
    public <R extends TransactionResponse> void handle(TransactionRequest<R> request, Consumer<R> reply, long nowMs) {
        if (request instanceof TransactionRequest.Add add && add.verifyOnly()) {
            // A verification must not wait: it is for a late batch, which could end up in the next transaction.
            outbox.answerWithProof(reply, respond(request, nowMs));
        } else {
            waiting.handle(request, atMs -> respond(request, atMs), reply, nowMs);
        }
    }

    public List<TransactionResponse.ListedTransaction> list(TransactionFilter filter, long nowMs) {
        return Descriptions.list(transactions, filter, nowMs);
    }

    @Override
    public void replay(TransactionEvent event) {
        transactions.replay(event);
    }

    @Override
    public void begin(long nowMs) {
        transactions.begin(nowMs);
    }

    @Override
    public long nextDeadlineMs() {
        return deadlines.nextMs();
    }

    @Override
    public void advance(long nowMs) {
        deadlines.advance(nowMs);
    }

    @Override
    public Effects<TransactionEvent> drain() {
        return outbox.drain();
    }

    @Override
    public void dispose(ErrorCode error) {
        disposed = true;
        waiting.failAll(error);
        transactions.dispose();
    }

    @SuppressWarnings("unchecked") // Each type of request fixes R.
    private <R extends TransactionResponse> R respond(TransactionRequest<R> request, long nowMs) {
        if (request instanceof TransactionRequest.Add add) {
            return (R) additions.handle(add, nowMs);
        } else if (request instanceof TransactionRequest.End end) {
            return (R) ends.handle(end, nowMs);
        } else if (request instanceof TransactionRequest.Init init) {
            return (R) inits.handle(init, nowMs);
        }
        return (R) Descriptions.describe(transactions, (TransactionRequest.Describe) request);
    }

    private void onPrepared(String id, long nowMs) {
        Transaction prepared = transactions.get(id);
        List<TransactionMarker> markers = MarkerRound.markersOf(prepared, coordinatorEpoch);
        if (markers.isEmpty()) {
            transactions.save(id, prepared.completed(nowMs), nowMs);
            return;
        }
        MarkerRound round = new MarkerRound(
                markers.size(),
                () -> disposed,
                refusals -> ports.mailbox().accept((shard, atMs) -> onMarkersWritten(id, refusals, atMs)));
        outbox.whenCommitted(() -> ports.markers().send(markers, round));
    }

    private void onMarkersWritten(String id, Map<TopicPartition, ErrorCode> refusals, long nowMs) {
        Transaction prepared = transactions.get(id);
        transactions.save(id, prepared.completed(nowMs), nowMs);
        if (!refusals.isEmpty()) {
            // Refusals are normal if a newer coordinator has taken over, but then this event is never committed.
            outbox.whenCommitted(() -> {
                metrics.refusedMarkers().add(refusals.size());
                LOG.error(
                        "Partitions refused the markers of producer {} because they have seen a newer epoch. Check them with kafka-transactions find-hanging: {}",
                        prepared.identity().producerId(),
                        refusals);
            });
        }
        waiting.markersWritten(id, nowMs);
    }

    /** The producer keeps its last epoch, so that it can abort and continue if it was only slow. */
    private void onTimeout(String id, long nowMs) {
        identities
                .bump(transactions.get(id).identity())
                .ifPresentOrElse(
                        bumped -> transactions.abort(id, bumped, TransactionMetrics.AbortCause.TIMEOUT, nowMs),
                        () -> transactions.postponeTimeout(id, nowMs + PRODUCER_ID_RETRY_MS));
    }

    private void orderProducerId() {
        ports.producerIds()
                .next()
                .thenAccept(producerId -> ports.mailbox().accept((shard, nowMs) -> onProducerId(producerId, nowMs)));
    }

    private void onProducerId(long producerId, long nowMs) {
        identities.supply(producerId);
        if (identities.hasSpare()) {
            waiting.producerIdArrived(nowMs);
        }
    }
}
