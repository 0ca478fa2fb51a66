/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.system.cluster.Clusters;
import io.sluice.system.cluster.TestCluster;
import io.sluice.system.cluster.TestNode;
import io.sluice.testing.Seed;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Clients register schemas on all three nodes while the leader of {@code _schemas} is killed. */
@Tag("slow")
@Timeout(1800)
class SchemaKillIT {
    private static final int KILLS = Integer.getInteger("sluice.kills", 1);
    private static final int NODES = 3;
    private static final int CLIENTS = 4;
    private static final int STEPS_BETWEEN_FAULTS = 15;
    private static final ObjectMapper JSON = new ObjectMapper();

    private record Version(String subject, int version, int id, String schema) {
        static Version of(JsonNode json) {
            assertThat(json.has("id")).as("%s is a version", json).isTrue();
            return new Version(
                    json.get("subject").asText(),
                    json.get("version").asInt(),
                    json.get("id").asInt(),
                    json.get("schema").asText());
        }
    }

    @RegisterExtension
    final Clusters clusters = new Clusters();

    private final Set<Version> acknowledged = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
    private final Random random = new Random(Seed.get());
    private TestCluster cluster;
    private int round;

    @AfterEach
    void stopClients() {
        threads.shutdownNow();
    }

    @Test
    void noIdIsLostOrGivenTwice() throws Exception {
        cluster = clusters.start(NODES, TestCluster.Builder::patient);
        registerDuring(() -> {});
        Leaders leaders = new Leaders(cluster, "_schemas", List.of());

        for (int kill = 0; kill < KILLS; kill++) {
            cluster.awaitTrusted();
            TestNode leader = await().until(() -> leaders.ofPartition(0), Optional::isPresent)
                    .orElseThrow();
            registerDuring(leader::kill);
            cluster.makeWhole();
        }
        registerDuring(() -> {});

        assertThat(acknowledged)
                .map(each -> List.of(each.subject(), each.version()))
                .doesNotHaveDuplicates();
        assertThat(acknowledged)
                .map(each -> List.of(each.subject(), each.schema()))
                .doesNotHaveDuplicates();
        var ids = acknowledged.stream()
                .map(each -> Map.entry(each.id(), each.schema()))
                .distinct()
                .toList();
        assertThat(ids).map(Map.Entry::getKey).as("ids of different schemas").doesNotHaveDuplicates();
        assertThat(ids).map(Map.Entry::getValue).as("schemas of different ids").doesNotHaveDuplicates();
        for (TestNode node : cluster.nodes()) {
            await().untilAsserted(() -> assertThat(
                            node.get("/schemas?limit=-1").valueStream().map(Version::of))
                    .as("the versions on %s", node)
                    .containsExactlyInAnyOrderElementsOf(acknowledged));
        }
    }

    /** Every client registers before the fault, without a pause during it, and after it. */
    private void registerDuring(Runnable fault) throws Exception {
        round++;
        CountDownLatch busy = new CountDownLatch(CLIENTS);
        AtomicBoolean over = new AtomicBoolean();
        CompletableFuture<?>[] clients = new CompletableFuture<?>[CLIENTS];
        for (int i = 0; i < CLIENTS; i++) {
            Random own = new Random(random.nextLong());
            clients[i] = CompletableFuture.runAsync(() -> runClient(own, busy, over), threads);
        }
        await().until(() ->
                busy.getCount() == 0 || CompletableFuture.anyOf(clients).isDone());
        fault.run();
        over.set(true);
        CompletableFuture.allOf(clients).get();
    }

    private void runClient(Random own, CountDownLatch busy, AtomicBoolean over) {
        int step = 0;
        register(own, step++);
        busy.countDown();
        while (!over.get()) {
            register(own, step++);
        }
        for (int i = 0; i < STEPS_BETWEEN_FAULTS; i++) {
            register(own, step++);
        }
    }

    /** The choices are few, so that clients race for the same subject, and with the same schema. */
    private void register(Random own, int step) {
        String versions = "/subjects/s" + own.nextInt(3) + "/versions";
        String schema = "{\"type\":\"record\",\"name\":\"R\",\"doc\":\"%d-%d-%d\",\"fields\":[]}"
                .formatted(round, step, own.nextInt(3));
        String body = JSON.createObjectNode().put("schema", schema).toString();
        Supplier<TestNode> anyNode = () -> cluster.node(1 + own.nextInt(NODES));

        Version written = Version.of(retry(() -> anyNode.get().post(versions, body)));

        acknowledged.add(written);
        assertThat(written.schema()).isEqualTo(schema);
        assertThat(Version.of(retry(() -> anyNode.get().get(versions + "/" + written.version()))))
                .isEqualTo(written);
        JsonNode byId = retry(() -> anyNode.get().get("/schemas/ids/" + written.id()));
        assertThat(byId.path("schema").asText()).as("%s", byId).isEqualTo(schema);
    }

    /** Like a real client, it retries only lost connections and errors of the server. A 404 is final. */
    private static JsonNode retry(Callable<JsonNode> request) {
        return await().pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(request, answer -> answer.path("error_code").asInt() < 50000);
    }
}
