/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.system.checker.Event;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Works on the topic as a queue, over REST. Every record must come, and none again after its acceptance was confirmed. */
final class QueueWorker extends SteppingClient {
    private static final String QUEUE = "/v1/queues/workers";

    private final String topic;
    private final Set<String> received = ConcurrentHashMap.newKeySet();
    private final Set<String> accepted = new HashSet<>();
    private boolean isCreated;

    QueueWorker(Workload.Options options, List<Endpoints> nodes, Recorder recorder) {
        super("queue", nodes, Duration.ofMillis(20), recorder, options.seed() + 1);
        this.topic = options.topic();
    }

    @Override
    boolean step() throws IOException, InterruptedException {
        if (!isCreated) {
            request("PATCH", QUEUE, """
                    {"configs": {"share.auto.offset.reset": "earliest", "share.isolation.level": "read_committed"}}""");
            isCreated = true;
        }
        JsonNode leased =
                request("POST", QUEUE + "/lease", "{\"topics\":[\"%s\"],\"max\":200,\"wait\":500}".formatted(topic));
        assertThat(leased.has("records")).as("%s has records", leased).isTrue();
        leased.get("records").forEach(this::receive);
        Map<List<JsonNode>, List<JsonNode>> byLease = leased.get("records")
                .valueStream()
                .collect(Collectors.groupingBy(job -> List.of(job.get("lease"), job.get("partition"))));
        boolean isConfirmed = false;
        for (List<JsonNode> jobs : byLease.values()) {
            isConfirmed |= accept(jobs);
        }
        return isConfirmed;
    }

    private void receive(JsonNode job) {
        var entry = new Event.Entry(
                job.get("offset").asLong(), job.get("value").asText().trim());
        String partition = topic + "-" + job.get("partition");
        recorder.add(new Event.Positioned(recorder.now(), toString(), "", partition, entry.offset()));
        recorder.add(new Event.Polled(recorder.now(), toString(), "", partition, List.of(entry)));
        assertThat(accepted.contains(place(job)))
                .as("%s was accepted before", job)
                .isFalse();
        received.add(entry.value());
    }

    private boolean accept(List<JsonNode> jobs) throws IOException, InterruptedException {
        JsonNode first = jobs.get(0);
        List<String> ranges = jobs.stream()
                .map(job -> "[%s,%<s]".formatted(job.get("offset")))
                .toList();
        String body = "{\"lease\":%s,\"topic\":\"%s\",\"partition\":%s,\"accept\":%s}"
                .formatted(first.get("lease"), topic, first.get("partition"), ranges);
        boolean isConfirmed = request("POST", QUEUE + "/acks", body).has("offsets");
        if (isConfirmed) {
            jobs.forEach(job -> accepted.add(place(job)));
        }
        return isConfirmed;
    }

    private static String place(JsonNode job) {
        return job.get("partition") + "/" + job.get("offset");
    }

    @Override
    void verify(Set<String> values) {
        await("the queue delivers every record")
                .untilAsserted(() -> assertThat(values.stream().filter(value -> !received.contains(value)))
                        .isEmpty());
    }
}
