/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.api.process;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.sluice.node.metrics.Meters;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;

/** Publishes the status of the process. Without a process the gauges are 0, and the counters keep their values. Thread-safe. */
public final class ProcessMetrics {
    private final SqlProcess process;
    private final AtomicBoolean asking = new AtomicBoolean();

    /** By the JSON pointer of their value in the status. */
    private final Map<String, LongAdder> counters = new HashMap<>();

    private volatile JsonNode status = MissingNode.getInstance();
    private JsonNode counted = MissingNode.getInstance();

    public ProcessMetrics(SqlProcess process, Meters meters) {
        this.process = process;
        for (String state : List.of("running", "starting", "paused", "stopped", "failed")) {
            meters.gauge("sql.queries", "persistent queries", () -> value("/queries/" + state), "state", state);
        }
        meters.gauge("sql.stalled", "running queries that do not advance", () -> value("/stalled"));
        meters.gauge("sql.live", "runs of live queries", () -> value("/live"));
        meters.gauge("sql.lookups", "lookups at the moment", () -> value("/lookups"));
        meters.gauge("sql.copies", "copies of tables for lookups", () -> value("/copies"));
        meters.gauge("sql.state.bytes", "state on the disk", () -> value("/stateBytes"));
        meters.counter(
                "sql.row.errors", "records that could not be read, and failed expressions", counter("/rowErrors"));
        meters.counter("sql.row.warnings", "rows that were kept, but may be wrong", counter("/rowWarnings"));
        for (String reason : List.of("unreadable", "unwritable", "no_key", "no_value", "late", "future", "retention")) {
            meters.counter(
                    "sql.rows.dropped", "rows that were left out", counter("/dropped/" + reason), "reason", reason);
        }
        SqlProgram.settingNames()
                .filter(name -> name.endsWith(".max") || name.endsWith(".timeout.ms"))
                .filter(name -> !name.equals(Turns.SETTING))
                .forEach(limit -> meters.counter(
                        "sql.limit.reached",
                        "times that a limit was reached",
                        counter("/limits/" + limit),
                        "limit",
                        limit));
    }

    /** Asks the process, unless it still owes an answer. */
    public void refresh() {
        if (asking.compareAndSet(false, true)) {
            CompletionStage<?> unused = process.ask("/status", SqlProcess.JSON.createObjectNode())
                    .whenComplete((answer, failure) -> {
                        update(failure == null ? answer : MissingNode.getInstance());
                        asking.set(false);
                    });
        }
    }

    /** The last answer, or a missing node. */
    public JsonNode status() {
        return status;
    }

    /** Whether a live query or a lookup runs. Its one request may be long ago, but the process is not idle. */
    public boolean hasReaders() {
        return value("/live") + value("/lookups") > 0;
    }

    /** Call it while there is no process: the next one counts from zero. */
    public synchronized void stopped() {
        status = MissingNode.getInstance();
        counted = status;
    }

    private synchronized void update(JsonNode next) {
        status = next;
        if (!next.isMissingNode()) {
            counters.forEach((pointer, counter) -> {
                long now = next.at(pointer).asLong();
                long before = counted.at(pointer).asLong();
                counter.add(now < before ? now : now - before);
            });
            counted = next;
        }
    }

    private long value(String pointer) {
        return status.at(pointer).asLong();
    }

    private LongAdder counter(String pointer) {
        return counters.computeIfAbsent(pointer, key -> new LongAdder());
    }
}
