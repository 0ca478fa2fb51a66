/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.api;

import static java.util.concurrent.CompletableFuture.completedFuture;

import akka.http.javadsl.model.HttpResponse;
import akka.util.ByteString;
import io.sluice.actors.group.GroupRequest;
import io.sluice.actors.group.GroupResponse;
import io.sluice.actors.group.GroupResponse.EpochGroupDescribed;
import io.sluice.actors.group.GroupType;
import io.sluice.http.group.GroupSettings;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Caller;
import io.sluice.http.route.ErrorProblems;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.JsonBody;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.queues.worker.Queues;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Changes the settings of a queue, and creates the queue if it is missing. */
final class QueueSettings {
    private static final int NO_CONTENT = 204;

    /** The first request of a cluster meets these while the coordinators start. */
    private static final Set<ErrorCode> RETRIABLE = Set.of(
            ErrorCode.COORDINATOR_NOT_AVAILABLE, ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, ErrorCode.NOT_COORDINATOR);

    private final Node node;
    private final Queues queues;
    private final QueueDescriptions descriptions;

    QueueSettings(Node node, Queues queues, QueueDescriptions descriptions) {
        this.node = node;
        this.queues = queues;
        this.descriptions = descriptions;
    }

    CompletionStage<HttpResponse> change(Exchange exchange, ByteString bytes) {
        Map<String, String> changes = JsonBody.parse(exchange, bytes, "configs").texts("configs");
        queues.requireAvailable();
        Caller caller = exchange.caller();
        String group = exchange.path("group");
        return new GroupSettings(node)
                .change(caller, group, changes)
                .thenCompose(stored -> caller.may(Operation.DESCRIBE, Resource.group(group))
                        ? ErrorProblems.afterWrite(describe(caller, group))
                        : completedFuture(Answers.nothing(NO_CONTENT)));
    }

    private CompletionStage<HttpResponse> describe(Caller caller, String group) {
        return findOrCreate(caller, group)
                .thenComposeAsync(
                        found -> found.error() == ErrorCode.GROUP_ID_NOT_FOUND
                                ? completedFuture(Answers.nothing(NO_CONTENT))
                                : descriptions.describe(caller, group, found, false),
                        queues.timers());
    }

    /** A change of no offsets creates an empty share group. As in Kafka's protocol, that needs READ. */
    private CompletionStage<EpochGroupDescribed> findOrCreate(Caller caller, String group) {

        var describe = new GroupRequest.DescribeEpochGroup(group, GroupType.SHARE);
        return ask(describe).thenCompose(found -> {
            if (found.error() != ErrorCode.GROUP_ID_NOT_FOUND || !caller.may(Operation.READ, Resource.group(group))) {
                return completedFuture(found);
            }
            return ask(new GroupRequest.AlterShareOffsets(group, Map.of())).thenCompose(created -> ask(describe));
        });
    }

    private <R extends GroupResponse> CompletionStage<R> ask(GroupRequest<R> request) {
        return queues.repeat(
                () -> node.groupAccess().ask(request, Queues.TIMEOUT_MS),
                response -> RETRIABLE.contains(response.error()));
    }
}
