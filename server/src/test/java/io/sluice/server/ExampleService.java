/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.http.javadsl.model.HttpMethods;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.http.service.HttpApi;
import io.sluice.http.service.HttpServices;
import io.sluice.node.Node;
import io.sluice.node.Service;
import io.sluice.node.ServiceContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** The smallest service: it counts its coordinators. Its settings and its part of the OpenAPI file are among the tests' resources. */
final class ExampleService implements Service, HttpApi {
    static final String SETTINGS_PREFIX = "example.topic.";
    static final InternalTopic TOPIC =
            new InternalTopic("__example", SETTINGS_PREFIX, Map.of("cleanup.policy", "compact"));

    private record Coordinators(Set<Integer> partitions) implements Instance {
        @Override
        public Optional<Behavior<Void>> at(PartitionHandle leader) {
            partitions.add(leader.partition().partition());
            return Optional.of(Behaviors.empty());
        }
    }

    @Override
    public List<InternalTopic> topics() {
        return List.of(TOPIC);
    }

    @Override
    public Instance open(Node node, ServiceContext context) {
        return new Coordinators(ConcurrentHashMap.newKeySet());
    }

    @Override
    public Routes routes(HttpServices http) {
        Coordinators running = http.node().service(Coordinators.class);
        return () -> List.of(Endpoint.of(
                HttpMethods.GET,
                "/v1/example",
                Right.LOGIN,
                exchange -> CompletableFuture.completedFuture(
                        Answers.json(Map.of("coordinators", running.partitions().size())))));
    }
}
