/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.record;

import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpResponse;
import akka.util.ByteString;
import io.sluice.actors.partition.Enrolment;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Bodies;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.log.batch.BatchHeader;
import io.sluice.node.produce.Acks;
import io.sluice.node.produce.AppendOutcome;
import io.sluice.node.produce.IdempotentBatches;
import io.sluice.node.produce.RecordProducer;
import io.sluice.node.produce.TransactionalProducer;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.security.quota.QuotaType;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * {@code POST /v1/topics/{topic}/partitions/{partition}/batches}: record batches as the log keeps them, for one partition, whose leader must be here.
 */
public final class BatchRoutes implements Routes {
    private static final String TYPE = "application/vnd.sluice.batches";

    private static final long TIMEOUT_MS = 30_000;
    private static final long TIMEOUT_MAX_MS = 300_000;
    private static final int ACCEPTED = 202;

    private final PartitionFinder finder;
    private final RecordProducer producer;
    private final Bodies bodies;

    public BatchRoutes(PartitionFinder finder, RecordProducer producer, Bodies bodies) {
        this.finder = finder;
        this.producer = producer;
        this.bodies = bodies;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(Endpoint.of(
                        HttpMethods.POST,
                        "/v1/topics/{topic}/partitions/{partition}/batches",
                        Right.onTopic(Operation.WRITE)
                                .and(Right.inHandler("with `writer`, WRITE on that transactional id")),
                        exchange -> bodies.whole(exchange, body -> append(exchange, body)))
                .with("acks", "timeout", "writer"));
    }

    private CompletionStage<HttpResponse> append(Exchange exchange, ByteString body) {
        JsonBody.mediaType(exchange, TYPE);
        Acks acks = ProduceRoutes.acks(exchange);
        int timeoutMs = (int) exchange.query("timeout", TIMEOUT_MS, 0, TIMEOUT_MAX_MS);
        Caller caller = exchange.caller();
        exchange.query("writer").ifPresent(writer -> caller.require(Operation.WRITE, Resource.transactionalId(writer)));
        caller.requireQuota(QuotaType.PRODUCE);
        caller.charge(QuotaType.PRODUCE, body.size());
        TopicInfo topic = producer.writable(caller.access(), caller.action(), exchange.path("topic"));
        int partition = exchange.pathNumber("partition", ProblemKind.UNKNOWN_PARTITION);
        ByteBuffer batches = ByteBuffer.wrap(body.toArray());
        Enrolment enrolment = exchange.query("writer")
                .map(writer -> enrolment(writer, batches))
                .orElse(null);
        if (enrolment == null
                && !caller.access().isUnrestricted()
                && IdempotentBatches.split(batches).stream().anyMatch(BatchRoutes::isTransactional)) {
            throw Problem.of(ProblemKind.FORBIDDEN, "Batches of a transaction need the parameter writer.")
                    .asException();
        }
        return producer.sink(topic, finder.led(topic, partition))
                .append(batches, enrolment, acks, timeoutMs)
                .thenApply(written -> answer(acks, written));
    }

    /** The coordinator vouches for one producer and epoch, so all batches must have the same. */
    private static Enrolment enrolment(String writer, ByteBuffer batches) {
        List<ByteBuffer> each = IdempotentBatches.split(batches);
        boolean oneTransaction = !each.isEmpty()
                && each.stream()
                        .allMatch(batch -> isTransactional(batch)
                                && BatchHeader.producerId(batch, 0) == BatchHeader.producerId(batches, 0)
                                && BatchHeader.producerEpoch(batch, 0) == BatchHeader.producerEpoch(batches, 0));
        if (!oneTransaction) {
            throw JsonBody.bad("With the parameter writer, the body must consist of batches of one transaction.");
        }
        return new TransactionalProducer(
                        writer, BatchHeader.producerId(batches, 0), BatchHeader.producerEpoch(batches, 0))
                .enrolment();
    }

    private static boolean isTransactional(ByteBuffer batch) {
        return batch.remaining() >= BatchHeader.SIZE && BatchHeader.isTransactional(batch, 0);
    }

    private static HttpResponse answer(Acks acks, AppendOutcome written) {
        if (written.failure() != null) {
            throw written.failure();
        } else if (acks == Acks.NONE) {
            return Answers.json(ACCEPTED, Map.of());
        }
        Map<String, Object> answer = new LinkedHashMap<>();
        answer.put("offset", written.baseOffset());
        answer.put("again", written.duplicate());
        if (!written.batches().isEmpty()) {
            answer.put(
                    "batches",
                    written.batches().stream()
                            .map(batch -> Map.of(
                                    "records",
                                    batch.records(),
                                    "offset",
                                    batch.baseOffset(),
                                    "again",
                                    batch.duplicate()))
                            .toList());
        }
        return Answers.json(answer);
    }
}
