/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.backup;

import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.MetadataRecord;
import io.sluice.cluster.metadata.RestoreSource;
import io.sluice.log.tier.ObjectStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Counts the restores of a cluster. The count decides which producer ids, offsets and schema ids it gives out, so that
 * none of them is one that the lost cluster has used.
 *
 * <p>Design note: the count is the upper part of the next producer id. Every backup has that, also those of earlier
 * releases, and a restore raises it in the store before it serves a client. It also leaves the folder
 * {@code restores/<count>/} there, in case {@code backup/metadata} is lost or replaced by an older one.
 */
public final class Restores {
    /** A restored cluster skips between one and two times this many producer ids. The backup need not follow each block then. */
    private static final long PRODUCER_ID_STEP = 1L << 32;

    private static final String FOLDER = "restores";

    private Restores() {}

    /** It includes a restore that is under way. */
    public static int count(ClusterImage image) {
        return (int) (image.nextProducerId() / (2 * PRODUCER_ID_STEP));
    }

    static long producerIdAfterNext(ClusterImage image) {
        return (image.nextProducerId() / PRODUCER_ID_STEP + 2) * PRODUCER_ID_STEP;
    }

    /** @param savedId the highest next producer id in the saved metadata */
    static MetadataRecord firstProducerId(ObjectStore store, long savedId) throws IOException {
        int earlier = MetadataBackup.folders(StoreView.of(store, FOLDER)).stream()
                .filter(name -> name.matches("\\d{1,4}"))
                .mapToInt(Integer::parseInt)
                .max()
                .orElse(0);
        return new MetadataRecord.ProducerIdsAllocated(Math.max(savedId, (earlier + 1L) * 2 * PRODUCER_ID_STEP));
    }

    /**
     * Notes the restore that is under way. That of a whole backup first copies {@code backup/}, which the new cluster will
     * overwrite, and without which nobody could read the newer tiered records of the lost one. This can be repeated.
     */
    static void record(ObjectStore store, ClusterImage image) throws IOException {
        String folder = FOLDER + "/" + count(image) + "/";
        String sourceKey = folder + "source";
        if (store.list(folder, folder + "s").contains(sourceKey)) {
            return;
        }
        Optional<RestoreSource> source = RestoreSource.of(image);
        if (source.isPresent()) {
            for (List<String> keys = store.list("backup/", "");
                    !keys.isEmpty();
                    keys = store.list("backup/", keys.get(keys.size() - 1))) {
                for (String key : keys) {
                    store.put(
                            folder + key,
                            ObjectStore.Content.of(store.get(key, 0).bytes()));
                }
            }
        }
        String name = source.map(RestoreSource::name).orElse(BackupChoice.TIERED);
        store.put(sourceKey, ObjectStore.Content.of(StandardCharsets.UTF_8.encode(name + "\n")));
    }
}
