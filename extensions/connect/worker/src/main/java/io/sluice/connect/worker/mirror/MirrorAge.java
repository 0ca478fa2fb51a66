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
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
 * {@code GET /sluice/mirror-age?connector=NAME}: the age of the oldest record that a mirror has not copied and its
 * warnings, or 204 if another worker has the connector. MirrorMaker's own metrics cover only records that it has
 * read, so they show nothing while it is stuck. Each call also tells a source that is a Sluice how far the mirror has come.
 */
@Path("/sluice/mirror-age")
@Produces(MediaType.APPLICATION_JSON)
public final class MirrorAge {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /**
     * A member is null if it is unknown.
     *
     * @param warnings one line for each damaged copy, and one if the source refuses the mirror's positions
     */
    public record Report(Long ageMs, List<String> warnings) {}

    @GET
    public Response get(@Context Herder herder, @QueryParam("connector") String connector) throws InterruptedException {
        LocalConnectors local = (LocalConnectors) herder;
        Optional<Map<String, String>> settings = local.settingsOf(connector);
        return settings.isEmpty()
                ? Response.noContent().build()
                : Response.ok(measure(
                                new MirrorSourceConfig(settings.get()),
                                local.offsetsOf(connector),
                                () -> local.settingsOf(connector).isPresent()))
                        .build();
    }

    private static Report measure(
            MirrorSourceConfig config, CloseableOffsetStorageReader offsets, BooleanSupplier exists)
            throws InterruptedException {
        String alias = config.getString("source.cluster.alias");
        List<String> warnings = null;
        try (Consumer<byte[], byte[]> source = consumer(config)) {
            List<TopicPartition> partitions = partitions(config, source);
            Map<TopicPartition, Map<String, Object>> positions = positions(alias, partitions, offsets);
            // The consumer logs a warning for the end of each partition that is not assigned.
            source.assign(partitions);
            Map<TopicPartition, Long> next = new HashMap<>(source.beginningOffsets(partitions));
            positions.forEach(
                    (partition, copied) -> next.put(partition, ((Number) copied.get("offset")).longValue() + 1));
            try (Clusters clusters = new Clusters(config)) {
                // A commit of a mirror that was deleted meanwhile would bring its group back in the source.
                Optional<String> refusal = clusters.commit(exists.getAsBoolean() ? next : Map.of());
                warnings = clusters.ids(partitions)
                        .map(ids -> new DamagedCopies(alias, ids, source.endOffsets(partitions)).lines(positions))
                        .map(damage ->
                                Stream.concat(damage.stream(), refusal.stream()).toList())
                        .orElse(null);
            }
            return new Report(UncopiedRecords.ageMs(source, next, InstantSource.system(), TIMEOUT), warnings);
        } catch (KafkaException e) {
            LoggerFactory.getLogger(MirrorAge.class).info("The age of {} is unknown: {}", alias, e.toString());
            return new Report(null, warnings);
        }
    }

    private static List<TopicPartition> partitions(MirrorSourceConfig config, Consumer<?, ?> source) {
        ReplicationPolicy names = config.getConfiguredInstance("replication.policy.class", ReplicationPolicy.class);
        try (TopicFilter filter = config.getConfiguredInstance("topic.filter.class", TopicFilter.class)) {
            return source.listTopics().entrySet().stream()
                    .filter(topic ->
                            !names.isInternalTopic(topic.getKey()) && filter.shouldReplicateTopic(topic.getKey()))
                    .flatMap(topic -> topic.getValue().stream())
                    .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
                    .toList();
        }
    }

    /** Of the partitions from which a record is copied. */
    private static Map<TopicPartition, Map<String, Object>> positions(
            String alias, List<TopicPartition> partitions, CloseableOffsetStorageReader offsets) {
        // The read waits for open transactions. Closing the reader cancels it.
        CompletableFuture.delayedExecutor(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .execute(offsets::close);
        List<Map<String, Object>> keys = partitions.stream()
                .map(partition -> Position.key(alias, partition.topic(), partition.partition()))
                .toList();
        return offsets.offsets(keys).entrySet().stream()
                .filter(stored -> stored.getValue() != null)
                .collect(Collectors.toMap(stored -> MirrorUtils.unwrapPartition(stored.getKey()), Map.Entry::getValue));
    }

    private static Consumer<byte[], byte[]> consumer(MirrorSourceConfig config) {
        Map<String, Object> settings = config.originalsWithPrefix("source.cluster.");
        settings.putAll(config.originalsWithPrefix("source.consumer."));
        settings.putIfAbsent("default.api.timeout.ms", (int) TIMEOUT.toMillis());
        settings.put("enable.auto.commit", false);
        settings.put("auto.offset.reset", "earliest");
        // One record of each partition is enough.
        settings.put("max.partition.fetch.bytes", 64 << 10);
        settings.put("fetch.max.wait.ms", 10);
        return new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }
}
