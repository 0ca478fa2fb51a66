/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.admin;

import io.sluice.cluster.metadata.Controller.Outcome;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Refuses a request that was meant for another cluster. */
final class ClusterIdCheck {
    private ClusterIdCheck() {}

    /** @param requested null if the client does not ask for the check */
    static Optional<CompletionStage<Outcome>> refusal(Node node, String requested) {
        String own = node.metadata().clusterId();
        if (requested == null || requested.equals(own)) {
            return Optional.empty();
        }
        return Optional.of(CompletableFuture.completedFuture(new Outcome(
                ErrorCode.INCONSISTENT_CLUSTER_ID, "The request names another cluster. This one is " + own + ".")));
    }
}
