/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import io.sluice.actors.group.GroupRequest;
import io.sluice.actors.group.GroupRequest.AlterShareOffsets;
import io.sluice.actors.group.GroupRequest.DeleteGroup;
import io.sluice.actors.group.GroupRequest.DeleteOffsets;
import io.sluice.actors.group.GroupRequest.DeleteShareOffsets;
import io.sluice.actors.group.GroupRequest.Describe;
import io.sluice.actors.group.GroupRequest.DescribeEpochGroup;
import io.sluice.actors.group.GroupRequest.DescribeStreamsGroup;
import io.sluice.actors.group.GroupRequest.EpochHeartbeat;
import io.sluice.actors.group.GroupRequest.Heartbeat;
import io.sluice.actors.group.GroupRequest.Join;
import io.sluice.actors.group.GroupRequest.Leave;
import io.sluice.actors.group.GroupRequest.StreamsHeartbeat;
import io.sluice.actors.group.GroupRequest.Sync;
import io.sluice.actors.group.GroupResponse;
import io.sluice.actors.group.GroupType;
import io.sluice.actors.group.record.GroupEvent;
import io.sluice.actors.group.record.GroupEvent.GroupSaved;
import io.sluice.actors.group.record.GroupEvent.PartSaved;
import io.sluice.log.ErrorCode;
import java.util.Set;
import java.util.function.Consumer;

/** The consumer, share and streams groups of one shard: passes each request to the class that handles it. This class is not thread-safe. */
public final class EpochGroups {
    /** A check visits every subscription, so topics that are created in quick succession share one. */
    private static final int TOPIC_CHECK_PAUSE_MS = 250;

    private final EpochContext context;
    private final Directory directory;
    private final LoadedParts loaded = new LoadedParts();
    private final Targets targets;
    private final RegexTopics regexes;
    private final ShareInitialization shares;
    private final ShareAdministration administration;
    private final Downgrade downgrade;
    private final Members members;
    private final Heartbeats heartbeats;
    private final StreamsHeartbeats streamsHeartbeats;
    private final ClassicMembers classicMembers;
    private final BackgroundJob topicCheck;

    public EpochGroups(EpochContext context, ClassicSide classic) {
        this.context = context;
        directory = new Directory(context, classic);
        targets = new Targets(context);
        regexes = new RegexTopics(context, targets);
        shares = new ShareInitialization(context, targets);
        administration = new ShareAdministration(context, directory, targets, shares);
        downgrade = new Downgrade(context, directory);
        members = new Members(context, targets, regexes, shares, downgrade);
        heartbeats = new Heartbeats(context, directory, members, new Upgrade(context, directory, members, targets));
        streamsHeartbeats = new StreamsHeartbeats(context, directory, members, targets);
        classicMembers = new ClassicMembers(context, members, downgrade);
        topicCheck = new BackgroundJob(context.deadlines());
    }

    /** Returns false, without an answer, if the request concerns committed offsets or a classic group. A Join must have valid fields. */
    public boolean handle(GroupRequest<?> request, Consumer<GroupResponse> reply, long nowMs) {
        try {
            if (request instanceof EpochHeartbeat heartbeat) {
                context.outbox().answer(reply, heartbeats.handle(heartbeat, nowMs));
            } else if (request instanceof StreamsHeartbeat heartbeat) {
                context.outbox().answer(reply, streamsHeartbeats.handle(heartbeat, nowMs));
            } else if (request instanceof DescribeStreamsGroup) {
                EpochGroup group = directory.require(request.groupId(), GroupType.STREAMS);
                context.outbox().answer(reply, EpochDescriptions.describeStreams(group));
            } else if (request instanceof DescribeEpochGroup describe) {
                context.outbox()
                        .answer(
                                reply,
                                EpochDescriptions.describe(directory.require(describe.groupId(), describe.type())));
            } else if (request instanceof AlterShareOffsets alter) {
                administration.alter(alter, reply, nowMs);
            } else if (request instanceof DeleteShareOffsets delete) {
                administration.deleteOffsets(delete, reply, nowMs);
            } else if (request instanceof DeleteGroup delete && administration.awaitsFirstWorker(delete.groupId())) {
                directory.create(delete.groupId(), GroupType.SHARE, nowMs);
                administration.deleteGroup(delete, reply, nowMs);
            } else {
                EpochGroup group = directory.find(request.groupId());
                return group != null && handleClassic(group, request, reply, nowMs);
            }
        } catch (Refusal refusal) {
            context.outbox().answer(reply, request.failed(refusal.error, refusal.getMessage()));
        }
        return true;
    }

    private boolean handleClassic(
            EpochGroup group, GroupRequest<?> request, Consumer<GroupResponse> reply, long nowMs) {
        boolean share = group.type == GroupType.SHARE;
        if (request instanceof Heartbeat heartbeat) {
            context.outbox().answer(reply, classicMembers.heartbeat(group, heartbeat, nowMs));
        } else if (request instanceof Join && !share && group.isEmpty()) {
            downgrade.ofEmpty(group, nowMs);
            return false;
        } else if (request instanceof Join join) {
            context.outbox().answer(reply, classicMembers.join(group, join, nowMs));
        } else if (request instanceof Sync sync) {
            context.outbox().answer(reply, classicMembers.sync(group, sync, nowMs));
        } else if (request instanceof Leave leave && !share) {
            context.outbox().answer(reply, classicMembers.leave(group, leave, nowMs));
        } else if (request instanceof Describe) {
            context.outbox().answer(reply, EpochDescriptions.inClassicTerms(group));
        } else if (request instanceof DeleteGroup delete && share) {
            administration.deleteGroup(delete, reply, nowMs);
        } else if (request instanceof DeleteOffsets && share) {
            throw Refusal.wrongType(group.id, GroupType.CONSUMER);
        } else {
            return false;
        }
        return true;
    }

    /** Removes the records of an empty consumer or streams group. */
    public void delete(EpochGroup group) {
        directory.delete(group);
    }

    /** Topics were created or deleted, or have more partitions. */
    public void topicsChanged(long nowMs) {
        if (!directory.all().isEmpty() && topicCheck.tryStart(nowMs, this::topicsChanged)) {
            for (EpochGroup group : directory.all()) {
                group.matchesOutdated = true;
                regexes.refresh(group, nowMs);
                targets.checkTopics(group, nowMs);
                shares.resume(group, nowMs);
            }
            topicCheck.end(nowMs + TOPIC_CHECK_PAUSE_MS);
        }
    }

    public void topicsDeleted(Set<String> topics) {
        directory.all().forEach(group -> shares.topicsDeleted(group, topics));
    }

    public void replay(GroupEvent event) {
        if (event instanceof PartSaved part) {
            loaded.put(part.key(), part.value());
        } else if (event instanceof GroupSaved classic) {
            loaded.discard(classic.groupId());
        }
    }

    /** Builds the groups from the replayed records, and continues what the last coordinator left unfinished. */
    public void begin(long nowMs) {
        loaded.build(directory, members, targets, nowMs);
        topicsChanged(nowMs);
    }

    public void dispose(ErrorCode error) {
        for (EpochGroup group : directory.all()) {
            if (group.waitingAdmin != null) {
                group.waitingAdmin.accept(error);
            }
            group.dispose();
        }
        directory.all().clear();
    }
}
