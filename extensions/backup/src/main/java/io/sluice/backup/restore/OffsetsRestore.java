/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.restore;

import io.sluice.actors.group.GroupAccess;
import io.sluice.actors.group.GroupCoordinators;
import io.sluice.actors.group.GroupRequest;
import io.sluice.actors.group.GroupResponse;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.backup.tiered.OffsetsBackup;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogCorruptException;
import io.sluice.log.tier.JumpSegment;
import io.sluice.log.tier.Manifest;
import io.sluice.log.tier.ObjectStore;
import io.sluice.log.tier.PartitionObjects;
import io.sluice.log.tier.Tier;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One attempt to commit the offsets of the backup. It can be repeated. Every method blocks. */
final class OffsetsRestore {
    private static final Logger LOG = LoggerFactory.getLogger(OffsetsRestore.class);
    private static final int COMMIT_TIMEOUT_MS = 10_000;

    private record Jump(long from, long to) {
        /** A group that has read all restored records continues with the first new one. */
        long move(long offset) {
            return offset < from ? offset : to;
        }
    }

    private final Supplier<? extends MetadataImage> images;
    private final MetadataImage image;
    private final Tier tier;
    private final GroupAccess groups;
    private final Map<ReplicaKey, Jump> jumps = new HashMap<>();

    OffsetsRestore(Supplier<? extends MetadataImage> images, Tier tier, GroupAccess groups) {
        this.images = images;
        this.image = images.get();
        this.tier = tier;
        this.groups = groups;
    }

    void run() throws IOException {
        int partitions = image.topic(GroupCoordinators.TOPIC)
                .map(topic -> topic.partitions().size())
                .orElse(0);
        for (int partition = 0; partition < partitions; partition++) {
            String key = OffsetsBackup.key(partition);
            OffsetsBackup saved = read(key);
            List<OffsetsBackup.Group> moved = new ArrayList<>();
            for (OffsetsBackup.Group group : saved.groups()) {
                OffsetsBackup.Group restored = moved(group);
                if (!images.get().tier().restoring()) {
                    return; // Another controller has finished, and clients may have committed since.
                } else if (!restored.offsets().isEmpty()) {
                    commit(restored);
                    moved.add(restored);
                }
            }
            // After a second restore, an offset among the lost records would show too small a lag.
            if (!moved.equals(saved.groups())) {
                tier.store().put(key, ObjectStore.Content.of(new OffsetsBackup(moved).encode()));
            }
        }
    }

    private OffsetsBackup read(String key) throws IOException {
        try {
            return OffsetsBackup.decode(tier.store().get(key, 0).bytes(), key);
        } catch (ObjectStore.NoSuchObjectException none) {
            return new OffsetsBackup(List.of());
        } catch (LogCorruptException damaged) {
            LOG.error(
                    "some groups get no offsets back, and start where their auto.offset.reset says: {}",
                    damaged.getMessage());
            return new OffsetsBackup(List.of());
        }
    }

    private OffsetsBackup.Group moved(OffsetsBackup.Group group) throws IOException {
        List<OffsetsBackup.Offset> offsets = new ArrayList<>();
        for (OffsetsBackup.Offset saved : group.offsets()) {
            if (image.topic(saved.topicId())
                    .filter(topic -> saved.partition() < topic.partitions().size())
                    .isPresent()) {
                long offset =
                        jump(new ReplicaKey(saved.topicId(), saved.partition())).move(saved.offset());
                offsets.add(new OffsetsBackup.Offset(saved.topicId(), saved.partition(), offset, saved.metadata()));
            }
        }
        return new OffsetsBackup.Group(group.id(), offsets);
    }

    /** The restored log ends where the manifest does, because no client can write yet. */
    private Jump jump(ReplicaKey key) throws IOException {
        if (!jumps.containsKey(key)) {
            int generation = image.tier().generation(key.topicId());
            try {
                Manifest manifest = new PartitionObjects(tier, key.topicId(), generation, key.partition())
                        .load()
                        .manifest();
                jumps.put(key, new Jump(JumpSegment.startIn(manifest), manifest.endOffset()));
            } catch (LogCorruptException damaged) {
                LOG.error("the groups of a partition restart at offset 0: {}", damaged.getMessage());
                jumps.put(key, new Jump(0, 0));
            }
        }
        return jumps.get(key);
    }

    private void commit(OffsetsBackup.Group group) throws IOException {
        List<GroupRequest.NewOffset> offsets = group.offsets().stream()
                .map(one -> new GroupRequest.NewOffset(
                        image.topic(one.topicId()).orElseThrow().name(),
                        one.topicId(),
                        one.partition(),
                        one.offset(),
                        -1,
                        one.metadata()))
                .toList();
        GroupResponse.Committed answer = groups.ask(
                        new GroupRequest.Commit(group.id(), -1, "", null, -1, false, offsets), COMMIT_TIMEOUT_MS)
                .join();
        ErrorCode error = answer.partitions().values().stream()
                .filter(one -> one != ErrorCode.NONE)
                .findFirst()
                .orElse(answer.error());
        switch (error) {
            case NONE -> LOG.debug("restored the offsets of group {}", group.id());
            case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE, COORDINATOR_LOAD_IN_PROGRESS, REQUEST_TIMED_OUT ->
                throw new IOException(
                        "the coordinator of group " + group.id() + " answers " + error + "; check that all voters run");
            default ->
                LOG.error(
                        "group {} did not get all its offsets back ({}); set them before it starts", group.id(), error);
        }
    }
}
