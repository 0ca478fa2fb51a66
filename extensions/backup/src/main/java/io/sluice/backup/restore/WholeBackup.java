/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.restore;

import io.sluice.actors.replication.ReplicaKey;
import io.sluice.actors.transaction.TransactionCoordinators;
import io.sluice.actors.transaction.TransactionState;
import io.sluice.actors.transaction.record.Transaction;
import io.sluice.actors.transaction.record.TransactionEvent;
import io.sluice.actors.transaction.record.TransactionRecords;
import io.sluice.backup.catalog.BackupInfo;
import io.sluice.backup.catalog.BackupManifest;
import io.sluice.backup.tiered.MetadataBackup;
import io.sluice.backup.tiered.SavedMetadata;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.log.LogCorruptException;
import io.sluice.log.backup.BackupKey;
import io.sluice.log.backup.BackupReader;
import io.sluice.log.backup.PartitionBackup;
import io.sluice.log.batch.Record;
import io.sluice.log.batch.Records;
import io.sluice.log.tier.ObjectStore;
import io.sluice.settings.BrokerSettings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * A backup that was opened for a restore.
 *
 * @param key null if this node has none
 */
record WholeBackup(BackupInfo info, ClusterImage image, Map<ReplicaKey, PartitionBackup> partitions, BackupKey key) {
    /** Null if this node has none. */
    static BackupKey keyOf(BrokerSettings settings, String clusterId) {
        return settings.backupKey()
                .map(secret -> BackupKey.of(secret, clusterId))
                .orElse(null);
    }

    /** @param store the folder of the cluster */
    static WholeBackup read(ObjectStore store, String clusterId, long serial, BackupKey key) throws IOException {
        BackupManifest manifest = BackupManifest.read(store, serial, key);
        ClusterImage image =
                SavedMetadata.decode(manifest.metadata(), manifest.info().encrypted());
        MetadataBackup.checkFolder(image, clusterId, "the backup");
        Map<ReplicaKey, PartitionBackup> partitions = new HashMap<>();
        manifest.partitions().forEach(one -> partitions.put(new ReplicaKey(one.topicId(), one.partition()), one));
        return new WholeBackup(manifest.info(), image, partitions, key);
    }

    PartitionBackup partition(TopicInfo topic, int partition) throws LogCorruptException {
        PartitionBackup found = partitions.get(new ReplicaKey(topic.id(), partition));
        if (found == null) {
            throw new LogCorruptException("its manifest lacks " + topic.name() + "-" + partition);
        }
        return found;
    }

    /** The producers whose commit was decided, by the partitions that may still lack its marker. */
    Map<ReplicaKey, Set<Long>> preparedCommits(ObjectStore store) throws IOException {
        Map<String, Transaction> prepared = new HashMap<>();
        TopicInfo topic = image.topic(TransactionCoordinators.TOPIC).orElse(null);
        for (int partition = 0; topic != null && partition < topic.partitions().size(); partition++) {
            new BackupReader(store, partition(topic, partition), key).forEachPart(batches -> replay(batches, prepared));
        }
        Map<ReplicaKey, Set<Long>> commits = new HashMap<>();
        for (Transaction transaction : prepared.values()) {
            transaction
                    .participants()
                    .partitions()
                    .forEach(one -> commits.computeIfAbsent(
                                    new ReplicaKey(one.topicId(), one.partition()), first -> new HashSet<>())
                            .add(transaction.identity().producerId()));
        }
        return commits;
    }

    private static void replay(ByteBuffer batches, Map<String, Transaction> prepared) {
        TransactionRecords format = new TransactionRecords();
        for (Record record : Records.in(batches)) {
            TransactionEvent event = format.read(record.key(), record.value());
            if (event != null) {
                Transaction now = event.transaction();
                prepared.compute(
                        event.transactionalId(),
                        (id, before) -> now != null && now.state() == TransactionState.PREPARE_COMMIT ? now : null);
            }
        }
    }
}
