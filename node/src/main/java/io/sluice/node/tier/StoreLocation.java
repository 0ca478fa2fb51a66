/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.tier;

import io.sluice.log.tier.FolderStore;
import io.sluice.log.tier.ObjectStore;
import io.sluice.node.NodeOptions;
import io.sluice.settings.TierLocation;
import java.io.IOException;

/** Where {@code sluice.tier.store} points: to a bucket, to a folder, or by default to the folder {@code tier} in the data directory. */
public final class StoreLocation {
    private final NodeOptions options;

    public StoreLocation(NodeOptions options) {
        this.options = options;
    }

    public boolean isDefault() {
        return !options.settings().hasTierStore();
    }

    /** The whole store, unchecked, with the folders of all clusters. May block. */
    public ObjectStore open() throws IOException {
        return location() instanceof TierLocation.Folder folder
                ? new FolderStore(folder.path())
                : options.buckets().open(options.settings());
    }

    /** The data directory of the options wins over that of the settings. */
    private TierLocation location() {
        return isDefault()
                ? new TierLocation.Folder(options.dataDirectory().resolve("tier"))
                : options.settings().tierLocation();
    }

    @Override
    public String toString() {
        return location().toString();
    }
}
