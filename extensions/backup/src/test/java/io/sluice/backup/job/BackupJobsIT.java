/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.backup.catalog.BackupInfo;
import io.sluice.backup.job.BackupException.Reason;
import io.sluice.backup.job.BackupJob.State;
import io.sluice.cluster.metadata.MetadataPublisher;
import io.sluice.kafka.testing.Cluster;
import io.sluice.log.tier.FolderStore;
import io.sluice.log.tier.ObjectStore;
import io.sluice.node.Service;
import io.sluice.node.SluiceNode;
import io.sluice.queues.share.ShareGroups;
import io.sluice.testing.LiveFiles;
import io.sluice.testing.Patience;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.function.IntFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The jobs on real nodes, whose store is a folder that can fail or hold uploads back. */
class BackupJobsIT {
    private static final int RECORD_BYTES = 100_000;
    private static final String KEY = "a key that is long enough";

    private record Images(MetadataPublisher publisher) implements Service.Instance {}

    @TempDir
    Path folder;

    private final Set<Integer> held = ConcurrentHashMap.newKeySet();
    private final Map<Integer, CompletableFuture<Void>> gates = new ConcurrentHashMap<>();
    private volatile String failing = "nothing";
    private Cluster cluster;

    @AfterEach
    void stop() {
        openGates();
        cluster.close();
    }

    @Test
    void backupsShareObjectsAndOutliveTheirTopicsAndEachOther() throws Exception {
        // Given
        start(1, id -> Map.of());
        fill("large", 3, 1);
        cluster.topic("wide", 300, 1);
        BackupInfo first = succeed(service().create("first"));
        fill("small", 1, 1);
        BackupInfo second = succeed(service().create(null));

        // When
        try (Admin admin = cluster.admin()) {
            admin.deleteTopics(List.of("large", "small")).all().get();
        }
        succeed(service().delete("first"));

        // Then
        assertThat(first.partitions()).isEqualTo(303);
        assertThat(first.uploadedBytes() / RECORD_BYTES).isEqualTo(3);
        assertThat(second.uploadedBytes() / RECORD_BYTES).isOne();
        assertThat(second.name()).matches("\\d{4}-\\d\\d-\\d\\dT\\d{6}Z");
        assertThat(finish(service().verify(null)).bytes() / RECORD_BYTES).isEqualTo(4);
        assertThat(service().list().get()).containsExactly(second);
        assertThat(cluster.member(1).metric("sluice.backup.uploaded.bytes"))
                .isEqualTo((double) (first.uploadedBytes() + second.uploadedBytes()));
        assertRefused(service().create(second.name()), Reason.CONFLICT, "already");
        assertRefused(service().create("../up"), Reason.INVALID, "letters");
        assertRefused(service().verify("first"), Reason.NOT_FOUND, "no backup first");
        assertRefused(service().job("nonsense"), Reason.NOT_FOUND, "unknown");
        succeed(service().delete(second.name()));
        assertThat(objects("")).singleElement().asString().endsWith("catalog");
    }

    @Test
    void damageInTheStoreIsFoundAndNotReused() throws Exception {
        // Given
        start(1, id -> Map.of());
        fill("orders", 1, 1);
        succeed(service().create("first"));
        damage(objects(".part").get(0));

        // When
        BackupJob job = finish(service().verify("first"));

        // Then
        assertThat(job.state()).isEqualTo(State.DAMAGED);
        assertThat(job.warnings()).singleElement().asString().startsWith("orders-0: ");
        succeed(service().create("second"));
        succeed(service().verify("second"));
        assertThat(service().list().get()).extracting(BackupInfo::damaged).containsExactly(true, false);
    }

    @Test
    void theScheduleOutlastsAnOutageAndDeletesOnlyItsOwnBackups() throws Exception {
        // Given
        Map<String, String> settings = new HashMap<>();
        start(1, id -> settings);
        fill("orders", 1, 1);
        BackupInfo manual = succeed(service().create("manual"));
        cluster.member(1).stop();
        settings.putAll(Map.of("sluice.backup.interval.ms", "1", "sluice.backup.retention.ms", "0"));
        failing = "/backups/";
        cluster.member(1).start();
        await().ignoreExceptions()
                .until(() -> cluster.member(1).metric("sluice.backup.failures") > 0
                        && cluster.member(1).metric("sluice.backup.overdue") == 1);
        assertRefused(service().list(), Reason.UNAVAILABLE, "the store is down");

        // When
        failing = "nothing";

        // Then
        List<BackupInfo> listed = await().until(
                        () -> service().list().get(),
                        all -> all.get(all.size() - 1).serial() > 2);
        assertThat(listed).hasSize(2).startsWith(manual);
        assertThat(listed.get(1).scheduled()).isTrue();
    }

