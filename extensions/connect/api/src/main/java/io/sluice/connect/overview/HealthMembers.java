/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.overview;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.connect.health.Refusals;
import io.sluice.connect.health.Slot;
import io.sluice.connect.health.Warnings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds refusals, the slot and warnings to the entry of a connector. It asks nobody. */
final class HealthMembers {
    private static final int WARNINGS_MAX = 1000;

    private final Map<String, List<JsonNode>> byConnector;
    private final long slotLimitBytes;
    private final boolean showsErrors;

    HealthMembers(Collection<JsonNode> nodeReports, long slotLimitBytes, boolean showsErrors) {
        this.byConnector = nodeReports.stream()
                .flatMap(report -> report.path("health").valueStream())
                .collect(
                        Collectors.groupingBy(report -> report.path("connector").asText()));
        this.slotLimitBytes = slotLimitBytes;
        this.showsErrors = showsErrors;
    }

    /**
     * @param refusals null if they are unknown, and for a source
     * @param mayRead whether the caller may read the dead letters, whose reasons quote records
     */
    void addTo(ObjectNode entry, List<Refusals> refusals, boolean mayRead) {
        List<JsonNode> reports = byConnector.getOrDefault(entry.path("name").asText(), List.of());
        ArrayNode listed = entry.putNull("refused").putArray("refusals");
        if (refusals != null) {
            entry.put("refused", refusals.stream().mapToLong(Refusals::records).sum());
        }
        if (refusals != null && showsErrors && mayRead) {
            refusals.forEach(one -> listed.addObject()
                    .put("topic", one.topic().isEmpty() ? null : one.topic())
                    .put("records", one.records())
                    .put("reason", one.reason()));
        }
        entry.put(
                "dropped",
                reports.stream().mapToLong(one -> one.path("dropped").asLong()).sum());
        entry.putNull("slot");
        reports.stream()
                .flatMap(report -> Slot.of(report, slotLimitBytes).stream())
                .forEach(slot -> entry.putObject("slot")
                        .put("retainedBytes", slot.retainedBytes())
                        .put("state", slot.state()));
        List<String> faults =
                reports.stream().flatMap(Warnings::faults).distinct().toList();
        List<String> all = Stream.concat(faults.stream(), reports.stream().flatMap(Warnings::all))
                .distinct()
                .toList();
        shown(all).forEach(entry.put("faults", faults.size()).putArray("warnings")::add);
    }

    private List<String> shown(List<String> all) {
        if (!showsErrors && !all.isEmpty()) {
            return List.of("You need the right DESCRIBE_CONFIGS on the cluster to see its warnings.");
        }
        List<String> shown = new ArrayList<>(all.subList(0, Math.min(all.size(), WARNINGS_MAX)));
        if (shown.size() < all.size()) {
            shown.add("These are the first " + WARNINGS_MAX + " of " + all.size() + " warnings.");
        }
        return shown;
    }
}
