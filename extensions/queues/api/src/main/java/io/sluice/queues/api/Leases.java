/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.api;

import akka.actor.typed.ActorSystem;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpResponse;
import akka.stream.SharedKillSwitch;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.actors.share.ShareRequest;
import io.sluice.http.record.SchemaRecords;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.MemoryBudget;
import io.sluice.node.Node;
import io.sluice.queues.worker.Deliveries;
import io.sluice.queues.worker.Queues;
import io.sluice.queues.worker.Worker;
import io.sluice.security.quota.QuotaType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Locks records for a worker that has no lasting connection. The locks outlive the request; only the share partition knows of them. */
final class Leases {
    private static final int DEFAULT_WAIT_MS = 5_000;

    /** The desk stays in the group between two leases. */
    private static final int KEEP_MS = 30_000;

    private final Node node;
    private final ActorSystem<?> system;
    private final Queues queues;
    private final SchemaRecords schemas;
    private final SharedKillSwitch end;

    Leases(Node node, ActorSystem<?> system, Queues queues, MemoryBudget memory, SharedKillSwitch end) {
        this.node = node;
        this.system = system;
        this.queues = queues;
        this.schemas = SchemaRecords.of(node, memory);
        this.end = end;
    }

    CompletionStage<HttpResponse> lease(Exchange exchange, ByteString bytes) {
        JsonBody body = JsonBody.parse(exchange, bytes, "topics", "max", "lock", "wait");
        List<String> topics = topics(body.node("topics"));
        int max = body.number("max", 1, 1, Worker.MAX_RECORDS);
        int lockMs = body.number("lock", ShareRequest.GROUP_LOCK, 1, Integer.MAX_VALUE);
        int waitMax = (int) Math.min(node.settings().longValue("sluice.http.wait.max.ms"), Integer.MAX_VALUE);
        int waitMs = body.number("wait", Math.min(DEFAULT_WAIT_MS, waitMax), 0, waitMax);
        DeliveryJson json = DeliveryJson.of(exchange);
        QueueRoutes.requireRead(exchange, topics);
        exchange.caller().requireQuota(QuotaType.FETCH);

        Worker worker = queues.open(exchange.path("group"), topics, false, schemas.decoder(json.key(), json.value()));
        Runnable forget = exchange.peer().onClose(worker::close);
        return worker.started()
                .thenCompose(nothing -> take(worker, max, lockMs, waitMs))
                .thenApply(found -> {
                    // The session or a right may have ended during the wait.
                    exchange.caller().requireSession();
                    QueueRoutes.requireRead(exchange, topics);
                    HttpResponse response =
                            response(exchange, json.page(new LeaseId(worker.owner(), LeaseId.NO_STREAM), found));
                    worker.detach(
                            Math.max(KEEP_MS, found.map(Deliveries::lockMs).orElse(0)));
                    return response;
                })
                .whenComplete((response, failure) -> {
                    forget.run();
                    worker.close();
                });
    }

    private CompletionStage<Optional<Deliveries>> take(Worker worker, int max, int lockMs, int waitMs) {
        CompletionStage<Optional<Deliveries>> taking = worker.take(max, Worker.MAX_BYTES, lockMs);
        // Even a lease that does not wait needs a moment to ask the partitions.
        Source.completionStage(taking.handle((found, failure) -> true))
                .takeWithin(Duration.ofMillis(Math.max(waitMs, Queues.RETRY_MS)))
                .via(end.flow())
                .run(system)
                .whenComplete((done, failure) -> worker.interrupt());
        return taking;
    }

    private static HttpResponse response(Exchange exchange, ByteString json) {
        exchange.caller().charge(QuotaType.FETCH, json.size());
        return HttpResponse.create().withEntity(ContentTypes.APPLICATION_JSON, json);
    }

    private static List<String> topics(JsonNode list) {
        List<String> topics = new ArrayList<>();
        list.forEach(topic -> topics.add(topic.textValue()));
        if (!list.isArray() || topics.isEmpty() || topics.contains(null)) {
            throw JsonBody.bad("The member topics of the body must be a list of topic names.");
        }
        return topics.stream().distinct().toList();
    }
}
