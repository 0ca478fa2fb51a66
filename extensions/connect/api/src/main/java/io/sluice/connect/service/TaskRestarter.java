/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import akka.http.javadsl.model.HttpRequest;
import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.connect.service.RestartSchedule.Job;
import io.sluice.engine.proxy.EngineProxy;
import io.sluice.node.Node;
import io.sluice.node.ServiceContext;
import io.sluice.security.engine.EngineResources;
import io.sluice.security.identity.UserText;
import java.net.URLEncoder;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Restarts the failed connectors and tasks of this node's worker, which Connect itself never does. Thread-safe. */
public final class TaskRestarter {
    private static final Logger LOG = LoggerFactory.getLogger(TaskRestarter.class);

    /** What Sluice's sinks throw while they wait for a change of their target. */
    private static final String WAITING = "io.sluice.connectors.TableProblem: ";

    private final Node node;
    private final EngineProxy worker;
    private final InstantSource clock;
    private final long firstDelayMs;
    private final Map<String, Long> counts = new ConcurrentHashMap<>();
    private final LongAdder total = new LongAdder();
    private volatile int failedNow;

    /** Only the check that holds {@link #checking} uses the schedule. */
    private final RestartSchedule schedule;

    private final AtomicBoolean checking = new AtomicBoolean();

    public TaskRestarter(Node node, EngineProxy worker, ServiceContext context) {
        this.node = node;
        this.worker = worker;
        this.clock = context.steadyClock();
        this.firstDelayMs = node.settings().longValue("sluice.connect.restart.delay.ms");
        this.schedule = new RestartSchedule(firstDelayMs);
        context.meters().counter("connect.restarts", "automatic restarts of connectors and tasks", total);
        context.meters().gauge("connect.failed", "failed connectors and tasks of this node's worker", () -> failedNow);
    }

    public Map<String, Long> counts() {
        return Map.copyOf(counts);
    }

    /** Asks the worker, unless the last check is still in progress. Does not block. */
    public void check(Set<String> connectors) {
        if (!checking.compareAndSet(false, true)) {
            return;
        }
        counts.keySet().retainAll(connectors);
        schedule.retain(connectors);
        if (connectors.isEmpty()) {
            failedNow = 0;
            checking.set(false);
            return;
        }
        call(HttpRequest.GET("/connectors?expand=status"))
                .thenCompose(answer -> restartDue(answer.body()))
                .whenComplete((done, failure) -> {
                    if (failure != null) {
                        LOG.debug("could not check the tasks of the Connect worker: {}", failure.toString());
                    }
                    checking.set(false);
                });
    }

    static Set<Job> failed(JsonNode connectors, String workerId) {
        Set<Job> failed = new HashSet<>();
        for (Map.Entry<String, JsonNode> connector : connectors.properties()) {
            JsonNode status = connector.getValue().path("status");
            if (hasFailedOn(workerId, status.path("connector"))) {
                failed.add(new Job(connector.getKey(), Job.CONNECTOR));
            }
            for (JsonNode task : status.path("tasks")) {
                if (hasFailedOn(workerId, task)) {
                    failed.add(new Job(connector.getKey(), task.path("id").asInt()));
                }
            }
        }
        return failed;
    }

    static Set<Job> waiting(JsonNode connectors) {
        Set<Job> waiting = new HashSet<>();
        for (Map.Entry<String, JsonNode> connector : connectors.properties()) {
            for (JsonNode task : connector.getValue().at("/status/tasks")) {
                if (task.path("trace").asText().contains(WAITING)) {
                    waiting.add(new Job(connector.getKey(), task.path("id").asInt()));
                }
            }
        }
        return waiting;
    }

    private static boolean hasFailedOn(String workerId, JsonNode status) {
        return status.path("state").asText().equals("FAILED")
                && status.path("worker_id").asText().equals(workerId);
    }

    /** One after the other, as the worker would do them anyway. */
    private CompletionStage<?> restartDue(JsonNode connectors) {
        Set<Job> failed = failed(connectors, WorkerId.of(node.httpAddress().orElseThrow()));
        schedule.keepFirstDelay(waiting(connectors));
        failedNow = failed.size();
        CompletionStage<?> done = CompletableFuture.completedFuture(null);
        for (Job job : schedule.due(firstDelayMs == 0 ? Set.of() : failed, clock.millis())) {
            done = done.thenCompose(previous -> restart(job));
        }
        return done;
    }

    private CompletionStage<EngineProxy.Answer> restart(Job job) {
        boolean isTask = job.task() != Job.CONNECTOR;
        LOG.info(
                "restarting {}the connector {}, which has failed",
                isTask ? "task " + job.task() + " of " : "",
                UserText.quoted(job.connector()));
        counts.merge(job.connector(), 1L, Long::sum);
        total.increment();
        String name = URLEncoder.encode(job.connector(), UTF_8).replace("+", "%20");
        return call(HttpRequest.POST("/connectors/" + name + (isTask ? "/tasks/" + job.task() : "") + "/restart"));
    }

    private CompletionStage<EngineProxy.Answer> call(HttpRequest request) {
        return worker.call(request, EngineResources.CONNECT.principal(), EngineProxy.IfStopped.REFUSE);
    }
}
