/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.apache.kafka.connect.runtime.Herder;

/**
 * {@code GET /sluice/tasks}: the records that each task of this worker has written (source) or read (sink) since it
 * started. Connect publishes these only through JMX.
 *
 * <pre>
 *   [{"connector": "shop", "task": 0, "records": 1200}]
 * </pre>
 */
@Path("/sluice/tasks")
@Produces(MediaType.APPLICATION_JSON)
public final class TaskTotals {
    private static final Set<String> METRICS = Set.of("source-record-write-total", "sink-record-read-total");

    public record Total(String connector, int task, long records) {}

    @GET
    public List<Total> list(@Context Herder herder) {
        List<Total> totals = new ArrayList<>();
        herder.connectMetrics().metrics().metrics().forEach((name, metric) -> {
            if (METRICS.contains(name.name()) && name.group().endsWith("-task-metrics")) {
                totals.add(new Total(
                        name.tags().get("connector"),
                        Integer.parseInt(name.tags().get("task")),
                        ((Number) metric.metricValue()).longValue()));
            }
        });
        totals.sort(Comparator.comparing(Total::connector).thenComparingInt(Total::task));
        return totals;
    }
}
