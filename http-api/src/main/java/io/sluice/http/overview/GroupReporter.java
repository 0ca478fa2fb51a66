/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.overview;

import io.sluice.actors.group.GroupRequest;
import io.sluice.actors.group.GroupRequest.DescribeEpochGroup;
import io.sluice.actors.group.GroupRequest.DescribeStreamsGroup;
import io.sluice.actors.group.GroupRequest.FetchOffsets;
import io.sluice.actors.group.GroupRequest.PartitionKey;
import io.sluice.actors.group.GroupResponse;
import io.sluice.actors.group.GroupResponse.Described;
import io.sluice.actors.group.GroupResponse.Listed;
import io.sluice.actors.group.GroupResponse.ListedGroup;
import io.sluice.actors.group.GroupType;
import io.sluice.actors.group.streams.Topology.Subtopology;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.ShareRequest;
import io.sluice.actors.share.ShareResponse;
import io.sluice.http.group.Assignment;
import io.sluice.http.overview.NodeReport.Group;
import io.sluice.http.overview.NodeReport.Reading;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.node.lag.GroupLag;
import io.sluice.node.lag.GroupLags;
import io.sluice.node.lag.LagReader;
import io.sluice.node.lag.LagReader.Position;
import io.sluice.queues.worker.QueueService;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Sums up the groups that this node coordinates, by topic. One report at a time. */
final class GroupReporter {
    /** Groups that are asked at one time, so that commits and heartbeats do not wait behind all of them. */
    private static final int AT_ONCE = 200;

    private static final int QUEUE_TIMEOUT_MS = 2_000;

    /** A group may be deleted during a report. */
    private static final Set<ErrorCode> HARMLESS = Set.of(ErrorCode.NONE, ErrorCode.GROUP_ID_NOT_FOUND);

    record Found(List<Group> groups, boolean isComplete) {}

    /** @param known what can be told without the ends of the logs. Changed in place */
    private record Draft(
            Described group,
            List<Position> positions,
            Map<String, Reading> known,
            Set<String> writes,
            Set<ErrorCode> errors) {
        boolean isComplete() {
            return HARMLESS.containsAll(errors);
        }

        synchronized void add(PartitionKey partition, long offset, Reading reading) {
            known.merge(partition.topic(), reading, Reading::plus);
            if (offset >= 0) {
                positions.add(new Position(group.groupId(), partition, offset));
            }
        }
    }

    private final Node node;
    private final Executor blocking;
    private final InstantSource clock;
    private LagReader lags;

    GroupReporter(Node node, Executor blocking, InstantSource clock) {
        this.node = node;
        this.blocking = blocking;
        this.clock = clock;
    }

    CompletableFuture<Found> report() {
        CompletableFuture<Listed> listed = new CompletableFuture<>();
        node.groups().list(Set.of(), Set.of(), listed::complete);
        return listed.thenComposeAsync(
                all -> drafts(all.groups()).thenComposeAsync(drafts -> found(all, drafts), blocking), blocking);
    }

    private CompletableFuture<Found> found(Listed listed, List<Draft> drafts) {
        boolean isComplete = listed.error() == ErrorCode.NONE && drafts.stream().allMatch(Draft::isComplete);
        List<Draft> described = drafts.stream()
                .filter(draft -> draft.group().error() == ErrorCode.NONE)
                .toList();
        return withLags(described).thenApply(groups -> new Found(groups, isComplete));
    }

    private CompletableFuture<List<Draft>> drafts(List<ListedGroup> groups) {
        List<Draft> drafts = new ArrayList<>();
        CompletableFuture<?> done = CompletableFuture.completedFuture(null);
        for (int start = 0; start < groups.size(); start += AT_ONCE) {
            List<ListedGroup> some = groups.subList(start, Math.min(groups.size(), start + AT_ONCE));
            done = done.thenComposeAsync(
                            earlier ->
                                    GroupLags.all(some.stream().map(this::draft).toList()),
                            blocking)
                    .thenAccept(drafts::addAll);
        }
        return done.thenApply(all -> drafts);
    }

    private CompletableFuture<Draft> draft(ListedGroup listed) {
        return ask(new GroupRequest.Describe(listed.groupId())).thenCompose(group -> {
            Draft draft =
                    new Draft(group, new ArrayList<>(), new TreeMap<>(), new TreeSet<>(), EnumSet.of(group.error()));
            CompletableFuture<?> filled = switch (group.type()) {
                case CLASSIC, CONSUMER -> addOffsets(draft);
                case SHARE -> addQueue(draft);
                case STREAMS -> addTopology(draft).thenCompose(added -> addOffsets(draft));
            };
            return filled.thenApply(added -> draft);
        });
    }

    private CompletableFuture<?> addOffsets(Draft draft) {
        return ask(draft, new FetchOffsets(draft.group().groupId(), null)).thenAccept(fetched -> {
            fetched.offsets()
                    .forEach((partition, committed) -> addOffset(draft, partition, Math.max(0, committed.offset())));
            Assignment.uncommitted(draft.group(), fetched.offsets().keySet())
                    .forEach(partition -> addOffset(draft, partition, 0));
        });
    }

