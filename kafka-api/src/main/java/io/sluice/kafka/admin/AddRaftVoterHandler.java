/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.admin;

import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.HandlerServices;
import io.sluice.kafka.api.RequestContext;
import io.sluice.node.Node;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.AddRaftVoterResponseData;

/** Makes a broker a voter (KIP-853). Its number is enough, because it has registered its folder and addresses. */
final class AddRaftVoterHandler implements ApiHandler<AddRaftVoterRequestData, AddRaftVoterResponseData> {

    private final Node node;

    AddRaftVoterHandler(HandlerServices services) {
        this.node = services.node();
    }

    @Override
    public short apiKey() {
        return 80;
    }

    @Override
    public CompletionStage<AddRaftVoterResponseData> handle(RequestContext context, AddRaftVoterRequestData request) {
        // The client gives up after the same time, and would not learn what the change waits for.
        int timeoutMs = request.timeoutMs() - request.timeoutMs() / 10;
        return ClusterIdCheck.refusal(node, request.clusterId())
                .orElseGet(() -> node.controller().addVoter(request.voterId(), timeoutMs))
                .thenApply(outcome -> {
                    ChangeAudit.write(context, outcome.error(), "voter " + request.voterId());
                    return new AddRaftVoterResponseData()
                            .setErrorCode(outcome.error().code())
                            .setErrorMessage(outcome.message());
                });
    }
}
