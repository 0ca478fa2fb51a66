/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.group.GroupRequest.StreamsHeartbeat;
import io.sluice.actors.group.GroupResponse.TasksAssigned;
import io.sluice.actors.group.core.epoch.SimulatedTopology.Task;
import io.sluice.actors.group.streams.Endpoint;
import io.sluice.actors.group.streams.Status;
import io.sluice.actors.group.streams.Tasks;
import io.sluice.actors.group.streams.Topology;
import io.sluice.log.ErrorCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A stream thread that uses the protocol as Kafka's client 4.3.1 does. It applies one assignment at a time, and reports the last one that it has finished. It
 * reports only after a change or a failure.
 */
final class SimulatedThread {
    final String id;
    final int process;

    /** Null unless it is a static member, which later clients can be. */
    final String instance;

    /** The tasks that it was given, until it sends a report without them. This is all that a coordinator can know. */
    final Set<Task> held = new HashSet<>();

    int epoch;
    Set<Task> running = Set.of();
    List<Status> statuses = List.of();
    List<Endpoint.Partitions> endpoints = List.of();

    /** Null unless it waits for a response. */
    StreamsHeartbeat request;

    /** Null until the request has arrived. */
    List<TasksAssigned> response;

    private Set<Task> assigned = Set.of();
    private Set<Task> applying = Set.of();
    private Set<Task> reported;
    private int endpointsEpoch = -1;
    private long sentMs;
    private long upToDateMs;

    SimulatedThread(String id, int process, String instance) {
        this.id = id;
        this.instance = instance;
        this.process = process;
    }

    /** The first process answers no queries. */
    Endpoint endpoint() {
        return process == 0 ? null : new Endpoint("host", process);
    }

    void send(Topology topology, String processId, long nowMs) {
        sentMs = nowMs;
        if (epoch == 0) {
            upToDateMs = nowMs;
            request = new StreamsHeartbeat(
                    TestCoordinator.GROUP,
                    id,
                    0,
                    instance,
                    null,
                    "client",
                    "host",
                    Beat.REBALANCE_TIMEOUT_MS,
                    topology,
                    Tasks.NONE,
                    processId,
                    endpoint(),
                    Map.of("zone", "a"),
                    endpointsEpoch,
                    false);
        } else if (running.equals(reported)) {
            request = heartbeat(epoch, null);
        } else {
            reported = running;
            held.retainAll(running);
            request = heartbeat(epoch, encode(running));
        }
        startApplying();
    }

    void receive(TasksAssigned answer, Tasks tasks) {
        // A failover can lose the leave of a static member. Its successor is restarted until that session expires.
        if (answer.error() == ErrorCode.COORDINATOR_LOAD_IN_PROGRESS
                || answer.error() == ErrorCode.UNRELEASED_INSTANCE_ID) {
            disconnect();
            return;
        } else if (answer.error() != ErrorCode.NONE) {
            assertThat(answer.error())
                    .as("%s", answer)
                    .isIn(ErrorCode.FENCED_MEMBER_EPOCH, ErrorCode.UNKNOWN_MEMBER_ID);
            rejoin();
            return;
        } else if (answer.memberEpoch() < Math.max(1, epoch) || (epoch == 0 && tasks == null)) {
            throw new AssertionError("a member with epoch " + epoch + " cannot use " + answer);
        }
        if (tasks != null) {
            assigned = decode(tasks);
            assertThat(assigned).as("tasks in both roles").noneMatch(task -> assigned.contains(task.otherRole()));
            held.addAll(assigned);
            startApplying();
        }
        if (assigned.containsAll(held)) {
            upToDateMs = sentMs;
        }
        if (answer.endpoints() != null) {
            endpoints = answer.endpoints();
        }
        endpointsEpoch = answer.endpointsEpoch();
        epoch = answer.memberEpoch();
        statuses = answer.statuses();
        request = null;
        response = null;
    }

    void finishApplying() {
        running = applying;
    }

    /** The protocol assumes that a member stops before the coordinator gives up on it. */
    void checkTimeout(long nowMs) {
        if (nowMs - upToDateMs >= Beat.REBALANCE_TIMEOUT_MS) {
            rejoin();
        }
    }

    void disconnect() {
        request = null;
        response = null;
        reported = null;
    }

    /** If the thread lives on, it joins again with the same id. */
    StreamsHeartbeat leave(boolean forGood) {
        Tasks owned = running.equals(reported) ? null : encode(running);
        rejoin();
        return heartbeat(forGood || instance == null ? -1 : -2, owned);
    }

    private void rejoin() {
        epoch = 0;
        held.clear();
        assigned = Set.of();
        applying = Set.of();
        running = Set.of();
        disconnect();
    }

    private void startApplying() {
        if (applying.equals(running)) {
            applying = assigned;
        }
    }

    private StreamsHeartbeat heartbeat(int memberEpoch, Tasks owned) {
        return new StreamsHeartbeat(
                TestCoordinator.GROUP,
                id,
                memberEpoch,
                instance,
                null,
                "client",
                "host",
                -1,
                null,
                owned,
                null,
                null,
                null,
                endpointsEpoch,
                false);
    }

    private static Tasks encode(Set<Task> tasks) {
        Tasks named = new Tasks(new HashMap<>(), new HashMap<>());
        tasks.forEach(task -> (task.active() ? named.active() : named.standby())
                .computeIfAbsent(task.subtopology(), name -> new ArrayList<>())
                .add(task.partition()));
        return named;
    }

    private static Set<Task> decode(Tasks named) {
        Set<Task> tasks = new HashSet<>();
        named.active().forEach((name, numbers) -> numbers.forEach(number -> tasks.add(new Task(name, number, true))));
        named.standby().forEach((name, numbers) -> numbers.forEach(number -> tasks.add(new Task(name, number, false))));
        return tasks;
    }
}
