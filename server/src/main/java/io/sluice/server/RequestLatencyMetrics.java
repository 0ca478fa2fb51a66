/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server;

import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.sluice.kafka.server.RequestLatency;
import java.util.List;
import java.util.function.Supplier;

/** Publishes how long requests take, as a histogram of Prometheus. Each event loop counts for itself, which no timer of Micrometer can take over. */
final class RequestLatencyMetrics implements Collector {
    private static final String NAME = "sluice_kafka_request_duration_seconds";

    private static final double NANOS_PER_SECOND = 1e9;

    private final Supplier<List<RequestLatency>> latencies;

    RequestLatencyMetrics(Supplier<List<RequestLatency>> latencies) {
        this.latencies = latencies;
    }

    @Override
    public MetricSnapshot collect() {
        HistogramSnapshot.Builder histogram =
                HistogramSnapshot.builder().name(NAME).help("duration of requests, by API and phase");
        latencies.get().forEach(latency -> histogram.dataPoint(point(latency)));
        return histogram.build();
    }

    private static HistogramDataPointSnapshot point(RequestLatency latency) {
        ClassicHistogramBuckets.Builder buckets = ClassicHistogramBuckets.builder();
        long[] bounds = latency.boundsNanos();
        for (int i = 0; i < bounds.length; i++) {
            buckets.bucket(bounds[i] / NANOS_PER_SECOND, latency.counts()[i]);
        }
        buckets.bucket(Double.POSITIVE_INFINITY, latency.counts()[bounds.length]);
        return HistogramDataPointSnapshot.builder()
                .labels(Labels.of("api", latency.api(), "phase", latency.phase()))
                .classicHistogramBuckets(buckets.build())
                .sum(latency.sumNanos() / NANOS_PER_SECOND)
                .build();
    }
}
