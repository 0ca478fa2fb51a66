/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.ClusterView;
import io.sluice.actors.group.ClusterView.Timing;
import io.sluice.actors.group.ClusterView.Topic;
import io.sluice.actors.group.GroupRequest.EpochHeartbeat;
import io.sluice.actors.group.GroupState;
import io.sluice.actors.group.GroupType;
import io.sluice.actors.group.assignor.Assignor;
import io.sluice.actors.group.record.GroupEvent.PartSaved;
import io.sluice.actors.group.record.GroupPart;
import io.sluice.actors.group.record.GroupPart.Current;
import io.sluice.actors.group.record.GroupPart.GroupEpoch;
import io.sluice.actors.group.record.GroupPart.Matches;
import io.sluice.actors.group.record.GroupPart.Profile;
import io.sluice.actors.group.record.GroupPart.ShareTopics;
import io.sluice.actors.group.record.GroupPart.StoredTopology;
import io.sluice.actors.group.record.GroupPart.Target;
import io.sluice.actors.group.record.GroupPart.TargetEpoch;
import io.sluice.actors.group.record.PartKey;
import io.sluice.actors.group.record.PartKey.Kind;
import io.sluice.actors.group.streams.Topology;
import io.sluice.log.ErrorCode;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

/** The state of a consumer, share or streams group. Each method that changes a stored part also emits its record and updates the indexes and metrics. */
public final class EpochGroup {
    final String id;
    final GroupType type;
    final Subscriptions subscriptions = new Subscriptions();
    final PartitionOwners owners = new PartitionOwners();
    final BackgroundJob assigning;
    final BackgroundJob matching;
    final BackgroundJob sharing;

    /** Null unless this is a streams group. */
    final StreamsState streams;

    /** The subscribed topics that can be assigned, as of the group epoch. The map is replaced, never changed. */
    Map<UUID, Topic> topics = Map.of();

    /** The regular expressions must be matched again. */
    boolean matchesOutdated;

    /** The group is too large for a classic record. It is not tried again until a member leaves. */
    boolean downgradeRefused;

    /** Fails the administrative request that waits for share state; null if there is none. */
    Consumer<ErrorCode> waitingAdmin;

    /** The number of consecutive failures to change share state. */
    int shareFailures;

    private final EpochContext context;
    private final Map<String, EpochMember> members = new LinkedHashMap<>();
    private final Map<String, EpochMember> instances = new HashMap<>();
    private GroupEpoch epoch = new GroupEpoch(0, 0);
    private TargetEpoch target = new TargetEpoch(0, 0);
    private ShareTopics shareTopics = ShareTopics.NONE;
    private Timing timing;
    private long timingOffset = -1;
    private int settled;
    private int hurried;
    private long bytes;
    private GroupState counted;
    private boolean restoring;
    private boolean disposed;

    EpochGroup(String id, GroupType type, EpochContext context) {
        this.id = id;
        this.type = type;
        this.context = context;
        this.assigning = new BackgroundJob(context.deadlines());
        this.matching = new BackgroundJob(context.deadlines());
        this.sharing = new BackgroundJob(context.deadlines());
        this.streams = type == GroupType.STREAMS ? new StreamsState(this, context) : null;
        charge(Sizes.GROUP_BYTES + Sizes.of(id));
    }

    public String id() {
        return id;
    }

    public GroupType type() {
        return type;
    }

    public boolean isEmpty() {
        return members.isEmpty();
    }

    /** When the last member left; meaningful only while the group is empty. */
    public long emptySinceMs() {
        return target.timeMs();
    }

    /** Includes the matches of regular expressions. Null while one of them is unresolved. */
    public Set<String> subscribedTopics() {
        if (streams != null) {
            return isEmpty() ? Set.of() : streams.plan().inputs();
        }
        return subscriptions.regexes().stream().anyMatch(subscriptions::isUnresolved) ? null : subscriptions.topics();
    }

