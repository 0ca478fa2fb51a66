/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.assembly;

import io.micrometer.core.instrument.Gauge;
import io.sluice.actors.partition.PartitionMeters;
import io.sluice.cluster.membership.RelayMeters;
import io.sluice.cluster.metadata.MetadataEntries;
import io.sluice.cluster.metadata.MetadataLevels;
import io.sluice.cluster.metadata.MetadataSnapshots;
import io.sluice.cluster.sharding.LocalPartitions;
import io.sluice.log.meters.LogMeters;
import io.sluice.log.segment.OpenSegments;
import io.sluice.node.metrics.Meters;
import io.sluice.node.metrics.SubscriptionMetrics;
import io.sluice.node.transaction.TransactionMeters;
import java.util.function.Supplier;

/** Binds what the node's actors count to metrics; the names are in {@code docs/reference/metrics.md}. */
final class NodeMetrics {
    private final Meters published;

    private NodeMetrics(Meters published) {
        this.published = published;
    }

    static void bind(NodeParts parts) {
        Meters published = parts.context.meters();
        NodeMetrics metrics = new NodeMetrics(published);
        metrics.partitions(parts.meters, parts.partitionContext::mailboxBytes);
        metrics.logs(parts.partitions);
        metrics.logs(parts.logs.openSegments());
        metrics.logs(parts.logs.meters());
        published.counter(
                "partitions.refused",
                "topics not created or extended because there would be too many partitions (sluice.partitions.max, sluice.node.replicas.max)",
                parts.partitionLimits.refused());
        published.gauge(
                "metadata.offset",
                "offset after the last metadata record that this node has applied",
                () -> parts.images.image().offset());
        published.gauge(
                "metadata.level", "level of the cluster's metadata", () -> MetadataLevels.of(parts.images.image()));
        for (MetadataEntries kind : MetadataEntries.values()) {
            Gauge.builder("sluice.metadata.entries", () -> kind.count(parts.images.image()))
                    .tag("kind", kind.label())
                    .register(parts.options.metrics());
        }
        metrics.snapshots(parts.snapshots);
        new TransactionMeters(parts.transactions, parts.context).register();
        metrics.relays(parts.groups.relayMeters, parts.controllerRelayMeters);
        published.counter("leader.waits", "requests that waited for a leader election", parts.leaderWaits.begun);
        published.counter(
                "leader.waits.in.vain",
                "requests that waited for a leader election and got no leader (sluice.leader.wait.max.ms)",
                parts.leaderWaits.inVain);
        SubscriptionMetrics.bind(
                parts.subscriptionMeters,
                parts.snapshotMeters,
                parts.options.metrics(),
                parts.options.settings().nodeId());
        published.gauge(
                "topics",
                "topics in the cluster",
                () -> parts.images.image().topics().size());
    }

    private void relays(RelayMeters groups, RelayMeters controller) {
        published.gauge(
                "group.relay.waiting", "requests from this node waiting for group coordinators", groups.waiting::get);
        published.counter(
                "group.relay.refused",
                "requests (sluice.group.relay.requests.max) and large responses not forwarded because too many were waiting",
                groups.refused);
        published.counter(
                "group.relay.too.large",
                "requests and responses too large to forward (sluice.group.relay.message.max.bytes)",
                groups.tooLarge);
        published.gauge(
                "controller.requests.waiting",
                "requests from this node waiting for the controller",
                controller.waiting::get);
        published.counter(
                "controller.requests.refused",
                "requests refused because too many were waiting (sluice.controller.requests.max)",
                controller.refused);
        published.counter(
                "controller.requests.too.large",
                "requests too large for a controller on another node",
                controller.tooLarge);
    }

    private void snapshots(MetadataSnapshots snapshots) {
        published.gauge(
                "metadata.snapshot.offset",
                "end offset of this node's newest metadata snapshot, 0 if it has none",
                () -> snapshots.newest() == null ? 0 : snapshots.newest().endOffset());
        published.counter(
                "metadata.snapshots.taken",
                "metadata snapshots written by this node (metadata.log.max.record.bytes.between.snapshots)",
                snapshots.taken);
        published.counter(
                "metadata.snapshots.fetched", "metadata snapshots fetched from other brokers", snapshots.fetched);
        published.counter(
                "metadata.snapshots.failed",
                "metadata snapshots that could not be written or fetched",
                snapshots.failed);
    }

