/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.record;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpResponse;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.subscription.AnswerMemory;
import io.sluice.actors.subscription.ReaderMemory;
import io.sluice.actors.subscription.RecordDecoder;
import io.sluice.actors.subscription.SubscriptionException;
import io.sluice.actors.subscription.Subscriptions;
import io.sluice.actors.subscription.TopicIds;
import io.sluice.actors.subscription.TopicSelection;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.http.forward.OtherNodes;
import io.sluice.http.grant.GrantedReads;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.ErrorProblems;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.MemoryBudget;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.log.LogView;
import io.sluice.log.NotCachedException;
import io.sluice.node.Node;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.security.quota.QuotaType;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * {@code GET /v1/topics/{topic}/partitions/{partition}/records}: a page of records from an offset on, which the caller keeps. No session, so any node with a
 * replica answers. With {@code wait} an empty page is not answered before something has come, or that time is over.
 */
public final class ReadRoutes implements Routes {
    /** A page in JSON, compared with the records in it: base64 and escapes. */
    private static final int JSON_FACTOR = 2;

    /**
     * How long a leader has to make sure that it still leads, before it says that an offset is beyond its log. It is longer than the
     * pause that a cluster tolerates by default: unlike Kafka's clients, most HTTP clients show a 503 and do not retry.
     */
    private static final long STILL_LEADS_MAX_MS = 3_000;

    /** A read that meets damage waits three seconds for another leader, or for the repair. */
    private static final int REPAIR_RETRIES_MAX = 30;

    private static final long REPAIR_PAUSE_MS = 100;

    private final PartitionFinder finder;
    private final OtherNodes others;
    private final ReadLimits limits;
    private final RecordReader reader;
    private final Waits waits;
    private final MemoryBudget memory;
    private final Supplier<Subscriptions> subscriptions;
    private final SchemaRecords schemas;
    private final Executor blocking;
    private final Executor coldReads;

    public ReadRoutes(
            Node node, PartitionFinder finder, OtherNodes others, Waits waits, MemoryBudget memory, Executor blocking) {
        this.coldReads = node.coldReads();
        this.finder = finder;
        this.others = others;
        this.limits = ReadLimits.of(node.settings());
        this.reader = new RecordReader(limits);
        this.waits = waits;
        this.memory = memory;
        this.subscriptions = node::subscriptions;
        this.schemas = SchemaRecords.of(node, memory);
        this.blocking = blocking;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(Endpoint.of(
                        HttpMethods.GET,
                        "/v1/topics/{topic}/partitions/{partition}/records",
                        Right.onGrantedTopic(Operation.READ),
                        this::read)
                .with(ReadQuery.PARAMETERS));
    }

    private CompletionStage<HttpResponse> read(Exchange exchange) {
        exchange.caller().requireQuota(QuotaType.FETCH);
        ReadQuery query = ReadQuery.of(exchange, limits);
        TopicInfo topic = finder.topic(exchange.path("topic"));
        int partition = exchange.pathNumber("partition", ProblemKind.UNKNOWN_PARTITION);
        return attempt(exchange, topic, partition, query, 0);
    }

    private static GrantedReads requireGranted(Exchange exchange, ReadQuery query) {
        return GrantedReads.require(
                exchange.caller(), List.of(TopicSelection.all(exchange.path("topic"))), query.key(), query.value());
    }

    private CompletionStage<HttpResponse> attempt(
            Exchange exchange, TopicInfo topic, int partition, ReadQuery query, int retries) {
        return CompletableFuture.completedFuture(retries == 0)
                .thenCompose(followerWillDo -> route(exchange, topic, partition, query, followerWillDo))
                .exceptionallyCompose(failure -> mayRetry(failure, retries)
                        ? new CompletableFuture<Integer>()
                                .completeOnTimeout(retries + 1, REPAIR_PAUSE_MS, TimeUnit.MILLISECONDS)
                                .thenComposeAsync(next -> attempt(exchange, topic, partition, query, next), blocking)
                        : CompletableFuture.failedFuture(failure));
    }

    /** A damaged leader hands over, so the partition has none for a moment. */
    private static boolean mayRetry(Throwable failure, int retries) {
        ProblemKind kind = failure.getCause() instanceof ProblemException told
                ? told.problem().kind()
                : null;
        return retries < REPAIR_RETRIES_MAX
                && (kind == ProblemKind.REPAIRING
                        || (retries > 0 && (kind == ProblemKind.NO_LEADER || kind == ProblemKind.LED_ELSEWHERE)));
    }

    private CompletionStage<HttpResponse> route(
            Exchange exchange, TopicInfo topic, int partition, ReadQuery query, boolean followerWillDo) {
        int elsewhere = finder.readElsewhere(exchange, topic, partition, followerWillDo);
        if (elsewhere >= 0) {
            return others.forward(elsewhere, exchange);
        } else if (query.timestampMs() == ReadQuery.NO_TIMESTAMP) {
            return read(exchange, topic, partition, query);
        }
        return reader.retrying(exchange.caller().timed(blocking), () -> {
                    PartitionHandle handle = finder.readable(topic, partition);
                    return query.at(reader.offsetOf(handle, handle.view(), query));
                })
                .thenCompose(found -> read(exchange, topic, partition, found));
    }