    @Test
    void aBackupOutlastsAShortOutage() throws Exception {
        // Given
        start(1, id -> Map.of());
        fill("orders", 3, 1);
        failing = ".index";
        var started = service().create("patient");
        await().until(() -> cluster.member(1).metric("sluice.backup.retries") > 0);

        // When
        failing = "nothing";

        // Then
        assertThat(succeed(started).uploadedBytes() / RECORD_BYTES).isEqualTo(3);
        succeed(service().verify("patient"));
    }

    @Test
    void aFailedBackupLeavesNothingBehind() throws Exception {
        // Given
        start(1, id -> Map.of("sluice.backup.retry.timeout.ms", "200"));
        fill("orders", 3, 1);
        failing = ".index";

        // When
        BackupJob job = finish(service().create("failed"));

        // Then
        assertThat(job.error()).contains("node 1", "orders-", "the store is down");
        assertThat(service().list().get()).isEmpty();
        assertThat(objects("")).singleElement().asString().endsWith("catalog");
        awaitNoPins();
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBackupThatLosesANodeIsNotListedAndGetsSwept(boolean losesController) throws Exception {
        // Given a node that has uploaded a part, and not yet its index
        start(3, id -> Map.of("sluice.cluster.voters", losesController ? "1,2,3" : "1"));
        fill("orders", 3, 3);
        int controller = cluster.member(1).node().controllerId();
        int lost = losesController ? controller : cluster.otherThan(controller).id();
        BackupService remote = cluster.otherThan(controller, lost == controller ? 0 : lost)
                .node()
                .service(BackupService.class);
        gates.put(lost, new CompletableFuture<>());
        BackupJob job = remote.create("half").get();
        await().failFast(() -> assertThat(remote.job(job.id()).get().error()).isNull())
                .until(() -> held.contains(lost));
        assertRefused(remote.create("another"), Reason.CONFLICT, job.id());

        // When
        cluster.member(lost).stop();
        openGates();

        // Then
        if (losesController) {
            await().untilAsserted(() -> assertRefused(remote.job(job.id()), Reason.NOT_FOUND, "has stopped"));
        } else {
            assertThat(finish(CompletableFuture.completedFuture(job)).error()).contains("node " + lost);
        }
        awaitNoPins();
        assertThat(remote.list().get()).isEmpty();
        BackupInfo whole = createAfterFailover();
        assertThat(objects(".part"))
                .hasSize(3)
                .allMatch(part -> part.getFileName().toString().startsWith(whole.serial() + "-"));
        succeed(remote.verify(null));
    }

    @Tag("slow")
    @Test
    void damageOnADiskFailsTheBackupAndIsRepaired() throws Exception {
        // Given
        start(3, id -> Map.of("sluice.backup.key", KEY, "sluice.cluster.voters", "1"));
        fill("orders", 1, 3);
        int leader = cluster.describe("orders").partitions().get(0).leader().id();
        damage(LiveFiles.below(folder.resolve("data/node-" + leader)).stream()
                .filter(file -> file.toString().matches(".*orders.*\\.log"))
                .findFirst()
                .orElseThrow());

        // When
        BackupJob job = finish(service().create("damaged"));

        // Then
        assertThat(job.error()).contains("node " + leader + ": orders-0 is damaged");
        assertThat(createAfterFailover().encrypted()).isTrue();
        assertThat(succeed(service().verify(null)).bytes()).isGreaterThan(RECORD_BYTES);
    }

    @Tag("slow")
    @Test
    void nodesWithDifferentKeysMakeNoBackup() throws Exception {
        start(2, id -> Map.of("sluice.backup.key", KEY + id, "sluice.cluster.voters", "1"));
        fill("orders", 2, 1);

        BackupJob job = finish(service().create(null));

        assertThat(job.error()).contains("node 2", "the same key").doesNotContain(KEY);
    }

    @Tag("slow")
    @Test
    void aNodeWhoseMetadataLagsFindsTheFirstBackup() throws Exception {
        // Given a node that has not heard that its cluster uses the store
        start(2, id -> Map.of("sluice.cluster.voters", "1"));
        holdMetadata(2);
        assertRefused(service().list(), Reason.UNAVAILABLE, "node 2 can't learn from the controller");
        BackupService controller = cluster.member(1).node().service(BackupService.class);
        BackupInfo first = succeed(controller.create("first"));
        String saved = cluster.member(1).node().metadata().clusterId() + "/backup/";
        await().until(() -> Files.exists(folder.resolve("store/" + saved + "metadata")));
        ObjectStore store = cluster.member(2).node().tier().orElseThrow().store();

        // When
        CompletableFuture<List<BackupInfo>> listed = service().list();
        FutureTask<List<String>> keys = new FutureTask<>(() -> store.list("backup/", ""));
        Thread reader = new Thread(keys);
        reader.start();
        await().until(() -> reader.getState() != Thread.State.RUNNABLE);
        openGates();

        // Then
        assertThat(keys.get()).containsExactly("backup/metadata");
        assertThat(listed.get()).containsExactly(first);
    }

    @Test
    void theDefaultStoreIsRefused() throws Exception {
        start(1, id -> Map.of("sluice.tier.store", ""));

        assertRefused(service().create(null), Reason.CONFLICT, "Set sluice.tier.store");
    }

    private void start(int size, IntFunction<Map<String, String>> own) throws IOException {
        cluster = new Cluster(folder.resolve("data"), size, id -> {
            Map<String, String> all = new HashMap<>(Map.of(
                    "sluice.tier.store",
                    "s3://in-a-folder",
                    "sluice.backup.pause.max.ms",
                    Long.toString(Patience.WITHIN.toMillis())));
            all.putAll(own.apply(id));
            return all;
        });
        Service images = (node, context) -> new Images(context.images());
        cluster.withNodes(options -> options.withServices(List.of(ShareGroups.SERVICE, BackupService.SERVICE, images))
                        .withBuckets(settings -> store(settings.nodeId())))
                .startWithoutInternalTopics(size);
    }

    private ObjectStore store(int node) throws IOException {
        ObjectStore real = new FolderStore(folder.resolve("store"));
        return (ObjectStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ObjectStore.class}, (self, method, arguments) -> {
                    String key = arguments == null ? "" : arguments[0].toString();
                    if (key.endsWith(".index") && gates.containsKey(node)) {
                        held.add(node);
                        gates.get(node).join();
                    } else if (key.contains(failing)) {
                        throw new IOException("the store is down");
                    }
                    try {
                        return method.invoke(real, arguments);
                    } catch (InvocationTargetException failure) {
                        throw failure.getCause();
                    }
                });
    }

