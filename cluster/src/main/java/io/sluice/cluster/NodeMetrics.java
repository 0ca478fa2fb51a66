/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.sluice.actors.partition.PartitionMeters;
import io.sluice.cluster.membership.RelayMeters;
import io.sluice.cluster.metadata.MetadataLevels;
import io.sluice.cluster.metadata.MetadataSnapshots;
import io.sluice.cluster.sharding.LocalPartitions;
import io.sluice.log.LogMeters;
import io.sluice.log.segment.OpenSegments;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/** Binds what the node's actors count to metrics; the names are in {@code docs/reference/metrics.md}. */
final class NodeMetrics {
    private final MeterRegistry registry;
    private final List<Tag> tags;

    private NodeMetrics(MeterRegistry registry, int nodeId) {
        this.registry = registry;
        this.tags = List.of(Tag.of("node", Integer.toString(nodeId)));
    }

    static void bind(NodeParts parts) {
        NodeMetrics metrics = new NodeMetrics(
                parts.options.metrics(), parts.options.settings().nodeId());
        metrics.partitions(parts.meters, parts.partitionContext::mailboxBytes);
        metrics.logs(parts.partitions);
        metrics.logs(parts.logs.openSegments());
        metrics.logs(parts.logs.meters());
        metrics.counter(
                "partitions.refused",
                "topics not created or extended because there would be too many partitions (sluice.partitions.max)",
                parts.partitionLimits.refused());
        metrics.gauge(
                "metadata.offset",
                "offset after the last metadata record that this node has applied",
                () -> parts.images.image().offset());
        metrics.gauge(
                "metadata.level", "level of the cluster's metadata", () -> MetadataLevels.of(parts.images.image()));
        metrics.snapshots(parts.snapshots);
        new TransactionMeters(metrics, parts).register();
        metrics.relays(parts.groups.relayMeters, parts.controllerRelayMeters);
        metrics.counter("leader.waits", "requests that waited for a leader election", parts.leaderWaits.begun);
        metrics.counter(
                "leader.waits.in.vain",
                "requests that waited for a leader election and got no leader (sluice.leader.wait.max.ms)",
                parts.leaderWaits.inVain);
        ShareMeters.register(metrics, parts.shares);
        SubscriptionMetrics.bind(
                parts.subscriptionMeters,
                parts.options.metrics(),
                parts.options.settings().nodeId());
        metrics.gauge(
                "topics",
                "topics in the cluster",
                () -> parts.images.image().topics().size());
    }

    private void relays(RelayMeters groups, RelayMeters controller) {
        gauge("group.relay.waiting", "requests from this node waiting for group coordinators", groups.waiting::get);
        counter(
                "group.relay.refused",
                "requests not forwarded because too many were waiting (sluice.group.relay.requests.max)",
                groups.refused);
        counter(
                "group.relay.too.large",
                "requests and responses too large to forward (sluice.group.relay.message.max.bytes)",
                groups.tooLarge);
        gauge(
                "controller.requests.waiting",
                "requests from this node waiting for the controller",
                controller.waiting::get);
        counter(
                "controller.requests.refused",
                "requests refused because too many were waiting (sluice.controller.requests.max)",
                controller.refused);
        counter(
                "controller.requests.too.large",
                "requests too large for a controller on another node",
                controller.tooLarge);
    }

    private void snapshots(MetadataSnapshots snapshots) {
        gauge(
                "metadata.snapshot.offset",
                "end offset of this node's newest metadata snapshot, 0 if it has none",
                () -> snapshots.newest() == null ? 0 : snapshots.newest().endOffset());
        counter(
                "metadata.snapshots.taken",
                "metadata snapshots written by this node (metadata.log.max.record.bytes.between.snapshots)",
                snapshots.taken);
        counter("metadata.snapshots.fetched", "metadata snapshots fetched from other brokers", snapshots.fetched);
        counter(
                "metadata.snapshots.failed",
                "metadata snapshots that could not be written or fetched",
                snapshots.failed);
    }

