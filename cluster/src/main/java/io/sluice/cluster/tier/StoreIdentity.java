/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.tier;

import java.io.IOException;
import java.util.UUID;

/** What the metadata says about the store of its cluster. */
interface StoreIdentity {
    String clusterId();

    /** Null until the first node has used a store. */
    UUID storeId();

    /** Offers an id, and blocks until the metadata has one. The first offer in the cluster wins. */
    UUID propose(UUID id) throws IOException;

    /** Whether the cluster has other nodes. */
    boolean isShared();
}
