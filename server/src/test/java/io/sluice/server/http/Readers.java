/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.actors.subscription.Isolation;
import io.sluice.actors.subscription.RecordFilter;
import io.sluice.actors.subscription.SlowReaderPolicy;
import io.sluice.actors.subscription.StartPosition;
import io.sluice.actors.subscription.SubscriptionRequest;
import io.sluice.actors.subscription.TopicSelection;
import io.sluice.client.Record;
import io.sluice.client.SluiceClient;
import io.sluice.client.StartFrom;
import io.sluice.client.Subscribe;
import io.sluice.deploy.testing.SluiceBroker;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Reads the values of a topic from its start, in every way that a node offers besides Kafka's protocol. Only partition 0 may have records. */
record Readers(Rest rest, SluiceBroker broker, String topic, Isolation isolation) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The streams stop after {@code count} records; REST reads to the end. */
    Map<String, List<String>> all(int count) throws Exception {
        return Map.of(
                "REST",
                pages(),
                "server-sent events",
                events(count),
                "WebSocket",
                socket(count),
                "publisher",
                publisher(count).get(90, TimeUnit.SECONDS));
    }

    /** One record a page, so that pages start in the middle of transactions. */
    List<String> pages() throws Exception {
        List<String> values = new ArrayList<>();
        for (long next = 0, end = 1; next < end; ) {
            JsonNode page = rest.get(broker, path("partitions/0/records") + "&limit=1&offset=" + next);
            values.addAll(page.path("records").findValuesAsText("value"));
            next = page.path("next").asLong();
            end = page.path("end").asLong();
        }
        return values;
    }

    CompletableFuture<List<String>> publisher(int count) {
        var request = new SubscriptionRequest(
                List.of(TopicSelection.all(topic)),
                StartPosition.earliest(),
                isolation,
                RecordFilter.ALL,
                SlowReaderPolicy.PAUSE,
                SubscriptionRequest.DEFAULT_BUFFER);
        return first(
                count,
                Source.fromPublisher(broker.publisher(request))
                        .map(stored -> UTF_8.decode(stored.record().value().duplicate())
                                .toString()));
    }

    private List<String> events(int count) throws Exception {
        List<String> values = new ArrayList<>();
        String stream = rest.send(broker, "GET", path("stream") + "&from=earliest&limit=" + count, null)
                .body();
        for (String line :
                stream.lines().filter(each -> each.startsWith("data:")).toList()) {
            values.addAll(JSON.readTree(line.substring("data:".length())).findValuesAsText("value"));
        }
        return values;
    }

    private List<String> socket(int count) throws Exception {
        try (SluiceClient client =
                SluiceClient.connect(broker.http().orElseThrow().toString())) {
            Subscribe what = Subscribe.to(topic)
                    .from(StartFrom.earliest())
                    .isolation(io.sluice.client.Isolation.valueOf(isolation.name()));
            return first(count, Source.fromPublisher(client.subscribe(what)).map(Record::valueAsString))
                    .get(90, TimeUnit.SECONDS);
        }
    }

    private CompletableFuture<List<String>> first(int count, Source<String, ?> values) {
        return values.take(count)
                .runWith(Sink.<String>seq(), broker.broker().actorSystem())
                .toCompletableFuture();
    }

    private String path(String resource) {
        return "/v1/topics/" + topic + "/" + resource + "?isolation="
                + isolation.name().toLowerCase(Locale.ROOT);
    }
}
