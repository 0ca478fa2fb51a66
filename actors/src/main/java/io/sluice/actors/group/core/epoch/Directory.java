/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import io.sluice.actors.group.GroupType;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/** The consumer, share and streams groups of a shard, by id. */
final class Directory {
    final ClassicSide classic;
    private final EpochContext context;
    private final Map<String, EpochGroup> groups = new HashMap<>();

    Directory(EpochContext context, ClassicSide classic) {
        this.context = context;
        this.classic = classic;
    }

    Collection<EpochGroup> all() {
        return groups.values();
    }

    /** Null if there is none. */
    EpochGroup find(String groupId) {
        return groups.get(groupId);
    }

    EpochGroup require(String groupId, GroupType type) {
        EpochGroup group = groups.get(groupId);
        if (group == null || group.type != type) {
            throw classic.exists(groupId) ? Refusal.wrongType(groupId, type) : Refusal.notFound(groupId);
        }
        return group;
    }

    EpochGroup create(String groupId, GroupType type, long nowMs) {
        EpochGroup group = new EpochGroup(groupId, type, context);
        groups.put(groupId, group);
        classic.replace(group, nowMs);
        return group;
    }

    void delete(EpochGroup group) {
        groups.remove(group.id);
        group.delete();
    }
}
