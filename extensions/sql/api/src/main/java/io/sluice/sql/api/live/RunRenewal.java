/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.api.live;

import akka.NotUsed;
import akka.stream.KillSwitches;
import akka.stream.SharedKillSwitch;
import akka.stream.javadsl.Source;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.http.route.Json;
import io.sluice.http.route.ProblemException;
import io.sluice.sql.api.process.SqlProcess;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Keeps the runs alive that have readers, with one request for all. The readers see only a topic, so this is also how
 * they learn that their run has ended. A node without readers has no timer. Thread-safe.
 */
final class RunRenewal {
    /** A busy process may miss a request, but readers must not wait forever for one that has died. */
    static final int FAILURES_MAX = 3;

    private static final class Run {
        final SharedKillSwitch end = KillSwitches.shared("run");
        int readers;
        int failures;
    }

    private final Function<ObjectNode, CompletionStage<JsonNode>> process;
    private final Executor later;
    private final Map<String, Run> runs = new HashMap<>();
    private boolean scheduled;

    /** @param later runs a task after the interval of renewal */
    RunRenewal(Function<ObjectNode, CompletionStage<JsonNode>> process, Executor later) {
        this.process = process;
        this.later = later;
    }

    /** The run is renewed while this source runs, and fails it when it ends. */
    <T> Source<T, ?> reading(String id, Source<T, ?> rows) {
        return Source.fromMaterializer((materializer, attributes) -> {
            Run run = join(id);
            return rows.via(run.end.<T>flow()).watchTermination((any, over) -> {
                over.whenComplete((done, failure) -> leave(id, run));
                return NotUsed.getInstance();
            });
        });
    }

    private synchronized Run join(String id) {
        Run run = runs.computeIfAbsent(id, any -> new Run());
        run.readers++;
        schedule();
        return run;
    }

    private synchronized void leave(String id, Run run) {
        if (--run.readers == 0) {
            runs.remove(id, run);
        }
    }

    private void schedule() {
        if (!scheduled && !runs.isEmpty()) {
            scheduled = true;
            later.execute(this::renew);
        }
    }

    private void renew() {
        Map<String, Run> asked;
        synchronized (this) {
            asked = Map.copyOf(runs);
        }
        ObjectNode request = Json.MAPPER.createObjectNode();
        asked.keySet().forEach(request.putArray("runs")::add);
        CompletionStage<ObjectNode> start = CompletableFuture.completedFuture(request);
        start.thenCompose(process).whenComplete((answer, failure) -> renewed(asked, answer));
    }

    /** @param answer null if there was none */
    private synchronized void renewed(Map<String, Run> asked, JsonNode answer) {
        asked.forEach((id, run) -> {
            run.failures = answer == null ? run.failures + 1 : 0;
            if (run.failures >= FAILURES_MAX) {
                end(id, run, RunTopics.gone("The live query has ended, because the SQL process does not answer."));
            } else if (answer != null && answer.path("ended").has(id)) {
                end(id, run, reason(answer.get("ended").get(id)));
            }
        });
        scheduled = false;
        schedule();
    }

    private static ProblemException reason(JsonNode error) {
        return error.path("kind").asText().equals("forbidden")
                ? SqlProcess.problem(error).asException()
                : RunTopics.gone(error.path("detail").asText());
    }

    private void end(String id, Run run, ProblemException reason) {
        runs.remove(id, run);
        run.end.abort(reason);
    }
}
