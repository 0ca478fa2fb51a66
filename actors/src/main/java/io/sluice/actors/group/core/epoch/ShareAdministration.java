/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import io.sluice.actors.group.ClusterView.Topic;
import io.sluice.actors.group.GroupRequest;
import io.sluice.actors.group.GroupRequest.AlterShareOffsets;
import io.sluice.actors.group.GroupRequest.DeleteGroup;
import io.sluice.actors.group.GroupRequest.DeleteShareOffsets;
import io.sluice.actors.group.GroupRequest.PartitionKey;
import io.sluice.actors.group.GroupResponse;
import io.sluice.actors.group.GroupResponse.Committed;
import io.sluice.actors.group.GroupResponse.Outcome;
import io.sluice.actors.group.GroupResponse.ShareOffsetsDeleted;
import io.sluice.actors.group.GroupType;
import io.sluice.actors.share.ShareStates;
import io.sluice.log.ErrorCode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Resets and deletes the offsets of share groups, and deletes the groups. Each request is answered when the delivery state has changed. */
final class ShareAdministration {
    /** Clients retry after this error without looking for another coordinator. */
    private static final ErrorCode RETRY = ErrorCode.COORDINATOR_LOAD_IN_PROGRESS;

    private final EpochContext context;
    private final Directory directory;
    private final Targets targets;
    private final ShareInitialization initialization;

    ShareAdministration(
            EpochContext context, Directory directory, Targets targets, ShareInitialization initialization) {
        this.context = context;
        this.directory = directory;
        this.targets = targets;
        this.initialization = initialization;
    }

    void alter(AlterShareOffsets request, Consumer<GroupResponse> reply, long nowMs) {
        if (request.groupId().isEmpty()) {
            throw new Refusal(ErrorCode.INVALID_GROUP_ID);
        } else if (!directory.classic.exists(request.groupId())) {
            context.requireMemory();
            directory.create(request.groupId(), GroupType.SHARE, nowMs);
        }
        EpochGroup group = idleGroup(request);
        if (!group.shareTopics().deleting().isEmpty()) {
            throw new Refusal(RETRY);
        }
        Map<Topic, Map<Integer, Long>> startOffsets = new HashMap<>();
        Map<PartitionKey, ErrorCode> outcome = new HashMap<>();
        request.startOffsets().forEach((key, offset) -> {
            Topic topic = context.cluster().topic(key.topic()).orElse(null);
            if (topic == null || key.partition() < 0 || key.partition() >= topic.partitions()) {
                outcome.put(key, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
            } else if (offset < ShareStates.BY_RESET_POLICY) {
                outcome.put(key, ErrorCode.INVALID_REQUEST);
            } else {
                startOffsets.computeIfAbsent(topic, any -> new HashMap<>()).put(key.partition(), offset);
                outcome.put(key, ErrorCode.NONE);
            }
        });
        // The new epoch fences partition leaders that still write the old state.
        targets.raiseEpoch(group, nowMs);
        initialization.initialize(
                group, startOffsets, answerLater(group, request, reply, () -> new Committed(ErrorCode.NONE, outcome)));
    }

    void deleteOffsets(DeleteShareOffsets request, Consumer<GroupResponse> reply, long nowMs) {
        EpochGroup group = idleGroup(request);
        Set<UUID> topicIds = new HashSet<>();
        Map<String, ErrorCode> outcome = new LinkedHashMap<>();
        for (String name : request.topics()) {
            Optional<UUID> id = context.cluster()
                    .topic(name)
                    .map(Topic::id)
                    .filter(group.shareTopics().names()::containsKey);
            id.ifPresent(topicIds::add);
            outcome.put(name, id.isPresent() ? ErrorCode.NONE : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        }
        initialization.delete(
                group,
                topicIds,
                answerLater(group, request, reply, () -> new ShareOffsetsDeleted(ErrorCode.NONE, outcome)),
                nowMs);
    }

    /** Such a queue has no group yet, but it holds records back, so it must be possible to delete it. */
    boolean awaitsFirstWorker(String groupId) {
        return !directory.classic.exists(groupId) && context.cluster().hasQueue(groupId);
    }

    void deleteGroup(DeleteGroup request, Consumer<GroupResponse> reply, long nowMs) {
        EpochGroup group = idleGroup(request);
        Consumer<ErrorCode> then = answerLater(group, request, reply, () -> {
            directory.delete(group);
            directory.classic.forget(group.id);
            return new Outcome(ErrorCode.NONE);
        });
        initialization.delete(group, group.shareTopics().names().keySet(), then, nowMs);
    }

    private EpochGroup idleGroup(GroupRequest<?> request) {
        EpochGroup group = directory.require(request.groupId(), GroupType.SHARE);
        if (!group.isEmpty()) {
            throw new Refusal(ErrorCode.NON_EMPTY_GROUP);
        } else if (group.sharing.isRunning()) {
            throw new Refusal(RETRY);
        }
        return group;
    }

    private Consumer<ErrorCode> answerLater(
            EpochGroup group,
            GroupRequest<?> request,
            Consumer<GroupResponse> reply,
            Supplier<GroupResponse> complete) {
        group.waitingAdmin = error -> context.outbox().answer(reply, request.failed(error));
        return error -> {
            group.waitingAdmin = null;
            context.outbox().answer(reply, error == ErrorCode.NONE ? complete.get() : request.failed(RETRY));
        };
    }
}
