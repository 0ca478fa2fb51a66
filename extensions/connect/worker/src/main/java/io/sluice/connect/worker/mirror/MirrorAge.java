/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.mirror;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.connect.mirror.MirrorSourceConfig;
import org.apache.kafka.connect.mirror.MirrorUtils;
import org.apache.kafka.connect.mirror.ReplicationPolicy;
import org.apache.kafka.connect.mirror.TopicFilter;
import org.apache.kafka.connect.runtime.Herder;
import org.apache.kafka.connect.storage.CloseableOffsetStorageReader;
import org.slf4j.LoggerFactory;

/**
 * {@code GET /sluice/mirror-age?connector=NAME}: the age in milliseconds of the oldest record that a mirror has not
 * copied, or 204 if another worker has the connector. MirrorMaker's own metrics cover only records that it has read, so
 * they show nothing while it is stuck.
 */
@Path("/sluice/mirror-age")
@Produces(MediaType.APPLICATION_JSON)
public final class MirrorAge {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    @GET
    public Response get(@Context Herder herder, @QueryParam("connector") String connector) {
        LocalConnectors local = (LocalConnectors) herder;
        try {
            return local.settingsOf(connector)
                    .map(settings -> Response.ok(measure(settings, local.offsetsOf(connector))))
                    .orElseGet(Response::noContent)
                    .build();
        } catch (KafkaException e) {
            LoggerFactory.getLogger(MirrorAge.class).info("The age of {} is unknown: {}", connector, e.toString());
            return Response.status(Response.Status.BAD_GATEWAY).entity(Map.of()).build();
        }
    }

    private static long measure(Map<String, String> settings, CloseableOffsetStorageReader offsets) {
        MirrorSourceConfig config = new MirrorSourceConfig(settings);
        ReplicationPolicy names = config.getConfiguredInstance("replication.policy.class", ReplicationPolicy.class);
        String alias = config.getString("source.cluster.alias");
        try (TopicFilter filter = config.getConfiguredInstance("topic.filter.class", TopicFilter.class);
                Consumer<byte[], byte[]> source = consumer(config)) {
            List<Map<String, Object>> partitions = source.listTopics(TIMEOUT).entrySet().stream()
                    .filter(topic ->
                            !names.isInternalTopic(topic.getKey()) && filter.shouldReplicateTopic(topic.getKey()))
                    .flatMap(topic -> topic.getValue().stream())
                    .map(partition -> Position.key(alias, partition.topic(), partition.partition()))
                    .toList();
            Map<TopicPartition, Long> next = new HashMap<>();
            // The read waits for open transactions. Closing the reader cancels it.
            CompletableFuture.delayedExecutor(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(offsets::close);
            offsets.offsets(partitions)
                    .forEach((key, copied) -> next.put(
                            MirrorUtils.unwrapPartition(key),
                            copied == null ? 0 : ((Number) copied.get("offset")).longValue() + 1));
            return UncopiedRecords.ageMs(source, next, InstantSource.system(), TIMEOUT);
        }
    }

    private static Consumer<byte[], byte[]> consumer(MirrorSourceConfig config) {
        Map<String, Object> settings = config.originalsWithPrefix("source.cluster.");
        settings.putAll(config.originalsWithPrefix("source.consumer."));
        settings.put("enable.auto.commit", false);
        settings.put("auto.offset.reset", "earliest");
        // One record of each partition is enough.
        settings.put("max.partition.fetch.bytes", 64 << 10);
        settings.put("fetch.max.wait.ms", 10);
        return new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }
}
