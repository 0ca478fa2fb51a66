/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.assignor;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.ClusterView.Topic;
import io.sluice.actors.group.streams.TaskTopics;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The sticky assignor of streams groups. The members' numbers of active tasks differ by at most one, and as few of them move as that allows. Standbys
 * then even out the members' loads, which count both roles. No process gets a task twice, and an unchanged group keeps its assignment.
 */
public final class TaskAssignor {
    /** A member with its last target, which may have tasks that no longer exist. */
    public record Member(String id, String processId, PartitionSet previous) {}

    private static final class Task {
        final UUID activeId;

        /** Null if the task has no changelog. */
        final UUID standbyId;

        final int partition;

        /** Those that had it in either role. The owner comes last, so that a standby stays in place when the active task moves. */
        final List<StreamThread> previous = new ArrayList<>(2);

        /** The new owner comes first. */
        final List<StreamThread> holders = new ArrayList<>(2);

        StreamThread previousOwner;

        Task(UUID activeId, UUID standbyId, int partition) {
            this.activeId = activeId;
            this.standbyId = standbyId;
            this.partition = partition;
        }

        boolean isIn(Instance instance) {
            for (StreamThread holder : holders) {
                if (holder.instance == instance) {
                    return true;
                }
            }
            return false;
        }

        void addToTargets() {
            for (int i = 0; i < holders.size(); i++) {
                holders.get(i).target.add(i == 0 ? activeId : standbyId, partition);
            }
        }
    }

    /** A member with its new tasks. */
    private static final class StreamThread {
        final Instance instance;
        final PartitionSet.Builder target = new PartitionSet.Builder();
        final List<Task> active = new ArrayList<>();

        /** The latest comes first, so that balancing moves new standbys before those that have state. */
        final Deque<Task> standby = new ArrayDeque<>();

        int load;

        /** The number of standbys that this round of balancing has not tried to move yet. */
        int untried;

        StreamThread(Instance instance) {
            this.instance = instance;
        }
    }

    /** The members of one process, which share their state folder. */
    private static final class Instance {
        final LoadQueue<Integer, StreamThread> threads = new LoadQueue<>();
        int size;
        int tasks;

        Load load() {
            return new Load(threads.lightest().load, (double) tasks / size);
        }
    }

    private record Load(int least, double mean) implements Comparable<Load> {
        @Override
        public int compareTo(Load other) {
            return least == other.least ? Double.compare(mean, other.mean) : Integer.compare(least, other.least);
        }
    }

    private final List<Task> tasks = new ArrayList<>();
    private final Map<UUID, List<Task>> byTopic = new HashMap<>();
    private final Map<String, StreamThread> threads = new LinkedHashMap<>();
    private final LoadQueue<Load, Instance> instances = new LoadQueue<>();

    /** The number of processes that get each task with a changelog. */
    private final int copies;

    /** Every member gets this many active tasks. */
    private final int quota;

    /** This many members may still get one more. */
    private int remainder;

    private TaskAssignor(Collection<Topic> taskTopics, int standbys, List<Member> members) {
        addTasks(taskTopics);
        Map<String, Instance> byProcess = new LinkedHashMap<>();
        for (Member member :
                members.stream().sorted(Comparator.comparing(Member::id)).toList()) {
            addMember(member, byProcess.computeIfAbsent(member.processId(), id -> new Instance()));
        }
        byProcess.values().forEach(instance -> instances.add(instance.load(), instance));
        copies = 1 + Math.min(standbys, byProcess.size() - 1);
        quota = tasks.size() / members.size();
        remainder = tasks.size() % members.size();
    }

    /**
     * The new targets, in the order of the members. No target depends on the order of the topics or members.
     *
     * @param taskTopics from {@link TopologyPlan#taskTopics}
     * @param standbys for each task with a changelog, as far as there are processes
     */
    public static List<PartitionSet> assign(Collection<Topic> taskTopics, int standbys, List<Member> members) {
        if (members.isEmpty()) {
            return List.of();
        }
        TaskAssignor assignor = new TaskAssignor(taskTopics, standbys, members);
        assignor.assignActive();
        assignor.assignStandbys();
        assignor.tasks.forEach(Task::addToTargets);
        return members.stream()
                .map(member -> assignor.threads.get(member.id()).target.build())
                .toList();
    }

    private void addTasks(Collection<Topic> taskTopics) {
        Set<UUID> ids = taskTopics.stream().map(Topic::id).collect(Collectors.toSet());
        List<Topic> subtopologies = taskTopics.stream()
                .filter(topic -> TaskTopics.isActive(topic.id()))
                .sorted(Comparator.comparing(Topic::name))
                .toList();
        for (Topic topic : subtopologies) {
            UUID otherRole = TaskTopics.otherRole(topic.id());
            UUID standbyId = ids.contains(otherRole) ? otherRole : null;
            List<Task> added = IntStream.range(0, topic.partitions())
                    .mapToObj(partition -> new Task(topic.id(), standbyId, partition))
                    .toList();
            tasks.addAll(added);
            byTopic.put(topic.id(), added);
            byTopic.put(otherRole, added);
        }
    }

