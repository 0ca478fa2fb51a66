/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.transaction;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.partition.PartitionHandle.ProducerInfo;
import io.sluice.actors.partition.TransactionMarker;
import io.sluice.actors.transaction.TransactionCoordinators;
import io.sluice.actors.transaction.TransactionRequest;
import io.sluice.actors.transaction.TransactionState;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.http.forward.Reports;
import io.sluice.http.record.PartitionFinder;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.ErrorProblems;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Json;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.ListQuery;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.http.service.HttpServices;
import io.sluice.http.transaction.OpenTransactions.Open;
import io.sluice.http.transaction.OpenTransactions.Overdue;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Lists open transactions for operators, and aborts them. */
public final class OpenTransactionRoutes implements Routes {
    private static final String ABORT = OpenTransactions.PATH + "/abort";
    private static final String ABORT_HANGING = OpenTransactions.PATH + "/abort-hanging";
    private static final int TIMEOUT_MS = 10_000;
    private static final int NO_CONTENT = 204;

    private final HttpServices http;
    private final Node node;
    private final OpenTransactions transactions;

    public OpenTransactionRoutes(HttpServices http) {
        this.http = http;
        this.node = http.node();
        this.transactions = new OpenTransactions(
                node, new Reports(node, http.others(), http.blocking()), http.blocking(), http.clock());
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.of(
                                HttpMethods.GET,
                                OpenTransactions.PATH,
                                Right.inHandler(
                                        "lists the transactional ids with DESCRIBE, and hanging transactions with READ on the topic; shows the topics with DESCRIBE"),
                                this::list)
                        .with("search", "offset", "limit"),
                Endpoint.of(
                        HttpMethods.POST,
                        ABORT,
                        Right.inHandler("WRITE on the transactional id"),
                        exchange -> http.bodies().whole(exchange, body -> abort(exchange, body))),
                Endpoint.of(
                        HttpMethods.POST,
                        ABORT_HANGING,
                        Right.onCluster(Operation.ALTER),
                        exchange -> http.bodies().whole(exchange, body -> abortHanging(exchange, body))));
    }

    private CompletionStage<HttpResponse> list(Exchange exchange) {
        if (Reports.isAsked(exchange)) {
            return transactions.own().thenApply(Answers::json);
        }
        ListQuery query = ListQuery.of(exchange);
        Caller caller = exchange.caller();
        return transactions.all().thenApply(found -> {
            List<Open> open = found.open().stream()
                    .filter(one -> query.finds(one.transactionalId()))
                    .filter(one -> caller.may(Operation.DESCRIBE, Resource.transactionalId(one.transactionalId())))
                    .toList();
            Map<String, Object> page = query.page("transactions", open, one -> describe(caller, one));
            page.put(
                    "hanging",
                    found.hanging().stream()
                            .filter(one -> caller.may(Operation.READ, Resource.topic(one.topic())))
                            .toList());
            page.put("time", http.clock().millis());
            page.put("missing", found.missing());
            return Answers.json(page);
        });
    }

    private static Map<String, Object> describe(Caller caller, Open open) {
        Map<String, List<Integer>> partitions = new TreeMap<>(open.partitions());
        partitions.keySet().removeIf(topic -> !caller.may(Operation.DESCRIBE, Resource.topic(topic)));
        Map<String, Object> entry = new LinkedHashMap<>();
        entry.put("transactionalId", open.transactionalId());
        entry.put("producerId", open.producerId());
        entry.put("state", open.state());
        entry.put("started", open.started());
        entry.put("timeoutMs", open.timeoutMs());
        entry.put("partitions", partitions);
        caller.addOperations(Resource.transactionalId(open.transactionalId()), entry);
        return entry;
    }

    /**
     * Fences the producer, as a new one with its id would. A plain abort would let it go on, and commit the second half
     * of its transaction.
     */
    private CompletionStage<HttpResponse> abort(Exchange exchange, ByteString bytes) {
        JsonBody body = JsonBody.parse(exchange, bytes, "transactionalId", "started");
        String id = body.text("transactionalId");
        Caller caller = exchange.caller();
        caller.require(Operation.WRITE, Resource.transactionalId(id));
        Optional<Long> started = body.has("started") ? Optional.of(whole(body, "started")) : Optional.empty();
        String gone = "The transactional id " + Problem.quoted(id)
                + " has no such open transaction: it has ended, or is ending.";
        if (node.metadata().topic(TransactionCoordinators.TOPIC).isEmpty()) {
            throw notOpen(gone);
        }
        return node.transactionAccess()
                .ask(new TransactionRequest.Describe(id), TIMEOUT_MS)
                .thenCompose(found -> {
                    if (found.error() != ErrorCode.TRANSACTIONAL_ID_NOT_FOUND) {
                        check(found.error());
                    }
                    if (found.state() != TransactionState.ONGOING
                            || started.orElse(found.startTimeMs()) != found.startTimeMs()) {
                        throw notOpen(gone);
                    }
                    caller.changed("abort the transaction of " + id);
                    int timeoutMs = Math.min(found.timeoutMs(), node.settings().intValue("transaction.max.timeout.ms"));
                    return node.transactionAccess()
                            .ask(new TransactionRequest.Init(id, timeoutMs, -1, (short) -1), TIMEOUT_MS);
                })
                // With this error the abort is decided, and its markers are still being written.
                .thenApply(fenced ->
                        done(fenced.error() == ErrorCode.CONCURRENT_TRANSACTIONS ? ErrorCode.NONE : fenced.error()));
    }

    /** It bypasses the coordinators, so the leader first makes sure that none of them knows the transaction. */
    private CompletionStage<HttpResponse> abortHanging(Exchange exchange, ByteString bytes) {
        JsonBody body = JsonBody.parse(exchange, bytes, "topic", "partition", "startOffset");
        PartitionFinder finder = new PartitionFinder(node, http.others());
        TopicInfo topic = finder.topic(body.text("topic"));
        long partition = whole(body, "partition");
        long offset = whole(body, "startOffset");
        String gone = "No transaction hangs at offset " + offset + " of partition " + partition + " of "
                + Problem.quoted(topic.name()) + ".";
        if (partition >= topic.partitions().size()) {
            throw notOpen(gone);
        }
        int leaderId = node.leadership(topic.id(), (int) partition).brokerId();
        if (http.others().mayAsk(exchange, leaderId)) {
            HttpRequest request = HttpRequest.POST(ABORT_HANGING)
                    .withEntity(
                            ContentTypes.APPLICATION_JSON,
                            Json.bytes(Map.of("topic", topic.name(), "partition", partition, "startOffset", offset)));
            return http.others().json(leaderId, exchange.caller(), request).thenApply(answer -> done(ErrorCode.NONE));
        }
        PartitionHandle leader = node.leader(topic.id(), (int) partition);
        check(leader == null ? ErrorCode.NOT_LEADER_OR_FOLLOWER : ErrorCode.NONE);
        return transactions
                .all()
                .thenCompose(found -> {
                    Overdue hanging = found.hanging().stream()
                            .filter(one -> one.topic().equals(topic.name())
                                    && one.partition() == partition
                                    && one.startOffset() == offset)
                            .findFirst()
                            .orElseThrow(() -> notOpen(gone));
                    return OpenTransactions.producerAt(leader, offset).thenCompose(producer -> {
                        ProducerInfo same = producer.filter(one -> one.producerId() == hanging.producerId())
                                .orElseThrow(() -> notOpen(gone));
                        exchange.caller()
                                .changed("abort the transaction at offset " + offset + " of " + topic.name() + "-"
                                        + partition);
                        return writeMarker(leader, same);
                    });
                })
                .thenApply(OpenTransactionRoutes::done);
    }

    private CompletionStage<ErrorCode> writeMarker(PartitionHandle leader, ProducerInfo producer) {
        CompletableFuture<ErrorCode> written = new CompletableFuture<>();
        node.markers()
                .write(
                        new TransactionMarker(
                                leader.partition(),
                                leader.leaderEpoch(),
                                producer.producerId(),
                                (short) producer.producerEpoch(),
                                false,
                                (short) 0,
                                Math.max(0, producer.coordinatorEpoch()),
                                TransactionMarker.BY_OPERATOR),
                        written::complete);
        return written.completeOnTimeout(ErrorCode.REQUEST_TIMED_OUT, TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    private static long whole(JsonBody body, String member) {
        JsonNode value = body.node(member);
        if (!Json.isWhole(value) || value.longValue() < 0) {
            throw JsonBody.bad("The member " + member + " of the body must be a whole number, at least 0.");
        }
        return value.longValue();
    }

    private static HttpResponse done(ErrorCode error) {
        if (error != ErrorCode.NONE) {
            throw ErrorProblems.ofChange(error, null).asException();
        }
        return Answers.nothing(NO_CONTENT);
    }

    private static void check(ErrorCode error) {
        if (error != ErrorCode.NONE) {
            throw ErrorProblems.of(error, null).asException();
        }
    }

    private static ProblemException notOpen(String detail) {
        return Problem.of(ProblemKind.NOT_OPEN, detail).asException();
    }
}