    private void partitions(PartitionMeters meters, Supplier<Number> mailboxBytes) {
        counter("partition.appends", "appends written", meters.appends);
        counter("partition.append.bytes", "bytes of the appends written", meters.appendedBytes);
        counter("partition.appends.rejected", "appends refused because they are invalid", meters.rejectedAppends);
        counter(
                "partition.writes",
                "writes to log files; appends / writes is the average number of appends in one write",
                meters.writes);
        counter(
                "partition.mailbox.refused",
                "appends refused because too many bytes were waiting (sluice.partition.mailbox.max.bytes)",
                meters.mailboxRefusals);
        counter(
                "partition.waiters.refused",
                "readers woken immediately because too many were waiting",
                meters.waiterRefusals);
        counter(
                "partition.too.few.replicas",
                "appends refused because fewer replicas were in sync than min.insync.replicas",
                meters.tooFewReplicas);
        counter(
                "partition.enrolments.unanswered",
                "transactional appends refused because their coordinator was unavailable or too slow",
                meters.enrolmentsUnanswered);
        counter("partition.disk.full", "appends refused because the disk was full", meters.diskFullRefusals);
        counter("partition.compactions", "completed compactions", meters.compactions);
        gauge("partition.mailbox.bytes", "bytes waiting to be appended", mailboxBytes);
        gauge("partition.waiters", "readers waiting for data", meters.waiters::get);
        gauge("partitions.leading", "partitions led by this node", meters.leading::get);
        gauge("partitions.offline", "partitions that are offline on this node", meters.offline::get);
    }

    private void logs(LocalPartitions partitions) {
        gauge("log.bytes", "size of the logs on this node", () -> {
            long[] bytes = new long[1];
            partitions.forEachReplica(
                    (handle, actor) -> bytes[0] += handle.view().sizeBytes());
            return bytes[0];
        });
    }

    private void logs(OpenSegments segments) {
        gauge("log.segments.open", "open segment files", segments::count);
        FunctionCounter.builder("sluice.log.segments.closed", segments, OpenSegments::closedForRoom)
                .description("segment files closed because too many were open (sluice.log.open.segments.max)")
                .tags(tags)
                .register(registry);
    }

    private void logs(LogMeters meters) {
        counter(
                "log.forces",
                "times that a partition waited until its log was on disk (log.flush, flush.messages, flush.ms)",
                meters.forces);
        counter("log.compaction.bytes.read", "bytes read by compactions", meters.compactionBytesRead);
        counter(
                "log.compaction.bytes.before",
                "size of the compacted segments before compaction",
                meters.compactionBytesBefore);
        counter(
                "log.compaction.bytes.after",
                "size of the compacted segments after compaction",
                meters.compactionBytesAfter);
        counter("log.compaction.records.removed", "records removed by compactions", meters.compactionRecordsRemoved);
        FunctionCounter.builder("sluice.log.compaction.seconds", meters, m -> m.compactionMillis.sum() / 1e3)
                .description("time spent on compactions")
                .tags(tags)
                .register(registry);
        counter(
                "log.compaction.keymap.full",
                "compactions without enough memory for all keys (log.cleaner.dedupe.buffer.size)",
                meters.compactionsWithoutRoom);
        gauge(
                "log.compaction.keymap.bytes",
                "memory used for the keys of running compactions",
                meters.keyMapBytes::sum);
        counter(
                "log.producers.expired",
                "idempotent producers forgotten because they sent nothing for producer.id.expiration.ms",
                meters.producersExpired);
        counter(
                "log.producers.evicted",
                "idempotent producers forgotten because there were too many (sluice.producers.max.per.partition)",
                meters.producersEvicted);
    }

    void counter(String name, String description, LongAdder adder, String... moreTags) {
        FunctionCounter.builder("sluice." + name, adder, LongAdder::sum)
                .description(description)
                .tags(tags)
                .tags(moreTags)
                .register(registry);
    }

    void gauge(String name, String description, Supplier<Number> value) {
        Gauge.builder("sluice." + name, value)
                .description(description)
                .tags(tags)
                .register(registry);
    }
}
