/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.restore;

import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.MetadataRecord;
import io.sluice.cluster.metadata.RestoreSource;
import io.sluice.cluster.metadata.Restores;
import io.sluice.log.tier.ObjectStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** The folders {@code restores/<count>/} in the store. They keep the count if {@code backup/metadata} is lost or replaced by an older one. */
final class RestoreHistory {
    private static final String FOLDER = "restores";

    private RestoreHistory() {}

    /** @param savedId the highest next producer id in the saved metadata */
    static MetadataRecord firstProducerId(ObjectStore store, long savedId) throws IOException {
        int earlier = StoreView.folders(StoreView.of(store, FOLDER)).stream()
                .filter(name -> name.matches("\\d{1,4}"))
                .mapToInt(Integer::parseInt)
                .max()
                .orElse(0);
        return new MetadataRecord.ProducerIdsAllocated(Math.max(savedId, Restores.firstProducerId(earlier + 1)));
    }

    /**
     * Notes the restore that is under way. That of a whole backup first copies {@code backup/}, which the new cluster will
     * overwrite, and without which nobody could read the newer tiered records of the lost one. This can be repeated.
     */
    static void record(ObjectStore store, ClusterImage image) throws IOException {
        String folder = FOLDER + "/" + Restores.count(image) + "/";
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
