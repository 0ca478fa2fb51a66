/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.ClusterView.Topic;
import io.sluice.actors.group.GroupType;
import io.sluice.actors.group.record.GroupPart.ShareTopics;
import io.sluice.actors.share.ShareStates;
import io.sluice.log.ErrorCode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates and deletes the delivery state of a share group's partitions. Each change is committed to the group's log before it starts, so the next coordinator
 * can complete it. A group has one change in progress at a time.
 *
 * <pre>
 *  subscribed  ->  initializing  ->  initialized: can be assigned  ->  deleting  ->  forgotten
 * </pre>
 */
final class ShareInitialization {
    private static final int RETRY_STEP_MS = 100;
    private static final int RETRY_MAX_MS = 5_000;

    /** The first attempts fail while the state topic is created. */
    private static final int FAILURES_BEFORE_WARNING = 20;

    private static final Logger log = LoggerFactory.getLogger(ShareInitialization.class);

    private final EpochContext context;
    private final Targets targets;

    ShareInitialization(EpochContext context, Targets targets) {
        this.context = context;
        this.targets = targets;
    }

    /** Starts whatever is still to be done. */
    void resume(EpochGroup group, long nowMs) {
        if (group.type != GroupType.SHARE) {
            return;
        }
        Set<UUID> deleting = group.shareTopics().deleting();
        Map<Topic, Map<Integer, Long>> missing = missing(group);
        if ((deleting.isEmpty() && missing.isEmpty())
                || !group.sharing.tryStart(nowMs, thenMs -> resume(group, thenMs))) {
            return;
        }
        if (deleting.isEmpty()) {
            initialize(group, missing, error -> {});
        } else {
            delete(group, deleting, error -> {}, nowMs);
        }
    }

    /** Partitions that already have state count as initialized throughout, so that a failure does not reset them to the default offset. */
    void initialize(EpochGroup group, Map<Topic, Map<Integer, Long>> startOffsets, Consumer<ErrorCode> then) {
        ShareTopics before = group.shareTopics();
        Map<UUID, String> names = new HashMap<>(before.names());
        PartitionSet.Builder builder = new PartitionSet.Builder();
        startOffsets.forEach((topic, offsets) -> {
            names.put(topic.id(), topic.name());
            builder.addAll(topic.id(), offsets.keySet());
        });
        PartitionSet partitions = builder.build();
        group.setShareTopics(new ShareTopics(
                before.initializing().plus(partitions.minus(before.initialized())),
                before.initialized(),
                before.deleting(),
                names));
        int epoch = group.epoch();
        run(
                group,
                () -> startOffsets.keySet().stream()
                        .map(topic -> states().initialize(
                                        group.id,
                                        context.environment().term(),
                                        epoch,
                                        topic.id(),
                                        startOffsets.get(topic))),
                now -> new ShareTopics(
                        now.initializing().minus(partitions),
                        now.initialized().plus(now.initializing().filter(partitions::contains)),
                        now.deleting(),
                        now.names()),
                then);
    }

    void delete(EpochGroup group, Set<UUID> topicIds, Consumer<ErrorCode> then, long nowMs) {
        ShareTopics before = group.shareTopics();
        ShareTopics rest = without(before, topicIds);
        Set<UUID> deleting = new HashSet<>(before.deleting());
        deleting.addAll(topicIds);
        group.setShareTopics(new ShareTopics(rest.initializing(), rest.initialized(), deleting, before.names()));
        // State that is created from now on has a higher epoch, which protects it from a late copy of this request.
        int epoch = group.epoch();
        targets.raiseEpoch(group, nowMs);
        List<Topic> topics =
                topicIds.stream().flatMap(id -> existing(group, id).stream()).toList();
        run(
                group,
                () -> topics.isEmpty() && rest.names().isEmpty()
                        ? Stream.of(states().forgetCreation(group.id))
                        : topics.stream()
                                .map(topic -> states().delete(
                                                group.id,
                                                context.environment().term(),
                                                epoch,
                                                topic.id(),
                                                IntStream.range(0, topic.partitions())
                                                        .boxed()
                                                        .toList())),
                now -> without(now, topicIds),
                then);
    }

