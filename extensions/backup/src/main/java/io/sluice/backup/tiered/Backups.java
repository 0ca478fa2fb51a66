/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.tiered;

import io.sluice.actors.group.GroupCoordinators;
import io.sluice.actors.group.GroupRequest;
import io.sluice.actors.group.GroupResponse;
import io.sluice.actors.group.GroupSettings;
import io.sluice.actors.group.GroupType;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.log.ErrorCode;
import io.sluice.log.tier.ObjectStore;
import io.sluice.log.tier.Tier;
import io.sluice.node.ServiceContext;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps {@code backup/} in the store up to date, once the cluster uses a store. The controller saves the metadata as soon as it
 * changes, because an outdated retention would delete records after a restore. Each node saves the offsets of the groups that
 * it coordinates, every {@code sluice.tier.backup.interval.ms}. Thread-safe.
 */
public final class Backups {
    private static final Logger LOG = LoggerFactory.getLogger(Backups.class);
    private static final long TICK_MS = 1_000;
    private static final long COORDINATOR_TIMEOUT_MS = 10_000;
    private static final Set<String> TYPES =
            Set.of(GroupType.CLASSIC.label(), GroupType.CONSUMER.label(), GroupType.STREAMS.label());

    private final ServiceContext node;
    private final Supplier<Tier> tier;
    private final GroupCoordinators coordinators;
    private final BooleanSupplier isController;
    private final InstantSource clock;
    private final long intervalMs;

    /** Whoever sets it owns the fields below. */
    private final AtomicBoolean saving = new AtomicBoolean();

    private long dueMs = Long.MIN_VALUE;
    private long savedOffset = -1;
    private ByteBuffer savedMetadata;

    public Backups(ServiceContext node, GroupCoordinators coordinators) {
        this.node = node;
        this.tier = node.tier();
        this.coordinators = coordinators;
        this.isController = node.controllers()::isHere;
        this.clock = node.steadyClock();
        this.intervalMs = node.options().settings().longValue("sluice.tier.backup.interval.ms");
    }

    /** How often to call {@link #tick}. */
    public Duration tickInterval() {
        return Duration.ofMillis(Math.min(TICK_MS, intervalMs));
    }

    /** Never blocks. */
    public void tick() {
        ClusterImage image = node.images().image();
        if (image.tier().storeId() == null || !saving.compareAndSet(false, true)) {
            return;
        }
        if (clock.millis() < dueMs && (image.offset() == savedOffset || !isController.getAsBoolean())) {
            saving.set(false);
            return;
        }
        try {
            tier.get().threads().uploads().execute(this::save);
        } catch (RejectedExecutionException stopping) {
            LOG.debug("no backup, because the node is stopping");
        }
    }

    private void save() {
        try {
            ClusterImage image = node.images().image();
            long nowMs = clock.millis();
            boolean due = nowMs >= dueMs;
            if (isController.getAsBoolean()) {
                ByteBuffer metadata = MetadataBackup.encode(image, node.rules());
                // Also when it is due, because a deposed controller may have written an older one meanwhile.
                if (due || !metadata.equals(savedMetadata)) {
                    savedMetadata = null;
                    writeIfChanged(MetadataBackup.KEY, metadata, true);
                    savedMetadata = metadata;
                }
                savedOffset = image.offset();
            }
            if (due) {
                saveOffsets(image);
                dueMs = nowMs + Math.min(intervalMs, Long.MAX_VALUE - nowMs);
            }
        } catch (IOException outage) {
            // The store logs its outages, and the next tick tries again.
            LOG.debug("could not write the backup: {}", outage.toString());
        } finally {
            saving.set(false);
        }
    }

    private void saveOffsets(MetadataImage image) throws IOException {
        TopicInfo topic = image.topic(GroupCoordinators.TOPIC).orElse(null);
        if (topic == null || MetadataBackup.topics(image).isEmpty()) {
            return;
        }
        for (int partition = 0; partition < topic.partitions().size(); partition++) {
            Optional<OffsetsBackup> offsets = offsets(image, partition);
            if (offsets.isPresent()) {
                writeIfChanged(
                        OffsetsBackup.key(partition),
                        offsets.get().encode(),
                        !offsets.get().groups().isEmpty());
            }
        }
    }

    /** Empty unless the partition's coordinator is here and has answered for all its groups. */
    private Optional<OffsetsBackup> offsets(MetadataImage image, int partition) {
        CompletableFuture<GroupResponse.Listed> listing = new CompletableFuture<>();
        coordinators.listIn(partition, TYPES, listing::complete);
        GroupResponse.Listed listed = answer(listing, new GroupResponse.Listed(ErrorCode.REQUEST_TIMED_OUT, List.of()));
        if (listed.error() != ErrorCode.NONE) {
            return Optional.empty();
        }
        // SQL's catalog is not restored, so a later query could get the name of a lost one's group.
        List<String> ids = listed.groups().stream()
                .map(GroupResponse.ListedGroup::groupId)
                .filter(id -> !id.startsWith(GroupSettings.PERMANENT_GROUPS))
                .sorted()
                .toList();
        List<OffsetsBackup.Group> groups = new ArrayList<>();
        for (String id : ids) {
            GroupRequest.FetchOffsets request = new GroupRequest.FetchOffsets(id, null);
            CompletableFuture<GroupResponse.FetchedOffsets> fetching = new CompletableFuture<>();
            coordinators.submit(request, fetching::complete);
            GroupResponse.FetchedOffsets fetched = answer(fetching, request.failed(ErrorCode.REQUEST_TIMED_OUT));
            if (fetched.error() != ErrorCode.NONE) {
                return Optional.empty();
            }
            List<OffsetsBackup.Offset> offsets = new ArrayList<>();
            new TreeMap<>(fetched.offsets())
                    .forEach((key, committed) -> image.topic(key.topic())
                            .filter(MetadataBackup::isSaved)
                            .ifPresent(topic -> offsets.add(new OffsetsBackup.Offset(
                                    topic.id(), key.partition(), committed.offset(), committed.metadata()))));
            if (!offsets.isEmpty()) {
                groups.add(new OffsetsBackup.Group(id, offsets));
            }
        }
        return Optional.of(new OffsetsBackup(groups));
    }

    private static <R> R answer(CompletableFuture<R> answer, R timedOut) {
        return answer.completeOnTimeout(timedOut, COORDINATOR_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .join();
    }

    /** Compares with the store, not with memory: another node may have written the object last. */
    private void writeIfChanged(String key, ByteBuffer content, boolean creates) throws IOException {
        ObjectStore store = tier.get().store();
        boolean changed;
        try {
            changed = !store.get(key, 0).bytes().equals(content);
        } catch (ObjectStore.NoSuchObjectException none) {
            changed = creates;
        }
        if (changed) {
            store.put(key, ObjectStore.Content.of(content.duplicate()));
        }
    }
}
