/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.record;

import akka.NotUsed;
import akka.http.javadsl.model.ContentType;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.RawHeader;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.http.grant.GrantedWrites;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Bodies;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Json;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.MemoryBudget;
import io.sluice.http.route.PathPrefix;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.RefusedStreams;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.http.route.StreamGuard;
import io.sluice.http.route.TextDecoder;
import io.sluice.http.route.Words;
import io.sluice.node.produce.Acks;
import io.sluice.node.produce.IdempotentProducer;
import io.sluice.node.produce.ProduceRequest;
import io.sluice.node.produce.ProducerRecord;
import io.sluice.node.produce.RecordProducer;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.security.quota.QuotaType;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** {@code POST /v1/topics/{topic}/records}: records into the partitions of a topic, wherever they are led. */
public final class ProduceRoutes implements Routes {
    private static final String JSON = "application/json";
    private static final String LINES = "application/x-ndjson";
    private static final String JSON_LINES = "application/jsonl";
    private static final ContentType LINES_TYPE = ContentTypes.parse(LINES);
    private static final long TIMEOUT_MS = 30_000;
    private static final long TIMEOUT_MAX_MS = 300_000;
    private static final int ACCEPTED = 202;

    /** Records and batches that are made of a body, compared with it. */
    private static final int BODY_FACTOR = 2;

    /** A record as a line, compared with the same in a batch: base64, or escapes of text that has few. */
    private static final int LINE_FACTOR = 2;

    private static final int LINE_OVERHEAD_BYTES = 64 << 10;
    private static final int RESULT_BYTES = 40;

    private final RecordProducer producer;
    private final SchemaRecords schemas;
    private final Bodies bodies;
    private final MemoryBudget memory;
    private final Executor blocking;

    public ProduceRoutes(
            RecordProducer producer, SchemaRecords schemas, Bodies bodies, MemoryBudget memory, Executor blocking) {
        this.producer = producer;
        this.schemas = schemas;
        this.bodies = bodies;
        this.memory = memory;
        this.blocking = blocking;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(Endpoint.of(
                        HttpMethods.POST,
                        "/v1/topics/{topic}/records",
                        Right.onGrantedTopic(Operation.WRITE),
                        this::produce)
                .with(
                        "acks",
                        "body",
                        "key",
                        "value",
                        "key_schema",
                        "value_schema",
                        "timeout",
                        "producer",
                        "sequence",
                        "results"));
    }

    /** What an answer tells. */
    private enum Results {
        /** Of every record, when all is done. */
        ARRAY,
        /** How many records each partition has got. */
        SUMMARY,
        /** Of every record, as it goes. */
        LINES
    }

    /** What a request asks for. */
    private record Query(
            boolean lines, Acks acks, BodyForm form, int timeoutMs, IdempotentProducer named, Results results) {
        static Query of(Exchange exchange) {
            boolean lines = !JsonBody.mediaType(exchange, JSON, ProduceRoutes.LINES, JSON_LINES)
                    .equals(JSON);
            Acks acks = ProduceRoutes.acks(exchange);
            IdempotentProducer named = ProduceRoutes.named(exchange);
            Query query = new Query(
                    lines,
                    acks,
                    BodyForm.of(exchange),
                    (int) exchange.query("timeout", TIMEOUT_MS, 0, TIMEOUT_MAX_MS),
                    named,
                    exchange.query("results", lines && named == null ? Results.SUMMARY : Results.ARRAY));
            if (query.isStreamed() && (!lines || named != null)) {
                throw Problem.of(
                                ProblemKind.BAD_PARAMETER,
                                "The parameter results is " + Words.of(query.results)
                                        + ", which is for one record a line (" + ProduceRoutes.LINES
                                        + ") and producers without a name.")
                        .asException();
            }
            if (named != null && acks != Acks.ALL) {
                throw Problem.of(ProblemKind.BAD_PARAMETER, "Records of a named producer need acks=all.")
                        .asException();
            }
            return query;
        }

        boolean isStreamed() {
            return results != Results.ARRAY;
        }
    }

