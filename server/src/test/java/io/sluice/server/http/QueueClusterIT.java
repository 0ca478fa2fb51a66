/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.client.SluiceClient;
import io.sluice.client.Subscribe;
import io.sluice.cluster.metadata.Controller;
import io.sluice.deploy.testing.SluiceBroker;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Workers on all nodes share a queue whose partitions have one replica each, so most records come from another node. */
@Timeout(300)
class QueueClusterIT {
    private static final Rest REST = new Rest();
    private static final int RECORDS = 120;

    @Test
    @Tag("slow")
    void everyRecordIsAcceptedOnce(@TempDir Path data) throws Exception {
        List<SluiceBroker> brokers = ThreeBrokers.start(
                data,
                (builder, index) -> builder.config("offsets.topic.num.partitions", "1")
                        .config("share.coordinator.state.topic.num.partitions", "1")
                        .config("group.share.record.lock.duration.ms", "600000")
                        .config("group.share.max.record.lock.duration.ms", "600000"));
        try {
            ThreeBrokers.topic(brokers, "jobs", 1);
            startAtEarliest(brokers);
            REST.ask(
                    brokers.get(0),
                    "POST",
                    "/v1/topics/jobs/records",
                    IntStream.range(0, RECORDS)
                            .mapToObj(i -> "{\"partition\":%d,\"value\":\"%d\"}".formatted(i % 6, i))
                            .toList()
                            .toString(),
                    200);
            List<String> accepted = new CopyOnWriteArrayList<>();

            streamAndAcceptElsewhere(brokers.get(0), brokers.get(1), accepted);
            try (SluiceClient second = client(brokers.get(1));
                    SluiceClient third = client(brokers.get(2))) {
                Subscribe half = Subscribe.to("jobs").limit((RECORDS - accepted.size()) / 2);
                CompletableFuture.allOf(Stream.of(second, third)
                                .map(client -> client.queue("g", half).forEach(job -> {
                                    job.accept().join();
                                    accepted.add(job.record().valueAsString());
                                }))
                                .toArray(CompletableFuture<?>[]::new))
                        .get();
            }

            assertThat(accepted).hasSize(RECORDS).doesNotHaveDuplicates();
            assertThat(REST.get(brokers.get(2), "/v1/queues/g").findValuesAsText("start"))
                    .hasSize(6)
                    .containsOnly("20");
            assertThatADelayIsKept(brokers.get(1));
        } finally {
            ThreeBrokers.stop(brokers);
        }
    }

    private static void assertThatADelayIsKept(SluiceBroker broker) throws Exception {
        REST.ask(broker, "POST", "/v1/topics/jobs/records", "[{\"value\":\"later\"}]", 200);
        List<Long> deliveredMs = new CopyOnWriteArrayList<>();

        try (SluiceClient client = client(broker)) {
            client.queue("g", Subscribe.to("jobs").limit(2))
                    .forEach(job -> {
                        deliveredMs.add(System.currentTimeMillis());
                        job.release(Duration.ofMillis(300)).join();
                    })
                    .get();
        }

        assertThat(deliveredMs.get(1) - deliveredMs.get(0)).isGreaterThanOrEqualTo(300);
    }

    private static void startAtEarliest(List<SluiceBroker> brokers) {
        var earliest = new Controller.ConfigOp("share.auto.offset.reset", Controller.Operation.SET, "earliest");
        brokers.get(0)
                .broker()
                .node()
                .controller()
                .alterConfigs(
                        List.of(new Controller.ConfigChange(
                                Controller.ResourceType.GROUP, "g", false, List.of(earliest))),
                        false);
        Rest.await("every node has the setting")
                .until(() -> brokers.stream()
                        .noneMatch(broker -> broker.broker()
                                .node()
                                .metadata()
                                .groupConfig("g")
                                .isEmpty()));
    }

    private static SluiceClient client(SluiceBroker broker) {
        return SluiceClient.connect(broker.http().orElseThrow().toString());
    }

    /** The window is one record, so the stream continues only if its node learns of each acknowledgement. */
    private static void streamAndAcceptElsewhere(SluiceBroker streams, SluiceBroker other, List<String> accepted)
            throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        streams.http().orElseThrow().resolve("/v1/queues/g/stream?topics=jobs"))
                .version(HttpClient.Version.HTTP_1_1)
                .build();
        try (Stream<String> lines = HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.ofLines())
                .body()) {
            Iterator<String> events =
                    lines.filter(line -> line.startsWith("data: ")).iterator();
            while (accepted.size() < 6) {
                JsonNode job = new ObjectMapper().readTree(events.next().substring("data: ".length()));
                REST.ask(
                        other,
                        "POST",
                        "/v1/queues/g/acks",
                        "{\"lease\":%s,\"topic\":\"jobs\",\"partition\":%s,\"accept\":[[%s,%<s]]}"
                                .formatted(job.get("lease"), job.get("partition"), job.get("offset")),
                        200);
                accepted.add(job.get("value").asText());
            }
        }
    }
}
