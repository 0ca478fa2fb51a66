/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.group;

import akka.util.ByteString;
import io.sluice.cluster.metadata.Controller;
import io.sluice.http.route.Caller;
import io.sluice.http.route.ErrorProblems;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.JsonBody;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.node.group.ForeignSettings;
import io.sluice.queues.share.DeadLetterRights;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Changes the settings of a group of any type. The group need not exist. */
public record GroupSettings(Node node) {
    /** Reads a request's body. A null value resets a setting. */
    public static Map<String, String> changes(Exchange exchange, ByteString bytes) {
        Map<String, String> changes = JsonBody.parse(exchange, bytes, "configs").texts("configs");
        if (changes.isEmpty()) {
            throw JsonBody.bad("The body must change something: name at least one setting in configs.");
        }
        return changes;
    }

    public CompletionStage<Void> change(Caller caller, String group, Map<String, String> changes) {
        if (!DeadLetterRights.allow(caller.access(), caller.action(), changes)) {
            require(ErrorCode.TOPIC_AUTHORIZATION_FAILED, DeadLetterRights.DENIAL);
        }
        return store(group, changes)
                .thenRun(() -> caller.changed("altered group " + group + ": settings " + changes.keySet()));
    }

    private CompletionStage<Void> store(String group, Map<String, String> changes) {
        List<Controller.ConfigOp> ops = changes.entrySet().stream()
                .map(entry -> new Controller.ConfigOp(
                        entry.getKey(),
                        entry.getValue() == null ? Controller.Operation.DELETE : Controller.Operation.SET,
                        entry.getValue()))
                .toList();
        var change = new Controller.ConfigChange(Controller.ResourceType.GROUP, group, false, ops);
        return ForeignSettings.problem(node, change)
                .thenCompose(problem -> {
                    problem.ifPresent(text -> require(ErrorCode.INVALID_CONFIG, text));
                    return node.controller().alterConfigs(List.of(change), false);
                })
                .thenAccept(results ->
                        require(results.get(0).error(), results.get(0).message()));
    }

    private static void require(ErrorCode error, String message) {
        if (error != ErrorCode.NONE) {
            throw ErrorProblems.of(error, message).asException();
        }
    }
}