    public GroupState state() {
        if (isEmpty()) {
            return GroupState.EMPTY;
        } else if (type == GroupType.SHARE) {
            return GroupState.STABLE;
        } else if (streams != null && !streams.isReady()) {
            return GroupState.NOT_READY;
        } else if (epoch() > targetEpoch()) {
            return GroupState.ASSIGNING;
        }
        return settled < size() ? GroupState.RECONCILING : GroupState.STABLE;
    }

    int epoch() {
        return epoch.epoch();
    }

    long topicsHash() {
        return epoch.topicsHash();
    }

    int targetEpoch() {
        return target.epoch();
    }

    public boolean hasDeliveryState(UUID topicId, int partition) {
        return shareTopics.initialized().contains(topicId, partition);
    }

    ShareTopics shareTopics() {
        return shareTopics;
    }

    int size() {
        return members.size();
    }

    Collection<EpochMember> members() {
        return members.values();
    }

    /** Null if there is none. */
    EpochMember member(String memberId) {
        return members.get(memberId);
    }

    /** Null if there is none, or if the instance id is null. */
    EpochMember memberOfInstance(String instanceId) {
        return instances.get(instanceId);
    }

    /** The member that sends a request. The instance id may be null. */
    EpochMember require(String memberId, String instanceId) {
        EpochMember member = instanceId == null ? member(memberId) : memberOfInstance(instanceId);
        if (member == null) {
            throw Refusal.unknownMember(id, memberId);
        } else if (!member.id.equals(memberId)) {
            throw new Refusal(
                    ErrorCode.FENCED_INSTANCE_ID, "Another member has taken over instance id " + instanceId + ".");
        }
        return member;
    }

    boolean subscribes(EpochMember member, UUID topicId) {
        Topic topic = topics.get(topicId);
        return topic != null
                && (streams != null
                        || member.profile.topics().contains(topic.name())
                        || subscriptions.found(member.profile).contains(topic.name()));
    }

    String assignor() {
        if (streams != null) {
            return "sticky";
        }
        return type == GroupType.SHARE
                ? Assignor.SIMPLE
                : subscriptions.assignor(context.settings().assignors());
    }

    ClusterView cluster() {
        return context.cluster();
    }

    Timing timing() {
        ClusterView cluster = context.cluster();
        if (cluster.offset() != timingOffset) {
            timing = cluster.timing(type, id);
            timingOffset = cluster.offset();
        }
        return timing;
    }

    /** Notes whether a member sends its heartbeats early, and returns how many do. */
    int hurry(EpochMember member, boolean hurries) {
        hurried += Boolean.compare(hurries, member.hurried);
        member.hurried = hurries;
        return hurried;
    }

    boolean isDisposed() {
        return disposed;
    }

    /** Runs changes that are already in the log. */
    void restore(Runnable changes) {
        restoring = true;
        changes.run();
        restoring = false;
    }

    void setEpoch(GroupEpoch next) {
        epoch = next;
        save(Kind.GROUP, null, next);
    }

    /** The epoch must be one that no member has yet. */
    void setTargetEpoch(TargetEpoch next) {
        target = next;
        settled = 0;
        save(Kind.TARGET_EPOCH, null, next);
    }

    void setTopology(Topology next) {
        streams.setTopology(next);
        save(Kind.TOPOLOGY, null, new StoredTopology(next));
    }

    void setShareTopics(ShareTopics next) {
        if (!next.equals(shareTopics)) {
            charge(Sizes.of(next) - Sizes.of(shareTopics));
            shareTopics = next;
            save(Kind.SHARE_TOPICS, null, next);
        }
    }

    /** Null removes the matches. */
    void setMatches(String regex, Matches next) {
        Matches before = next == null ? subscriptions.matches.remove(regex) : subscriptions.matches.put(regex, next);
        charge((next == null ? 0 : Sizes.of(next.topics())) - (before == null ? 0 : Sizes.of(before.topics())));
        save(Kind.REGEX, regex, next);
    }

