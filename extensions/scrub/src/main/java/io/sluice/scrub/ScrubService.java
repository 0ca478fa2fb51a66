/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.scrub;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Props;
import io.sluice.actors.partition.PartitionCommand;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.repair.GiveUpResult;
import io.sluice.actors.repair.RepairCore;
import io.sluice.actors.repair.RepairEvent.Kind;
import io.sluice.actors.repair.RepairStatus;
import io.sluice.actors.repair.RepairStatus.State;
import io.sluice.cluster.sharding.LocalPartitions;
import io.sluice.cluster.sharding.ReplicaEvent;
import io.sluice.node.Node;
import io.sluice.node.Service;
import io.sluice.node.ServiceContext;
import io.sluice.node.metrics.Meters;
import io.sluice.node.notice.DamagedRanges;
import io.sluice.scrub.ScrubReport.Range;
import io.sluice.settings.BrokerSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The scrubber of one node, and what operators can see and do about its damage. Thread-safe; nothing blocks. */
public final class ScrubService implements Service.Instance, DamagedRanges {
    public static final Service SERVICE = ScrubService::new;
    public static final String INTERVAL = "sluice.scrub.interval.ms";

    /** The node has a timer with this interval already, so an idle scrubber never wakes it. */
    private static final Duration TICK = Duration.ofSeconds(5);

    private final int nodeId;
    private final Meters meters;
    private final LocalPartitions partitions;
    private final LocalLogs logs;
    private final DamageHistory history;
    private final InstantSource clock;
    private final AtomicReference<Passes.Status> status;
    private final LongAdder readBytes = new LongAdder();
    private final ActorRef<Scrubber.Command> scrubber;

    private ScrubService(Node node, ServiceContext context) {
        BrokerSettings settings = node.settings();
        this.clock = context.options().clock();
        Path file = context.options().dataDirectory().resolve("scrub-state");
        this.nodeId = node.id();
        this.meters = context.meters();
        this.partitions = context.partitions();
        this.logs = new LocalLogs(nodeId, partitions, node::metadata, context.background());
        this.history = new DamageHistory(clock);
        var schedule =
                new Passes.Schedule(settings.longValue(INTERVAL), settings.longValue("sluice.scrub.bytes.per.second"));
        var passes = new Passes(logs, schedule, clock, ScrubState.read(file, clock.millis()));
        this.status = new AtomicReference<>(passes.status());
        var parts =
                new Scrubber.Parts(logs, clock, state -> state.write(file), context.background(), status, readBytes);
        this.scrubber =
                context.tree().services().spawnAndWait(Scrubber.create(passes, parts), "scrubber", Props.empty());
        partitions.subscribe(event -> {
            if (event instanceof ReplicaEvent.Repairs(var partition, var repair)) {
                history.add(partition, repair);
            }
        });
    }

    private ScrubReport.Progress progress() {
        return status.get().at(clock.millis());
    }

    @Override
    public void started(Service.Scheduler scheduler) {
        meters.counter("scrub.read.bytes", "bytes that the scrubber has checked", readBytes);
        meters.gauge(
                "scrub.age.seconds",
                "time since the last complete check",
                () -> progress().ageSeconds());
        meters.gauge(
                "scrub.overdue",
                "1 if no check was completed for two intervals",
                () -> progress().overdue() ? 1 : 0);
        meters.counter("damage.found", "damaged ranges that were found", history.count(Kind.FOUND));
        meters.counter("damage.repaired", "damaged ranges that were repaired", history.count(Kind.REPAIRED));
        meters.counter("damage.given.up", "damaged ranges that were given up", history.count(Kind.GIVEN_UP));
        for (State state : List.of(State.REPAIRING, State.WAITING, State.NO_GOOD_COPY)) {
            meters.gauge(
                    "damage.ranges",
                    "ranges of offsets that are damaged on this node",
                    () -> count(partitions.damaged(), state::equals),
                    "state",
                    ScrubReport.label(state));
        }
        scheduler.every(TICK, () -> scrubber.tell(Scrubber.Tick.INSTANCE));
    }

    /** Checks all replicas from the beginning, and retries their repairs. The result is the time of the start. */
    public CompletableFuture<Long> start(long bytesPerSecond) {
        var started = new CompletableFuture<Long>();
        scrubber.tell(new Scrubber.Begin(bytesPerSecond, started));
        for (TopicPartition replica : partitions.damaged().keySet()) {
            partitions.tell(replica.topicId(), replica.partition(), PartitionCommand.RepairNow.INSTANCE);
        }
        return started;
    }

    /** Gives up what the replica on this node cannot repair in {@code [from, to)}. */
    public CompletableFuture<GiveUpResult> giveUp(UUID topicId, int partition, long from, long to) {
        ActorRef<PartitionCommand> replica = partitions.replica(topicId, partition);
        if (replica == null) {
            return CompletableFuture.completedFuture(new GiveUpResult(List.of(), null));
        }
        CompletableFuture<GiveUpResult> result = new CompletableFuture<>();
        replica.tell(new PartitionCommand.GiveUp(from, to, result::complete));
        return result;
    }

    @Override
    public long damagedRanges() {
        return count(partitions.damaged(), state -> true);
    }

    public ScrubReport report() {
        // In this order, a range that moves on meanwhile is never missed.
        Passes.Status passes = status.get();
        Map<TopicPartition, RepairStatus> damaged = Map.copyOf(partitions.damaged());
        return new ScrubReport(
                nodeId,
                passes.at(clock.millis()),
                passes.deferred().entrySet().stream()
                        .flatMap(entry -> unchecked(entry.getKey(), entry.getValue()).stream())
                        .limit(ScrubReport.LISTED_MAX)
                        .toList(),
                count(damaged, state -> true),
                count(damaged, State.REPAIRING::equals),
                worstFirst(damaged),
                history.resolved());
    }

    private Optional<ScrubReport.Unchecked> unchecked(Remainder replica, String cause) {
        return logs.topicOf(replica).map(topic -> new ScrubReport.Unchecked(topic, replica.partition(), cause));
    }

    private List<Range> worstFirst(Map<TopicPartition, RepairStatus> damaged) {
        Comparator<TopicPartition> byState =
                Comparator.comparing(replica -> damaged.get(replica).state());
        return damaged.keySet().stream()
                .sorted(byState.reversed()
                        .thenComparing(TopicPartition::topic)
                        .thenComparing(TopicPartition::partition))
                .flatMap(replica -> ranges(replica, damaged.get(replica)))
                .limit(ScrubReport.LISTED_MAX)
                .toList();
    }

    private Stream<Range> ranges(TopicPartition replica, RepairStatus status) {
        List<String> awaited = status.awaited().stream().map(this::describe).toList();
        return status.damage().stream().map(damage -> Range.of(replica, damage, status.state(), awaited, null));
    }

    private String describe(int source) {
        if (source == RepairCore.STORE) {
            return "the object store";
        }
        return (source == nodeId ? "the disk of node " : "node ") + source;
    }

    private static long count(Map<TopicPartition, RepairStatus> damaged, Predicate<State> which) {
        return damaged.values().stream()
                .filter(status -> which.test(status.state()))
                .mapToLong(status -> status.damage().size())
                .sum();
    }
}
