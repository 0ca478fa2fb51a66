/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.cluster;

import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpResponse;
import io.sluice.cluster.config.ConfigResolver;
import io.sluice.http.forward.OtherNodes;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.http.topic.ConfigJson;
import io.sluice.node.Node;
import io.sluice.security.acl.Operation;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** {@code /v1/nodes/{node}/configs}. Only a node itself knows what it was started with. */
public record NodeConfigRoutes(Node node, OtherNodes others) implements Routes {
    @Override
    public List<Endpoint> endpoints() {
        return List.of(Endpoint.of(
                HttpMethods.GET,
                "/v1/nodes/{node}/configs",
                Right.onCluster(Operation.DESCRIBE_CONFIGS),
                this::configs));
    }

    private CompletionStage<HttpResponse> configs(Exchange exchange) {
        int id = exchange.pathNumber("node", ProblemKind.NOTHING_HERE);
        if (id == node.id()) {
            return CompletableFuture.completedFuture(Answers.json(Map.of(
                    "configs",
                    new ConfigResolver(node.settings())
                            .broker(node.metadata()).stream()
                                    .map(ConfigJson::of)
                                    .toList())));
        } else if (!node.metadata().brokers().containsKey(id)) {
            throw Problem.of(ProblemKind.NOTHING_HERE, "There is no node " + id + ".")
                    .asException();
        } else if (!others.mayAsk(exchange, id)) {
            throw Problem.of(
                            ProblemKind.NO_LEADER,
                            "Node " + id + " is offline or serves no HTTP, and only it knows its settings.")
                    .asException();
        }
        return others.forward(id, exchange);
    }
}
