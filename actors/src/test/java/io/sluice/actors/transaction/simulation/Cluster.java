/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.transaction.simulation;

import io.sluice.actors.group.GroupCoordinators;
import io.sluice.actors.group.GroupMetrics;
import io.sluice.actors.group.GroupRequest;
import io.sluice.actors.group.GroupResponse;
import io.sluice.actors.group.GroupSettings;
import io.sluice.actors.group.coordinator.GatedGroupShard;
import io.sluice.actors.group.core.GroupShard;
import io.sluice.actors.group.record.GroupEvent;
import io.sluice.actors.group.record.GroupEventFormat;
import io.sluice.actors.partition.Enroller;
import io.sluice.actors.partition.Enrolment;
import io.sluice.actors.partition.Enrolments;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.partition.TransactionMarker;
import io.sluice.actors.partition.TransactionNumber;
import io.sluice.actors.transaction.MarkerSender;
import io.sluice.actors.transaction.ProducerIdSource;
import io.sluice.actors.transaction.TransactionCoordinators;
import io.sluice.actors.transaction.TransactionMetrics;
import io.sluice.actors.transaction.TransactionRequest;
import io.sluice.actors.transaction.TransactionResponse;
import io.sluice.actors.transaction.TransactionSettings;
import io.sluice.actors.transaction.core.TransactionShard;
import io.sluice.actors.transaction.record.Identity;
import io.sluice.actors.transaction.record.Transaction;
import io.sluice.actors.transaction.record.TransactionEvent;
import io.sluice.actors.transaction.record.TransactionRecords;
import io.sluice.log.AppendOrigin;
import io.sluice.log.ErrorCode;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.batch.Record;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** The partitions of a run, and the messages between them: enrolments and markers. */
final class Cluster {
    private static final int RELAY_TIMEOUT_MS = 150;
    private static final int MARKER_RETRY_MS = 40;
    private static final Set<ErrorCode> FINAL_FOR_A_MARKER =
            Set.of(ErrorCode.NONE, ErrorCode.INVALID_PRODUCER_EPOCH, ErrorCode.TRANSACTION_COORDINATOR_FENCED);

    final TransactionMetrics metrics = new TransactionMetrics();
    final List<SimulatedPartition<Leader>> topics = new ArrayList<>();
    final List<SimulatedPartition<Coordinator<TransactionEvent, TransactionShard>>> states = new ArrayList<>();
    final SimulatedPartition<Coordinator<GroupEvent, GatedGroupShard>> offsets;

    private final World world;
    private final Oracle oracle;
    private final TransactionSettings settings;

    Cluster(World world, Oracle oracle) throws IOException {
        this.world = world;
        this.oracle = oracle;
        TransactionSettings usual = TransactionSettings.DEFAULTS;
        settings = new TransactionSettings(
                usual.maxTimeoutMs(),
                world.mishap(20) ? 500 : usual.idExpirationMs(),
                usual.loadBufferBytes(),
                usual.maxPartitions(),
                usual.maxPendingRequests(),
                usual.maxMemoryBytes());
        for (int partition = 0; partition < 2; partition++) {
            states.add(create(
                    TransactionCoordinators.TOPIC,
                    partition,
                    true,
                    (record, visible) -> oracle.stateCommitted(record),
                    this::transactionCoordinator));
        }
        offsets = create(GroupCoordinators.TOPIC, 0, true, oracle::offsetDecided, this::groupCoordinator);
        topics.add(createTopic("short-lived", false));
        topics.add(createTopic("plain", false));
        topics.add(createTopic("compacted", true));
    }

    List<SimulatedPartition<?>> partitions() {
        List<SimulatedPartition<?>> all = new ArrayList<>(topics);
        all.addAll(states);
        all.add(offsets);
        return all;
    }

    Optional<SimulatedPartition<Leader>> topic(TopicPartition name) {
        return topics.stream().filter(topic -> topic.name().equals(name)).findFirst();
    }

    boolean exists(TopicPartition name) {
        return name.equals(offsets.name()) || topic(name).isPresent();
    }

    /** Deletes a topic and creates another with the same name. */
    void recreateTopic() throws IOException {
        world.note(topics.get(0).name(), "is deleted");
        topics.set(0, createTopic(topics.get(0).name().topic(), false))
                .current()
                .depose();
    }

    void cutOffCoordinator(String id) throws IOException {
        stateOf(id).failOver(World.DELAY_MAX_MS);
    }

    /** Stores an id whose epochs are nearly used up. Call it before the coordinators load. */
    void storeOldId(String id) throws IOException {
        Identity identity = new Identity(
                world.uniqueNumber(), (short) (Short.MAX_VALUE - 1 - world.below(7)), Identity.NO_EPOCH, -1, -1);
        TransactionEvent event = new TransactionEvent(id, Transaction.empty(identity, 0, 1, world.nowMs()));
        TransactionRecords format = new TransactionRecords();
        ByteBuffer batch = BatchBuilder.create()
                .add(world.nowMs(), format.key(event), format.value(event))
                .build();
        ReplicatedLog log = stateOf(id).log();
        log.write(target -> target.prepare(batch, AppendOrigin.COORDINATOR, 0));
        log.commitUpTo(log.view().logEndOffset());
    }

    <R extends TransactionResponse> void submit(TransactionRequest<R> request, Consumer<R> reply) {
        Consumer<R> noted = response -> {
            world.note(request, "->", response);
            reply.accept(response);
        };
        stateOf(request.transactionalId())
                .route()
                .ask(
                        (shard, nowMs) -> shard.handle(request, noted, nowMs),
                        error -> noted.accept(request.failed(error)));
    }

