/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.tier;

import io.sluice.cluster.controller.ControllerClient;
import io.sluice.cluster.controller.ControllerRequest;
import io.sluice.cluster.metadata.MetadataPublisher;
import io.sluice.log.ErrorCode;
import java.io.IOException;
import java.util.UUID;

/** The identity of the store as this node's metadata has it. */
record MetadataIdentity(MetadataPublisher images, ControllerClient controller) implements StoreIdentity {
    private static final int TIMEOUT_MS = 10_000;

    @Override
    public String clusterId() {
        return images.image().clusterId();
    }

    @Override
    public UUID storeId() {
        return images.image().tier().storeId();
    }

    @Override
    public void awaitChanges() throws IOException {
        ErrorCode error =
                controller.awaitChanges(TIMEOUT_MS).toCompletableFuture().join().error();
        if (error != ErrorCode.NONE) {
            throw new IOException("the controller has not said whether it belongs to this cluster (" + error
                    + "). See sluice cluster status");
        }
    }

    @Override
    public UUID propose(UUID id) throws IOException {

        ErrorCode error = controller
                .ask(new ControllerRequest.SetTierStore(id), TIMEOUT_MS)
                .toCompletableFuture()
                .join();
        UUID winner = storeId();
        if (winner == null) {
            throw new IOException("the controller has not recorded its id yet (" + error + ")");
        }
        return winner;
    }

    @Override
    public boolean isShared() {
        return images.image().brokers().size() > 1;
    }
}
