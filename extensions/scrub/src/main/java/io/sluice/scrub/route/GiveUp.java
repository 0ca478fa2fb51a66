/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.scrub.route;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.actors.repair.GiveUpResult;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.cluster.metadata.TopicNames;
import io.sluice.http.forward.OtherNodes;
import io.sluice.http.record.PartitionFinder;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Json;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.service.HttpServices;
import io.sluice.log.Damage;
import io.sluice.node.Node;
import io.sluice.scrub.ScrubReport;
import io.sluice.scrub.ScrubReport.Range;
import io.sluice.scrub.ScrubService;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** One request to give up damaged offsets, on all replicas of their partition. */
final class GiveUp {
    static final String PATH = ScrubRoutes.PATH + "/give-up";

    /** A replica first asks all its sources again, and then rewrites its segments. */
    private static final long TIMEOUT_MINUTES = 5;

    private record Request(String topic, long partition, long firstOffset, long lastOffset, boolean force) {}

    private record Lost(int node, long firstOffset, long lastOffset) {}

    private final HttpServices http;
    private final Node node;
    private final Exchange exchange;
    private final Request request;
    private final TopicInfo topic;
    private final String offsets;
    private final List<Lost> lost = new CopyOnWriteArrayList<>();

    GiveUp(HttpServices http, Exchange exchange, ByteString bytes) {
        this.http = http;
        this.node = http.node();
        this.exchange = exchange;
        this.request =
                parse(JsonBody.parse(exchange, bytes, "topic", "partition", "firstOffset", "lastOffset", "force"));
        exchange.caller().require(Operation.DELETE, Resource.topic(request.topic()));
        if (request.topic().equals(TopicNames.METADATA)) {
            throw refused("The cluster's metadata can't be given up. Replace the node, or restore a backup.");
        }
        this.topic = new PartitionFinder(node, http.others()).topic(request.topic());
        if (request.partition() >= topic.partitions().size()) {
            throw Problem.of(
                            ProblemKind.UNKNOWN_PARTITION,
                            "The topic " + Problem.quoted(topic.name()) + " has no partition " + request.partition()
                                    + ".")
                    .asException();
        }
        this.offsets = describe(request.firstOffset(), request.lastOffset());
    }

    private static Request parse(JsonBody body) {
        if (body.has("force") && !body.node("force").isBoolean()) {
            throw JsonBody.bad("The member force of the body must be true or false.");
        }
        long first = whole(body, "firstOffset", 0);
        return new Request(
                body.text("topic"),
                whole(body, "partition", 0),
                first,
                Math.min(whole(body, "lastOffset", first), Long.MAX_VALUE - 1),
                body.node("force").asBoolean());
    }

    private static long whole(JsonBody body, String member, long min) {
        JsonNode value = body.node(member);
        if (!Json.isWhole(value) || value.longValue() < min) {
            throw JsonBody.bad("The member " + member + " of the body must be a whole number, at least " + min + ".");
        }
        return value.longValue();
    }

    CompletionStage<HttpResponse> run() {
        if (OtherNodes.isForwarded(exchange)) {
            return here().thenApply(done -> answer(List.of()));
        }
        return ScrubRoutes.collect(http).thenCompose(all -> everywhere(all.parts()));
    }

    private CompletionStage<HttpResponse> everywhere(List<ScrubReport> reports) {
        Set<Integer> missing =
                new TreeSet<>(topic.partitions().get((int) request.partition()).expected());
        reports.forEach(report -> missing.remove(report.node()));
        List<ScrubReport> damaged = reports.stream()
                .filter(report -> report.damagedRanges() > report.damage().size()
                        || report.damage().stream().anyMatch(this::overlaps))
                .toList();
        if (damaged.isEmpty()) {
            throw refused("No replica reports damage in " + offsets + ".");
        }
        Set<String> silent = new TreeSet<>();
        missing.forEach(broker -> silent.add("node " + broker));
        damaged.stream()
                .flatMap(report -> report.damage().stream())
                .filter(this::overlaps)
                .forEach(range -> silent.addAll(range.awaited()));
        if (!silent.isEmpty() && !request.force()) {
            throw refused("There is no answer from " + String.join(" and ", silent) + ", which may have a good copy of "
                    + offsets + ". Bring it back, or use force if a node is gone for good.");
        }
        exchange.caller().changed("give up " + offsets + (request.force() ? ", by force" : ""));
        // One after the other, so that the later replicas copy the gap of the first and all stay equal.
        CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
        for (ScrubReport report : damaged) {
            done = done.thenCompose(before -> report.node() == node.id() ? here() : at(report.node()));
        }
        return done.thenApply(all -> answer(missing));
    }

    private boolean overlaps(Range range) {
        return range.topic().equals(topic.name())
                && range.partition() == request.partition()
                && range.firstOffset() <= request.lastOffset()
                && range.lastOffset() >= request.firstOffset();
    }

    private CompletableFuture<Void> here() {
        return node.service(ScrubService.class)
                .giveUp(topic.id(), (int) request.partition(), request.firstOffset(), request.lastOffset() + 1)
                .completeOnTimeout(null, TIMEOUT_MINUTES, TimeUnit.MINUTES)
                .thenAccept(this::add);
    }

    private void add(GiveUpResult result) {
        if (result == null) {
            throw Problem.of(ProblemKind.TIMED_OUT, "Node " + node.id() + " may still give up " + offsets + ".")
                    .asException();
        }
        for (Damage damage : result.givenUp()) {
            exchange.caller().changed("gave up " + describe(damage.from(), damage.to() - 1) + " on node " + node.id());
            lost.add(new Lost(node.id(), damage.from(), damage.to() - 1));
        }
        if (result.refusal() != null) {
            throw refused("Node " + node.id() + " has not given up " + offsets + ": " + result.refusal() + ".");
        }
    }

    private CompletableFuture<Void> at(int broker) {
        HttpRequest same = HttpRequest.POST(PATH).withEntity(ContentTypes.APPLICATION_JSON, Json.bytes(request));
        return CompletableFuture.completedFuture(same)
                .thenCompose(sent -> http.others().json(broker, exchange.caller(), sent))
                .exceptionally(failure -> {
                    throw unconfirmed(broker, Objects.requireNonNullElse(failure.getCause(), failure));
                })
                .thenAccept(answer -> answer.path("givenUp")
                        .forEach(range -> lost.add(new Lost(
                                broker,
                                range.path("firstOffset").asLong(),
                                range.path("lastOffset").asLong()))));
    }

    /** A 503 would say that nothing has happened, but this or an earlier replica may have acted. */
    private ProblemException unconfirmed(int broker, Throwable cause) {
        if (cause instanceof ProblemException told && told.problem().kind() == ProblemKind.NOT_GIVEN_UP) {
            return told;
        }
        return Problem.of(
                        ProblemKind.TIMED_OUT,
                        "Node " + broker + " has not confirmed the request, so " + offsets + " may be given up or not ("
                                + cause.getMessage() + ").")
                .asException();
    }

    private HttpResponse answer(Collection<Integer> missing) {
        lost.sort(Comparator.comparingLong(Lost::firstOffset).thenComparingInt(Lost::node));
        return Answers.json(Map.of("givenUp", lost, "missing", missing));
    }

    private String describe(long first, long last) {
        return "offsets " + first + "-" + last + " of " + request.topic() + "-" + request.partition();
    }

    private static ProblemException refused(String detail) {
        return Problem.of(ProblemKind.NOT_GIVEN_UP, detail).asException();
    }
}
