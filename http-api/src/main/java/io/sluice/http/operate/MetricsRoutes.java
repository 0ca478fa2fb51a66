/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.operate;

import akka.http.javadsl.model.ContentType;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpResponse;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.snapshots.DuplicateLabelsException;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.security.acl.Operation;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** {@code /metrics}: all that the broker counts, in the text format of Prometheus. */
public final class MetricsRoutes implements Routes {
    private static final ContentType TEXT = ContentTypes.parse("text/plain; version=0.0.4; charset=utf-8");

    private final PrometheusMeterRegistry meters;
    private final Executor executor;
    private final boolean open;

    /** @param executor asks all gauges: some look at every partition */
    public MetricsRoutes(PrometheusMeterRegistry meters, Executor executor, boolean open) {
        this.open = open;
        this.meters = meters;
        this.executor = executor;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(Endpoint.of(
                HttpMethods.GET, "/metrics", open ? Right.OPEN : Right.onCluster(Operation.DESCRIBE), this::metrics));
    }

    private CompletionStage<HttpResponse> metrics(Exchange exchange) {
        return CompletableFuture.supplyAsync(
                () -> Answers.bytes(200, TEXT, scrape().getBytes(StandardCharsets.UTF_8)), executor);
    }

    String scrape() {
        try {
            return meters.scrape();
        } catch (DuplicateLabelsException raced) {
            // A meter was removed and added again meanwhile, as for a recreated topic, and the registry saw both.
            return meters.scrape();
        }
    }
}
