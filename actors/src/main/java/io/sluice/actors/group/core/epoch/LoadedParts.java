/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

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
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Collects the last value of each record while a log is loaded, and builds the groups at the end. Compaction can remove any earlier record, so nothing may
 * depend on the order of different keys.
 */
final class LoadedParts {
    private final Map<String, Map<PartKey, GroupPart>> byGroup = new HashMap<>();

    void put(PartKey key, GroupPart value) {
        Map<PartKey, GroupPart> parts = byGroup.computeIfAbsent(key.groupId(), id -> new LinkedHashMap<>());
        if (value == null) {
            parts.remove(key);
        } else {
            parts.put(key, value);
        }
        if (parts.isEmpty()) {
            byGroup.remove(key.groupId());
        }
    }

    /** A later record says that the group is a classic one. */
    void discard(String groupId) {
        byGroup.remove(groupId);
    }

    void build(Directory directory, Members members, Targets targets, long nowMs) {
        byGroup.forEach((groupId, parts) -> parts.keySet().stream()
                .filter(key -> key.kind() == Kind.GROUP)
                .reduce((earlier, later) -> later)
                .ifPresent(key -> {
                    EpochGroup group = directory.create(groupId, key.type(), nowMs);
                    parts.keySet().removeIf(other -> other.type() != key.type());
                    group.restore(() -> fill(group, parts, members, nowMs));
                    if (group.streams != null) {
                        removeWithoutTopology(group, parts, members, nowMs);
                        targets.awaitMetadata(group, nowMs);
                    }
                }));
        byGroup.clear();
    }

    /** Only a join carries the topology, so the members must join again if the stored one is missing or is not theirs. */
    private static void removeWithoutTopology(
            EpochGroup group, Map<PartKey, GroupPart> parts, Members members, long nowMs) {
        boolean stored = parts.containsKey(new PartKey(group.type, Kind.TOPOLOGY, group.id, null));
        Set<UUID> known = group.streams.names().keySet();
        List<EpochMember> unfit = group.members().stream()
                .filter(member -> !stored
                        || !known.containsAll(member.target
                                .plus(member.current.owned())
                                .byTopic()
                                .keySet()))
                .toList();
        if (!unfit.isEmpty()) {
            members.remove(group, unfit, "its topology is not stored", nowMs);
        }
    }

    private static void fill(EpochGroup group, Map<PartKey, GroupPart> parts, Members members, long nowMs) {
        parts.forEach((key, part) -> {
            if (part instanceof GroupEpoch epoch) {
                group.setEpoch(epoch);
            } else if (part instanceof TargetEpoch epoch) {
                group.setTargetEpoch(epoch);
            } else if (part instanceof Matches matches) {
                group.setMatches(key.name(), matches);
            } else if (part instanceof ShareTopics topics) {
                group.setShareTopics(topics);
            } else if (part instanceof StoredTopology stored) {
                group.setTopology(stored.topology());
            } else if (part instanceof Profile profile) {
                members.add(group, key.name(), profile, nowMs);
            }
        });
        parts.forEach((key, part) -> {
            EpochMember member = group.member(key.name());
            if (member != null && part instanceof Target target) {
                group.setTarget(member, target.partitions());
            } else if (member != null && part instanceof Current current) {
                members.setCurrent(group, member, current, nowMs);
            }
        });
    }
}