    void commitOffset(GroupRequest<GroupResponse.Committed> request, Consumer<ErrorCode> reply) {
        Consumer<GroupResponse.Committed> unwrap = response ->
                reply.accept(response.partitions().values().stream().findFirst().orElse(response.error()));
        offsets.route().ask((shard, nowMs) -> shard.handle(request, unwrap, nowMs), reply);
    }

    private SimulatedPartition<Coordinator<TransactionEvent, TransactionShard>> stateOf(String id) {
        return states.get(TransactionCoordinators.partitionOf(id, states.size()));
    }

    private SimulatedPartition<Leader> createTopic(String topic, boolean compact) throws IOException {
        return create(topic, 0, compact, oracle::recordDecided, leader -> leader);
    }

    private <S> SimulatedPartition<S> create(
            String topic,
            int partition,
            boolean compact,
            BiConsumer<Record, Boolean> onDecided,
            Function<Leader, S> service)
            throws IOException {
        TopicPartition name = new TopicPartition(new UUID(0, world.uniqueNumber()), topic, partition);
        return new SimulatedPartition<>(
                world, name, new ReplicatedLog(world, new History(onDecided), compact), this::enrol, service);
    }

    private Coordinator<TransactionEvent, TransactionShard> transactionCoordinator(Leader leader) {
        return new Coordinator<>(world, leader, new TransactionRecords(), host -> {
            MarkerSender sender = (markers, receipt) -> {
                if (host.hasBegun() || !world.has(Mistake.SENDS_NO_MARKERS_AFTER_LOADING)) {
                    markers.forEach(marker -> new Delivery(marker, receipt).attempt());
                }
            };
            return new TransactionShard(
                    settings,
                    metrics,
                    leader.leaderEpoch(),
                    new TransactionShard.Ports(this::nextProducerId, sender, host::tell));
        });
    }

    private Coordinator<GroupEvent, GatedGroupShard> groupCoordinator(Leader leader) {
        Enrolments<GatedGroupShard.HeldCommit> enrolments = new Enrolments<>();
        GroupMetrics groupMetrics = new GroupMetrics();
        return new Coordinator<>(
                world,
                leader,
                new GroupEventFormat(),
                host -> new GatedGroupShard(
                        new GroupShard(GroupSettings.DEFAULTS, groupMetrics, () -> "member"),
                        GroupSettings.DEFAULTS,
                        groupMetrics,
                        host,
                        this::enrol,
                        enrolments));
    }

    private CompletionStage<Long> nextProducerId() {
        CompletableFuture<Long> id = new CompletableFuture<>();
        world.after(
                world.below(20),
                () -> id.complete(world.mishap(10) ? ProducerIdSource.UNAVAILABLE : world.uniqueNumber()));
        return id;
    }

    private void enrol(Enrolment enrolment, TopicPartition partition, Consumer<Enroller.Verdict> reply) {
        TransactionRequest.Add request = new TransactionRequest.Add(
                enrolment.transactionalId(),
                enrolment.producerId(),
                enrolment.producerEpoch(),
                List.of(partition),
                enrolment.mode() == Enrolment.Mode.VERIFY);
        world.relay(() -> submit(
                request,
                added -> world.send(() -> reply.accept(
                        added.errorOf(partition) == ErrorCode.NONE
                                ? Enroller.Verdict.enrolled(
                                        new TransactionNumber(added.coordinatorEpoch(), added.transactionNumber()))
                                : Enroller.Verdict.refused(added.errorOf(partition))))));
        world.after(
                RELAY_TIMEOUT_MS, () -> reply.accept(Enroller.Verdict.refused(ErrorCode.COORDINATOR_NOT_AVAILABLE)));
    }

    /** One marker, sent again and again as {@link MarkerSender} requires. */
    private final class Delivery {
        private final TransactionMarker marker;
        private final MarkerSender.Receipt receipt;
        private boolean done;

        Delivery(TransactionMarker marker, MarkerSender.Receipt receipt) {
            this.marker = marker;
            this.receipt = receipt;
        }

        void attempt() {
            if (done || receipt.isCancelled()) {
                return;
            }
            oracle.markerSent(marker);
            world.note(marker);
            world.after(MARKER_RETRY_MS, this::attempt);
            if (marker.partition().equals(offsets.name())) {
                TransactionMarker addressed = marker.withLeaderEpoch(offsets.leaderEpoch());
                world.relay(() -> offsets.route()
                        .ask((shard, nowMs) -> shard.endTransaction(addressed, this::answer), this::answer));
            } else if (exists(marker.partition())) {
                SimulatedPartition<Leader> topic = topic(marker.partition()).orElseThrow();
                TransactionMarker addressed = marker.withLeaderEpoch(topic.leaderEpoch());
                world.relay(() -> topic.route().endTransaction(addressed, result -> answer(Leader.errorOf(result))));
            } else if (!world.has(Mistake.RETRIES_A_DELETED_TOPIC_FOR_EVER)) {
                world.count(Occurrence.DELETED_TOPIC);
                finish(ErrorCode.UNKNOWN_TOPIC_ID);
            }
        }

        private void answer(ErrorCode result) {
            if (FINAL_FOR_A_MARKER.contains(result)) {
                world.send(() -> finish(result));
            }
        }

        private void finish(ErrorCode result) {
            if (!done) {
                done = true;
                receipt.done(marker.partition(), result);
            }
        }
    }
}
