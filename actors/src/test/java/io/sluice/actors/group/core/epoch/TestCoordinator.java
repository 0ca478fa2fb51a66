/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.coordinator.Answer;
import io.sluice.actors.coordinator.Deadlines;
import io.sluice.actors.coordinator.Effects;
import io.sluice.actors.group.Bytes;
import io.sluice.actors.group.ClusterView;
import io.sluice.actors.group.EpochSettings;
import io.sluice.actors.group.GroupEnvironment;
import io.sluice.actors.group.GroupMetrics;
import io.sluice.actors.group.GroupRequest;
import io.sluice.actors.group.GroupRequest.Commit;
import io.sluice.actors.group.GroupRequest.Describe;
import io.sluice.actors.group.GroupRequest.DescribeEpochGroup;
import io.sluice.actors.group.GroupRequest.DescribeStreamsGroup;
import io.sluice.actors.group.GroupRequest.FetchOffsets;
import io.sluice.actors.group.GroupRequest.NewOffset;
import io.sluice.actors.group.GroupRequest.PartitionKey;
import io.sluice.actors.group.GroupResponse;
import io.sluice.actors.group.GroupResponse.Assigned;
import io.sluice.actors.group.GroupResponse.EpochGroupDescribed;
import io.sluice.actors.group.GroupResponse.StreamsGroupDescribed;
import io.sluice.actors.group.GroupResponse.TasksAssigned;
import io.sluice.actors.group.GroupSettings;
import io.sluice.actors.group.GroupState;
import io.sluice.actors.group.GroupType;
import io.sluice.actors.group.core.GroupShard;
import io.sluice.actors.group.record.GroupEvent;
import io.sluice.actors.group.record.GroupRecords;
import io.sluice.actors.share.CoordinatorTerm;
import io.sluice.actors.share.ShareStates;
import io.sluice.log.ErrorCode;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** A shard with a log of real record bytes, topics, share state and a clock, all driven by the test. */
final class TestCoordinator implements ClusterView, ShareStates {
    static final String GROUP = "g";

    final GroupMetrics metrics = new GroupMetrics();
    final List<GroupEvent> log = new ArrayList<>();

    /** The calls of {@link ShareStates}, as text. */
    final List<String> stateCalls = new ArrayList<>();

    CompletableFuture<ErrorCode> stateResult = CompletableFuture.completedFuture(ErrorCode.NONE);
    Timing timing = Timing.DEFAULTS;
    StreamsSettings streams = new StreamsSettings(0, 0);
    GroupShard shard;
    long nowMs = 1_000_000;

    private final EpochSettings settings;
    private final Map<String, Topic> topics = new TreeMap<>();
    private Queue<Deadlines.LongAction> resumed;
    private long offset;
    private long bytesElsewhere;
    private int ids;

    TestCoordinator() {
        this(EpochSettings.DEFAULTS);
    }

    TestCoordinator(EpochSettings settings) {
        this.settings = settings;
        load();
    }

    static UUID id(String topic) {
        return new UUID(1, topic.hashCode());
    }

    static PartitionSet partitions(String topic, Integer... numbers) {
        return PartitionSet.of(Map.of(id(topic), List.of(numbers)));
    }

    /** Creates a topic or changes its size; 0 deletes it. */
    void resize(String name, int partitions) {
        offset++;
        if (partitions == 0) {
            topics.remove(name);
            shard.topicsDeleted(List.of(name));
        } else {
            topics.put(name, new Topic(id(name), name, partitions));
        }
        shard.topicsChanged(nowMs);
    }

    void configure(StreamsSettings next) {
        offset++;
        streams = next;
    }

    /** Sets the memory that the node's other shards use. */
    void useMemoryElsewhere(long bytes) {
        metrics.memoryBytes().add(bytes - bytesElsewhere);
        bytesElsewhere = bytes;
    }

    Assigned send(Beat beat) {
        return ask(beat.build());
    }

    TasksAssigned send(StreamsBeat beat) {
        return ask(beat.build());
    }

    <R extends GroupResponse> R ask(GroupRequest<R> request) {
        List<R> answers = submit(request);
        assertThat(answers).hasSize(1);
        return answers.get(0);
    }

