/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.share;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.sluice.actors.group.GroupCoordinators;
import io.sluice.actors.group.GroupRequest.DescribeEpochGroup;
import io.sluice.actors.group.GroupResponse.EpochGroupDescribed;
import io.sluice.actors.group.GroupResponse.Listed;
import io.sluice.actors.group.GroupResponse.ListedGroup;
import io.sluice.actors.group.GroupType;
import io.sluice.actors.share.ShareAccess;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.ShareRequest;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.log.ErrorCode;
import io.sluice.node.lag.GroupLags;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Publishes the lag of the share groups that this node coordinates. They commit no offsets, so it asks the leader of each partition. */
public final class ShareLags {
    private static final Logger LOG = LoggerFactory.getLogger(ShareLags.class);

    private final GroupCoordinators coordinators;
    private final ShareAccess shares;
    private final Supplier<? extends MetadataImage> images;
    private final GroupLags.Limits limits;
    private final ShareLagMeters meters;
    private final AtomicLong omitted = new AtomicLong();
    private final AtomicBoolean looking = new AtomicBoolean();

    public ShareLags(
            GroupCoordinators coordinators,
            ShareAccess shares,
            Supplier<? extends MetadataImage> images,
            MeterRegistry registry,
            GroupLags.Limits limits) {
        this.coordinators = coordinators;
        this.shares = shares;
        this.images = images;
        this.limits = limits;
        this.meters = new ShareLagMeters(registry);
        Gauge.builder("sluice.share.lag.omitted", omitted, AtomicLong::get)
                .description("partitions of share groups without a published lag (sluice.group.lag.partitions.max)")
                .register(registry);
    }

    /** Updates the gauges, unless an update is in progress. Never blocks. */
    public void look() {
        if (looking.compareAndSet(false, true)) {
            CompletableFuture<Listed> listed = new CompletableFuture<>();
            coordinators.list(Set.of(), Set.of(GroupType.SHARE.label()), listed::complete);
            CompletableFuture<Void> unused = listed.thenCompose(this::partitionsOfAll)
                    .thenCompose(groups ->
                            publish(groups.stream().flatMap(List::stream).toList()))
                    .whenComplete((done, failure) -> {
                        if (failure != null) {
                            LOG.debug("could not update the lag of share groups: {}", failure.toString());
                        }
                        looking.set(false);
                    });
        }
    }

    /** While a coordinator loads, its empty list must not remove the gauges of all groups. */
    private CompletableFuture<List<List<ShareKey>>> partitionsOfAll(Listed listed) {
        if (listed.error() != ErrorCode.NONE) {
            throw new IllegalStateException("a group coordinator answered " + listed.error());
        }
        return GroupLags.all(listed.groups().stream()
                .map(ListedGroup::groupId)
                .sorted()
                .map(this::partitions)
                .toList());
    }

    private CompletableFuture<List<ShareKey>> partitions(String group) {
        CompletableFuture<EpochGroupDescribed> described = new CompletableFuture<>();
        coordinators.submit(new DescribeEpochGroup(group, GroupType.SHARE), described::complete);
        return described.thenApply(answer -> {
            List<ShareKey> keys = new ArrayList<>();
            answer.initialized().forEach((topicId, partition) -> keys.add(new ShareKey(group, topicId, partition)));
            return keys;
        });
    }

    private CompletableFuture<Void> publish(List<ShareKey> keys) {
        omitted.set(Math.max(0, keys.size() - limits.partitionsMax()));
        return GroupLags.all(keys.stream()
                        .limit(limits.partitionsMax())
                        .map(this::row)
                        .toList())
                .thenAccept(rows -> meters.show(rows.stream()
                        .flatMap(Optional::stream)
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (first, same) -> first))));
    }

    private CompletableFuture<Optional<Map.Entry<Tags, Long>>> row(ShareKey key) {
        return shares.ask(new ShareRequest.Describe(key), (int) limits.timeoutMs())
                .thenApply(progress -> images.get()
                        .topic(key.topicId())
                        .filter(topic -> progress.lag() >= 0)
                        .map(topic -> Map.entry(tags(key, topic.name()), progress.lag())));
    }

    private static Tags tags(ShareKey key, String topic) {
        return Tags.of("group", key.group(), "topic", topic, "partition", Integer.toString(key.partition()));
    }
}