    private CompletionStage<HttpResponse> produce(Exchange exchange) {
        Query query = Query.of(exchange);
        exchange.caller().requireQuota(QuotaType.PRODUCE);
        TopicInfo topic = GrantedWrites.topic(exchange.caller(), producer, exchange.path("topic"));
        return query.isStreamed()
                ? stream(exchange, topic, query)
                : bodies.whole(exchange, body -> produce(exchange, topic, query, body));
    }

    private CompletionStage<HttpResponse> stream(Exchange exchange, TopicInfo topic, Query query) {
        int lineBytesMax =
                (int) Math.min(bodies.bytesMax(), LINE_FACTOR * producer.batchBytesMax(topic) + LINE_OVERHEAD_BYTES);
        MemoryBudget.Hold hold = memory.hold(
                lineBytesMax + (long) BODY_FACTOR * LineProduction.PIECES_MAX * LineProduction.PIECE_BYTES,
                exchange.peer());
        SchemaRecords.Encoders encoders = schemas.encoders(BODY_FACTOR * LineProduction.PIECES_MAX, exchange.peer());
        Runnable release = () -> {
            hold.close();
            encoders.close();
        };
        LineProduction production = new LineProduction(
                writer(exchange, topic, query, encoders), exchange.caller().timed(blocking), lineBytesMax);
        Source<ByteString, ?> bytes = bodies.text(exchange)
                .via(StreamGuard.throttled(exchange.caller(), QuotaType.PRODUCE))
                .via(StreamGuard.requiring(exchange.caller(), Operation.WRITE, List.of(Resource.topic(topic.name()))));
        if (query.results() == Results.SUMMARY) {
            return ProduceProblems.afterWrite(
                            production.summary(bytes, bodies.materializer()), production::mayHaveWritten)
                    .whenComplete((summary, failure) -> release.run())
                    .thenApply(Answers::json);
        }
        Source<ByteString, NotUsed> lines = production
                .results(bytes)
                .map(ProduceRoutes::lines)
                .concatLazy(Source.lazySource(() -> end(production.problem(), exchange)))
                .watchTermination((none, over) -> {
                    over.whenComplete((done, failure) -> release.run());
                    return none;
                });
        return CompletableFuture.completedFuture(HttpResponse.create()
                .addHeader(RawHeader.create("X-Accel-Buffering", "no"))
                .withEntity(HttpEntities.createChunked(LINES_TYPE, lines)));
    }

    private LineProduction.Writer writer(
            Exchange exchange, TopicInfo topic, Query query, SchemaRecords.Encoders encoders) {
        return new LineProduction.Writer() {
            @Override
            public CompletionStage<BodyForm> form() {
                return formOf(exchange, topic, query, encoders);
            }

            @Override
            public List<ProducerRecord> parse(byte[] lines, long linesBefore, BodyForm form) {
                return RecordBodies.lines(
                        lines, linesBefore, form, topic.partitions().size());
            }

            @Override
            public ProduceRequest begin(List<ProducerRecord> records) {
                return prepare(exchange.caller(), topic, records, query.named());
            }

            @Override
            public CompletionStage<Void> send(ProduceRequest piece) {
                return piece.send(query.acks(), query.timeoutMs());
            }
        };
    }

    private ProduceRequest prepare(
            Caller caller, TopicInfo topic, List<ProducerRecord> records, IdempotentProducer named) {
        return producer.prepare(topic, GrantedWrites.records(caller, topic, records, named), named);
    }

    /** A record that names a topic only says where it came from. */
    private static CompletionStage<BodyForm> formOf(
            Exchange exchange, TopicInfo topic, Query query, SchemaRecords.Encoders encoders) {
        return encoders.next(query.form().usesSchemas())
                .thenApply(encoder -> query.form()
                        .with(exchange, (origin, side, id, json) -> encoder.encode(topic.name(), side, id, json)));
    }

