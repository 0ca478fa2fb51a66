/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.queue;

import akka.http.javadsl.model.HttpResponse;
import akka.util.ByteString;
import io.sluice.actors.subscription.PartitionName;
import io.sluice.cluster.Node;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.cluster.produce.Acks;
import io.sluice.cluster.produce.ProduceRequest;
import io.sluice.cluster.produce.ProducerRecord;
import io.sluice.cluster.produce.RecordProducer;
import io.sluice.cluster.produce.RecordResult;
import io.sluice.cluster.quota.QuotaType;
import io.sluice.cluster.security.acl.Operation;
import io.sluice.cluster.security.acl.Resource;
import io.sluice.cluster.share.queue.Queues;
import io.sluice.http.record.PartitionFinder;
import io.sluice.http.record.ProduceProblems;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Json;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.log.batch.Record;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Sends a dead letter back by appending a copy to its source partition. A share partition cannot revive a single finished record. The headers of a dead letter are not trusted: the caller needs the
 * rights on the topic that they name.
 */
final class Redrive {
    static final String TOPIC_SETTING = "errors.deadletterqueue.topic.name";

    private static final String HEADERS = "__dlq.errors.";

    private final Queues queues;
    private final Node node;
    private final RecordProducer producer;

    Redrive(Node node, Queues queues) {
        this.queues = queues;
        this.node = node;
        this.producer = node.producer();
    }

    CompletionStage<HttpResponse> redrive(Exchange exchange, ByteString bytes) {
        JsonBody body = JsonBody.parse(exchange, bytes, "partition", "offset");
        int partition = (int) QueueRoutes.natural(body.node("partition"), "member partition", Integer.MAX_VALUE);
        long offset = QueueRoutes.natural(body.node("offset"), "member offset", Long.MAX_VALUE);
        String group = exchange.path("group");
        String topic = queues.config(group).string(TOPIC_SETTING);
        if (topic == null || topic.isEmpty()) {
            throw Problem.of(ProblemKind.UNKNOWN_TOPIC, "The group has no dead-letter topic (" + TOPIC_SETTING + ").")
                    .asException();
        }
        Caller caller = exchange.caller();
        caller.requireQuota(QuotaType.PRODUCE);
        caller.require(Operation.READ, Resource.topic(topic));
        return read(queues.topic(topic), partition, offset).thenCompose(letter -> sendBack(caller, group, letter));
    }

    private CompletionStage<HttpResponse> sendBack(Caller caller, String group, Record letter) {
        String name = header(letter, "topic");
        if (!header(letter, "group").equals(group)
                || !header(letter, "partition").matches("\\d{1,9}")
                || !header(letter, "offset").matches("\\d{1,18}")) {
            throw Problem.of(
                            ProblemKind.REFUSED_RECORD,
                            "The record is not a dead letter of the group " + Problem.quoted(group) + ".")
                    .asException();
        }
        caller.require(Operation.READ, Resource.topic(name));
        TopicInfo source = producer.writable(caller.access(), caller.action(), name);
        int partition = Integer.parseInt(header(letter, "partition"));
        CompletionStage<Record> original = letter.key() != null || letter.value() != null
                ? CompletableFuture.completedFuture(letter)
                : read(source, partition, Long.parseLong(header(letter, "offset")));
        return original.thenCompose(record -> append(caller, source, partition, record));
    }

    private CompletionStage<HttpResponse> append(Caller caller, TopicInfo topic, int partition, Record record) {
        List<Record.Header> headers = record.headers().stream()
                .filter(header -> !header.key().startsWith(HEADERS))
                .map(header -> new Record.Header(
                        header.key(),
                        header.value() == null ? null : header.value().duplicate()))
                .toList();
        ProducerRecord copy =
                new ProducerRecord(partition, ProducerRecord.NOW, bytes(record.key()), bytes(record.value()), headers);
        caller.charge(QuotaType.PRODUCE, copy.sizeMax());
        ProduceRequest production = producer.prepare(topic, List.of(copy), null);
        return ProduceProblems.afterWrite(production.send(Acks.ALL, Queues.TIMEOUT_MS))
                .thenApply(nothing -> {
                    RecordResult placed = production.results().get(0);
                    if (placed.failure() != null) {
                        throw placed.failure();
                    }
                    caller.changed("sent a dead letter back to " + topic.name() + "-" + partition + " at offset "
                            + placed.offset());
                    return Answers.json(Json.MAPPER
                            .createObjectNode()
                            .put("topic", topic.name())
                            .put("partition", partition)
                            .put("offset", placed.offset()));
                });
    }

    private CompletionStage<Record> read(TopicInfo topic, int partition, long offset) {
        PartitionFinder.info(topic, partition);
        PartitionName name = new PartitionName(topic.name(), partition);
        return node.subscriptions().reader(topic.id(), name).batchAt(offset).thenApply(batch -> batch.records().stream()
                .filter(record -> record.offset() == offset)
                .findFirst()
                .orElseThrow(() -> Problem.of(
                                ProblemKind.OFFSET_OUT_OF_RANGE,
                                "The record at offset " + offset + " of " + name + " no longer exists.")
                        .asException()));
    }

    private static String header(Record letter, String name) {
        return letter.headers().stream()
                .filter(header -> header.key().equals(HEADERS + name) && header.value() != null)
                .map(header -> new String(bytes(header.value()), StandardCharsets.UTF_8))
                .findFirst()
                .orElse("");
    }

    private static byte[] bytes(ByteBuffer shared) {
        if (shared == null) {
            return null;
        }
        byte[] copy = new byte[shared.remaining()];
        shared.get(shared.position(), copy);
        return copy;
    }
}