    private CompletionStage<HttpResponse> read(Exchange exchange, TopicInfo topic, int partition, ReadQuery query) {
        PartitionHandle handle = finder.readable(topic, partition);
        LogView view = handle.view();
        checkTopic(exchange, topic, query, view);
        long offset = query.resolved(view);
        ReadQuery fixed = query.at(offset);
        boolean nothing = offset >= query.end(view) && offset <= view.logEndOffset();
        if (!nothing || query.waitMs() == 0) {
            return page(exchange, topic, partition, fixed);
        }
        return waits.await(handle, offset, query.bound(), Duration.ofMillis(query.waitMs()), exchange.peer())
                .thenCompose(over -> {
                    exchange.caller().requireSession();
                    exchange.caller().require(Operation.READ, Resource.topic(topic.name()));
                    return page(exchange, topic, partition, fixed);
                });
    }

    /** An offset of a topic that was deleted says nothing about the one that has its name now. */
    private static void checkTopic(Exchange exchange, TopicInfo topic, ReadQuery query, LogView view) {
        String id = exchange.query("id").orElse(null);
        if (id != null && query.offset() >= 0 && !id.equals(TopicIds.text(topic.id()))) {
            throw RecordReader.outOfRange(
                    "; the offset is of another topic " + topic.name() + ", which was deleted", view, query.end(view));
        }
    }

    /** The partition is looked up again: it may have moved while the reader waited. */
    private CompletionStage<HttpResponse> page(Exchange exchange, TopicInfo topic, int partition, ReadQuery query) {
        PartitionHandle handle = finder.readable(topic, partition);
        LogView view = handle.view();
        // A read that has waited for the object store needs a new view.
        return query.offset() <= view.logEndOffset()
                ? page(exchange, topic, handle, query, view.tier().isTiered() ? handle::view : () -> view)
                : beyondEnd(exchange, topic, partition, query, handle);
    }

    /**
     * The log here ends before that, which says nothing of the leader's if this is a follower, and if it is the leader's, a later one may have it that it has not
     * heard of. Whoever got the offset from there must not be told that it is wrong.
     */
    private CompletionStage<HttpResponse> beyondEnd(
            Exchange exchange, TopicInfo topic, int partition, ReadQuery query, PartitionHandle handle) {
        if (!handle.leads()) {
            return finder.askLeader(exchange, topic, partition);
        }
        CompletableFuture<Boolean> certain = new CompletableFuture<>();
        handle.confirmLeads(certain::complete);
        return certain.completeOnTimeout(false, STILL_LEADS_MAX_MS, TimeUnit.MILLISECONDS)
                .thenCompose(leads -> {
                    if (!leads) {
                        throw finder.noLeader(topic, partition);
                    }
                    return page(exchange, topic, handle, query, handle::view);
                });
    }

    private CompletionStage<HttpResponse> page(
            Exchange exchange, TopicInfo topic, PartitionHandle handle, ReadQuery query, Supplier<LogView> view) {
        boolean cached = view.get().isCached(query.offset(), query.bytesMax());
        Executor timed = exchange.caller().timed(cached ? blocking : coldReads);
        return reader.retrying(timed, () -> respond(exchange, topic, handle, affordable(query), view.get(), timed))
                .thenCompose(response -> response);
    }

    private CompletionStage<HttpResponse> respond(
            Exchange exchange, TopicInfo topic, PartitionHandle handle, ReadQuery query, LogView view, Executor timed)
            throws NotCachedException {
        int partition = handle.partition().partition();
        GrantedReads granted = requireGranted(exchange, query);
        // The client's limits count only its own records. Otherwise it could measure those of others with them.
        ReadQuery scan = granted.allowsAll() ? query : query.upTo(Integer.MAX_VALUE, limits.bytesMax());
        MemoryBudget.Hold hold = memory.hold((long) JSON_FACTOR * scan.bytesMax(), exchange.peer());
        try {
            return decoded(topic, reader.read(handle, view, scan), scan, timed)
                    .thenApply(page -> granted.allowsAll() ? page : allowed(granted, topic, partition, page, query))
                    .thenApply(page -> {
                        byte[] json = RecordJson.page(topic.name(), TopicIds.text(topic.id()), partition, page, query);
                        exchange.caller().charge(QuotaType.FETCH, json.length);
                        return Answers.bytes(200, ContentTypes.APPLICATION_JSON, json);
                    })
                    .whenComplete((response, failure) -> hold.close());
        } catch (NotCachedException | RuntimeException | Error failure) {
            // So a read that waits for the object store holds no memory.
            hold.close();
            throw failure;
        }
    }

    /** A page is short while stalled clients hold the memory for answers. The next read goes on behind it. */
    private ReadQuery affordable(ReadQuery asked) {
        AnswerMemory answers = subscriptions.get().memory().answers();
        return answers.hasRoom((long) JSON_FACTOR * asked.bytesMax(), false)
                ? asked
                : asked.upTo(asked.recordsMax(), ReaderMemory.SMALL_BYTES / JSON_FACTOR);
    }

    private static ReadPage allowed(
            GrantedReads granted, TopicInfo topic, int partition, ReadPage page, ReadQuery query) {
        try {
            return RecordReader.filtered(page, record -> granted.allows(topic.name(), partition, record), query);
        } catch (SubscriptionException undecided) {
            throw Problem.of(ProblemKind.NO_LEADER, ErrorProblems.sentence(undecided.getMessage()))
                    .asException();
        }
    }

    private CompletionStage<ReadPage> decoded(TopicInfo topic, ReadPage page, ReadQuery query, Executor executor) {
        RecordDecoder decoder = schemas.decoder(query.key(), query.value());
        return decoder.equals(RecordDecoder.NONE)
                ? CompletableFuture.completedFuture(page)
                : decoder.decode(topic.name(), page.records(), query.bytesMax(), executor)
                        .thenApply(decoded -> RecordReader.decoded(page, decoded.records(), query));
    }
}
