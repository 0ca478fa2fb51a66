/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.tier;

import java.io.IOException;
import java.util.UUID;

/** What the metadata says about the store of its cluster. */
interface StoreIdentity {
    String clusterId();

    /** Null until this node has heard that a node has used a store. */
    UUID storeId();

    /** Blocks until this node has the controller's metadata. */
    void awaitChanges() throws IOException;

    /** Offers an id, and blocks until the metadata has one. The first offer in the cluster wins. */
    UUID propose(UUID id) throws IOException;

    /** Whether the cluster has other nodes. */
    boolean isShared();
}
