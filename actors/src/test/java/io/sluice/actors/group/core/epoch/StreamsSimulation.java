/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import static io.sluice.actors.group.core.epoch.TestCoordinator.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.coordinator.Answer;
import io.sluice.actors.coordinator.Effects;
import io.sluice.actors.group.ClusterView.StreamsSettings;
import io.sluice.actors.group.GroupRequest;
import io.sluice.actors.group.GroupRequest.Commit;
import io.sluice.actors.group.GroupRequest.DescribeStreamsGroup;
import io.sluice.actors.group.GroupRequest.NewOffset;
import io.sluice.actors.group.GroupResponse;
import io.sluice.actors.group.GroupResponse.StreamsGroupDescribed;
import io.sluice.actors.group.GroupResponse.TasksAssigned;
import io.sluice.actors.group.core.epoch.SimulatedTopology.Task;
import io.sluice.actors.group.core.epoch.StreamsInvariants.Ownership;
import io.sluice.actors.group.record.GroupEvent;
import io.sluice.actors.group.streams.Status;
import io.sluice.actors.group.streams.Tasks;
import io.sluice.log.ErrorCode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Stream threads and their coordinator on a network that delays and loses messages. Threads and processes come and go, topics and settings change, and the
 * coordinator fails over to a compacted log without its uncommitted events.
 */
final class StreamsSimulation {
    /** Mistakes that are planted at the edge of the shard, to prove that the simulation finds them. */
    enum Mistake {
        NONE,
        IGNORING_PROCESSES,
        NOT_REPEATING_LOST_ASSIGNMENTS,
        ACCEPTING_STALE_COMMITS_OF_STANDBYS
    }

    private static final int STEPS = 2_000;
    private static final int PROCESSES = 4;
    private static final int THREADS_MAX = 7;

    private final TestCoordinator coordinator = new TestCoordinator();
    private final Queue<Effects<GroupEvent>> uncommitted = new ArrayDeque<>();
    private final List<SimulatedThread> threads = new ArrayList<>();
    private final List<SimulatedThread> started = new ArrayList<>();
    private final Map<String, Tasks> lost = new HashMap<>();
    private final Random random;
    private final Mistake mistake;
    private final SimulatedTopology topology;
    private final StreamsInvariants invariants;

    /** How many targets came from the background. */
    int backgroundResults;

    StreamsSimulation(long seed, int extraTasks, Mistake mistake) {
        this.random = new Random(seed);
        this.mistake = mistake;
        topology = new SimulatedTopology(coordinator, random, extraTasks);
        invariants = new StreamsInvariants(threads, topology);
        changeSettings();
        startThreads(4);
    }

    void run() {
        for (int i = 0; i < STEPS; i++) {
            step(pick(threads));
            collect();
        }
        calmRounds(35);
        invariants.checkAfterFaults(coordinator.streams.standbys());
        assertThat(describe().state()).isEqualTo("Stable");
        checkReplay();
        coordinator.log.clear();
        calmRounds(2);
        assertThat(coordinator.log).as("events without a change").isEmpty();
        invariants.checkAfterFaults(coordinator.streams.standbys());
    }

    private void step(SimulatedThread thread) {
        int dice = random.nextInt(100);
        if (dice < 55) {
            proceed(thread);
        } else if (dice < 74) {
            commitOne();
        } else if (dice < 86) {
            thread.finishApplying();
        } else if (dice < 91) {
            pass(random.nextInt(1_000));
        } else if (dice < 93) {
            checkCommits(thread);
        } else if (dice < 95) {
            backgroundResults += coordinator.completeWork() ? 1 : 0;
        } else if (dice < 97) {
            disconnect(thread);
        } else if (dice < 99) {
            topology.repairTopics();
        } else {
            disturb(thread);
        }
    }

    private void disturb(SimulatedThread thread) {
        switch (random.nextInt(23)) {
            case 0, 1, 2, 3 -> startThreads(1);
            case 4, 5 -> {
                leave(thread, random.nextBoolean());
                threads.remove(thread);
            }
            case 6 -> exceedPollInterval(thread);
            case 7 -> threads.removeIf(crashed -> crashed.process == thread.process);
            case 8, 9, 10 -> topology.changeTopic();
            case 11, 12, 13 -> changeSettings();
            case 14 -> redeploy();
            case 15, 16 -> checkReplay();
            case 17, 18, 19 -> restart(thread);
            default -> failOver();
        }
        if (threads.isEmpty()) {
            startThreads(1 + random.nextInt(THREADS_MAX));
        }
    }

    private void calmRounds(int rounds) {
        for (int round = 0; round < rounds; round++) {
            topology.repairTopics();
            pass(2_000);
            for (SimulatedThread thread : threads) {
                for (int phase = 0; phase < 3; phase++) {
                    proceed(thread);
                    commitAll();
                    coordinator.settle();
                    thread.finishApplying();
                }
            }
        }
    }

    private void proceed(SimulatedThread thread) {
        if (thread.request == null) {
            String processId = mistake == Mistake.IGNORING_PROCESSES ? thread.id : "p" + thread.process;
            thread.send(topology.build(), processId, coordinator.nowMs);
        } else if (thread.response == null) {
            thread.response = new ArrayList<>();
            handle(thread.request, thread.response::add);
        } else if (!thread.response.isEmpty()) {
            deliver(thread, thread.response.get(0));
        }
    }

