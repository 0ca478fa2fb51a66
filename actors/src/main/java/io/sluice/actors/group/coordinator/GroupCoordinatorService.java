/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.coordinator;

import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import io.sluice.actors.coordinator.CoordinatorKind;
import io.sluice.actors.coordinator.Coordinators;
import io.sluice.actors.coordinator.ShardHost;
import io.sluice.actors.group.GroupCoordinators;
import io.sluice.actors.group.GroupEnvironment;
import io.sluice.actors.group.GroupMetrics;
import io.sluice.actors.group.GroupPlacement;
import io.sluice.actors.group.GroupRequest;
import io.sluice.actors.group.GroupResponse;
import io.sluice.actors.group.GroupSettings;
import io.sluice.actors.group.Reading;
import io.sluice.actors.group.core.GroupShard;
import io.sluice.actors.group.record.GroupEvent;
import io.sluice.actors.group.record.GroupEventFormat;
import io.sluice.actors.partition.Enroller;
import io.sluice.actors.partition.Enrolments;
import io.sluice.actors.partition.LeaderService;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.partition.TransactionMarker;
import io.sluice.actors.share.CoordinatorTerm;
import io.sluice.log.ErrorCode;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The coordinators of one node, and what starts them: made once a node, given to the partitions as their {@link LeaderService}, and to the
 * protocols as {@link GroupCoordinators}.
 */
public final class GroupCoordinatorService implements LeaderService, GroupCoordinators {
    /** Characters of a group id; longer ones would not fit a record's key. */
    static final int GROUP_ID_LENGTH_MAX = 10_000;

    private final IntSupplier offsetsPartitions;
    private final Supplier<GroupPlacement> placement;
    private final GroupMetrics metrics = new GroupMetrics();
    private final Coordinators<GroupEvent, GatedGroupShard> coordinators;
    private final Map<TopicPartition, Term> terms = new ConcurrentHashMap<>();

    /** What outlives the reloads of a shard, as long as its partition has the same leader epoch. */
    private record Term(int leaderEpoch, Enrolments<GatedGroupShard.HeldCommit> enrolments) {}

    /** A service for classic groups only. */
    public GroupCoordinatorService(
            GroupSettings settings, IntSupplier offsetsPartitions, Enroller enroller, InstantSource clock) {
        this(settings, GroupEnvironment.WITHOUT_TOPICS, offsetsPartitions, () -> GroupPlacement.KAFKA, enroller, clock);
    }

    /**
     * The service of a node.
     *
     * @param offsetsPartitions how many partitions {@link #TOPIC} has by this node's metadata; 0 while it doesn't exist
     */
    public GroupCoordinatorService(
            GroupSettings settings,
            GroupEnvironment environment,
            IntSupplier offsetsPartitions,
            Supplier<GroupPlacement> placement,
            Enroller enroller,
            InstantSource clock) {
        this.placement = placement;
        this.offsetsPartitions = offsetsPartitions;
        Function<ShardHost<GatedGroupShard>, GatedGroupShard> newShard = host -> {
            GroupShard groups = new GroupShard(
                    settings,
                    metrics,
                    () -> UUID.randomUUID().toString(),
                    environment.in(new CoordinatorTerm(
                            host.partition().partition().partition(),
                            host.partition().leaderEpoch())),
                    action -> host.tell((shard, nowMs) -> action.at(nowMs)));
            return new GatedGroupShard(
                    groups,
                    settings,
                    metrics,
                    host,
                    enroller,
                    termOf(host.partition()).enrolments());
        };
        this.coordinators = new Coordinators<>(
                new CoordinatorKind<>(
                        "groups",
                        TOPIC,
                        DispatcherSelector.defaultDispatcher(),
                        new GroupEventFormat(),
                        newShard,
                        settings,
                        metrics),
                clock);
    }

