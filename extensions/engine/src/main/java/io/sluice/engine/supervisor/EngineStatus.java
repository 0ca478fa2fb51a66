/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.supervisor;

import io.sluice.node.metrics.Meters;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;

/** What a supervisor publishes for other threads and as metrics. */
final class EngineStatus {
    volatile EngineState state = EngineState.STOPPED;

    /** Null unless it runs. */
    volatile Engine.Address address;

    /** The state in words, to be read after the engine's title. */
    volatile String explanation = "is not running";

    volatile long heapUsedBytes;
    volatile long heapMaxBytes;
    final LongAdder starts = new LongAdder();
    final LongAdder failures = new LongAdder();
    final LongAdder refusedRequests = new LongAdder();
    final LongAdder omittedWarnings = new LongAdder();
    final CompletableFuture<Void> closed = new CompletableFuture<>();

    void register(String name, Meters meters) {
        String[] tags = {"engine", name};
        for (EngineState one : EngineState.values()) {
            String[] ofState = {"engine", name, "state", one.name().toLowerCase(Locale.ROOT)};
            meters.gauge("engine.state", "1 for the state that an engine is in", () -> state == one ? 1 : 0, ofState);
        }
        meters.gauge("engine.heap.used.bytes", "heap that an engine uses", () -> heapUsedBytes, tags);
        meters.gauge("engine.heap.max.bytes", "heap that an engine may use", () -> heapMaxBytes, tags);
        meters.counter("engine.starts", "starts of an engine's process", starts, tags);
        meters.counter("engine.failures", "processes that crashed, hung or could not start", failures, tags);
        meters.counter("engine.requests.refused", "requests for which no process was ready", refusedRequests, tags);
        meters.counter("engine.warnings.omitted", "warnings that are only in the engine's log", omittedWarnings, tags);
    }
}
