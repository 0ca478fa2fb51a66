/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.lag;

import io.sluice.actors.group.GroupRequest.PartitionKey;
import io.sluice.log.OffsetJumps;
import io.sluice.node.lag.Backlogs.Ends;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds how far many positions are behind. It asks once for the end of each partition, and reads the header of a batch
 * only where a group is behind, and it or the log has moved since the last call. So an idle group costs nothing.
 */
public final class LagReader {
    /** Headers that are read at one time, so that other readers of the logs do not wait behind all of them. */
    private static final int AT_ONCE = 256;

    /** Where a group is in a partition. */
    public record Position(String group, PartitionKey partition, long offset) {
        private Spot spot(Ends ends) {
            return new Spot(partition, offset, ends.lastStable());
        }
    }

    /** A place in a log. Its time changes only if a transaction is aborted, and that moves the last stable offset. */
    private record Spot(PartitionKey partition, long offset, long lastStable) {}

    private final Backlogs backlogs;

    /** Since when there was something, where the last call found something. */
    private volatile Map<Spot, Long> times = Map.of();

    /** Where only the markers of transactions followed a position, up to which offset. Their deletion is no loss. */
    private volatile Map<Position, Long> markersEnd = Map.of();

    public LagReader(Backlogs backlogs) {
        this.backlogs = backlogs;
    }

    /** A partition whose end nobody can tell now is left out. */
    public CompletableFuture<List<GroupLag>> read(List<Position> positions) {
        Map<PartitionKey, CompletableFuture<Ends>> ends = new HashMap<>();
        positions.forEach(position -> ends.computeIfAbsent(
                position.partition(), partition -> backlogs.endsSoFar(partition.topic(), partition.partition())));
        return GroupLags.all(List.copyOf(ends.values()))
                .thenCompose(known -> times(positions, ends))
                .thenApply(since -> {
                    List<GroupLag> lags = new ArrayList<>();
                    Map<Position, Long> markers = new HashMap<>(markersEnd);
                    markers.keySet().retainAll(new HashSet<>(positions));
                    for (Position position : positions) {
                        Ends of = ends.get(position.partition()).join();
                        if (of != null) {
                            long unread = markers.getOrDefault(position, position.offset());
                            GroupLag lag = lag(position, unread, of, since);
                            if (lag.missed() == 0 && lag.toLastStable() > 0 && lag.sinceMs() == Backlog.NOTHING) {
                                markers.put(position, of.lastStable());
                            }
                            lags.add(lag);
                        }
                    }
                    markersEnd = markers;
                    times = since;
                    return lags;
                });
    }

    private static GroupLag lag(Position position, long unread, Ends of, Map<Spot, Long> since) {
        long from = Math.max(of.start(), position.offset());
        long behind = OffsetJumps.between(from, of.highWatermark());
        return new GroupLag(
                position.group(),
                position.partition().topic(),
                position.partition().partition(),
                behind,
                OffsetJumps.between(from, of.lastStable()),
                behind == 0 ? Backlog.NOTHING : since.getOrDefault(position.spot(of), GroupLag.UNKNOWN),
                unread < 0 ? 0 : OffsetJumps.between(unread, of.start()));
    }

    private CompletableFuture<Map<Spot, Long>> times(
            List<Position> positions, Map<PartitionKey, CompletableFuture<Ends>> ends) {
        Map<Spot, Long> before = times;
        Map<Spot, Long> since = new ConcurrentHashMap<>();
        Set<Spot> unknown = new HashSet<>();
        for (Position position : positions) {
            Ends of = ends.get(position.partition()).join();
            if (of != null && position.offset() < of.highWatermark()) {
                // what the log has lost since can't be the first any more
                Long known = position.offset() >= of.start() ? before.get(position.spot(of)) : null;
                if (known == null || known < 0) {
                    unknown.add(position.spot(of));
                } else {
                    since.put(position.spot(of), known);
                }
            }
        }
        List<Spot> spots = List.copyOf(unknown);
        CompletableFuture<?> read = CompletableFuture.completedFuture(null);
        for (int start = 0; start < spots.size(); start += AT_ONCE) {
            List<Spot> some = spots.subList(start, Math.min(spots.size(), start + AT_ONCE));
            read = read.thenCompose(earlier ->
                    GroupLags.all(some.stream().map(spot -> lookUp(spot, since)).toList()));
        }
        return read.thenApply(all -> since);
    }

    private CompletableFuture<Void> lookUp(Spot spot, Map<Spot, Long> since) {
        return backlogs.from(spot.partition().topic(), spot.partition().partition(), spot.offset())
                .thenAccept(backlog -> since.put(spot, backlog == null ? GroupLag.UNKNOWN : backlog.sinceMs()));
    }
}