    private static ByteString lines(List<Map<String, Object>> results) {
        ByteArrayOutputStream out = new ByteArrayOutputStream(RESULT_BYTES * results.size());
        results.forEach(result -> {
            out.writeBytes(Json.bytes(result));
            out.write('\n');
        });
        return ByteString.fromArrayUnsafe(out.toByteArray());
    }

    private static Source<ByteString, NotUsed> end(Problem problem, Exchange exchange) {
        if (problem == null) {
            return Source.empty();
        }
        RefusedStreams.log(exchange.caller(), problem);
        return Source.single(lines(List.of(problem.document(PathPrefix.path(exchange.request())))));
    }

    private CompletionStage<HttpResponse> produce(Exchange exchange, TopicInfo topic, Query query, ByteString body) {
        if (exchange.caller().grant().isPresent()) {
            // A page that holds its body back must not outlast a revocation, or a right of the issuer.
            exchange.caller().requireSession();
            exchange.caller().require(Operation.WRITE, Resource.topic(topic.name()));
        }
        MemoryBudget.Hold hold = memory.hold((long) BODY_FACTOR * body.size(), exchange.peer());
        exchange.caller().charge(QuotaType.PRODUCE, body.size());
        SchemaRecords.Encoders encoders = schemas.encoders(BODY_FACTOR, exchange.peer());
        // Parsing and building take their time, and are not for a thread that others wait for.
        return formOf(exchange, topic, query, encoders)
                .thenApplyAsync(
                        form -> prepare(
                                exchange.caller(),
                                topic,
                                RecordBodies.parse(
                                        TextDecoder.utf8(exchange, body),
                                        query.lines(),
                                        form,
                                        topic.partitions().size()),
                                query.named()),
                        exchange.caller().timed(blocking))
                .thenCompose(production -> {
                    CompletionStage<Void> sent = production.send(query.acks(), query.timeoutMs());
                    return query.acks() == Acks.NONE
                            ? CompletableFuture.completedFuture(Answers.nothing(ACCEPTED))
                            : answer(production, sent);
                })
                .whenComplete((response, failure) -> {
                    hold.close();
                    encoders.close();
                });
    }

    private CompletionStage<HttpResponse> answer(ProduceRequest production, CompletionStage<Void> sent) {
        return ProduceProblems.afterWrite(sent)
                .thenCompose(all -> ProduceProblems.afterWrite(
                        sent.thenApplyAsync(same -> Answers.json(ProduceResults.answer(production)), blocking),
                        () -> ProduceProblems.mayHaveWritten(production)));
    }

    /** @return null if the records have no numbers */
    private static IdempotentProducer named(Exchange exchange) {
        boolean hasName = exchange.query("producer").isPresent();
        if (hasName != exchange.query("sequence").isPresent()) {
            throw Problem.of(ProblemKind.BAD_PARAMETER, "The parameters producer and sequence go together.")
                    .asException();
        }
        if (!hasName) {
            return null;
        }
        try {
            return new IdempotentProducer(
                    exchange.query("producer").get(),
                    exchange.query("sequence", 0, 0, IdempotentProducer.SEQUENCE_MAX),
                    GrantedWrites.producerOwner(exchange.caller()));
        } catch (IllegalArgumentException invalid) {
            throw Problem.of(ProblemKind.BAD_PARAMETER, invalid.getMessage()).asException();
        }
    }

    static Acks acks(Exchange exchange) {
        String text = exchange.query("acks").orElse("all");
        Acks acks = Acks.of(text);
        if (acks == null) {
            throw Problem.of(
                            ProblemKind.BAD_PARAMETER,
                            "The parameter acks is " + Problem.quoted(text) + ", it must be all, 1 or 0.")
                    .asException();
        }
        return acks;
    }
}
