/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.actors.replication.ReplicaFetches;
import io.sluice.cluster.metadata.InternalTopics;
import io.sluice.cluster.metadata.MetadataLevels;
import io.sluice.settings.BrokerSettings;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * How to start a node. Start from {@link #of} and change what is needed.
 *
 * @param settings all that the configuration says; the node's id is among it
 * @param dataDirectory made if it is not there; wins over what the settings say
 * @param advertisedHost what is registered as this broker's Kafka address; {@link SluiceNode#advertise} changes it later
 * @param advertisedPort the same
 * @param replicaFetches brings records from the replicas of other nodes
 * @param levels of the metadata that this node works at: the program's, but for tests
 * @param services in the order in which they are opened
 * @param buckets opens the store for tiered topics if that is a bucket
 */
public record NodeOptions(
        BrokerSettings settings,
        Path dataDirectory,
        String advertisedHost,
        int advertisedPort,
        ReplicaFetches.Factory replicaFetches,
        MeterRegistry metrics,
        InstantSource clock,
        MetadataLevels levels,
        List<Service> services,
        Buckets buckets) {

    /** As the settings say; Kafka's address is the loopback one. */
    public static NodeOptions of(BrokerSettings settings, Path dataDirectory) {
        return new NodeOptions(
                settings,
                dataDirectory,
                "127.0.0.1",
                9092,
                ReplicaFetches.ALONE,
                new SimpleMeterRegistry(),
                InstantSource.system(),
                MetadataLevels.KNOWN,
                List.of(),
                Buckets.NONE);
    }

    public NodeOptions withAdvertised(String host, int port) {
        return with(copy -> {
            copy.advertisedHost = host;
            copy.advertisedPort = port;
        });
    }

    public NodeOptions withReplicaFetches(ReplicaFetches.Factory factory) {
        return with(copy -> copy.replicaFetches = factory);
    }

    public NodeOptions withMetrics(MeterRegistry registry) {
        return with(copy -> copy.metrics = registry);
    }

    public NodeOptions withClock(InstantSource source) {
        return with(copy -> copy.clock = source);
    }

    /** Lets a test run a node with the metadata levels of another release. */
    public NodeOptions withLevels(MetadataLevels known) {
        return with(copy -> copy.levels = known);
    }

    public NodeOptions withServices(List<Service> all) {
        return with(copy -> copy.services = all);
    }

    public NodeOptions withBuckets(Buckets opener) {
        return with(copy -> copy.buckets = opener);
    }

    public InternalTopics internalTopics() {
        return InternalTopics.with(
                services.stream().flatMap(service -> service.topics().stream()).toList());
    }

    /** See {@link Service#clusterSettings}. */
    public Map<String, Function<String, Optional<String>>> clusterSettings() {
        Map<String, Function<String, Optional<String>>> all = new HashMap<>();
        services.forEach(service -> all.putAll(service.clusterSettings()));
        return all;
    }

    private NodeOptions with(Consumer<Builder> change) {
        Builder copy = new Builder();
        change.accept(copy);
        return new NodeOptions(
                settings,
                dataDirectory,
                copy.advertisedHost,
                copy.advertisedPort,
                copy.replicaFetches,
                copy.metrics,
                copy.clock,
                copy.levels,
                copy.services,
                copy.buckets);
    }

    private final class Builder {
        String advertisedHost = advertisedHost();
        int advertisedPort = advertisedPort();
        ReplicaFetches.Factory replicaFetches = replicaFetches();
        MeterRegistry metrics = metrics();
        InstantSource clock = clock();
        MetadataLevels levels = levels();
        List<Service> services = services();
        Buckets buckets = buckets();
    }
}
