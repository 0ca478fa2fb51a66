/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.lag;

import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.actors.group.GroupCoordinators;
import io.sluice.actors.group.GroupRequest.FetchOffsets;
import io.sluice.actors.group.GroupResponse.FetchedOffsets;
import io.sluice.actors.group.GroupResponse.Listed;
import io.sluice.actors.group.GroupResponse.ListedGroup;
import io.sluice.actors.group.GroupType;
import io.sluice.log.ErrorCode;
import io.sluice.node.lag.LagReader.Position;
import io.sluice.settings.BrokerSettings;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ObjLongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How far the groups are behind that this node coordinates, looked up now and then and published as gauges.
 *
 * <pre>
 *   the coordinators here --- groups, offsets committed ---> at most so many partitions
 *   each partition's end  <-- the log here if it is led here, else the broker that leads it, all of one broker in one request
 *   since when a group is behind  <-- the header of one batch, where it has moved since the last look
 * </pre>
 *
 * Nobody waits for it and it reads no records: coordinators answer from memory, logs from their latest view, and of a file no more is read than a header for each partition of a
 * group that is behind, {@link Limits#partitionsMax} of them at most. A partition whose end nobody can tell now has no lag, rather than a wrong one.
 */
public final class GroupLags {
    private static final Logger LOG = LoggerFactory.getLogger(GroupLags.class);
    private static final Comparator<Position> IN_ORDER = Comparator.comparing(Position::group)
            .thenComparing(committed -> committed.partition().topic())
            .thenComparing(committed -> committed.partition().partition());

    /**
     * What to look for.
     *
     * @param partitionsMax {@code sluice.group.lag.partitions.max}: of all groups together; later ones, by name, have no gauges
     * @param timeoutMs how long the answers may take
     */
    public record Limits(int partitionsMax, long timeoutMs) {
        private static final long TIMEOUT_MS = 30_000;

        public static Limits of(BrokerSettings settings) {
            return new Limits(settings.intValue("sluice.group.lag.partitions.max"), TIMEOUT_MS);
        }
    }

    /** How often to look; empty for never. */
    public static Optional<Duration> interval(BrokerSettings settings) {
        return Optional.of(Duration.ofMillis(settings.intValue("sluice.group.lag.interval.ms")))
                .filter(interval -> !interval.isZero());
    }

    private final GroupCoordinators coordinators;
    private final LagReader reader;
    private final GroupLagMeters meters;
    private final Limits limits;
    private final AtomicBoolean looking = new AtomicBoolean();
    private volatile boolean omissionSaid;
    private final ObjLongConsumer<GroupLag> onMissed;

    /** What the groups had missed at the last look. */
    private volatile Map<GroupLag.Key, Long> missed = Map.of();

    /** @param clock tells what time it is when the gauges are read
     * @param onMissed is told each missed record once, as long as this node coordinates the group
     */
    public GroupLags(
            GroupCoordinators coordinators,
            Backlogs backlogs,
            MeterRegistry registry,
            InstantSource clock,
            Limits limits,
            ObjLongConsumer<GroupLag> onMissed) {
        this.onMissed = onMissed;
        this.coordinators = coordinators;
        this.reader = new LagReader(backlogs);
        this.meters = new GroupLagMeters(registry, clock);
        this.limits = limits;
    }

    /** Looks, unless it does so still. Never blocks. */
    public void look() {
        if (looking.compareAndSet(false, true)) {
            CompletableFuture<Void> unused = list().thenCompose(this::offsets)
                    .thenCompose(this::show)
                    .orTimeout(limits.timeoutMs(), TimeUnit.MILLISECONDS)
                    .whenComplete((done, failure) -> {
                        if (failure != null) {
                            LOG.debug("could not update the lag of groups: {}", failure.toString());
                        }
                        looking.set(false);
                    });
        }
    }

    private CompletableFuture<List<String>> list() {
        CompletableFuture<Listed> listed = new CompletableFuture<>();
        coordinators.list(
                Set.of(),
                Set.of(GroupType.CLASSIC.label(), GroupType.CONSUMER.label(), GroupType.STREAMS.label()),
                listed::complete);
        return listed.thenApply(answer -> {
            if (answer.error() != ErrorCode.NONE) {
                throw new IllegalStateException("a group coordinator answered " + answer.error());
            }
            return answer.groups().stream().map(ListedGroup::groupId).sorted().toList();
        });
    }

    /** What was found. */
    private record Found(List<Position> offsets, long omitted) {}

    private CompletableFuture<Found> offsets(List<String> groups) {
        List<String> asked = groups.subList(0, Math.min(groups.size(), limits.partitionsMax()));
        List<CompletableFuture<List<Position>>> answers =
                asked.stream().map(this::offsets).toList();
        return all(answers).thenApply(lists -> {
            List<Position> all =
                    lists.stream().flatMap(List::stream).sorted(IN_ORDER).toList();
            int kept = Math.min(all.size(), limits.partitionsMax());
            // a group that was not asked has a partition, or more
            return new Found(all.subList(0, kept), (all.size() - kept) + (groups.size() - asked.size()));
        });
    }

    private CompletableFuture<List<Position>> offsets(String group) {
        CompletableFuture<FetchedOffsets> fetched = new CompletableFuture<>();
        coordinators.submit(new FetchOffsets(group, null), fetched::complete);
        return fetched.thenApply(answer -> answer.offsets().entrySet().stream()
                .map(entry ->
                        new Position(group, entry.getKey(), entry.getValue().offset()))
                .toList());
    }

    private CompletableFuture<Void> show(Found found) {
        return reader.read(found.offsets()).thenAccept(lags -> {
            meters.show(lags, found.omitted());
            sayOnce(found.omitted());
            reportMissed(lags);
        });
    }

    private void reportMissed(List<GroupLag> lags) {
        Map<GroupLag.Key, Long> now = new HashMap<>();
        for (GroupLag lag : lags) {
            long more = lag.missed() - missed.getOrDefault(lag.key(), 0L);
            if (more > 0) {
                onMissed.accept(lag, more);
            }
            if (lag.missed() > 0) {
                now.put(lag.key(), lag.missed());
            }
        }
        missed = now;
    }

    private void sayOnce(long omitted) {
        if (omitted > 0 && !omissionSaid) {
            LOG.warn(
                    "too many partitions to publish the lag of all groups, at least {} are left out: sluice.group.lag.partitions.max={}",
                    omitted,
                    limits.partitionsMax());
        }
        omissionSaid = omitted > 0;
    }

    public static <T> CompletableFuture<List<T>> all(List<CompletableFuture<T>> futures) {
        return CompletableFuture.allOf(futures.toArray(CompletableFuture[]::new))
                .thenApply(done -> futures.stream().map(CompletableFuture::join).toList());
    }
}