    private static void addOffset(Draft draft, PartitionKey partition, long offset) {
        draft.add(partition, offset, new Reading(0, 1, 0, offset, 0, 0, 0));
    }

    /** A streams group that is not ready has no tasks and maybe no offsets, but people look for it at its topics. */
    private CompletableFuture<?> addTopology(Draft draft) {
        Predicate<String> exists = topic -> node.metadata().topic(topic).isPresent();
        return ask(draft, new DescribeStreamsGroup(draft.group().groupId()))
                .thenAcceptAsync(
                        described -> {
                            if (described.error() == ErrorCode.NONE) {
                                described.topology().topics().stream()
                                        .filter(exists)
                                        .forEach(draft.writes()::add);
                                for (Subtopology subtopology :
                                        described.topology().subtopologies()) {
                                    subtopology.sources().forEach(draft.writes()::remove);
                                    subtopology.inputs().stream()
                                            .filter(exists)
                                            .forEach(topic -> draft.known().put(topic, Reading.NOTHING));
                                }
                            }
                        },
                        blocking);
    }

    /** A share group commits no offsets, so each of its share-partitions is asked. */
    private CompletableFuture<?> addQueue(Draft draft) {
        String name = draft.group().groupId();
        return ask(draft, new DescribeEpochGroup(name, GroupType.SHARE)).thenCompose(described -> {
            List<CompletableFuture<Void>> answers = new ArrayList<>();
            described
                    .initialized()
                    .forEach((id, partition) -> node.metadata()
                            .topic(id)
                            .ifPresent(topic -> answers.add(ask(new ShareKey(name, id, partition))
                                    .thenAccept(
                                            state -> add(draft, new PartitionKey(topic.name(), partition), state)))));
            return GroupLags.all(answers);
        });
    }

    private static void add(Draft draft, PartitionKey partition, ShareResponse.Described state) {
        if (state.error() != ErrorCode.NONE || state.lag() < 0) {
            draft.add(partition, -1, new Reading(0, 1, 0, 0, 0, 0, 0));
            return;
        }
        long waiting = Math.max(0, state.lag() - state.acquired());
        ShareResponse.Delays delays = state.delays();
        long position = Math.max(0, state.startOffset()) + delays.finished();
        Reading reading = new Reading(0, 1, 1, position, waiting, state.acquired(), 0);
        // A record that is not due does not make its queue late.
        long oldest = delays.records() == 0 ? state.startOffset() : delays.firstAvailable();
        draft.add(partition, state.lag() == delays.records() ? -1 : oldest, reading);
    }

    private CompletableFuture<ShareResponse.Described> ask(ShareKey key) {
        ShareRequest.Describe request = new ShareRequest.Describe(key);
        return node.service(QueueService.class)
                .queues()
                .ask(request)
                .copy()
                .completeOnTimeout(
                        request.failed(ErrorCode.REQUEST_TIMED_OUT, null), QUEUE_TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    private <R extends GroupResponse> CompletableFuture<R> ask(Draft draft, GroupRequest<R> request) {
        return ask(request).thenApply(response -> {
            draft.errors().add(response.error());
            return response;
        });
    }

    private <R extends GroupResponse> CompletableFuture<R> ask(GroupRequest<R> request) {
        CompletableFuture<R> response = new CompletableFuture<>();
        node.groups().submit(request, response::complete);
        return response;
    }

    private CompletableFuture<List<Group>> withLags(List<Draft> drafts) {
        Map<String, Draft> byName = new HashMap<>();
        drafts.forEach(draft -> byName.put(draft.group().groupId(), draft));
        return lags().read(drafts.stream()
                        .flatMap(draft -> draft.positions().stream())
                        .toList())
                .thenApplyAsync(
                        found -> {
                            long now = clock.millis();
                            found.forEach(lag -> add(byName.get(lag.group()), lag, now));
                            return drafts.stream().map(GroupReporter::group).toList();
                        },
                        blocking);
    }

    /** A node has its backlogs only when it has started. */
    private synchronized LagReader lags() {
        if (lags == null) {
            lags = new LagReader(node.backlogs());
        }
        return lags;
    }

    private static void add(Draft draft, GroupLag lag, long now) {
        long ageMs = lag.sinceMs() < 0 ? 0 : Math.max(0, now - lag.sinceMs());
        Reading reading = draft.group().type() == GroupType.SHARE
                ? new Reading(0, 0, 0, 0, 0, 0, ageMs)
                : new Reading(0, 0, 1, 0, lag.toHighWatermark(), 0, ageMs);
        draft.known().merge(lag.topic(), reading, Reading::plus);
    }

    private static Group group(Draft draft) {
        Described group = draft.group();
        group.members().stream()
                .flatMap(member -> Assignment.parse(member.assignment().array()).keySet().stream())
                .forEach(topic -> draft.known().merge(topic, new Reading(1, 0, 0, 0, 0, 0, 0), Reading::plus));
        return new Group(
                group.groupId(),
                group.type().label(),
                group.state(),
                group.members().size(),
                draft.known(),
                List.copyOf(draft.writes()));
    }
}