    /** The list receives the answer, now or later. */
    <R extends GroupResponse> List<R> submit(GroupRequest<R> request) {
        List<R> answers = new ArrayList<>();
        shard.handle(request, answers::add, nowMs);
        settle();
        return answers;
    }

    EpochGroupDescribed describe() {
        return ask(new DescribeEpochGroup(GROUP, type()));
    }

    StreamsGroupDescribed describeStreams() {
        return ask(new DescribeStreamsGroup(GROUP));
    }

    GroupType type() {
        return ask(new Describe(GROUP)).type();
    }

    ErrorCode commit(String member, int epoch, int partition) {
        return ask(new Commit(
                        GROUP,
                        epoch,
                        member,
                        null,
                        -1,
                        true,
                        List.of(new NewOffset("t", id("t"), partition, 7, -1, ""))))
                .error();
    }

    Set<PartitionKey> committed() {
        return ask(new FetchOffsets(GROUP, null)).offsets().keySet();
    }

    void pass(long ms) {
        nowMs += ms;
        shard.advance(nowMs);
        settle();
    }

    /** Commits all events, gives all answers, and completes all background work. */
    void settle() {
        for (boolean busy = true; busy; ) {
            Effects<GroupEvent> effects = shard.drain();
            log.addAll(effects.events());
            effects.answers().forEach(Answer::give);
            busy = completeWork() || !effects.isEmpty();
        }
    }

    boolean completeWork() {
        Deadlines.LongAction action = resumed.poll();
        if (action != null) {
            action.at(nowMs);
        }
        return action != null;
    }

    /** Removes a random selection of the records that have a successor with the same key. */
    void compact(Random random) {
        Set<Bytes> later = new HashSet<>();
        for (int i = log.size() - 1; i >= 0; i--) {
            if (!later.add(Bytes.of(GroupRecords.key(log.get(i)))) && random.nextBoolean()) {
                log.remove(i);
            }
        }
    }

    /** Fails over to a node that has not yet heard of a topic. */
    void failOverWithout(String topic) {
        topics.remove(topic);
        failOver();
    }

    void failOver() {
        shard.dispose(ErrorCode.NOT_COORDINATOR);
        shard.drain().answers().forEach(answer -> answer.fail(ErrorCode.NOT_COORDINATOR));
        assertThat(metrics.memoryBytes().sum()).isEqualTo(bytesElsewhere);
        assertThat(GroupState.values()).allMatch(state -> metrics.groups(state) == 0);
        load();
    }

    private void load() {
        resumed = new ArrayDeque<>();
        shard = new GroupShard(
                GroupSettings.DEFAULTS.withInitialRebalanceDelayMs(0),
                metrics,
                () -> "id" + ids++,
                new GroupEnvironment(settings, () -> this, this, Runnable::run, Runnable::run),
                resumed::add);
        for (GroupEvent event : log) {
            byte[] value = GroupRecords.value(event);
            shard.replay(GroupRecords.read(
                    ByteBuffer.wrap(GroupRecords.key(event)), value == null ? null : ByteBuffer.wrap(value)));
        }
        shard.begin(nowMs);
        settle();
    }

    @Override
    public long offset() {
        return offset;
    }

    @Override
    public Collection<String> topicNames() {
        return topics.keySet();
    }

    @Override
    public Optional<Topic> topic(String name) {
        return Optional.ofNullable(topics.get(name));
    }

    @Override
    public Timing timing(GroupType type, String groupId) {
        return timing;
    }

    @Override
    public StreamsSettings streams(String groupId) {
        return streams;
    }

    @Override
    public CompletableFuture<ErrorCode> initialize(
            String group, CoordinatorTerm term, int stateEpoch, UUID topicId, Map<Integer, Long> startOffsets) {
        stateCalls.add("initialize " + new TreeMap<>(startOffsets) + " at " + stateEpoch);
        return stateResult;
    }

    @Override
    public CompletableFuture<ErrorCode> delete(
            String group, CoordinatorTerm term, int stateEpoch, UUID topicId, Collection<Integer> partitions) {
        stateCalls.add("delete " + partitions + " at " + stateEpoch);
        return stateResult;
    }
}
