/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.quota;

import static io.sluice.security.quota.QuotaEntity.DEFAULT;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The quotas in the metadata, and which of them applies to a client. Immutable. */
public record QuotaRules(Map<QuotaType, Map<QuotaEntity, Double>> byType) {
    public static final QuotaRules EMPTY = new QuotaRules(Map.of());

    /** The quota that applies, and the entity for which it was set. */
    record Rule(QuotaEntity entity, double rate) {}

    /** Copies the rules once, so pass all changes that are at hand. */
    public QuotaRules with(List<QuotaChange> changes) {
        Map<QuotaType, Map<QuotaEntity, Double>> next = new EnumMap<>(QuotaType.class);
        byType.forEach((type, rates) -> next.put(type, new HashMap<>(rates)));
        for (QuotaChange change : changes) {
            var rates = next.computeIfAbsent(QuotaType.of(change.key()).orElseThrow(), type -> new HashMap<>());
            if (change.value() == QuotaChange.REMOVED) {
                rates.remove(change.entity());
            } else {
                rates.put(change.entity(), change.value());
            }
        }
        next.values().removeIf(Map::isEmpty);
        next.replaceAll((type, rates) -> Collections.unmodifiableMap(rates));
        return new QuotaRules(Collections.unmodifiableMap(next));
    }

    /** The changes that lead from {@link #EMPTY} to these rules. */
    public List<QuotaChange> all() {
        List<QuotaChange> all = new ArrayList<>();
        byType.forEach(
                (type, rates) -> rates.forEach((entity, rate) -> all.add(new QuotaChange(entity, type.key(), rate))));
        return all;
    }

    public int size() {
        return byType.values().stream().mapToInt(Map::size).sum();
    }

    /** The most specific rule, or null. The user counts before the client id, and a name before the default. */
    Rule find(QuotaType type, QuotaEntity client) {
        Map<QuotaEntity, Double> rates = byType.getOrDefault(type, Map.of());
        for (String user : candidates(client.user())) {
            for (String clientId : candidates(client.clientId())) {
                for (String ip : candidates(client.ip())) {
                    var entity = new QuotaEntity(user, clientId, ip);
                    Double rate = rates.get(entity);
                    if (rate != null) {
                        return new Rule(entity, rate);
                    }
                }
            }
        }
        return null;
    }

    private static String[] candidates(String name) {
        return name == null ? new String[] {null} : new String[] {name, DEFAULT, null};
    }
}
