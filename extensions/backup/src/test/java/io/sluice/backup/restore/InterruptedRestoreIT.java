/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.backup.job.BackupService;
import io.sluice.kafka.testing.Cluster;
import io.sluice.log.OffsetJumps;
import io.sluice.log.backup.BackupObjects;
import io.sluice.log.tier.FolderStore;
import io.sluice.log.tier.ObjectStore;
import io.sluice.testing.OwnThread;
import io.sluice.testing.node.Nodes;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One of three nodes can't download its logs. */
@Tag("slow")
class InterruptedRestoreIT {
    private static final String TOPIC = "orders";
    private static final int PARTITIONS = 6;

    @TempDir
    Path folder;

    private final AtomicBoolean outage = new AtomicBoolean(true);
    private final AtomicInteger refusals = new AtomicInteger();

    @Test
    void theOthersWaitAndItContinuesAfterARestartWithoutTheOption() throws Exception {
        // Given a restore in which only node 3 has an outage
        UUID topic = backUp();
        AtomicBoolean restores = new AtomicBoolean(true);
        try (Cluster cluster = new Cluster(
                        folder.resolve("new"),
                        3,
                        id -> Map.of("sluice.tier.store", "s3://unused", "sluice.tier.restore", restores.toString()))
                .withNodes(options -> options.withServices(List.of(BackupService.SERVICE))
                        .withBuckets(settings -> store(settings.nodeId() == 3)))) {
            List<CompletableFuture<Void>> starts = new ArrayList<>(
                    cluster.members().stream().map(InterruptedRestoreIT::start).toList());
            await("node 3 asks for a log").until(() -> refusals.get() > 0);
            assertThat(starts).noneMatch(CompletableFuture::isDone);

            // When it is restarted, and the outage ends later
            cluster.member(3).stop();
            restores.set(false);
            refusals.set(0);
            starts.set(2, start(cluster.member(3)));
            await("node 3 asks again").until(() -> refusals.get() > 0);
            assertThat(starts).noneMatch(CompletableFuture::isDone);
            outage.set(false);
            Nodes.awaitAll(starts);

            // Then every partition has its record
            IntStream.range(0, PARTITIONS)
                    .forEach(partition -> await("partition " + partition)
                            .until(() -> cluster.nodes().stream()
                                    .map(node -> node.leader(topic, partition))
                                    .anyMatch(leader ->
                                            leader != null && leader.view().highWatermark() == OffsetJumps.SIZE + 1)));
        }
    }

    private UUID backUp() throws Exception {
        Map<String, String> settings =
                Map.of("sluice.tier.store", folder.resolve("store").toString(), "sluice.backup.pause.max.ms", "30000");
        try (Cluster lost = new Cluster(folder.resolve("lost"), 1, id -> settings)
                        .withNodes(options -> options.withServices(List.of(BackupService.SERVICE)))
                        .start();
                var producer = new KafkaProducer<>(
                        Map.<String, Object>of("bootstrap.servers", lost.bootstrap()),
                        new StringSerializer(),
                        new StringSerializer())) {
            lost.topic(TOPIC, PARTITIONS, 1);
            for (int partition = 0; partition < PARTITIONS; partition++) {
                producer.send(new ProducerRecord<>(TOPIC, partition, "key", "value"))
                        .get();
            }
            BackupService backups = lost.member(1).node().service(BackupService.class);
            backups.create("one").get();
            await("the backup").until(() -> !backups.list().get().isEmpty());
            return lost.member(1).node().metadata().topic(TOPIC).orElseThrow().id();
        }
    }

    private static CompletableFuture<Void> start(Cluster.Member member) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        member.start();
                    } catch (Exception failure) {
                        throw new CompletionException(failure);
                    }
                },
                OwnThread::start);
    }

    private ObjectStore store(boolean mayFail) {
        ObjectStore whole = new FolderStore(folder.resolve("store"));
        return (ObjectStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ObjectStore.class}, (proxy, method, arguments) -> {
                    if (mayFail
                            && outage.get()
                            && arguments != null
                            && arguments[0].toString().contains(BackupObjects.PREFIX)) {
                        refusals.incrementAndGet();
                        throw new IOException("as the test wants it");
                    }
                    try {
                        return method.invoke(whole, arguments);
                    } catch (InvocationTargetException thrown) {
                        throw thrown.getCause();
                    }
                });
    }
}
