/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.record;

import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpRequest;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.cluster.produce.AppendOutcome;
import io.sluice.cluster.produce.Leaders;
import io.sluice.cluster.produce.PartitionSink;
import io.sluice.cluster.produce.ProduceException;
import io.sluice.http.forward.OtherNodes;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.log.ErrorCode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Sends batches to {@link BatchRoutes} of a leader whose release takes no appends over the broker link. */
public final class OlderLeaders implements Leaders.Older {
    private final OtherNodes nodes;

    public OlderLeaders(OtherNodes nodes) {
        this.nodes = nodes;
    }

    @Override
    public Optional<PartitionSink> leader(int broker, String topic, int partition) {
        if (!nodes.knows(broker)) {
            return Optional.empty();
        }
        return Optional.of((batches, enrolment, acks, timeoutMs) -> {
            byte[] body = new byte[batches.remaining()];
            batches.get(body);
            String writer = enrolment == null
                    ? ""
                    : "&writer=" + URLEncoder.encode(enrolment.transactionalId(), StandardCharsets.UTF_8);
            HttpRequest request = HttpRequest.POST("/v1/topics/" + topic + "/partitions/" + partition + "/batches?acks="
                            + acks.word() + "&timeout=" + timeoutMs + writer)
                    .withEntity(HttpEntities.create(BatchRoutes.BATCHES, ByteString.fromArrayUnsafe(body)));
            return CompletableFuture.completedFuture(request)
                    .thenCompose(post -> nodes.json(broker, post))
                    .handle((answer, failure) -> failure == null ? written(answer) : refused(failure));
        });
    }

    private static AppendOutcome written(JsonNode answer) {
        List<AppendOutcome.Batch> each = new ArrayList<>();
        for (JsonNode batch : answer.path("batches")) {
            each.add(new AppendOutcome.Batch(
                    batch.path("records").asInt(),
                    batch.path("offset").asLong(-1),
                    batch.path("again").asBoolean()));
        }
        return each.isEmpty()
                ? new AppendOutcome(
                        answer.path("offset").asLong(-1), answer.path("again").asBoolean(), null)
                : AppendOutcome.inBatches(each);
    }

    private static AppendOutcome refused(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof ProblemException told) {
            return AppendOutcome.refused(new ProduceException(
                    error(told.problem().kind()), told.problem().detail()));
        }
        throw new CompletionException(cause);
    }

    /** An error that {@link ProduceProblems} tells as the same kind, or as {@code no-leader} if the kind is about the other node. */
    static ErrorCode error(ProblemKind kind) {
        return switch (kind) {
            case NO_LEADER, LED_ELSEWHERE, NOT_READY, UNKNOWN_PARTITION -> ErrorCode.NOT_LEADER_OR_FOLLOWER;
            case UNKNOWN_TOPIC -> ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
            case NOT_ENOUGH_REPLICAS -> ErrorCode.NOT_ENOUGH_REPLICAS;
            case TIMED_OUT, SLOW_REQUEST -> ErrorCode.REQUEST_TIMED_OUT;
            case BUSY, OVER_QUOTA, TOO_MANY -> ErrorCode.THROTTLING_QUOTA_EXCEEDED;
            case TOO_LARGE -> ErrorCode.MESSAGE_TOO_LARGE;
            case REFUSED_RECORD -> ErrorCode.INVALID_RECORD;
            case OUT_OF_ORDER -> ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER;
            case WRITER_FENCED -> ErrorCode.PRODUCER_FENCED;
            case TRANSACTION_ABORTED -> ErrorCode.TRANSACTION_ABORTABLE;
            case FORBIDDEN -> ErrorCode.POLICY_VIOLATION;
            case BAD_BODY -> ErrorCode.INVALID_REQUEST;
            default -> ErrorCode.UNKNOWN_SERVER_ERROR;
        };
    }
}
