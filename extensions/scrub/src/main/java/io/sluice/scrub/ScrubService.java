/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.scrub;

import io.sluice.cluster.sharding.ReplicaEvent;
import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import io.sluice.actors.partition.PartitionCommand;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.repair.GiveUpResult;
import io.sluice.actors.repair.RepairCore;
import io.sluice.actors.repair.RepairEvent.Kind;
import io.sluice.actors.repair.RepairStatus;
import io.sluice.actors.repair.RepairStatus.State;
import io.sluice.cluster.sharding.LocalPartitions;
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
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The scrubber of one node, and what operators can see and do about its damage. Thread-safe; nothing blocks. */
public final class ScrubService implements Service.Instance, DamagedRanges {
    public static final Service SERVICE = ScrubService::new;
    public static final String INTERVAL = "sluice.scrub.interval.ms";

    /** The node has a timer with this interval already, so an idle scrubber never wakes it. */
    private static final Duration TICK = Duration.ofSeconds(5);

    private static final long STOP_TIMEOUT_SECONDS = 5;

    private final int nodeId;
    private final Meters meters;
    private final LocalPartitions partitions;
    private final LocalLogs logs;
    private final DamageHistory history;
    private final Scrubber scrubber;

    private ScrubService(Node node, ServiceContext context) {
        BrokerSettings settings = node.settings();
        InstantSource clock = context.options().clock();
        Path file = context.options().dataDirectory().resolve("scrub-state");
        this.nodeId = node.id();
        this.meters = context.meters();
        this.partitions = context.partitions();
        this.logs = new LocalLogs(nodeId, partitions, node::metadata);
        this.history = new DamageHistory(clock);
        this.scrubber = new Scrubber(
                logs,
                new Scrubber.Schedule(
                        settings.longValue(INTERVAL), settings.longValue("sluice.scrub.bytes.per.second")),
                clock,
                ScrubState.read(file, clock.millis()),
                state -> state.write(file),
                ScrubService::startThread);
        partitions.subscribe(event -> {
            if (event instanceof ReplicaEvent.Repairs(var partition, var repair)) {
                history.add(partition, repair);
            }
        });
        // A node that stops by itself does not drain its services.
        CoordinatedShutdown.get(context.system())
                .addTask(
                        CoordinatedShutdown.PhaseBeforeServiceUnbind(),
                        "scrubber",
                        () -> drain().thenApply(saved -> Done.getInstance()));
    }

    private static void startThread(Runnable task) {
        Thread thread = new Thread(task, "sluice-scrubber");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void started(Service.Scheduler scheduler) {
        meters.counter("scrub.read.bytes", "bytes that the scrubber has checked", scrubber.readBytes);
        meters.gauge(
                "scrub.age.seconds",
                "time since the last complete check",
                () -> scrubber.progress().ageSeconds());
        meters.gauge(
                "scrub.overdue",
                "1 if no check was completed for two intervals",
                () -> scrubber.progress().overdue() ? 1 : 0);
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
        scheduler.every(TICK, scrubber::tick);
    }

    /** The handover must not wait for a disk that hangs. */
    @Override
    public CompletionStage<Void> drain() {
        return scrubber.stop().toCompletableFuture().completeOnTimeout(null, STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    /** Checks all replicas from the beginning, and retries their repairs. Returns the time of the start. */
    public long start(long bytesPerSecond) {
        long startedMs = scrubber.begin(bytesPerSecond);
        for (TopicPartition replica : partitions.damaged().keySet()) {
            partitions.tell(replica.topicId(), replica.partition(), PartitionCommand.RepairNow.INSTANCE);
        }
        return startedMs;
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
        ScrubReport.Progress progress = scrubber.progress();
        Map<TopicPartition, RepairStatus> damaged = Map.copyOf(partitions.damaged());
        return new ScrubReport(
                nodeId,
                progress,
                scrubber.deferred().entrySet().stream()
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
