/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.tier;

import io.sluice.cluster.NodeOptions;
import io.sluice.log.tier.FolderStore;
import io.sluice.log.tier.ObjectStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;

/** Where {@code sluice.tier.store} points: to a bucket, to a folder, or by default to the folder {@code tier} in the data directory. */
public final class StoreLocation {
    private final NodeOptions options;
    private final String setting;

    public StoreLocation(NodeOptions options) {
        this.options = options;
        this.setting = Objects.requireNonNullElse(options.settings().string("sluice.tier.store"), "");
    }

    public boolean isDefault() {
        return setting.isEmpty();
    }

    /** The whole store, unchecked, with the folders of all clusters. May block. */
    public ObjectStore open() throws IOException {
        return setting.startsWith("s3://")
                ? options.buckets().open(options.settings())
                : new FolderStore(Path.of(toString()));
    }

    @Override
    public String toString() {
        return isDefault() ? options.dataDirectory().resolve("tier").toString() : setting;
    }
}
