/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.transaction;

import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpResponse;
import akka.util.ByteString;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.http.record.BodyForm;
import io.sluice.http.record.ProduceProblems;
import io.sluice.http.record.SchemaEncoder;
import io.sluice.http.record.SchemaRecords;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Bodies;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.MemoryBudget;
import io.sluice.http.route.Peer;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.http.route.TextDecoder;
import io.sluice.node.Node;
import io.sluice.node.produce.TransactionOutcome;
import io.sluice.node.produce.Transactions;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.security.quota.QuotaType;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** {@code POST /v1/writers} and {@code POST /v1/transactions}. Any node accepts them. */
public final class TransactionRoutes implements Routes {
    /** The memory for the records and batches of a body, relative to its size. */
    private static final int BODY_FACTOR = 2;

    /** A transaction continues if its client disconnects, so its memory must stay counted. */
    private static final Peer NEVER_CLOSES = action -> () -> {};

    /** Transactions without a writer reuse one transactional id for each node and slot, so their number is bounded. */
    private static final String RESERVED_PREFIX = "__http-";

    private final int nodeId;
    private final Transactions transactions;
    private final Slots slots;
    private final Bodies bodies;
    private final MemoryBudget memory;
    private final SchemaRecords schemas;
    private final Executor blocking;

    public TransactionRoutes(
            Node node,
            Transactions transactions,
            Bodies bodies,
            MemoryBudget memory,
            Executor blocking,
            MeterRegistry meters) {
        this.nodeId = node.id();
        this.transactions = transactions;
        this.slots = new Slots(node.settings().intValue(Slots.SETTING), meters);
        this.bodies = bodies;
        this.memory = memory;
        this.schemas = SchemaRecords.of(node, memory);
        this.blocking = blocking;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.of(
                                HttpMethods.POST,
                                "/v1/writers",
                                Right.inHandler(
                                        "WRITE on the transactional id `name`; with `group`, DESCRIBE on it; shows the topics with DESCRIBE"),
                                exchange -> bodies.whole(exchange, body -> open(exchange, body)))
                        .with("timeout"),
                Endpoint.of(
                                HttpMethods.POST,
                                "/v1/transactions",
                                Right.inHandler(
                                        "WRITE on each topic; with `token`, WRITE on its transactional id; with `group`, READ on it and on the topics of `positions`"),
                                exchange -> bodies.whole(exchange, body -> commit(exchange, body)))
                        .with("key", "value", "key_schema", "value_schema", "timeout"));
    }

    private CompletionStage<HttpResponse> open(Exchange exchange, ByteString bytes) {
        JsonBody body = JsonBody.parse(exchange, bytes, "name", "group");
        String group = body.has("group") ? TransactionBody.name(body, "group") : null;
        String name = TransactionBody.name(body, "name");
        Caller caller = exchange.caller();
        int timeoutMs = timeoutMs(exchange);
        if (name.startsWith(RESERVED_PREFIX)) {
            throw JsonBody.bad("Names that start with " + RESERVED_PREFIX + " are reserved for the nodes.");
        }
        return slots.run(slot -> ProduceProblems.afterWrite(
                                transactions.open(caller.access(), caller.action(), name, group, timeoutMs))
                        .toCompletableFuture())
                .thenApply(TransactionRoutes::opened);
    }

    private static HttpResponse opened(Transactions.Opened writer) {
        Map<String, Map<Integer, Long>> positions = new TreeMap<>();
        writer.offsets().forEach((key, committed) -> {
            // Kafka's clients may commit -1, which means that there is no offset.
            if (committed.offset() >= 0) {
                positions
                        .computeIfAbsent(key.topic(), topic -> new TreeMap<>())
                        .put(key.partition(), committed.offset());
            }
        });
        Map<String, Object> answer = new LinkedHashMap<>();
        answer.put("token", WriterToken.of(writer.producer()));
        answer.put("positions", positions);
        return Answers.json(answer);
    }

    private CompletionStage<HttpResponse> commit(Exchange exchange, ByteString bytes) {
        JsonBody.mediaType(exchange, "application/json");
        BodyForm form = BodyForm.of(exchange);
        int timeoutMs = timeoutMs(exchange);
        Caller caller = exchange.caller();
        caller.requireQuota(QuotaType.PRODUCE);
        caller.charge(QuotaType.PRODUCE, bytes.size());
        MemoryBudget.Hold hold = memory.hold((long) BODY_FACTOR * bytes.size(), NEVER_CLOSES);
        SchemaRecords.Encoders encoders = schemas.encoders(BODY_FACTOR, NEVER_CLOSES);
        // Unlike supplyAsync, this fails the stage if the executor refuses, so the memory is released.
        return encoders.next(form.usesSchemas())
                .thenApplyAsync(
                        encoder -> TransactionBody.parse(
                                TextDecoder.utf8(exchange, bytes), form.with(exchange, guarded(caller, encoder))),
                        caller.timed(blocking))
                .thenCompose(body ->
                        commit(caller, body, timeoutMs).thenApply(outcome -> TransactionAnswers.of(body, outcome)))
                .whenComplete((response, failure) -> {
                    hold.close();
                    encoders.close();
                });
    }

    private CompletableFuture<TransactionOutcome> commit(Caller caller, TransactionBody body, int timeoutMs) {
        return slots.run(slot -> body.writer() != null
                ? transactions.commit(caller.access(), caller.action(), body.writer(), body.transaction(), timeoutMs)
                : transactions.commitOnce(
                        caller.access(),
                        caller.action(),
                        RESERVED_PREFIX + nodeId + "-" + slot,
                        body.transaction(),
                        timeoutMs));
    }

    private static int timeoutMs(Exchange exchange) {
        return (int) exchange.query("timeout", Transactions.TIMEOUT_MS, 1, Transactions.TIMEOUT_MS);
    }

    /** The errors of an encoder describe the schema, so the right is checked first. */
    private static SchemaEncoder guarded(Caller caller, SchemaEncoder encoder) {
        Set<String> checked = new HashSet<>();
        return (topic, side, id, json) -> {
            if (checked.add(topic)) {
                caller.require(Operation.WRITE, Resource.topic(topic));
            }
            return encoder.encode(topic, side, id, json);
        };
    }
}
