/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.deploy.testing.DefaultRetentionAt;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.server.http.QueueWorkers.Fate;
import io.sluice.testing.OwnThread;
import io.sluice.testing.Requirement;
import io.sluice.testing.Seed;
import io.sluice.testing.node.Calendar;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * On three nodes, workers of every kind crash, stop and delay at random. Each job is done, and only poison is a dead letter.
 * The jobs are nine days old, so the default retention deletes them right behind the workers.
 */
@Tag("slow")
class RandomQueueIT {
    private static final Rest REST = new Rest();
    private static final int JOBS = 150;
    private static final int WORKERS = 3;

    private interface Kind {
        void live(SluiceBroker broker, int window) throws Exception;
    }

    @Test
    void eachJobIsDoneAndOnlyPoisonIsADeadLetter(@TempDir Path data, @TempDir Path scripts) throws Exception {
        Requirement.NODE.check();
        Random random = new Random(Seed.get());
        QueueWorkers workers = new QueueWorkers(scripts);
        List<String> jobs = IntStream.range(0, JOBS)
                .mapToObj(number -> fate(number, random) + " " + number)
                .toList();
        Calendar calendar = new Calendar();
        List<SluiceBroker> brokers = ThreeBrokers.start(
                data,
                (builder, index) -> DefaultRetentionAt.of(builder, calendar)
                        .config("sluice.mqtt.listen", "127.0.0.1:0")
                        .config("group.share.min.heartbeat.interval.ms", "50")
                        .config("group.share.heartbeat.interval.ms", "50"));
        try {
            SluiceBroker first = brokers.get(0);
            ThreeBrokers.topic(brokers, QueueWorkers.TOPIC, 3);
            REST.ask(first, "PATCH", QueueWorkers.PATH, "{\"configs\":{\"share.retry.backoff.ms\":20}}", 200);
            // The first worker tells the queue its topic.
            REST.ask(
                    first,
                    "POST",
                    QueueWorkers.PATH + "/lease",
                    "{\"topics\":[\"" + QueueWorkers.TOPIC + "\"],\"wait\":0}",
                    200);
            REST.ask(
                    first,
                    "POST",
                    "/v1/topics/" + QueueWorkers.TOPIC + "/records",
                    jobs.stream()
                            .map(job -> "{\"key\":\"jobs/%s\",\"value\":\"%<s\"}".formatted(job))
                            .toList()
                            .toString(),
                    200);
            calendar.passDays(9, data.resolve("node-1"), data.resolve("node-2"), data.resolve("node-3"));

            CompletableFuture.allOf(random.longs(WORKERS)
                            .mapToObj(seed -> CompletableFuture.runAsync(
                                    () -> work(brokers, workers, new Random(seed)), OwnThread::start))
                            .toArray(CompletableFuture<?>[]::new))
                    .get();

            Map<Boolean, List<String>> isPoison =
                    jobs.stream().collect(Collectors.partitioningBy(job -> job.startsWith("POISON")));
            String letters =
                    REST.get(first, QueueWorkers.PATH).get("deadLetterTopic").asText();
            assertThat(REST.get(first, "/v1/topics/" + letters + "/partitions/0/records?offset=0")
                            .get("records"))
                    .map(letter -> letter.get("value").asText())
                    .containsExactlyInAnyOrderElementsOf(isPoison.get(true));
            assertThat(workers.done).containsExactlyInAnyOrderElementsOf(isPoison.get(false));
            for (int partition = 0; partition < 6; partition++) {
                String path = "/v1/topics/" + QueueWorkers.TOPIC + "/partitions/" + partition + "/records";
                Rest.await("the finished jobs expire")
                        .until(() -> REST.get(first, path).get("records").isEmpty());
            }
        } finally {
            ThreeBrokers.stop(brokers);
        }
    }

    private static Fate fate(int number, Random random) {
        if (number % 75 == 2) {
            return Fate.POISON;
        }
        return random.nextInt(8) > 0
                ? Fate.DONE
                : List.of(Fate.DELAY, Fate.STOP, Fate.CRASH).get(random.nextInt(3));
    }

    private static void work(List<SluiceBroker> brokers, QueueWorkers workers, Random random) {
        List<Kind> kinds = List.of(workers::kafka, workers::java, workers::javaScript, workers::rest, workers::mqtt);
        try {
            while (hasJobs(brokers.get(0))) {
                kinds.get(random.nextInt(kinds.size()))
                        .live(brokers.get(random.nextInt(brokers.size())), 1 + random.nextInt(10));
            }
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
    }

    private static boolean hasJobs(SluiceBroker broker) throws Exception {
        JsonNode queue = REST.get(broker, QueueWorkers.PATH);
        List<String> starts = queue.findValuesAsText("start");
        return starts.size() < 6
                || starts.contains("-1")
                || queue.get("waiting").asInt() + queue.get("inDelivery").asInt() > 0;
    }
}