    private void partitions(PartitionMeters meters, Supplier<Number> mailboxBytes) {
        published.counter("partition.appends", "appends written", meters.appends);
        published.counter("partition.append.bytes", "bytes of the appends written", meters.appendedBytes);
        published.counter(
                "partition.appends.rejected", "appends refused because they are invalid", meters.rejectedAppends);
        published.counter(
                "partition.writes",
                "writes to log files; appends / writes is the average number of appends in one write",
                meters.writes);
        published.counter(
                "partition.mailbox.refused",
                "appends refused because too many bytes were waiting (sluice.partition.mailbox.max.bytes)",
                meters.mailboxRefusals);
        published.counter(
                "partition.waiters.refused",
                "readers woken immediately because too many were waiting",
                meters.waiterRefusals);
        published.counter(
                "partition.too.few.replicas",
                "appends refused because fewer replicas were in sync than min.insync.replicas or a majority",
                meters.tooFewReplicas);
        published.counter(
                "partition.enrolments.unanswered",
                "transactional appends refused because their coordinator was unavailable or too slow",
                meters.enrolmentsUnanswered);
        published.counter("partition.disk.full", "appends refused because the disk was full", meters.diskFullRefusals);
        published.counter("partition.compactions", "completed compactions", meters.compactions);
        published.gauge("partition.mailbox.bytes", "bytes waiting to be appended", mailboxBytes);
        published.gauge("partition.waiters", "readers waiting for data", meters.waiters::get);
        published.gauge("partitions.leading", "partitions led by this node", meters.leading::get);
        published.gauge("partitions.offline", "partitions that are offline on this node", meters.offline::get);
    }

    private void logs(LocalPartitions partitions) {
        published.gauge("log.bytes", "size of the logs on this node", () -> {
            long[] bytes = new long[1];
            partitions.forEachReplica(
                    (handle, actor) -> bytes[0] += handle.view().sizeBytes());
            return bytes[0];
        });
    }

    private void logs(OpenSegments segments) {
        published.gauge("log.segments.open", "open segment files", segments::count);
        published.counterOf(
                "log.segments.closed",
                "segment files closed because too many were open (sluice.log.open.segments.max)",
                segments,
                OpenSegments::closedForRoom);
    }

    private void logs(LogMeters meters) {
        published.counter("log.forces", "times that a segment was forced to disk", meters.forces);
        published.counter("journal.forces", "groups of appends that the journal forced to disk", meters.journalForces);
        published.counter("journal.bytes", "bytes written to the journal", meters.journalBytes);
        published.counter(
                "journal.overflows",
                "small appends that were forced in their segments, because the journal was full",
                meters.journalOverflows);
        published.counter("log.cold.reads", "times that old records were loaded into the page cache", meters.coldReads);
        published.gauge("log.cold.reads.active", "such loads that run now", meters.coldReadsActive::get);
        published.counter("log.compaction.bytes.read", "bytes read by compactions", meters.compactionBytesRead);
        published.counter(
                "log.compaction.bytes.before",
                "size of the compacted segments before compaction",
                meters.compactionBytesBefore);
        published.counter(
                "log.compaction.bytes.after",
                "size of the compacted segments after compaction",
                meters.compactionBytesAfter);
        published.counter(
                "log.compaction.records.removed", "records removed by compactions", meters.compactionRecordsRemoved);
        published.counterOf(
                "log.compaction.seconds", "time spent on compactions", meters, m -> m.compactionMillis.sum() / 1e3);
        published.counter(
                "log.compaction.keymap.full",
                "compactions without enough memory for all keys (log.cleaner.dedupe.buffer.size)",
                meters.compactionsWithoutRoom);
        published.gauge(
                "log.compaction.keymap.bytes",
                "memory used for the keys of running compactions",
                meters.keyMapBytes::sum);
        published.counter(
                "log.producers.expired",
                "idempotent producers forgotten because they sent nothing for producer.id.expiration.ms",
                meters.producersExpired);
        published.counter(
                "log.producers.evicted",
                "idempotent producers forgotten because there were too many (sluice.producers.max.per.partition)",
                meters.producersEvicted);
        published.counter(
                "retention.expired.arrivals",
                "records that were accepted although retention.ms had already expired them",
                meters.expiredOnArrival);
    }
}
