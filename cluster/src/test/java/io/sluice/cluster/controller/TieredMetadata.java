/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.config.BrokerSettings;
import io.sluice.cluster.config.CatalogConfigRules;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.ConfigRules;
import io.sluice.cluster.metadata.Controller;
import io.sluice.cluster.metadata.ImageSnapshot;
import io.sluice.cluster.metadata.InternalTopics;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataRecord;
import io.sluice.log.LogCorruptException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A controller with the real rules for settings. Every request goes through its codec, and every image through a snapshot. */
public final class TieredMetadata {
    public final ConfigRules rules;
    private final ControllerCore core;
    private ClusterImage image = ClusterImage.EMPTY;

    /** @param settings of the node, each as {@code key=value} */
    public TieredMetadata(String... settings) {
        rules = new CatalogConfigRules(BrokerSettings.parse(map(settings)), InternalTopics.with(List.of()), Map.of());
        core = new ControllerCore(rules, new PartitionLimits(100, 1_000, 0), UUID::randomUUID);
    }

    /** A new cluster whose brokers are registered. */
    public TieredMetadata start(Integer... brokers) {
        run(new ControllerRequest.Bootstrap("c", 8, List.of(brokers)));
        Stream.of(brokers).forEach(this::register);
        return this;
    }

    public void register(int broker) {
        run(new ControllerRequest.RegisterBroker(broker, "h", 9092, null, new UUID(0, broker)));
    }

    /** Applies records without a request. */
    public void replay(List<MetadataRecord> records) {
        image = image.with(records, 1);
    }

    public ClusterImage image() {
        return image;
    }

    public MetadataImage.TopicInfo topic(String name) {
        return image.topic(name).orElseThrow();
    }

    public <R> R run(ControllerRequest<R> request) {
        assertThat(ControllerCodec.decode(ControllerCodec.encode(request))).isEqualTo(request);
        Decision<R> decision = core.decide(image, request, Placement.brokers(image));
        ByteBuffer snapshot = new ImageSnapshot(image.with(decision.records(), 1), 0).encode();
        try {
            image = ImageSnapshot.decode(snapshot, "snapshot").image();
        } catch (LogCorruptException damaged) {
            throw new AssertionError(damaged);
        }
        return decision.answer();
    }

    /** A topic with three partitions on all brokers. */
    public Controller.TopicResult create(String name, String... configs) {
        var topic = new Controller.NewTopic(name, 3, (short) image.brokers().size(), List.of(), map(configs));
        return run(new ControllerRequest.CreateTopics(List.of(topic), false)).get(0);
    }

    /** @param changes {@code key=value} sets, and {@code key} deletes */
    public Controller.ConfigResult alter(
            Controller.ResourceType type, String name, boolean replaceAll, String... changes) {
        List<Controller.ConfigOp> ops = Stream.of(changes)
                .map(change -> change.split("=", 2))
                .map(pair -> pair.length == 1
                        ? new Controller.ConfigOp(pair[0], Controller.Operation.DELETE, null)
                        : new Controller.ConfigOp(pair[0], Controller.Operation.SET, pair[1]))
                .toList();
        var change = new Controller.ConfigChange(type, name, replaceAll, ops);
        return run(new ControllerRequest.AlterConfigs(List.of(change), false)).get(0);
    }

    private static Map<String, String> map(String... pairs) {
        return Stream.of(pairs)
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }
}
