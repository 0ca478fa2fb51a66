/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.assembly;

import io.sluice.actors.partition.PartitionCommand;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.replication.Loss;
import io.sluice.actors.replication.ReplicaEffect;
import io.sluice.cluster.controller.ControllerRequest;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.PossibleLoss;
import io.sluice.cluster.sharding.EntityIds;
import io.sluice.log.ErrorCode;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the elections of this node that have no trusted majority. The controller confirms the replica set, and records a
 * {@link PossibleLoss} unless the partition is new, was never written, or is being restored. Thread-safe.
 */
final class SetConfirmations {
    private static final Logger LOG = LoggerFactory.getLogger(SetConfirmations.class);
    private static final int TIMEOUT_MS = 10_000;

    private final NodeParts parts;
    private final MetadataReplica metadataReplica;

    /** By broker, the last image in which it had its lost disk. Only the partitions of that image can have lost records. */
    private final Map<Integer, ClusterImage> beforeReplacement = new ConcurrentHashMap<>();

    private final AtomicBoolean reported = new AtomicBoolean();

    SetConfirmations(NodeParts parts, MetadataReplica metadataReplica) {
        this.parts = parts;
        this.metadataReplica = metadataReplica;
    }

    void noteReplacedDisks(ClusterImage before, ClusterImage after) {
        int self = parts.options.settings().nodeId();
        if (after.hasOtherDirectory(self, parts.directory.directoryId())) {
            beforeReplacement.put(self, after);
        }
        for (int broker : after.brokers().keySet()) {
            if (broker != self && after.hasOtherDirectory(broker, before)) {
                beforeReplacement.put(broker, before);
                reported.set(false);
            }
        }
    }

    void confirms(TopicPartition partition, ReplicaEffect.ConfirmSet request, int attempt) {
        if (partition.topicId().equals(EntityIds.METADATA_TOPIC_ID)) {
            metadataReplica.confirmSet(request.epoch(), request.version());
            return;
        }
        boolean lost = mayHaveLost(partition, request.loss());
        var question = new ControllerRequest.ConfirmSet(
                partition.topicId(),
                partition.partition(),
                request.version(),
                lost ? attempt : ControllerRequest.ConfirmSet.NO_LOSS);
        parts.controllerClient.ask(question, TIMEOUT_MS).thenAccept(error -> {
            if (error == ErrorCode.NONE && lost) {
                jump(partition, request, attempt);
            } else if (error == ErrorCode.NONE) {
                confirm(partition, request, 0);
            }
        });
    }

    private boolean mayHaveLost(TopicPartition partition, Loss loss) {
        return !parts.images.image().tier().restoring()
                && (loss == Loss.POSSIBLE || (loss == Loss.IF_DISK_REPLACED && wasOnReplacedDisk(partition)));
    }

    private boolean wasOnReplacedDisk(TopicPartition partition) {
        int number = partition.partition();
        return beforeReplacement.entrySet().stream()
                .anyMatch(disk -> disk.getValue()
                        .topic(partition.topicId())
                        .filter(topic -> number < topic.partitions().size()
                                && topic.partitions().get(number).isOn(disk.getKey()))
                        .isPresent());
    }

    /** If the image does not have this attempt, the candidate asks again. */
    private void jump(TopicPartition partition, ReplicaEffect.ConfirmSet request, int attempt) {
        PossibleLoss.of(parts.images.image(), partition.topicId(), partition.partition())
                .filter(loss -> loss.attempt() == attempt)
                .ifPresent(loss -> confirm(partition, request, loss.jump()));
        if (request.loss() == Loss.IF_DISK_REPLACED && reported.compareAndSet(false, true)) {
            LOG.error("partitions whose records were only on lost disks continue without them, at higher offsets;"
                    + " sluice cluster status names them");
        }
    }

    private void confirm(TopicPartition partition, ReplicaEffect.ConfirmSet request, int jump) {
        parts.partitions.tell(
                partition.topicId(), partition.partition(), new PartitionCommand.SetConfirmed(request.epoch(), jump));
    }
}
