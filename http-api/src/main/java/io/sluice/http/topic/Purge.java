/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.topic;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpRequest;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.cluster.config.TopicConfigs;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.http.forward.OtherNodes;
import io.sluice.http.record.PartitionEnds.Place;
import io.sluice.http.record.PartitionPlaces;
import io.sluice.http.route.ErrorProblems;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Json;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogConfig;
import io.sluice.log.OffsetJumps;
import io.sluice.node.Node;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Deletes the oldest records of a topic, up to a place in each partition:
 *
 * <pre>
 *   {"partitions": [0, 3], "before": a place of {@link PartitionPlaces}}
 * </pre>
 *
 * All places are looked up before anything is deleted. Each leader deletes what it leads, with one request for all of its partitions.
 */
final class Purge {
    private static final String BEFORE = "before";

    private final Node node;
    private final OtherNodes others;
    private final PartitionPlaces places;
    private final TopicConfigs configs;

    Purge(Node node, OtherNodes others, PartitionPlaces places) {
        this.node = node;
        this.others = others;
        this.places = places;
        this.configs = new TopicConfigs(node.settings());
    }

    /**
     * Where the partitions begin then. For a forwarded request, only what is led here can be deleted.
     */
    CompletionStage<Map<String, Object>> purge(TopicInfo topic, JsonBody body, boolean validate, Exchange exchange) {
        mayBePurged(topic);
        return places.look(topic, PartitionPlaces.named(topic, body, BEFORE)).thenCompose(found -> {
            Map<Integer, Long> offsets = new TreeMap<>();
            found.forEach(
                    (partition, place) -> offsets.put(partition, PartitionPlaces.offset(topic, partition, place)));
            return (validate ? CompletableFuture.<Void>completedFuture(null) : delete(topic, offsets, exchange))
                    .thenApply(done -> answer(topic, found));
        });
    }

    private void mayBePurged(TopicInfo topic) {
        if (topic.internal()) {
            throw Problem.of(
                            ProblemKind.FORBIDDEN,
                            "The topic " + topic.name() + " is internal: its records can't be deleted.")
                    .asException();
        }
        LogConfig config = configs.effective(node.metadata(), topic);
        if (config.compact() && !config.delete()) {
            throw Problem.of(
                            ProblemKind.FORBIDDEN,
                            "The topic " + topic.name()
                                    + " is compacted: its records can be deleted only if cleanup.policy includes"
                                    + " delete.")
                    .asException();
        }
    }

    /** Who is to delete what is settled for all partitions before the first is touched. */
    private CompletableFuture<Void> delete(TopicInfo topic, Map<Integer, Long> offsets, Exchange exchange) {
        Map<PartitionHandle, Long> here = new LinkedHashMap<>();
        Map<Integer, Map<Integer, Long>> elsewhere = new TreeMap<>();
        offsets.forEach((partition, offset) -> {
            PartitionHandle leader = node.leader(topic.id(), partition);
            int broker = node.leadership(topic.id(), partition).brokerId();
            if (leader != null) {
                here.put(leader, offset);
            } else if (broker >= 0 && others.mayAsk(exchange, broker)) {
                elsewhere.computeIfAbsent(broker, id -> new TreeMap<>()).put(partition, offset);
            } else {
                throw ErrorProblems.of(
                                ErrorCode.LEADER_NOT_AVAILABLE,
                                topic.name() + "-" + partition + " has no leader that can be reached: try again")
                        .asException();
            }
        });
        List<CompletableFuture<?>> deletions = new ArrayList<>();
        here.forEach((leader, offset) -> deletions.add(delete(leader, offset)));
        elsewhere.forEach((broker, some) -> deletions.add(CompletableFuture.completedFuture(request(topic, some))
                .thenCompose(post -> others.json(broker, exchange.caller(), post))));
        return ErrorProblems.afterWrite(
                        CompletableFuture.allOf(deletions.toArray(CompletableFuture[]::new)),
                        () -> deletions.size() > 1)
                .toCompletableFuture()
                .thenRun(() ->
                        exchange.caller().changed("deleted records of topic " + topic.name() + " before " + offsets));
    }

    private static CompletableFuture<Void> delete(PartitionHandle leader, long offset) {
        CompletableFuture<Void> deleted = new CompletableFuture<>();
        leader.deleteRecords(offset, (error, start) -> {
            if (error == ErrorCode.NONE) {
                deleted.complete(null);
            } else {
                deleted.completeExceptionally(ErrorProblems.of(
                                error, "The records of " + leader.partition() + " could not be deleted: " + error)
                        .asException());
            }
        });
        return deleted;
    }

    private static HttpRequest request(TopicInfo topic, Map<Integer, Long> offsets) {
        return HttpRequest.POST("/v1/topics/" + topic.name() + "/purge")
                .withEntity(HttpEntities.create(
                        ContentTypes.APPLICATION_JSON, Json.bytes(Map.of(BEFORE, Map.of("offsets", offsets)))));
    }

    private static Map<String, Object> answer(TopicInfo topic, Map<Integer, Place> found) {
        List<Map<String, Object>> partitions = new ArrayList<>();
        found.forEach((partition, place) -> {
            Map<String, Object> entry = new LinkedHashMap<>();
            entry.put("partition", partition);
            entry.put("start", place.offset());
            entry.put("deleted", OffsetJumps.between(place.start(), place.offset()));
            partitions.add(entry);
        });
        Map<String, Object> answer = new LinkedHashMap<>();
        answer.put("topic", topic.name());
        answer.put("partitions", partitions);
        return answer;
    }
}