    /** The node stops at one change of the metadata, and lacks the next until the gates open. */
    private void holdMetadata(int node) {
        gates.put(node, new CompletableFuture<>());
        cluster.member(node).node().service(Images.class).publisher().subscribe(image -> {
            held.add(node);
            gates.get(node).exceptionally(opened -> null).join();
        });
        var controller = cluster.otherThan(node).node().controller();
        Patience.resultOf(controller.allocateProducerIds(1));
        await().until(() -> held.contains(node));
        Patience.resultOf(controller.allocateProducerIds(1));
    }

    private void openGates() {
        gates.values().forEach(gate -> gate.cancel(false));
    }

    /** One record in each partition. */
    private void fill(String topic, int partitions, int replicas) throws Exception {
        cluster.topic(topic, partitions, replicas);
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrap()),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            for (int partition = 0; partition < partitions; partition++) {
                producer.send(new ProducerRecord<>(topic, partition, null, new byte[RECORD_BYTES]))
                        .get();
            }
        }
    }

    private BackupService service() {
        return cluster.nodes().get(cluster.nodes().size() - 1).service(BackupService.class);
    }

    private BackupJob finish(CompletableFuture<BackupJob> started) {
        String id = started.join().id();
        return await().until(() -> service().job(id).get(), job -> job.state() != State.RUNNING);
    }

    private BackupInfo succeed(CompletableFuture<BackupJob> started) {
        BackupJob job = finish(started);
        assertThat(job.state()).as("%s", job).isEqualTo(State.SUCCEEDED);
        assertThat(job.warnings()).isEmpty();
        return job.backup();
    }

    private BackupInfo createAfterFailover() {
        return await().ignoreException(CompletionException.class)
                .until(
                        () -> finish(service().create(null)),
                        job -> job.state() == State.SUCCEEDED && job.warnings().isEmpty())
                .backup();
    }

    private static void assertRefused(CompletableFuture<?> request, Reason reason, String text) {
        assertThatThrownBy(request::join)
                .cause()
                .hasMessageContaining(text)
                .isInstanceOfSatisfying(
                        BackupException.class,
                        refusal -> assertThat(refusal.reason()).isEqualTo(reason));
    }

    private void awaitNoPins() {
        for (SluiceNode node : cluster.nodes()) {
            Path data = folder.resolve(cluster.members().size() == 1 ? "data" : "data/node-" + node.id());
            await().untilAsserted(() ->
                    assertThat(LiveFiles.below(data.resolve("backup-pins"))).isEmpty());
        }
    }

    private List<Path> objects(String suffix) throws IOException {
        Path root = folder.resolve("store");
        try (ObjectStore store = new FolderStore(root)) {
            return store.list(cluster.nodes().get(0).metadata().clusterId() + "/backups/", "").stream()
                    .filter(key -> key.endsWith(suffix))
                    .map(root::resolve)
                    .toList();
        }
    }

    private static void damage(Path file) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(RECORD_BYTES / 2);
            bytes.write(1);
        }
    }
}