    private void addMember(Member member, Instance instance) {
        StreamThread thread = new StreamThread(instance);
        threads.put(member.id(), thread);
        instance.threads.add(0, thread);
        instance.size++;
        member.previous().forEach((id, partition) -> {
            List<Task> known = byTopic.getOrDefault(id, List.of());
            if (partition < known.size()) {
                Task task = known.get(partition);
                if (TaskTopics.isActive(id)) {
                    task.previousOwner = thread;
                    task.previous.add(thread);
                } else {
                    task.previous.add(0, thread);
                }
            }
        });
    }

    private void assignActive() {
        // In this order, a member that must give up tasks keeps some of each subtopology.
        List<Task> byPartition = new ArrayList<>(tasks);
        byPartition.sort(Comparator.comparingInt(task -> task.partition));
        offer(byPartition, task -> task.previousOwner);
        offer(byPartition, task -> lightest(task.previous, thread -> thread));
        offer(byPartition, task -> lightest(task.previous, thread -> thread.instance.threads.lightest()));
        offer(tasks, task -> instances.lightest().threads.lightest());
    }

    /** Gives each task without an owner to its candidate, if it has one that is below the quota. */
    private void offer(List<Task> offered, Function<Task, StreamThread> candidate) {
        for (Task task : offered) {
            StreamThread thread = task.holders.isEmpty() ? candidate.apply(task) : null;
            if (thread != null && thread.load < quota + Math.min(remainder, 1)) {
                if (thread.load == quota) {
                    remainder--;
                }
                thread.active.add(task);
                task.holders.add(thread);
                changeLoad(thread, 1);
            }
        }
    }

    private static StreamThread lightest(List<StreamThread> previous, Function<StreamThread, StreamThread> successor) {
        StreamThread lightest = null;
        for (StreamThread thread : previous) {
            StreamThread candidate = successor.apply(thread);
            if (lightest == null || candidate.load < lightest.load) {
                lightest = candidate;
            }
        }
        return lightest;
    }

    private void assignStandbys() {
        for (Task task : tasks) {
            for (StreamThread thread : task.previous) {
                if (needsStandby(task) && !task.isIn(thread.instance)) {
                    addStandby(task, thread);
                }
            }
        }
        // A fixed shuffle makes balancing hand a new member the standbys of many owners, and not all those of one.
        Random random = new Random(0);
        for (StreamThread thread : threads.values()) {
            List<Task> kept = new ArrayList<>(thread.standby);
            Collections.shuffle(kept, random);
            thread.standby.clear();
            thread.standby.addAll(kept);
        }
        // Going by owner spreads its standbys over the others. If it fails, they can take over within their quotas.
        for (StreamThread owner : threads.values()) {
            for (Task task : owner.active) {
                while (needsStandby(task)) {
                    addStandby(task, lightestWithout(task));
                }
            }
        }
        // Each move narrows a gap, so this ends. Stopping earlier would leave moves for an unchanged group.
        boolean moved;
        do {
            moved = balanceStandbys();
        } while (moved);
    }

    /** Tries once to move each standby to a member with at least two tasks fewer. Returns whether any has moved. */
    private boolean balanceStandbys() {
        LoadQueue<Integer, StreamThread> donors = new LoadQueue<>();
        for (StreamThread thread : threads.values()) {
            thread.untried = thread.standby.size();
            donors.add(thread.load, thread);
        }
        boolean moved = false;
        while (!donors.isEmpty()) {
            StreamThread donor = donors.removeHeaviest();
            if (donor.load > instances.lightest().threads.lightest().load + 1 && moveStandby(donor)) {
                moved = true;
                donors.add(donor.load, donor);
            }
        }
        return moved;
    }

    private boolean moveStandby(StreamThread donor) {
        while (donor.untried > 0) {
            donor.untried--;
            Task task = donor.standby.removeFirst();
            task.holders.remove(donor);
            StreamThread receiver = lightestWithout(task);
            if (donor.load > receiver.load + 1) {
                changeLoad(donor, -1);
                addStandby(task, receiver);
                return true;
            }
            task.holders.add(donor);
            donor.standby.addLast(task);
        }
        return false;
    }

    private boolean needsStandby(Task task) {
        return task.standbyId != null && task.holders.size() < copies;
    }

    private StreamThread lightestWithout(Task task) {
        return instances.lightest(instance -> !task.isIn(instance)).threads.lightest();
    }

    private void addStandby(Task task, StreamThread thread) {
        thread.standby.addFirst(task);
        task.holders.add(thread);
        changeLoad(thread, 1);
    }

    private void changeLoad(StreamThread thread, int change) {
        Instance instance = thread.instance;
        instances.remove(instance.load(), instance);
        instance.threads.remove(thread.load, thread);
        thread.load += change;
        instance.tasks += change;
        instance.threads.add(thread.load, thread);
        instances.add(instance.load(), instance);
    }
}
