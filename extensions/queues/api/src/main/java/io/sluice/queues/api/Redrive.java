/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.api;

import akka.http.javadsl.model.HttpResponse;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.ShareRequest;
import io.sluice.actors.share.ShareResponse;
import io.sluice.actors.subscription.PartitionName;
import io.sluice.actors.subscription.RangeReader;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.http.record.PartitionFinder;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Json;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.log.ErrorCode;
import io.sluice.log.batch.Record;
import io.sluice.node.Node;
import io.sluice.queues.worker.Queues;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Sends dead letters back: their queue delivers the original records again, and no other reader sees them twice. */
final class Redrive {
    /** The most dead letters of one request. */
    private static final int MAX_LETTERS = 1000;

    private enum Outcome {
        SENT,
        DUPLICATE,
        DELETED
    }

    private final Queues queues;
    private final Node node;

    Redrive(Node node, Queues queues) {
        this.queues = queues;
        this.node = node;
    }

    CompletionStage<HttpResponse> redrive(Exchange exchange, ByteString bytes) {
        JsonBody body = JsonBody.parse(exchange, bytes, "partition", "offset", "last", "validateOnly");
        int partition = (int) QueueRoutes.natural(body.node("partition"), "member partition", Integer.MAX_VALUE);
        long offset = QueueRoutes.natural(body.node("offset"), "member offset", Long.MAX_VALUE - 1);
        String group = exchange.path("group");
        String topic = queues.deadLetterTopic(group);
        exchange.caller().require(Operation.READ, Resource.topic(topic));
        Call call = new Call(exchange.caller(), group, new PartitionName(topic, partition), body.flag("validateOnly"));
        return body.has("last")
                ? call.range(offset, QueueRoutes.natural(body.node("last"), "member last", Long.MAX_VALUE - 1))
                : call.one(offset);
    }

    /** One request. It reads one record at a time, but does not wait for each commit. */
    private final class Call {
        private final Caller caller;
        private final String group;
        private final PartitionName letters;
        private final boolean validateOnly;
        private final Map<PartitionName, RangeReader> readers = new HashMap<>();
        private final Map<Long, CompletableFuture<Outcome>> outcomes = new TreeMap<>();

        Call(Caller caller, String group, PartitionName letters, boolean validateOnly) {
            this.caller = caller;
            this.group = group;
            this.letters = letters;
            this.validateOnly = validateOnly;
        }

        CompletionStage<HttpResponse> one(long offset) {
            return read(letters, offset).thenCompose(found -> {
                Record record = found.orElseThrow(() -> deleted(letters, offset, ""));
                DeadLetter letter = DeadLetter.of(record, group)
                        .orElseThrow(() -> Problem.of(
                                        ProblemKind.REFUSED_RECORD,
                                        "The record is not a dead letter of the group " + Problem.quoted(group) + ".")
                                .asException());
                return send(letter)
                        .thenCompose(sent -> outcomes.get(offset))
                        .thenApply(outcome -> answer(letter, outcome));
            });
        }

        private HttpResponse answer(DeadLetter letter, Outcome outcome) {
            if (outcome == Outcome.DELETED) {
                throw deleted(
                        letter.source(), letter.offset(), " Write the copy in the dead letter to that topic again.");
            }
            audit();
            return Answers.json(Json.MAPPER
                    .createObjectNode()
                    .put("topic", letter.source().topic())
                    .put("partition", letter.source().partition())
                    .put("offset", letter.offset())
                    .put("duplicate", outcome == Outcome.DUPLICATE));
        }

        CompletionStage<HttpResponse> range(long first, long last) {
            return scan(first, last, MAX_LETTERS)
                    .thenCompose(next -> CompletableFuture.allOf(
                                    outcomes.values().toArray(CompletableFuture<?>[]::new))
                            .thenApply(all -> {
                                ObjectNode answer =
                                        Json.MAPPER.createObjectNode().put("next", next);
                                for (Outcome kind : Outcome.values()) {
                                    offsets(kind)
                                            .forEach(answer.putArray(kind.name().toLowerCase(Locale.ROOT))::add);
                                }
                                audit();
                                return Answers.json(answer);
                            }));
        }

