/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.group;

import io.sluice.actors.group.GroupRequest.DeleteShareOffsets;
import io.sluice.actors.group.GroupResponse.ShareOffsetsDeleted;
import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.RequestContext;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData.DeleteShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData.DeleteShareGroupOffsetsResponseTopic;

/** DeleteShareGroupOffsets: a share group that has no members forgets its state for some topics. */
final class DeleteShareGroupOffsetsHandler
        implements ApiHandler<DeleteShareGroupOffsetsRequestData, DeleteShareGroupOffsetsResponseData> {
    private final Node node;
    private final Coordinators coordinators;

    DeleteShareGroupOffsetsHandler(Node node, Coordinators coordinators) {
        this.node = node;
        this.coordinators = coordinators;
    }

    @Override
    public short apiKey() {
        return 92;
    }

    @Override
    public CompletionStage<DeleteShareGroupOffsetsResponseData> handle(
            RequestContext context, DeleteShareGroupOffsetsRequestData request) {
        List<String> topics = request.topics().stream()
                .map(DeleteShareGroupOffsetsRequestTopic::topicName)
                .toList();
        return coordinators
                .ask(new DeleteShareOffsets(request.groupId(), topics))
                .thenApply(this::response);
    }

    private DeleteShareGroupOffsetsResponseData response(ShareOffsetsDeleted outcome) {
        DeleteShareGroupOffsetsResponseData response = new DeleteShareGroupOffsetsResponseData()
                .setErrorCode(outcome.error().code());
        outcome.topics()
                .forEach((name, error) -> response.responses()
                        .add(new DeleteShareGroupOffsetsResponseTopic()
                                .setTopicName(name)
                                .setTopicId(TopicNames.idOf(node.metadata(), name))
                                .setErrorCode(error.code())
                                .setErrorMessage(
                                        error == ErrorCode.NONE ? null : "There is no offset information to delete.")));
        return response;
    }
}
