/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.transaction;

import io.sluice.actors.transaction.TransactionMetrics;
import io.sluice.cluster.sharding.LocalPartitions;
import io.sluice.log.LogView;
import io.sluice.node.ServiceContext;
import io.sluice.node.metrics.Meters;
import java.time.InstantSource;
import java.util.Locale;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;

/** Publishes the metrics of transactions. They include the partitions' view, because no coordinator knows a hanging transaction. */
public final class TransactionMeters {
    private final Meters metrics;
    private final NodeTransactions transactions;
    private final TransactionMetrics counted;
    private final LocalPartitions partitions;
    private final InstantSource clock;
    private final int maxTimeoutMs;

    public TransactionMeters(NodeTransactions transactions, ServiceContext node) {
        this.metrics = node.meters();
        this.transactions = transactions;
        this.counted = transactions.coordinators.metrics();
        this.partitions = node.partitions();
        this.clock = node.options().clock();
        this.maxTimeoutMs = node.options().settings().transactionMaxTimeoutMs();
    }

    public void register() {
        coordinators();
        limits();
        markers();
        partitions();
    }

    private void coordinators() {
        metrics.gauge(
                "transactions.open",
                "transactions of this broker's coordinators that have started and are not complete",
                counted::openTransactions);
        metrics.gauge(
                "transaction.oldest.age.seconds",
                "age of the oldest open transaction of this broker's coordinators",
                () -> counted.oldestTransactionAgeMs(clock.millis()) / 1e3);
        metrics.counter("transaction.commits", "transactions committed", counted.commits());
        for (TransactionMetrics.AbortCause cause : TransactionMetrics.AbortCause.values()) {
            metrics.counter(
                    "transaction.aborts",
                    "transactions aborted",
                    counted.aborts(cause),
                    "cause",
                    cause.name().toLowerCase(Locale.ROOT));
        }
        metrics.gauge("transaction.ids", "transactional ids that this broker coordinates", counted::ids);
        metrics.counter(
                "transaction.ids.expired",
                "transactional ids removed because they were not used",
                counted.expiredIds());
        metrics.counter(
                "transaction.waits",
                "requests that waited for the previous transaction to complete, or for a producer id",
                counted.waits());
        metrics.counter(
                "transaction.waits.failed",
                "requests that the client must retry because they could not wait any longer",
                counted.failedWaits());
        metrics.counter(
                "transaction.reloads",
                "coordinators that reloaded their transactions after a failed write",
                counted.reloads());
    }

    private void limits() {
        metrics.gauge(
                "transaction.memory.bytes", "approximate memory used by transactional ids", counted.memoryBytes()::sum);
        metrics.counter(
                "transaction.memory.refused",
                "new transactional ids refused for lack of memory",
                counted.refusedForMemory());
        metrics.counter(
                "transaction.partitions.refused",
                "requests refused because a transaction would have too many partitions",
                counted.refusedForPartitions());
        metrics.gauge(
                "transaction.requests.waiting",
                "requests waiting in the mailboxes of transaction coordinators",
                counted.waitingRequests()::sum);
        metrics.counter(
                "transaction.requests.refused",
                "requests refused because too many were waiting at a coordinator",
                counted.refusedRequests());
        metrics.gauge(
                "transaction.relay.waiting",
                "requests from this broker waiting for transaction coordinators",
                transactions.relayMeters.waiting::get);
        metrics.counter(
                "transaction.relay.refused",
                "requests not forwarded because too many were waiting",
                transactions.relayMeters.refused);
        metrics.counter(
                "transaction.relay.too.large",
                "requests and responses too large to forward",
                transactions.relayMeters.tooLarge);
    }

    private void markers() {
        metrics.gauge(
                "transaction.markers.pending",
                "markers of transactions that are decided but not complete",
                counted::pendingMarkers);
        metrics.gauge(
                "transaction.markers.oldest.age.seconds",
                "age of the oldest pending marker",
                () -> counted.oldestMarkerAgeMs(clock.millis()) / 1e3);
        metrics.counter(
                "transaction.markers.retries",
                "failed attempts to write a marker that are repeated",
                transactions.delivery.retries());
        metrics.counter(
                "transaction.markers.deferred",
                "markers sent later because too many were in flight",
                transactions.markerRelayMeters.refused);
        metrics.counter(
                "transaction.markers.refused",
                "markers that a partition refused because it knows a later epoch",
                counted.refusedMarkers());
    }

    private void partitions() {
        metrics.gauge(
                "partition.transaction.oldest.age.seconds",
                "age of the oldest transaction that is open in a partition led by this broker",
                () -> overLeaders(this::transactionAgeMs).max().orElse(0) / 1e3);
        metrics.gauge(
                "partition.stable.lag.max",
                "largest distance between high watermark and last stable offset of a partition led by this broker",
                () -> overLeaders(view -> view.highWatermark() - view.lastStableOffset())
                        .max()
                        .orElse(0));
        metrics.gauge(
                "partitions.transaction.overdue",
                "partitions led by this broker with a transaction that is open for longer than any timeout allows",
                () -> overLeaders(this::transactionAgeMs)
                        .filter(age -> age > maxTimeoutMs)
                        .count());
    }

    private long transactionAgeMs(LogView view) {
        long startMs = view.oldestTransactionStartMs();
        return startMs < 0 ? 0 : Math.max(0, clock.millis() - startMs);
    }

    private LongStream overLeaders(ToLongFunction<LogView> measure) {
        LongStream.Builder values = LongStream.builder();
        partitions.forEachReplica((handle, actor) -> {
            if (handle.leads()) {
                values.add(measure.applyAsLong(handle.view()));
            }
        });
        return values.build();
    }
}