    void add(EpochMember member) {
        members.put(member.id, member);
        if (member.profile.instanceId() != null) {
            instances.put(member.profile.instanceId(), member);
        }
        count(member, 1);
        save(Kind.MEMBER, member.id, member.profile);
        saveTarget(member);
    }

    void remove(EpochMember member) {
        members.remove(member.id);
        instances.remove(member.profile.instanceId(), member);
        count(member, -1);
        hurry(member, false);
        cancelTimers(member);
        save(Kind.CURRENT, member.id, null);
        save(Kind.TARGET, member.id, null);
        save(Kind.MEMBER, member.id, null);
    }

    /** A static member returns with another id. It keeps its subscription, its target and its partitions. */
    void rename(EpochMember member, String memberId) {
        remove(member);
        member.id = memberId;
        add(member);
        setCurrent(member, Reconciler.restart(member.current.assigned(), EpochHeartbeat.JOIN));
    }

    void setProfile(EpochMember member, Profile next) {
        if (!next.equals(member.profile)) {
            subscriptions.count(member.profile, -1);
            subscriptions.count(next, 1);
            charge(Sizes.of(next) - Sizes.of(member.profile));
            // Tasks are counted by process, which the profile names.
            countCurrent(member, -1);
            member.profile = next;
            countCurrent(member, 1);
            save(Kind.MEMBER, member.id, next);
        }
    }

    void setTarget(EpochMember member, PartitionSet next) {
        if (!next.equals(member.target)) {
            charge(Sizes.of(next) - Sizes.of(member.target));
            member.target = next;
            saveTarget(member);
        }
    }

    void setCurrent(EpochMember member, Current next) {
        countCurrent(member, -1);
        charge(Sizes.of(next) - Sizes.of(member.current));
        member.current = next;
        countCurrent(member, 1);
        save(Kind.CURRENT, member.id, streams == null ? next : next.named(streams.names()));
    }

    /** Removes all records of the group, and disposes of it. */
    void delete() {
        List.copyOf(members()).forEach(this::remove);
        save(Kind.TARGET_EPOCH, null, null);
        List.copyOf(subscriptions.matches.keySet()).forEach(regex -> setMatches(regex, null));
        if (type == GroupType.SHARE) {
            save(Kind.SHARE_TOPICS, null, null);
        } else if (streams != null) {
            save(Kind.TOPOLOGY, null, null);
        }
        save(Kind.GROUP, null, null);
        dispose();
    }

    void dispose() {
        disposed = true;
        members().forEach(this::cancelTimers);
        assigning.cancel();
        matching.cancel();
        sharing.cancel();
        if (streams != null) {
            streams.endDelay();
        }
        charge(-bytes);
        context.metrics().moved(counted, null);
    }

    private void cancelTimers(EpochMember member) {
        context.deadlines().cancel(member.session);
        context.deadlines().cancel(member.rebalance);
    }

    private void count(EpochMember member, int by) {
        subscriptions.count(member.profile, by);
        countCurrent(member, by);
        charge(by * Sizes.of(member));
    }

    private void countCurrent(EpochMember member, int by) {
        if (type != GroupType.SHARE) {
            owners.count(member.current.assigned(), by);
            owners.count(member.current.revoking(), by);
        }
        if (streams != null) {
            streams.countTasks(member, by);
        }
        settled += member.hasReached(targetEpoch()) ? by : 0;
    }

    void charge(long more) {
        bytes += more;
        context.metrics().memoryBytes().add(more);
    }

    private void saveTarget(EpochMember member) {
        Target part = new Target(member.target);
        save(Kind.TARGET, member.id, streams == null ? part : part.named(streams.names()));
    }

    private void save(Kind kind, String name, GroupPart value) {
        if (!restoring) {
            context.outbox().emit(new PartSaved(new PartKey(type, kind, id, name), value));
            context.outbox().keepTogether(context.settings().maxUnitBytes());
        }
        countState();
    }

    void countState() {
        if (state() != counted) {
            context.metrics().moved(counted, state());
            counted = state();
        }
    }
}
