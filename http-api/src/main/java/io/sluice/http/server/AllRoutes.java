/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import akka.stream.javadsl.Source;
import io.sluice.actors.subscription.Subscriptions;
import io.sluice.http.auth.SessionRoutes;
import io.sluice.http.auth.TicketRoutes;
import io.sluice.http.cluster.ClusterRoutes;
import io.sluice.http.cluster.NodeConfigRoutes;
import io.sluice.http.forward.OtherNodes;
import io.sluice.http.grant.GrantRoutes;
import io.sluice.http.grant.RevocationRoutes;
import io.sluice.http.group.GroupRoutes;
import io.sluice.http.openapi.OpenApiRoutes;
import io.sluice.http.operate.HealthRoutes;
import io.sluice.http.operate.MetricsRoutes;
import io.sluice.http.overview.OverviewRoutes;
import io.sluice.http.query.QueryEvent;
import io.sluice.http.query.QuerySource;
import io.sluice.http.record.BatchRoutes;
import io.sluice.http.record.PartitionEnds;
import io.sluice.http.record.PartitionFinder;
import io.sluice.http.record.ProduceRoutes;
import io.sluice.http.record.ProducerRoutes;
import io.sluice.http.record.ReadRoutes;
import io.sluice.http.record.SchemaRecords;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.Routes;
import io.sluice.http.security.AclRoutes;
import io.sluice.http.security.QuotaRoutes;
import io.sluice.http.security.UserRoutes;
import io.sluice.http.service.HttpApi;
import io.sluice.http.service.HttpServices;
import io.sluice.http.socket.SocketHandshake;
import io.sluice.http.socket.WebSocketRoute;
import io.sluice.http.stream.StreamRoutes;
import io.sluice.http.topic.TopicRoutes;
import io.sluice.http.transaction.OpenTransactionRoutes;
import io.sluice.http.transaction.TransactionRoutes;
import io.sluice.http.web.ScriptRoutes;
import io.sluice.node.Node;
import io.sluice.node.produce.RecordProducer;
import io.sluice.node.produce.Transactions;
import io.sluice.queues.worker.QueueService;
import io.sluice.queues.worker.Queues;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The table of all routes. A service adds its own with an {@link HttpApi}. */
final class AllRoutes {
    private AllRoutes() {}

    static List<Endpoint> of(HttpServices services, OverviewRoutes overview, List<HttpApi> apis) {
        Stream<Endpoint> own = Stream.concat(
                always(services, apis),
                served(services, overview).map(endpoint -> whenReady(services.node(), endpoint)));
        return Stream.concat(own, apis.stream().flatMap(api -> addedBy(api, services)))
                .toList();
    }

    private static Stream<Endpoint> addedBy(HttpApi api, HttpServices services) {
        return endpoints(api.routes(services))
                .map(endpoint -> api.needsReadyNode() ? whenReady(services.node(), endpoint) : endpoint);
    }

    /** What needs no cluster. */
    private static Stream<Endpoint> always(HttpServices services, List<HttpApi> apis) {
        return endpoints(
                new HealthRoutes(services.health()),
                new MetricsRoutes(
                        services.meters(),
                        services.blocking(),
                        services.node().settings().security().isOpen("metrics")),
                new OpenApiRoutes(apis),
                new SessionRoutes(
                        services.node(), services.logins(), services.bodies(), services.memory(), services.clock()),
                new TicketRoutes(services.tickets()),
                new ScriptRoutes());
    }

    private static Stream<Endpoint> served(HttpServices services, OverviewRoutes overview) {
        Node node = services.node();
        OtherNodes others = services.others();
        PartitionFinder finder = new PartitionFinder(node, others);
        PartitionEnds ends = new PartitionEnds(node, finder, others, services.blocking());
        RecordProducer producer = node.producer();
        Queues queues = node.service(QueueService.class).queues();
        Supplier<Subscriptions> subscriptions = () -> new ClientSubscriptions(node.subscriptions(), node::metadata);
        SchemaRecords schemas = SchemaRecords.of(node, services.memory());
        SocketHandshake handshake = new SocketHandshake(services.sockets(), services.origins());
        return endpoints(
                new TopicRoutes(node, others, ends, services.bodies(), services.blocking()),
                new ReadRoutes(node, finder, others, services.waits(), services.memory(), services.blocking()),
                new ProduceRoutes(producer, schemas, services.bodies(), services.memory(), services.blocking()),
                new BatchRoutes(finder, producer, services.bodies()),
                new ProducerRoutes(producer),
                new TransactionRoutes(
                        node,
                        new Transactions(
                                node,
                                node.producer(),
                                services.clock(),
                                work -> services.system().executionContext().execute(work)),
                        services.bodies(),
                        services.memory(),
                        services.blocking(),
                        services.meters()),
                new StreamRoutes(
                        subscriptions, schemas, others, services.system(), services.heartbeat(), services.streams()),
                new GroupRoutes(node, finder, others, ends, services.bodies(), services.clock()),
                new ClusterRoutes(node, others, services.blocking(), services.clock()),
                new NodeConfigRoutes(node, others),
                overview,
                new OpenTransactionRoutes(services),
                new GrantRoutes(node, services.subjects(), services.bodies(), services.clock()),
                new RevocationRoutes(node, services.bodies(), services.clock()),
                new UserRoutes(services),
                new AclRoutes(services),
                new QuotaRoutes(services),
                new WebSocketRoute(
                        handshake,
                        services.sockets(),
                        subscriptions,
                        queues,
                        queries(node),
                        () -> node.subscriptions().memory().answers(),
                        producer,
                        schemas,
                        services.memory(),
                        services.blocking()));
    }

    private static QuerySource queries(Node node) {
        return (caller, request, position) -> node.findService(QuerySource.class)
                .<Source<QueryEvent, ?>>map(sql -> sql.open(caller, request, position))
                .orElseGet(() -> Source.failed(Problem.of(ProblemKind.NO_ENGINE, "This node has no SQL.")
                        .asException()));
    }

    private static Stream<Endpoint> endpoints(Routes... resources) {
        return Stream.of(resources).flatMap(routes -> routes.endpoints().stream());
    }

    private static Endpoint whenReady(Node node, Endpoint endpoint) {
        return endpoint.handledBy(exchange -> {
            if (!node.isReady()) {
                throw Problem.of(
                                ProblemKind.NOT_READY,
                                "The node has not joined its cluster yet, or is still opening its partitions; see"
                                        + " /health/ready.")
                        .asException();
            }
            return endpoint.handler().handle(exchange);
        });
    }
}
