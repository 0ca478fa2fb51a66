/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.api.live;

import akka.actor.typed.ActorSystem;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.http.route.Routes;
import io.sluice.http.service.HttpApi;
import io.sluice.http.service.HttpServices;
import io.sluice.node.Node;
import io.sluice.node.Service;
import io.sluice.node.ServiceContext;
import io.sluice.sql.api.process.SqlProcess;
import java.time.Duration;
import java.util.List;

/** Gives a node its {@link QueryStreams} and the route {@code /v1/sql/events}. It needs the service of SQL. */
public final class LiveQueries implements Service, HttpApi {
    private static final Duration RENEWAL = Duration.ofSeconds(2);

    private record Running(List<?> parts) implements Instance {}

    @Override
    public List<InternalTopic> topics() {
        return List.of();
    }

    @Override
    public Instance open(Node node, ServiceContext context) {
        ActorSystem<?> system = context.system();
        SqlProcess process = node.service(SqlProcess.class);
        var runs = new RunRenewal(
                request -> process.ask("/runs", request),
                task -> system.scheduler().scheduleOnce(RENEWAL, task, system.executionContext()));
        var topics = new RunTopics(
                node::subscriptions, name -> node.metadata().topic(name).isPresent(), RENEWAL.multipliedBy(2));
        return new Running(List.of(new QueryStreams(
                (caller, query) -> process.stream("/query", caller, query),
                topics,
                runs,
                (caller, reason) -> node.security().audit().refused(caller.session(), QueryStreams.ACTION, reason))));
    }

    @Override
    public Routes routes(HttpServices http) {
        return new EventRoutes(http);
    }
}
