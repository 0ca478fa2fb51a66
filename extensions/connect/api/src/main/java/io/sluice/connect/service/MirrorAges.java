/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import akka.http.javadsl.model.HttpRequest;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.sluice.engine.proxy.EngineProxy;
import io.sluice.node.ServiceContext;
import io.sluice.security.engine.EngineResources;
import java.net.URLEncoder;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The age of the oldest record that each mirror has not copied, and its warnings. The worker that has a mirror's
 * connector measures them, because only a worker can log in to the source. Thread-safe.
 */
public final class MirrorAges {
    private static final Logger LOG = LoggerFactory.getLogger(MirrorAges.class);
    private static final long INTERVAL_MS = 10_000;
    private static final String MIRROR = "sluice.mirror";

    private static final class Measurement {
        final String mirror;
        volatile long dueMs = Long.MIN_VALUE;
        volatile boolean isHere;
        volatile double ageMs = Double.NaN;
        volatile ArrayNode warnings = JsonNodeFactory.instance.arrayNode();

        Measurement(String mirror) {
            this.mirror = mirror;
        }
    }

    private final EngineProxy worker;
    private final InstantSource clock;
    private final MultiGauge gauges;
    private final Map<String, Measurement> byConnector = new ConcurrentHashMap<>();

    public MirrorAges(EngineProxy worker, ServiceContext context) {
        this.worker = worker;
        this.clock = context.steadyClock();
        this.gauges = MultiGauge.builder("sluice.mirror.age")
                .baseUnit("seconds")
                .description("age of the oldest record that the mirror has not copied")
                .tag("node", Integer.toString(context.peers().self()))
                .register(context.options().metrics());
    }

    /** In milliseconds, by connector. */
    public Map<String, Long> known() {
        Map<String, Long> ages = new HashMap<>();
        byConnector.forEach((connector, measurement) -> {
            double ageMs = measurement.ageMs;
            if (!Double.isNaN(ageMs)) {
                ages.put(connector, (long) ageMs);
            }
        });
        return ages;
    }

    /** In the form of a worker's reports about its tasks. */
    public ArrayNode warnings() {
        ArrayNode reports = JsonNodeFactory.instance.arrayNode();
        byConnector.forEach((connector, measurement) ->
                reports.addObject().put("connector", connector).set("warnings", measurement.warnings));
        return reports;
    }

    /** Starts the measurements that are due. Does not block. */
    public synchronized void check(Map<String, StoredConnector> connectors) {
        byConnector.keySet().retainAll(connectors.keySet());
        connectors.forEach((name, connector) -> {
            String mirror = connector.config().get(MIRROR);
            if (mirror != null && name.equals(mirror + ".records")) {
                measureIfDue(name, byConnector.computeIfAbsent(name, added -> new Measurement(mirror)));
            }
        });
        gauges.register(byConnector.values().stream()
                .filter(measurement -> measurement.isHere)
                .map(measurement ->
                        MultiGauge.Row.of(Tags.of("mirror", measurement.mirror), measurement, one -> one.ageMs / 1000))
                .toList());
    }

    private static void logNew(Measurement measurement, ArrayNode warnings) {
        warnings.valueStream()
                .filter(line -> measurement.warnings.valueStream().noneMatch(line::equals))
                .forEach(line -> LOG.warn(
                        "mirror {}: {}", measurement.mirror, line.asText().replaceAll("\\p{Cc}", " ")));
    }

    private void measureIfDue(String connector, Measurement measurement) {
        if (clock.millis() < measurement.dueMs) {
            return;
        }
        measurement.dueMs = Long.MAX_VALUE;
        HttpRequest request = HttpRequest.GET("/sluice/mirror-age?connector=" + URLEncoder.encode(connector, UTF_8));
        worker.call(request, EngineResources.CONNECT.principal(), EngineProxy.IfStopped.REFUSE)
                .whenComplete((answer, failure) -> {
                    // A worker that is down may be the mirror's, so its node publishes NaN instead of nothing.
                    measurement.isHere = failure != null || answer.status() != 204;
                    JsonNode report =
                            failure == null && answer.status() == 200 ? answer.body() : MissingNode.getInstance();
                    measurement.ageMs = report.path("ageMs").asDouble(Double.NaN);
                    // A source that does not answer repairs no copy, so the last finding stays.
                    if (report.path("warnings") instanceof ArrayNode warnings) {
                        logNew(measurement, warnings);
                        measurement.warnings = warnings;
                    } else if (!measurement.isHere) {
                        measurement.warnings = JsonNodeFactory.instance.arrayNode();
                    }
                    measurement.dueMs = clock.millis() + (measurement.isHere ? INTERVAL_MS : 0);
                });
    }
}
