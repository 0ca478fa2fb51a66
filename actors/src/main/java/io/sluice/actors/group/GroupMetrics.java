/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group;

import io.sluice.actors.coordinator.CoordinatorKind;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/** What the coordinators of a node count. Written by their threads, read by any. */
public final class GroupMetrics implements CoordinatorKind.Meters {
    private final Map<GroupState, LongAdder> groups = new EnumMap<>(GroupState.class);
    private final LongAdder rebalances = new LongAdder();
    private final LongAdder expiredSessions = new LongAdder();
    private final LongAdder committedOffsets = new LongAdder();
    private final LongAdder expiredOffsets = new LongAdder();
    private final LongAdder waitingRequests = new LongAdder();
    private final LongAdder refusedRequests = new LongAdder();
    private final LongAdder reloads = new LongAdder();
    private final LongAdder memoryBytes = new LongAdder();
    private final LongAdder refusedForMemory = new LongAdder();
    private final LongAdder refusedForLimit = new LongAdder();
    private final LongAdder rebalanceTimeouts = new LongAdder();
    private final LongAdder migrations = new LongAdder();

    public GroupMetrics() {
        for (GroupState state : GroupState.values()) {
            groups.put(state, new LongAdder());
        }
    }

    /**
     * A group has changed its state.
     *
     * @param from null for a new group
     * @param to null for one that went away
     */
    public void moved(GroupState from, GroupState to) {
        if (from != null) {
            groups.get(from).decrement();
        }
        if (to != null) {
            groups.get(to).increment();
        }
    }

    /** Groups in a state now. */
    public long groups(GroupState state) {
        return groups.get(state).sum();
    }

    /** Rebalances that began. */
    public LongAdder rebalances() {
        return rebalances;
    }

    /** Members removed because they were silent for their session timeout. */
    public LongAdder expiredSessions() {
        return expiredSessions;
    }

    /** Offsets (not requests) committed. */
    public LongAdder committedOffsets() {
        return committedOffsets;
    }

    /** Offsets removed by {@code offsets.retention.minutes}. */
    public LongAdder expiredOffsets() {
        return expiredOffsets;
    }

    @Override
    public LongAdder waitingRequests() {
        return waitingRequests;
    }

    @Override
    public LongAdder refusedRequests() {
        return refusedRequests;
    }

    /** About how much memory groups, members and offsets take. */
    public LongAdder memoryBytes() {
        return memoryBytes;
    }

    /** Members, offsets and new tasks refused because the groups take all the memory that they may ({@code sluice.group.memory.max.bytes}). */
    public LongAdder refusedForMemory() {
        return refusedForMemory;
    }

    @Override
    public LongAdder reloads() {
        return reloads;
    }

    /** Requests that a consumer or share group refused because of its limits on members, regular expressions or bytes. */
    public LongAdder refusedForLimit() {
        return refusedForLimit;
    }

    /** Members of consumer groups that were removed because they did not follow a rebalance in time. */
    public LongAdder rebalanceTimeouts() {
        return rebalanceTimeouts;
    }

    /** Groups that changed their protocol while they had members. */
    public LongAdder migrations() {
        return migrations;
    }
}
