/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.worker;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.GroupRequest.EpochHeartbeat;
import io.sluice.actors.group.GroupResponse;
import io.sluice.actors.subscription.SubscriptionException;
import io.sluice.actors.subscription.SubscriptionException.Code;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.security.identity.UserText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The one member of a share group that stands for all its workers on this node; thousands of browsers would exceed the group's size. It subscribes to the topics of its workers, is assigned all
 * their partitions, and leaves when the last worker has gone.
 *
 * <p>Thread-safe. Its monitor also guards its {@link MemberTopic}s.
 */
final class SharedMember {
    /** How long new workers wait for a coordinator, and for the start offsets of their partitions. */
    private static final int JOIN_MS = 30_000;

    /** The topics of one worker. */
    record Registration(List<MemberTopic> topics) {}

    final Queues queues;
    final String group;
    private final String memberId = UUID.randomUUID().toString();
    private final Map<UUID, MemberTopic> topics = new HashMap<>();
    private final SplittableRandom turns = new SplittableRandom(0);
    private PartitionSet assignment = PartitionSet.EMPTY;
    private int epoch = EpochHeartbeat.JOIN;
    private boolean asking;
    private boolean retired;
    private Runnable cancelTimer = () -> {};

    SharedMember(Queues queues, String group) {
        this.queues = queues;
        this.group = group;
    }

    /** Returns null if the member has left the group and was removed. */
    synchronized Registration register(List<TopicInfo> wanted) {
        if (retired) {
            return null;
        }
        int before = topics.size();
        List<MemberTopic> registered = new ArrayList<>();
        for (TopicInfo info : wanted) {
            MemberTopic topic = topics.computeIfAbsent(info.id(), id -> new MemberTopic(this, info));
            topic.enter();
            registered.add(topic);
        }
        if (topics.size() > before) {
            heartbeat();
        }
        return new Registration(registered);
    }

    /** @param keepMs how long the member stays subscribed for this worker */
    synchronized void leave(Registration registration, int keepMs) {
        registration.topics().forEach(topic -> topic.leave(keepMs));
        if (registration.topics().stream().anyMatch(MemberTopic::isUnused)) {
            heartbeat();
        }
    }

    synchronized void offer(PendingFetch fetch) {
        // A fetch begins with a random topic, so that a busy one does not starve the rest.
        int count = fetch.topics.size();
        int first = turns.nextInt(count);
        for (int i = 0; i < count; i++) {
            fetch.topics.get((first + i) % count).offer(fetch);
        }
    }

    /** Ends a fetch without records, unless a partition is already locking some for it. */
    synchronized void withdraw(PendingFetch fetch) {
        fetch.withdrawn = true;
        if (!fetch.acquiring) {
            fetch.dequeue();
            fetch.result.complete(null);
        }
    }

    /** Runs the action under the monitor, and never on the thread of the actor that answered. */
    <R> void on(CompletionStage<R> answer, Consumer<R> action) {
        answer.thenAccept(response -> queues.timers.execute(() -> {
            synchronized (this) {
                action.accept(response);
            }
        }));
    }

    /** Drops the topics that are unused or deleted, and reports the rest to the coordinator. */
    synchronized void heartbeat() {
        if (asking || retired) {
            return;
        }
        cancelTimer.run();
        for (MemberTopic topic : List.copyOf(topics.values())) {
            topic.startIfReady();
            if (topic.isUnused() || topic.isDeleted()) {
                drop(topic, Code.TOPIC_DELETED, "topic '" + topic.name + "' was deleted");
            } else if (!topic.started.isDone() && queues.timers.nowMs() - topic.sinceMs > JOIN_MS) {
                drop(
                        topic,
                        Code.COORDINATOR_NOT_AVAILABLE,
                        "group " + UserText.quoted(group) + " was not ready within " + JOIN_MS + " ms: "
                                + Objects.requireNonNullElse(topic.refusal, "retry later"));
            }
        }
        if (topics.isEmpty()) {
            retired = true;
            epoch = EpochHeartbeat.LEAVE;
            queues.retired(this);
        }
        asking = true;
        Set<String> names = topics.values().stream().map(topic -> topic.name).collect(Collectors.toSet());
        var request =
                EpochHeartbeat.shareAll(group, memberId, epoch, "sluice-queues", "node-" + queues.node.id(), names);
        on(queues.node.groupAccess().ask(request, Queues.TIMEOUT_MS), answer -> answered(answer, names));
    }

    private void answered(GroupResponse.Assigned answer, Set<String> names) {
        asking = false;
        int waitMs = Queues.RETRY_MS;
        switch (answer.error()) {
            case NONE -> {
                epoch = answer.memberEpoch();
                assignment = answer.assignment() == null ? assignment : answer.assignment();
                topics.values().stream()
                        .filter(topic -> names.contains(topic.name))
                        .forEach(topic -> topic.assign(assignment.partitions(topic.id)));
                if (topics.values().stream().allMatch(topic -> topic.isAssigned() && !topic.isUnused())) {
                    waitMs = answer.heartbeatIntervalMs();
                }
            }
            // Joining again returns the whole assignment, which a lost response may have changed.
            case UNKNOWN_MEMBER_ID,
                    FENCED_MEMBER_EPOCH,
                    NOT_COORDINATOR,
                    COORDINATOR_NOT_AVAILABLE,
                    COORDINATOR_LOAD_IN_PROGRESS,
                    REQUEST_TIMED_OUT -> epoch = EpochHeartbeat.JOIN;
            default -> {
                String reason = answer.message() == null ? answer.error().name() : answer.message();
                List.copyOf(topics.values())
                        .forEach(topic -> drop(
                                topic,
                                Code.GROUP_REFUSED,
                                "could not join group " + UserText.quoted(group) + ": " + reason));
            }
        }
        if (topics.isEmpty()) {
            heartbeat();
        } else {
            cancelTimer = queues.timers.after(waitMs, this::heartbeat);
        }
    }

    private void drop(MemberTopic topic, Code code, String message) {
        topics.remove(topic.id);
        topic.end(new SubscriptionException(code, message));
    }
}
