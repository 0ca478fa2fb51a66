/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node;

import io.sluice.cluster.StartupException;
import io.sluice.cluster.controller.ControllerRequest;
import io.sluice.log.ErrorCode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/** A part of a service that brings a cluster back from a backup. A starting node calls these methods in their order. */
public interface Restorer {
    Restorer NONE = new Restorer() {};

    /**
     * Reads the backup if the settings ask for it, and fails with a {@link StartupException} if there is none.
     *
     * @param ownCluster of the data directory; null if it has no data
     */
    default CompletionStage<Void> prepare(String ownCluster) {
        return CompletableFuture.completedFuture(null);
    }

    /** What to ask the controller first. */
    default ControllerRequest<ErrorCode> firstRequest(ControllerRequest.Bootstrap plain) {
        return plain;
    }

    /** @throws StartupException if another cluster was there before the {@link #firstRequest} */
    default void checkCluster() {}

    /** Completes when no restore is under way. It has no time limit. */
    default CompletionStage<Void> finish(BooleanSupplier stopping) {
        return CompletableFuture.completedFuture(null);
    }
}