    /** Only a reported deletion counts. A topic that is merely missing may be newer than this node's metadata. */
    void topicsDeleted(EpochGroup group, Set<String> names) {
        ShareTopics topics = group.shareTopics();
        Set<UUID> gone = topics.names().keySet().stream()
                .filter(id -> names.contains(topics.names().get(id))
                        && existing(group, id).isEmpty())
                .collect(Collectors.toSet());
        if (!gone.isEmpty()) {
            group.setShareTopics(without(topics, gone));
        }
    }

    private Optional<Topic> existing(EpochGroup group, UUID topicId) {
        return context.cluster()
                .topic(group.shareTopics().names().get(topicId))
                .filter(topic -> topic.id().equals(topicId));
    }

    private Map<Topic, Map<Integer, Long>> missing(EpochGroup group) {
        PartitionSet initialized = group.shareTopics().initialized();
        Map<Topic, Map<Integer, Long>> missing = new HashMap<>();
        for (String name : group.subscriptions.topics()) {
            context.cluster().topic(name).ifPresent(topic -> {
                // Partitions that are added to a known topic start at 0, or their first records would be skipped.
                long start = initialized.partitions(topic.id()).isEmpty() ? ShareStates.BY_RESET_POLICY : 0;
                for (int partition = 0; partition < topic.partitions(); partition++) {
                    if (!initialized.contains(topic.id(), partition)) {
                        missing.computeIfAbsent(topic, key -> new HashMap<>()).put(partition, start);
                    }
                }
            });
        }
        return missing;
    }

    private void run(
            EpochGroup group,
            Supplier<Stream<CompletableFuture<ErrorCode>>> calls,
            UnaryOperator<ShareTopics> onSuccess,
            Consumer<ErrorCode> then) {
        group.sharing.start();
        context.outbox()
                .whenCommitted(() -> context.after(group, firstError(calls.get().toList()), (error, nowMs) -> {
                    group.shareFailures = error == ErrorCode.NONE ? 0 : group.shareFailures + 1;
                    group.sharing.end(nowMs + Math.min((long) group.shareFailures * RETRY_STEP_MS, RETRY_MAX_MS));
                    if (error == ErrorCode.NONE) {
                        group.setShareTopics(onSuccess.apply(group.shareTopics()));
                        targets.checkTopics(group, nowMs);
                    } else if (error == ErrorCode.FENCED_STATE_EPOCH) {
                        // A deleted group of the same name has left state behind. Only a higher epoch can
                        // replace it.
                        targets.raiseEpoch(group, nowMs);
                    }
                    if (group.shareFailures == FAILURES_BEFORE_WARNING) {
                        log.warn(
                                "Could not write the state of a share group, retrying; check __share_group_state group={} error={}",
                                group.id,
                                error);
                    }
                    then.accept(error);
                    if (!group.isDisposed()) {
                        resume(group, nowMs);
                    }
                }));
    }

    private static CompletableFuture<ErrorCode> firstError(List<CompletableFuture<ErrorCode>> calls) {
        return CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> calls.stream()
                        .map(CompletableFuture::join)
                        .filter(error -> error != ErrorCode.NONE)
                        .findFirst()
                        .orElse(ErrorCode.NONE));
    }

    private static ShareTopics without(ShareTopics topics, Set<UUID> topicIds) {
        BiPredicate<UUID, Integer> stays = (topicId, partition) -> !topicIds.contains(topicId);
        Set<UUID> deleting = new HashSet<>(topics.deleting());
        deleting.removeAll(topicIds);
        Map<UUID, String> names = new HashMap<>(topics.names());
        names.keySet().removeAll(topicIds);
        return new ShareTopics(
                topics.initializing().filter(stays), topics.initialized().filter(stays), deleting, names);
    }

    private ShareStates states() {
        return context.environment().shareStates();
    }
}
