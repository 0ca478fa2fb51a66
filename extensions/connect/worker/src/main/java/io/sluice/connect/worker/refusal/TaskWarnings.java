/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.refusal;

import io.sluice.connect.worker.truncate.TruncateSettings;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.connect.runtime.Herder;
import org.apache.kafka.connect.storage.ClusterConfigState;

/**
 * {@code GET /sluice/task-warnings}: the notices of this worker's tasks, and the records that they have skipped without
 * keeping them in a dead-letter topic.
 */
@Path("/sluice/task-warnings")
@Produces(MediaType.APPLICATION_JSON)
public final class TaskWarnings {
    /** What all local tasks of one connector report. */
    public record Report(String connector, long dropped, List<String> warnings) {}

    @GET
    public List<Report> list(@Context Herder herder) {
        Sinks sinks = Sinks.of(herder);
        Map<String, Map<String, Long>> errors = new HashMap<>();
        Map<String, Set<String>> notices = new HashMap<>();
        herder.connectMetrics().metrics().metrics().forEach((name, metric) -> {
            String connector = name.tags().get("connector");
            if (name.name().equals("sluice-notices")) {
                sinks.hide(metric.metricValue().toString())
                        .lines()
                        .forEach(notices.computeIfAbsent(connector, added -> new TreeSet<>())::add);
            } else if (name.group().equals("task-error-metrics") && metric.metricValue() instanceof Number count) {
                errors.computeIfAbsent(connector, added -> new HashMap<>())
                        .merge(name.name(), count.longValue(), Long::sum);
            }
        });
        ClusterConfigState stored = sinks.stored();
        errors.keySet().retainAll(stored.connectors());
        for (String connector : errors.keySet()) {
            new TruncateSettings(stored.rawConnectorConfig(connector))
                    .sinkWarning()
                    .ifPresent(notices.computeIfAbsent(connector, added -> new TreeSet<>())::add);
        }
        return errors.keySet().stream()
                .map(connector -> new Report(
                        connector,
                        dropped(stored.rawConnectorConfig(connector), errors.get(connector)),
                        List.copyOf(notices.getOrDefault(connector, Set.of()))))
                .toList();
    }

    /** Connect counts the failure of a converter as skipped, but a task's own refusal only as logged. */
    static long dropped(Map<String, String> settings, Map<String, Long> errors) {
        if (!String.valueOf(settings.get("errors.tolerance")).strip().equalsIgnoreCase("all")) {
            return 0;
        } else if (errors.getOrDefault("deadletterqueue-produce-requests", 0L) > 0) {
            return errors.getOrDefault("deadletterqueue-produce-failures", 0L);
        }
        return Math.max(
                errors.getOrDefault("total-records-skipped", 0L), errors.getOrDefault("total-errors-logged", 0L));
    }
}
