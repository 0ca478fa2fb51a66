/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.metadata;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * What the metadata says about tiered storage. Images share it as long as it does not change.
 *
 * @param storeId is also in the store, so that a node can tell the right store from another one; null until it is set
 * @param generations by topic id: how often tiering was enabled. It stays when tiering is turned off
 * @param ended whose objects are still to be deleted
 * @param restoring the topics are back from a backup, and their committed offsets are not yet
 */
public record TierImage(UUID storeId, Map<UUID, Integer> generations, Set<Ended> ended, boolean restoring) {
    /** The topic setting that turns tiering on. */
    public static final String ENABLE = "remote.storage.enable";

    public static final TierImage EMPTY = new TierImage(null, Map.of(), Set.of(), false);

    /** A generation of a topic that was deleted, or whose tiering was turned off. */
    public record Ended(UUID topicId, int generation) {}

    /** @param topicConfigs what is set for a topic */
    public static boolean isEnabled(Map<String, String> topicConfigs) {
        return Boolean.parseBoolean(topicConfigs.get(ENABLE));
    }

    /** 0 if the topic was never tiered. */
    public int generation(UUID topicId) {
        return generations.getOrDefault(topicId, 0);
    }

    /** @param records of which only those about tiering and deleted topics count */
    TierImage with(List<MetadataRecord> records) {
        if (records.isEmpty()) {
            return this;
        }
        UUID newStoreId = storeId;
        boolean newRestoring = restoring;
        Map<UUID, Integer> newGenerations = new HashMap<>(generations);
        Set<Ended> newEnded = new HashSet<>(ended);
        for (MetadataRecord record : records) {
            if (record instanceof MetadataRecord.TierStoreSet set) {
                newStoreId = set.id();
            } else if (record instanceof MetadataRecord.TierEnabled enabled) {
                newGenerations.put(enabled.topicId(), enabled.generation());
            } else if (record instanceof MetadataRecord.TierEnded end) {
                newEnded.add(end.ended());
            } else if (record instanceof MetadataRecord.TierForgotten forgotten) {
                newEnded.remove(forgotten.ended());
            } else if (record instanceof MetadataRecord.RestoringSet set) {
                newRestoring = set.restoring();
            } else if (record instanceof MetadataRecord.TopicDeleted deleted) {
                newGenerations.remove(deleted.topicId());
            }
        }
        TierImage after = new TierImage(newStoreId, Map.copyOf(newGenerations), Set.copyOf(newEnded), newRestoring);
        return after.equals(this) ? this : after;
    }

    /** The records that make it, always in the same order. */
    public List<MetadataRecord> records() {
        List<MetadataRecord> records = new ArrayList<>();
        if (storeId != null) {
            records.add(new MetadataRecord.TierStoreSet(storeId));
        }
        new TreeMap<>(generations)
                .forEach((topic, generation) -> records.add(new MetadataRecord.TierEnabled(topic, generation)));
        ended.stream()
                .sorted(Comparator.comparing(Ended::topicId).thenComparingInt(Ended::generation))
                .forEach(one -> records.add(new MetadataRecord.TierEnded(one)));
        if (restoring) {
            records.add(new MetadataRecord.RestoringSet(true));
        }
        return records;
    }
}
