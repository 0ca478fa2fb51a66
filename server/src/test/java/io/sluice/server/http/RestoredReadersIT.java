/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.http;

import static io.sluice.server.http.Rest.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.actors.subscription.Isolation;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.log.OffsetJumps;
import io.sluice.node.lag.Backlog;
import io.sluice.registry.store.SchemasTopic;
import io.sluice.server.schemas.PatientRegistry;
import io.sluice.testing.NodeSettings;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After a restore, schema ids and positions from the lost cluster keep their meaning. JSON is written with single quotes. */
@Tag("slow")
class RestoredReadersIT {
    private static final Rest REST = new Rest();
    private static final int IMPORTED = 2_000_000_000;

    @TempDir
    Path folder;

    private SluiceBroker broker;

    @Test
    void noIdAndNoOffsetIsGivenTwice() throws Exception {
        // Given a schema, two uploaded records, and two lost ones that a subscriber has read
        try (SluiceBroker first = start("first", false)) {
            ask("POST", "/v1/topics", "{'name':'pay','partitions':1,'configs':{'remote.storage.enable':'true'}}", 201);
            assertThat(register("amount", "")).isOne();
            write("a", "b");
            UUID id =
                    first.broker().node().metadata().topic("pay").orElseThrow().id();
            await("the upload")
                    .until(() ->
                            first.broker().node().leader(id, 0).view().tier().endOffset() == 2);
            ask("PATCH", "/v1/topics/pay", "{'configs':{'remote.log.copy.disable':'true'}}", 200);
            awaitSaved("metadata", "copy.disable");
            awaitSaved("schemas", "amount");
            write("lost", "lost");
        }

        // When three nodes restore it, then
        List<SluiceBroker> second =
                ThreeBrokers.start(folder.resolve("second"), (builder, index) -> configure(builder, true));
        try {
            broker = second.get(1);
            assertThat(REST.get(broker, "/schemas/ids/1").toString()).contains("amount");
            assertThat(broker.broker()
                            .node()
                            .metadata()
                            .topic("_schemas")
                            .orElseThrow()
                            .partitions()
                            .get(0)
                            .replicas())
                    .hasSize(3);
            assertThat(register("age", "")).isEqualTo(1_010_000_001);
            write("c", "d");
            assertAllReadersCrossTheJump();
            ask("PUT", "/mode/imported", "{'mode':'IMPORT'}", 200);
            register("imported", ",'id':" + IMPORTED);
            ask("PATCH", "/v1/topics/_schemas", "{'configs':{'sluice.schemas.owner':'other'}}", 200);
            new BackupStore(folder).awaitSchemas(broker, saved -> saved.highestId() == IMPORTED && saved.isForeign());
        } finally {
            ThreeBrokers.stop(second);
        }

        // When that cluster is lost too, with a registry of another owner, then
        try (SluiceBroker third = start("third", true)) {
            assertThat(SchemasTopic.isForeign(third.broker().node().metadata())).isTrue();
            assertThat(REST.get(third, "/schemas/ids/" + IMPORTED).toString()).contains("imported");
            ask("POST", "/v1/schemas/take-over", "{}", 200);
            assertThat(register("size", "")).isEqualTo(IMPORTED + 200_001);
            write("e", "f");
            assertThat(firstEventFrom(OffsetJumps.SIZE + 4)).contains("\"value\":\"e\"");
        }
    }

    @Test
    void schemasAreSavedWithoutATieredTopicOrABackup() throws Exception {
        // Given
        try (SluiceBroker first = start("first", false)) {
            register("amount", "");
            awaitSaved("schemas", "amount");
            awaitSaved("metadata", first.broker().node().metadata().clusterId());
        }

        // When
        try (SluiceBroker second = start("second", true)) {
            // Then
            assertThat(REST.get(second, "/schemas/ids/1").toString()).contains("amount");
            assertThat(register("age", "")).isGreaterThan(1);
        }
    }

    private void assertAllReadersCrossTheJump() throws Exception {
        List<String> all = List.of("a", "b", "c", "d");
        assertThat(firstEventFrom(4)).contains("\"value\":\"c\"");
        assertThat(new Readers(REST, broker, "pay", Isolation.READ_COMMITTED).all(all.size()))
                .allSatisfy((way, read) -> assertThat(read).as(way).isEqualTo(all));
        // The leader can't tell until it has loaded the manifest, which the readers above may not have needed from it.
        Backlog backlog = await("the backlog")
                .until(() -> broker.broker().node().backlogs().from("pay", 0, 1).get(), Objects::nonNull);
        assertThat(backlog.records(1)).isEqualTo(3);

        ask("PATCH", "/v1/queues/work", "{'configs':{'share.auto.offset.reset':'earliest'}}", 200);
        List<String> shared = new ArrayList<>();
        try (var consumer = new KafkaShareConsumer<>(
                Map.<String, Object>of("bootstrap.servers", broker.bootstrap(), "group.id", "work"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.subscribe(List.of("pay"));
            await("the queue has delivered all").pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> shared.add(record.value()));
                return shared.size() >= all.size();
            });
        }
        assertThat(shared).isEqualTo(all);
    }

    private SluiceBroker start(String name, boolean restores) {
        SluiceBroker.Builder builder = SluiceBroker.builder().dataDirectory(folder.resolve(name));
        NodeSettings.of(Map.of()).forEach(builder::config);
        configure(builder, restores);
        broker = builder.start();
        return broker;
    }

    private void configure(SluiceBroker.Builder builder, boolean restores) {
        PatientRegistry.apply(builder)
                .config("sluice.tier.store", folder.resolve("store").toString())
                .config("sluice.tier.restore", Boolean.toString(restores))
                .config("sluice.tier.upload.ms", "1")
                .config("log.retention.check.interval.ms", "100")
                .config("group.share.min.heartbeat.interval.ms", "200")
                .config("group.share.heartbeat.interval.ms", "200");
    }

    private JsonNode ask(String method, String path, String body, int status) throws Exception {
        return REST.ask(broker, method, path, body.replace('\'', '"'), status);
    }

    private int register(String field, String members) throws Exception {
        String schema = "{'type':'record','name':'R','fields':[{'name':'" + field + "','type':'int'}]}";
        String body = "{'schema':'" + schema.replace("'", "\\'") + "'" + members + "}";
        return ask("POST", "/subjects/" + field + "/versions", body, 200)
                .get("id")
                .asInt();
    }

    private void write(String one, String other) throws Exception {
        ask("POST", "/v1/topics/pay/records", "[{'value':'" + one + "'},{'value':'" + other + "'}]", 200);
    }

    private String firstEventFrom(long position) throws Exception {
        return REST.send(broker, "GET", "/v1/topics/pay/stream?limit=1&positions=pay:0%3D" + position, null)
                .body();
    }

    private void awaitSaved(String object, String text) {
        Path file = folder.resolve("store/" + broker.broker().node().metadata().clusterId() + "/backup/" + object);
        await(text + " is saved")
                .until(() -> Files.exists(file)
                        && Files.readString(file, StandardCharsets.ISO_8859_1).contains(text));
    }
}