    private Term termOf(PartitionHandle leader) {
        Term fresh = new Term(leader.leaderEpoch(), new Enrolments<>());
        Term latest = terms.merge(
                leader.partition(), fresh, (known, next) -> known.leaderEpoch() < next.leaderEpoch() ? next : known);
        return latest.leaderEpoch() == fresh.leaderEpoch() ? latest : fresh;
    }

    @Override
    public Optional<Behavior<Void>> at(PartitionHandle leader) {
        return coordinators.at(leader);
    }

    @Override
    public <R extends GroupResponse> void submit(GroupRequest<R> request, Consumer<R> reply) {
        if (request.groupId() == null || request.groupId().length() > GROUP_ID_LENGTH_MAX) {
            reply.accept(request.failed(ErrorCode.INVALID_GROUP_ID));
            return;
        }
        int partitions = offsetsPartitions.getAsInt();
        if (partitions <= 0) {
            reply.accept(request.failed(ErrorCode.COORDINATOR_NOT_AVAILABLE));
            return;
        }
        coordinators.ask(
                placement.get().partitionOf(request.groupId(), partitions),
                (shard, nowMs) -> shard.handle(request, reply, nowMs),
                error -> reply.accept(request.failed(error)));
    }

    @Override
    public <R extends GroupResponse> void abandon(GroupRequest<R> request, Consumer<R> reply) {
        int partitions = offsetsPartitions.getAsInt();
        if (partitions > 0) {
            coordinators.tell(
                    placement.get().partitionOf(request.groupId(), partitions),
                    (shard, nowMs) -> shard.groups().abandon(request, reply, nowMs));
        }
    }

    @Override
    public void list(Set<String> states, Set<String> types, Consumer<GroupResponse.Listed> reply) {
        Set<String> wantedStates = Set.copyOf(states);
        Set<String> wantedTypes = Set.copyOf(types);
        coordinators.<GroupResponse.ListedGroup>askAll(
                (shard, nowMs) -> shard.groups().list(wantedStates, wantedTypes),
                (error, groups) -> reply.accept(new GroupResponse.Listed(error, groups)));
    }

    @Override
    public void listIn(int partition, Set<String> types, Consumer<GroupResponse.Listed> reply) {
        coordinators.ask(
                partition,
                (shard, nowMs) -> reply.accept(
                        new GroupResponse.Listed(ErrorCode.NONE, shard.groups().list(Set.of(), types))),
                error -> reply.accept(new GroupResponse.Listed(error, List.of())));
    }

    @Override
    public void endTransaction(TransactionMarker marker, Consumer<ErrorCode> reply) {
        coordinators.ask(
                marker.partition().partition(),
                (shard, nowMs) -> shard.endTransaction(marker, reply),
                notReady -> reply.accept(ErrorCode.NOT_LEADER_OR_FOLLOWER));
    }

    /**
     * What the groups of one coordinator need of these partitions. It fails unless the coordinator is here and has loaded.
     *
     * @param isOfSink also knows the groups that sinks have named themselves
     */
    public CompletionStage<List<Reading>> readings(
            int coordinator, Map<GroupRequest.PartitionKey, UUID> partitions, Predicate<String> isOfSink) {
        CompletableFuture<List<Reading>> readings = new CompletableFuture<>();
        coordinators.ask(
                coordinator,
                (shard, nowMs) -> readings.complete(shard.groups().readings(partitions, isOfSink)),
                error -> readings.completeExceptionally(new IllegalStateException(error.toString())));
        return readings;
    }

    @Override
    public void topicsDeleted(Collection<String> topics) {
        List<String> names = List.copyOf(topics);
        coordinators.tellAll((shard, nowMs) -> shard.groups().topicsDeleted(names));
    }

    @Override
    public GroupMetrics metrics() {
        return metrics;
    }

    /** Call it when this node's metadata has gained or lost topics or partitions. */
    public void topicsChanged() {
        coordinators.tellAll((shard, nowMs) -> shard.groups().topicsChanged(nowMs));
    }
}
