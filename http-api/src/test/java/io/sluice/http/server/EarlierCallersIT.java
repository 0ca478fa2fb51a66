/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import akka.http.javadsl.model.HttpEntity;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Exchange;
import io.sluice.http.testing.OpenCaller;
import io.sluice.http.testing.Web;
import io.sluice.http.topic.TopicRoutes;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Overloads of internal classes that earlier versions had. They stay, and no new ones are added. */
class EarlierCallersIT {
    @TempDir
    Path data;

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
}
