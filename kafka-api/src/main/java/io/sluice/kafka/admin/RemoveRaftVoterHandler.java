/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.admin;

import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.HandlerServices;
import io.sluice.kafka.api.RequestContext;
import io.sluice.node.Node;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.message.RemoveRaftVoterResponseData;

/** Takes the vote from a broker (KIP-853). The broker keeps its replicas, and still follows the metadata. */
final class RemoveRaftVoterHandler implements ApiHandler<RemoveRaftVoterRequestData, RemoveRaftVoterResponseData> {
    /** The request has no timeout. This one ends before the default of Kafka's clients does. */
    private static final int TIMEOUT_MS = 25_000;

    private final Node node;

    RemoveRaftVoterHandler(HandlerServices services) {
        this.node = services.node();
    }

    @Override
    public short apiKey() {
        return 81;
    }

    @Override
    public CompletionStage<RemoveRaftVoterResponseData> handle(
            RequestContext context, RemoveRaftVoterRequestData request) {
        return ClusterIdCheck.refusal(node, request.clusterId())
                .orElseGet(() -> node.controller().removeVoter(request.voterId(), TIMEOUT_MS))
                .thenApply(outcome -> {
                    ChangeAudit.write(context, outcome.error(), "voter " + request.voterId());
                    return new RemoveRaftVoterResponseData()
                            .setErrorCode(outcome.error().code())
                            .setErrorMessage(outcome.message());
                });
    }
}