        /** Returns the first offset that it has not looked at. */
        private CompletionStage<Long> scan(long offset, long last, int left) {
            if (offset > last || left == 0) {
                return CompletableFuture.completedFuture(offset);
            }
            return reader(letters)
                    .batchAt(offset)
                    .thenComposeAsync(
                            batch -> {
                                int index = batch.indexOf(offset);
                                Record record = index < batch.records().size()
                                        ? batch.records().get(index)
                                        : null;
                                long next = record == null ? batch.nextOffset() : record.offset() + 1;
                                return Optional.ofNullable(record)
                                        .filter(found -> found.offset() <= last)
                                        .flatMap(found -> DeadLetter.of(found, group))
                                        .map(this::send)
                                        .orElse(CompletableFuture.completedFuture(null))
                                        .thenCompose(sent -> scan(Math.min(next, last + 1), last, left - 1));
                            },
                            queues.timers());
        }

        /** Completes when the outcome is under way. */
        private CompletionStage<Void> send(DeadLetter letter) {
            PartitionName source = letter.source();
            caller.require(Operation.READ, Resource.topic(source.topic()));
            CompletionStage<Optional<Record>> original =
                    node.metadata().topic(source.topic()).isEmpty()
                            ? CompletableFuture.completedFuture(Optional.empty())
                            : read(source, letter.offset());
            return original.thenAccept(found -> outcomes.put(
                    letter.copy().offset(),
                    found.filter(letter::mayBeOf).isPresent()
                            ? ask(letter)
                            : CompletableFuture.completedFuture(Outcome.DELETED)));
        }

        private CompletableFuture<Outcome> ask(DeadLetter letter) {
            ShareKey key = new ShareKey(
                    group,
                    queues.topic(letter.source().topic()).id(),
                    letter.source().partition());
            var request = new ShareRequest.Redrive(key, letter.offset(), letter.redrives(), validateOnly);
            long offset = letter.copy().offset();
            return queues.repeat(() -> queues.ask(request), ShareResponse::isRetriable)
                    .thenApply(answer -> {
                        if (answer.error() == ErrorCode.NONE || answer.error() == ErrorCode.INVALID_RECORD_STATE) {
                            return answer.error() == ErrorCode.NONE && !answer.duplicate()
                                    ? Outcome.SENT
                                    : Outcome.DUPLICATE;
                        }
                        throw Problem.of(
                                        ProblemKind.TIMED_OUT,
                                        "The dead letter at offset " + offset + " may not have been sent back: "
                                                + Objects.requireNonNullElse(answer.message(), answer.error() + ".")
                                                + " It is safe to try again.")
                                .asException();
                    });
        }

        private Stream<Long> offsets(Outcome kind) {
            return outcomes.keySet().stream()
                    .filter(offset -> outcomes.get(offset).join() == kind);
        }

        private void audit() {
            long sent = offsets(Outcome.SENT).count();
            if (sent > 0 && !validateOnly) {
                caller.changed("sent " + sent + " dead letters of " + letters + " back to the group " + group);
            }
        }

        private CompletionStage<Optional<Record>> read(PartitionName partition, long offset) {
            return reader(partition)
                    .batchAt(offset)
                    .thenApply(batch -> batch.records().stream()
                            .skip(batch.indexOf(offset))
                            .findFirst()
                            .filter(record -> record.offset() == offset));
        }

        private RangeReader reader(PartitionName partition) {
            return readers.computeIfAbsent(partition, name -> {
                TopicInfo topic = queues.topic(name.topic());
                PartitionFinder.info(topic, name.partition());
                return node.subscriptions().reader(topic.id(), name);
            });
        }
    }

    private static ProblemException deleted(PartitionName partition, long offset, String advice) {
        return Problem.of(
                        ProblemKind.OFFSET_OUT_OF_RANGE,
                        "The record at offset " + offset + " of " + partition + " no longer exists." + advice)
                .asException();
    }
}