    private void deliver(SimulatedThread thread, TasksAssigned answer) {
        answer.missingTopics().forEach(topic -> topology.create(topic.name(), topic.partitions()));
        if (answer.statuses().stream().anyMatch(status -> status.code() == Status.Code.MISSING_SOURCE_TOPICS)) {
            assertThat(answer.heartbeatIntervalMs())
                    .as("the interval that limits the wait for a source")
                    .isEqualTo(coordinator.timing.heartbeatIntervalMs());
        }
        Tasks missed = lost.remove(thread.id);
        boolean omitted = thread.epoch > 0 && missed != null && missed.equals(answer.tasks());
        thread.receive(answer, omitted ? null : answer.tasks());
        invariants.checkAfterResponse(thread);
    }

    private void disconnect(SimulatedThread thread) {
        if (mistake == Mistake.NOT_REPEATING_LOST_ASSIGNMENTS && thread.response != null) {
            thread.response.forEach(answer -> lost.put(thread.id, answer.tasks()));
        }
        thread.disconnect();
    }

    private void checkCommits(SimulatedThread thread) {
        List<Task> active = thread.held.stream().filter(Task::active).toList();
        if (!active.isEmpty()) {
            Commit commit = commit(thread, thread.epoch, pick(active));
            handle(
                    commit,
                    answer -> assertThat(answer.error())
                            .as("an owner's %s", commit)
                            .isEqualTo(ErrorCode.NONE));
        }
        List<Ownership> former = invariants.former;
        for (Ownership old : former.subList(Math.max(0, former.size() - 5), former.size())) {
            boolean excused = mistake == Mistake.ACCEPTING_STALE_COMMITS_OF_STANDBYS
                    && old.thread().held.contains(old.task().otherRole());
            Commit commit = commit(old.thread(), excused ? old.thread().epoch : old.epoch(), old.task());
            handle(
                    commit,
                    answer -> assertThat(answer.error())
                            .as("a former owner's %s", commit)
                            .isIn(ErrorCode.STALE_MEMBER_EPOCH, ErrorCode.UNKNOWN_MEMBER_ID));
        }
    }

    private Commit commit(SimulatedThread thread, int epoch, Task task) {
        String topic = pick(task.inputs());
        NewOffset offset = new NewOffset(topic, TestCoordinator.id(topic), task.partition(), 7, -1, "");
        return new Commit(GROUP, epoch, thread.id, null, -1, true, List.of(offset));
    }

    /** A new coordinator looks at topics and settings and computes a target that is due, so the old one gets the time to do that first. */
    private void checkReplay() {
        commitAll();
        coordinator.shard.topicsChanged(coordinator.nowMs);
        int seconds = 0;
        do {
            assertThat(seconds++).as("seconds without a target").isLessThan(20);
            pass(1_000);
            coordinator.settle();
        } while (describe().groupEpoch() > describe().assignmentEpoch());
        List<Object> before = snapshot();
        failOver();
        assertThat(snapshot()).as("the replayed group").isEqualTo(before);
    }

    private List<Object> snapshot() {
        StreamsGroupDescribed group = describe();
        return Arrays.asList(
                group.state(),
                group.groupEpoch(),
                group.assignmentEpoch(),
                group.topology(),
                group.statuses(),
                Set.copyOf(group.members()),
                coordinator.committed());
    }

    private StreamsGroupDescribed describe() {
        return coordinator.ask(new DescribeStreamsGroup(GROUP));
    }

    private void failOver() {
        uncommitted.clear();
        threads.forEach(this::disconnect);
        coordinator.compact(random);
        coordinator.failOver();
    }

    /** Only an empty group accepts another topology, so crashed threads leave too. */
    private void redeploy() {
        started.forEach(thread -> leave(thread, true));
        threads.clear();
        commitAll();
        topology.renameSubtopology();
    }

    private void startThreads(int count) {
        for (int i = 0; i < count && threads.size() < THREADS_MAX; i++) {
            start(random.nextInt(PROCESSES), random.nextBoolean() ? "i" + started.size() : null);
        }
    }

    private void start(int process, String instance) {
        SimulatedThread thread = new SimulatedThread("m" + started.size(), process, instance);
        started.add(thread);
        threads.add(thread);
    }

    private void restart(SimulatedThread thread) {
        leave(thread, false);
        threads.remove(thread);
        start(random.nextBoolean() ? thread.process : random.nextInt(PROCESSES), thread.instance);
    }

    /** A static member that returns may commit its reserved tasks with any older epoch, as in a consumer group. */
    private void exceedPollInterval(SimulatedThread thread) {
        leave(thread, false);
        invariants.former.removeIf(old -> old.thread() == thread && thread.instance != null);
    }

    private void leave(SimulatedThread thread, boolean forGood) {
        handle(thread.leave(forGood), ignored -> {});
    }

    private void changeSettings() {
        coordinator.configure(new StreamsSettings(random.nextInt(3) * 1_000, random.nextInt(3)));
    }

    private void pass(int ms) {
        coordinator.nowMs += ms;
        threads.forEach(thread -> thread.checkTimeout(coordinator.nowMs));
        coordinator.shard.advance(coordinator.nowMs);
    }

    private <R extends GroupResponse> void handle(GroupRequest<R> request, Consumer<R> reply) {
        coordinator.shard.handle(request, reply, coordinator.nowMs);
    }

    private void collect() {
        Effects<GroupEvent> effects = coordinator.shard.drain();
        if (!effects.isEmpty()) {
            uncommitted.add(effects);
        }
    }

    private void commitOne() {
        Effects<GroupEvent> effects = uncommitted.poll();
        if (effects != null) {
            coordinator.log.addAll(effects.events());
            effects.answers().forEach(Answer::give);
        }
    }

    private void commitAll() {
        collect();
        while (!uncommitted.isEmpty()) {
            commitOne();
        }
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
