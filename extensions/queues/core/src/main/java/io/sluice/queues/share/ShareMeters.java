/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.share;

import io.sluice.actors.share.ShareMetrics;
import io.sluice.node.metrics.Meters;

/** Publishes the metrics of share partitions. */
final class ShareMeters {
    private ShareMeters() {}

    static void register(Meters metrics, ShareGroups shares) {
        records(metrics, shares.metrics);
        limits(metrics, shares);
    }

    private static void records(Meters metrics, ShareMetrics counted) {
        metrics.counter("share.records.delivered", "deliveries to consumers of share groups", counted.delivered);
        metrics.counter("share.records.accepted", "deliveries that were accepted", counted.accepted);
        metrics.counter(
                "share.records.released", "deliveries that were released, or whose consumer left", counted.released);
        metrics.counter("share.records.rejected", "deliveries that were rejected", counted.rejected);
        metrics.counter("share.records.expired", "deliveries whose lock expired", counted.expired);
        metrics.counter("share.records.exhausted", "records that reached the delivery limit", counted.exhausted);
        metrics.gauge("share.records.acquired", "records in delivery", counted.acquired::sum);
        metrics.gauge(
                "share.records.delayed", "records that wait until their next delivery is due", counted.delayed::sum);
        metrics.counter("share.dead.letters", "dead letters written by this broker", counted.deadLetters);
        metrics.counter(
                "share.dead.letter.retries", "failed attempts to write dead letters", counted.deadLetterRetries);
        metrics.counter("share.records.redriven", "dead letters that were sent back", counted.redriven);
        metrics.counter("share.state.retries", "failed attempts to write share state", counted.writeRetries);
        metrics.counter(
                "share.state.reloads",
                "coordinators that reloaded share state after a failed write",
                counted.state.reloads());
    }

    private static void limits(Meters metrics, ShareGroups shares) {
        ShareMetrics counted = shares.metrics;
        metrics.gauge("share.partitions", "share partitions that this broker serves", shares.partitions()::size);
        metrics.gauge(
                "share.partitions.full",
                "share partitions at their limit of locks or at the end of their window",
                counted.fullWindows::sum);
        metrics.counter(
                "share.partitions.refused",
                "requests refused because there were too many share partitions",
                counted.refusedPartitions);
        metrics.gauge("share.waiting", "fetches waiting for records, counted for each partition", counted.waiting::sum);
        metrics.counter(
                "share.waiting.refused",
                "fetches that could not wait because too many were waiting",
                counted.refusedWaits);
        metrics.counter(
                "share.delays.refused", "acknowledgements refused because of their delay", counted.refusedDelays);
        metrics.gauge(
                "share.memory.bytes",
                "approximate memory used by delivery windows and share state",
                counted.memoryBytes::sum);
        metrics.counter(
                "share.memory.refused", "new share partitions refused for lack of memory", counted.refusedForMemory);
        metrics.gauge(
                "share.state.requests.waiting",
                "requests waiting in the mailboxes of share state coordinators",
                counted.state.waitingRequests()::sum);
        metrics.counter(
                "share.state.requests.refused",
                "requests for share state refused because too many were waiting",
                counted.state.refusedRequests());
        metrics.gauge(
                "share.relay.waiting",
                "requests from this broker waiting for share partitions, state or dead letters",
                shares.relayMeters.waiting::get);
        metrics.counter(
                "share.relay.refused",
                "requests not forwarded because too many were waiting",
                shares.relayMeters.refused);
        metrics.counter("share.relay.too.large", "acknowledgements too large to forward", shares.relayMeters.tooLarge);
    }
}
