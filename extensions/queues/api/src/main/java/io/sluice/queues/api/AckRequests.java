/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.api;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.actors.share.Acknowledgement;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.ShareRequest;
import io.sluice.actors.subscription.PartitionName;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.http.forward.OtherNodes;
import io.sluice.http.record.PartitionFinder;
import io.sluice.http.route.Answers;
import io.sluice.http.route.ErrorProblems;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.log.ErrorCode;
import io.sluice.queues.worker.Ack;
import io.sluice.queues.worker.Queues;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Settles or renews the records of a lease or stream, on any node. */
final class AckRequests {
    private final Queues queues;
    private final QueueStreams streams;
    private final OtherNodes others;

    AckRequests(Queues queues, QueueStreams streams, OtherNodes others) {
        this.queues = queues;
        this.streams = streams;
        this.others = others;
    }

    CompletionStage<HttpResponse> acknowledge(Exchange exchange, ByteString bytes) {
        JsonBody body = JsonBody.parse(
                exchange,
                bytes,
                "lease",
                "topic",
                "partition",
                "accept",
                "release",
                "reject",
                "renew",
                "unused",
                "abandon",
                "delay");
        LeaseId lease = LeaseId.parse(body.text("lease"));
        Ack ack = ack(body);
        PartitionName partition = ack.partition();
        exchange.caller().require(Operation.READ, Resource.topic(partition.topic()));
        queues.requireAvailable();
        TopicInfo topic = queues.topic(partition.topic());
        PartitionFinder.info(topic, partition.partition());
        if (others.mayAsk(exchange, lease.node())) {
            // The node of a stream must learn that there is room for more records.
            HttpRequest request = HttpRequest.POST(exchange.request().getUri().path())
                    .withEntity(exchange.request().entity().getContentType(), bytes);
            return others.json(lease.node(), exchange.caller(), request).thenApply(Answers::json);
        }

        ShareKey key = new ShareKey(exchange.path("group"), topic.id(), partition.partition());
        Runnable confirm = streams.acknowledging(lease.owner(), key, ack);
        return queues.ask(new ShareRequest.Acknowledge(key, lease.owner(), ack.ranges()))
                .thenApplyAsync(
                        answer -> {
                            if (answer.error() == ErrorCode.INVALID_REQUEST) {
                                throw JsonBody.bad(Queues.explain(answer));
                            } else if (answer.error() != ErrorCode.NONE) {
                                throw Problem.of(
                                                answer.isRetriable() ? ProblemKind.TIMED_OUT : ProblemKind.ACK_REFUSED,
                                                ErrorProblems.sentence(Queues.explain(answer)))
                                        .asException();
                            }
                            confirm.run();
                            return Answers.json(Map.of(
                                    "offsets",
                                    ack.ranges().stream()
                                            .map(range -> List.of(range.first(), range.last()))
                                            .toList()));
                        },
                        queues.timers());
    }

    private static Ack ack(JsonBody body) {
        List<Acknowledgement> ranges = new ArrayList<>();
        Ack.OUTCOMES.forEach((name, type) -> {
            if (body.has(name) && !body.node(name).isArray()) {
                throw notRanges(name);
            }
            for (JsonNode range : body.node(name)) {
                if (!range.isArray() || range.size() != 2) {
                    throw notRanges(name);
                }
                ranges.add(new Acknowledgement(
                        QueueRoutes.natural(range.get(0), "first offset of a range", Long.MAX_VALUE),
                        QueueRoutes.natural(range.get(1), "last offset of a range", Long.MAX_VALUE),
                        type));
            }
        });
        int partition = (int) QueueRoutes.natural(body.node("partition"), "member partition", Integer.MAX_VALUE);
        try {
            Ack ack = new Ack(new PartitionName(body.text("topic"), partition), ranges);
            return body.has("delay")
                    ? ack.withDelay(QueueRoutes.natural(body.node("delay"), "member delay", Long.MAX_VALUE))
                    : ack;
        } catch (IllegalArgumentException e) {
            throw JsonBody.bad(ErrorProblems.sentence(e.getMessage()));
        }
    }

    private static ProblemException notRanges(String member) {
        return JsonBody.bad("The member " + member + " must be a list of ranges, such as [[10, 14]].");
    }
}
