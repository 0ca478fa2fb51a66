/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import akka.http.javadsl.model.HttpEntity;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.http.cluster.ClusterRoutes;
import io.sluice.http.record.NamedProducer;
import io.sluice.http.record.NewRecord;
import io.sluice.http.record.PartitionFinder;
import io.sluice.http.record.Production;
import io.sluice.http.record.RecordProducer;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Json;
import io.sluice.http.testing.OpenCaller;
import io.sluice.http.testing.Web;
import io.sluice.http.topic.TopicRoutes;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Signatures that programs outside this repository call. */
class EarlierCallersIT {
    @TempDir
    Path data;

    @Test
    void clusterRoutesWithoutOtherNodesDescribeTheirOwn() throws Exception {
        try (Web web = Web.start(data, Map.of())) {
            Endpoint nodes =
                    new ClusterRoutes(web.node, Runnable::run).endpoints().get(1);
            Exchange exchange =
                    new Exchange(HttpRequest.GET("/v1/nodes"), action -> () -> {}, Map.of(), Map.of("details", "true"));

            HttpResponse response = nodes.handler()
                    .handle(exchange.from(new OpenCaller()))
                    .toCompletableFuture()
                    .join();

            JsonNode answer = Json.MAPPER.readTree(
                    ((HttpEntity.Strict) response.entity()).getData().toArray());
            assertThat(answer.path("nodes").path(0).has("uptimeSeconds"))
                    .as("%s", answer)
                    .isTrue();
        }
    }

    @Test
    void topicRoutesWithoutPartitionEndsListTheTopics() throws Exception {
        try (Web web = Web.start(data, Map.of())) {
            Web.json(web.send("POST", "/v1/topics", "{\"name\":\"orders\",\"partitions\":1}"), 201);
            Endpoint list = new TopicRoutes(web.node, null, null, Runnable::run)
                    .endpoints()
                    .get(0);
            Exchange exchange = new Exchange(HttpRequest.GET("/v1/topics"), action -> () -> {}, Map.of(), Map.of());

            HttpResponse response = list.handler()
                    .handle(exchange.from(new OpenCaller()))
                    .toCompletableFuture()
                    .join();

            assertThat(((HttpEntity.Strict) response.entity()).getData().utf8String())
                    .contains("\"orders\"");
        }
    }

    @Test
    void theRecordsOfANamedProducerFindTheirPartition() throws Exception {
        try (Web web = Web.start(data, Map.of())) {
            Web.json(web.send("POST", "/v1/topics", "{\"name\":\"orders\",\"partitions\":1}"), 201);
            RecordProducer producer =
                    new RecordProducer(web.node, new PartitionFinder(web.node, null), InstantSource.system());

            Production production = producer.production(
                    producer.writable("orders"), List.of(NewRecord.of("key", "value")), new NamedProducer("shop", 0));

            assertThat(production.partitions()).containsExactly(0);
        }
    }
}
