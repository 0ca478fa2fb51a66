/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.feed;

import io.sluice.actors.coordinator.MalformedRecordException;
import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.log.batch.Record;
import io.sluice.mqtt.MqttLimits;
import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.route.NodeRoutes;
import io.sluice.mqtt.route.Routes;
import io.sluice.node.Node;
import io.sluice.node.ServiceContext;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates MQTT's topics, loads the retained messages of a node, and from then on picks the checkpoints out of {@code
 * __mqtt_retained}. Only the feed's actor calls it.
 */
final class RetainedLoader {
    private static final Logger LOG = LoggerFactory.getLogger(RetainedLoader.class);
    private static final int CREATE_TIMEOUT_MS = 10_000;

    /** Beside its packet, a message may have an aliased topic and a client id. */
    private static final long BEYOND_PACKET_BYTES = 256 << 10;

    /** A record must fit into a segment, and text may take three bytes for each character. */
    private static final int SEGMENT_SHARE = 4;

    private final RetainedRecords format = new RetainedRecords();
    private final Node node;
    private final RetainedTable table;
    private final MqttLimits limits;
    private final Function<PartitionId, LogFollower> follow;
    private final Consumer<Checkpoint> checkpoints;
    private final Attempt<Boolean> defaultTopic;
    private final Attempt<TopicInfo> ownTopic;
    private final Attempt<Long> end;

    /** Messages whose topic this node does not know are removed, so its metadata must be as new as the checkpoint. */
    private final Attempt<Boolean> metadata;

    private LogFollower follower;
    private long position;
    private Checkpoint latest;
    /** The checkpoint that belongs to the table; null while messages are still read. */
    private Checkpoint base;

    private boolean loaded;

    /**
     * @param follow reads a partition from its start
     * @param checkpoints receives the first one when the table is loaded
     */
    RetainedLoader(
            Node node,
            ServiceContext context,
            NodeRoutes routes,
            MqttLimits limits,
            RetainedTable table,
            Function<PartitionId, LogFollower> follow,
            Consumer<Checkpoint> checkpoints) {
        String name = NodeFeed.TOPIC.topic();
        this.node = node;
        this.table = table;
        this.limits = limits;
        this.follow = follow;
        this.checkpoints = checkpoints;
        this.defaultTopic =
                new Attempt<>(() -> routes.create(Routes.DEFAULT_TOPIC).handle((created, failure) -> {
                    if (failure != null) {
                        LOG.warn("MQTT starts without its default topic: {}", failure.getMessage());
                    }
                    return true;
                }));
        this.ownTopic = new Attempt<>(() -> node.metadata()
                .topic(name)
                .map(CompletableFuture::completedStage)
                .orElseGet(() -> node.controller()
                        .internalTopic(NodeFeed.TOPIC, CREATE_TIMEOUT_MS)
                        .thenApply(result -> node.metadata().topic(name).orElse(null))));
        this.end = new Attempt<>(() -> node.backlogs().stableEnd(name, 0));
        this.metadata = Attempt.untilTrue(context.controller()::catchUp);
    }

    void tick(long nowMs) {
        if (follower == null && NodeFeed.TOPIC.isInUse(node.metadata()) && defaultTopic.poll() != null) {
            TopicInfo topic = ownTopic.poll();
            if (topic != null) {
                long segmentBytes = Long.parseLong(
                        topic.configs().getOrDefault("segment.bytes", String.valueOf(Integer.MAX_VALUE)));
                table.limitMessages(
                        Math.min(limits.packetMaxBytes() + BEYOND_PACKET_BYTES, segmentBytes / SEGMENT_SHARE));
                follower = follow.apply(new PartitionId(topic.id(), 0));
            }
        }
        if (follower != null) {
            follower.tick(nowMs);
            finishLoading();
        }
    }

    private void finishLoading() {
        if (base == null) {
            Long last = end.poll();
            base = last != null && position >= last ? latest : null;
        }
        if (base != null && !loaded && metadata.poll() != null) {
            loaded = true;
            checkpoints.accept(base);
            checkpoints.accept(latest);
        }
    }

    void accept(SubscriptionEvent event) {
        position = event.nextOffset();
        if (event instanceof SubscriptionEvent.Records found) {
            for (Record record : found.records()) {
                if (base == null || RetainedRecords.isCheckpoint(record.key())) {
                    apply(record);
                }
            }
        }
    }

    private void apply(Record record) {
        try {
            RetainedEvent event = format.read(record.key(), record.value());
            if (event instanceof Checkpoint read) {
                latest = read;
                if (loaded) {
                    checkpoints.accept(read);
                }
            } else if (event instanceof RetainedEvent.Retained retained) {
                table.put(retained.topic(), retained.stored());
            }
        } catch (MalformedRecordException malformed) {
            LOG.error(
                    "Skipped a malformed record topic={} offset={}: {}",
                    NodeFeed.TOPIC.topic(),
                    record.offset(),
                    malformed.getMessage());
        }
    }

    void stop() {
        if (follower != null) {
            follower.stop();
        }
    }
}
