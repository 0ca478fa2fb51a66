/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.api.live;

import akka.NotUsed;
import akka.japi.pf.PFBuilder;
import akka.stream.Graph;
import akka.stream.SourceShape;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.actors.subscription.Positions;
import io.sluice.actors.subscription.StartPosition;
import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.actors.subscription.SubscriptionException;
import io.sluice.actors.subscription.SubscriptionRequest;
import io.sluice.actors.subscription.Subscriptions;
import io.sluice.http.query.QueryEvent;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.stream.StreamProblems;
import io.sluice.log.batch.Record;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Reads the rows of a live query from the topic of its run. Each reader counts as a subscription of the node.
 *
 * @param exists whether this node knows a topic
 * @param reasonWait how long a reader whose topic was deleted waits for the {@link RunRenewal} to say why
 */
record RunTopics(Supplier<Subscriptions> subscriptions, Predicate<String> exists, Duration reasonWait) {
    private static final Duration POLL = Duration.ofMillis(20);
    private static final int POLLS_MAX = 500;

    static ProblemException gone(String detail) {
        return Problem.of(ProblemKind.RUN_GONE, detail).asException();
    }

    /** @param delivered the rows that have counted towards the limit before {@code position} */
    Source<QueryEvent, ?> read(JsonNode header, OptionalLong position, long delivered) {
        String topic = header.at("/live/topic").asText();
        // The process has just created the topic, and this node may hear of it a little later.
        // Later readers skip the wait: their stages would stay on the heap, and lengthen the collector's pauses.
        Source<QueryEvent, ?> rows = exists.test(topic)
                ? subscribe(header, topic, position, delivered)
                : Source.tick(Duration.ZERO, POLL, topic)
                        .zipWithIndex()
                        .filter(poll -> exists.test(topic) || poll.second() >= POLLS_MAX)
                        .take(1)
                        .flatMapConcat(poll -> subscribe(header, topic, position, delivered));
        return rows.recoverWithRetries(
                1,
                new PFBuilder<Throwable, Graph<SourceShape<QueryEvent>, NotUsed>>()
                        .match(SubscriptionException.class, this::failed)
                        .build());
    }

    private Source<QueryEvent, NotUsed> subscribe(
            JsonNode header, String topic, OptionalLong position, long delivered) {
        // "Earliest" would silently skip the rows that retention has removed. The offset 0 reports them.
        StartPosition start = position.isEmpty()
                        && header.at("/live/start").asText().equals("latest")
                ? StartPosition.latest()
                : new StartPosition.Offsets(Positions.of(topic, 0, position.orElse(0)), StartPosition.earliest());
        var started = new CompletableFuture<Positions>();
        var limit = new Limit(header.at("/live/limit").asLong(Limit.NONE), delivered);
        Source<QueryEvent, ?> rows = subscriptions
                .get()
                .subscribe(SubscriptionRequest.of(start, topic))
                .mapMaterializedValue(control -> control.started().thenAccept(started::complete))
                .mapConcat(limit::rows);
        return Source.completionStage(started)
                .<QueryEvent>map(first ->
                        new QueryEvent.Columns(header, position.isPresent() ? position : first.offset(topic, 0)))
                .concatLazy(rows)
                .takeWhile(event -> !limit.isReached(), true);
    }

    private Source<QueryEvent, NotUsed> failed(SubscriptionException failure) {
        return switch (failure.code()) {
            case UNKNOWN_TOPIC, TOPIC_DELETED ->
                Source.tick(reasonWait, reasonWait, failure)
                        .flatMapConcat(due -> Source.<QueryEvent>failed(gone("The live query has ended.")))
                        .mapMaterializedValue(timer -> NotUsed.getInstance());
            case OFFSET_OUT_OF_RANGE -> Source.failed(gone("The live query has no row at this position."));
            default -> Source.failed(StreamProblems.of(failure).asException());
        };
    }

    /** Readers share a run, so each counts the rows of a LIMIT for itself. As in ksqlDB, deletions count. */
    private static final class Limit {
        static final long NONE = Long.MAX_VALUE;

        private final long max;
        private long delivered;

        Limit(long max, long delivered) {
            this.max = max;
            this.delivered = max == NONE ? 0 : delivered;
        }

        boolean isReached() {
            return delivered >= max;
        }

        List<QueryEvent> rows(SubscriptionEvent event) {
            if (!(event instanceof SubscriptionEvent.Records records)) {
                if (event instanceof SubscriptionEvent.Gap) {
                    throw gone(
                            "Rows of the live query were removed before they were read (sluice.sql.live.bytes.max).");
                }
                return List.of();
            }
            List<ByteString> rows = new ArrayList<>();
            long next = 0;
            for (Record record : records.records()) {
                rows.add(ByteString.fromByteBuffer(record.value().duplicate()));
                next = record.offset() + 1;
                if (max != NONE && ++delivered >= max) {
                    break;
                }
            }
            return List.of(new QueryEvent.Rows(rows, OptionalLong.of(next), delivered));
        }
    }
}
