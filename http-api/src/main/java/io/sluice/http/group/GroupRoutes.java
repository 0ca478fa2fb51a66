/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.group;

import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpResponse;
import akka.util.ByteString;
import io.sluice.actors.group.GroupRequest.DeleteGroup;
import io.sluice.http.forward.OtherNodes;
import io.sluice.http.record.PartitionEnds;
import io.sluice.http.record.PartitionFinder;
import io.sluice.http.record.PartitionPlaces;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Bodies;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.node.Node;
import io.sluice.queues.worker.QueueService;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** {@code /v1/groups}. Any node answers: it asks the coordinator, wherever that is. */
public final class GroupRoutes implements Routes {
    private static final String ALL = "/v1/groups";
    private static final String ONE = "/v1/groups/{group}";
    private static final int NO_CONTENT = 204;

    private final Bodies bodies;
    private final GroupCoordination groups;
    private final GroupDescriptions descriptions;
    private final GroupList list;
    private final OffsetReset resets;
    private final GroupSettings settings;

    public GroupRoutes(
            Node node,
            PartitionFinder finder,
            OtherNodes others,
            PartitionEnds ends,
            Bodies bodies,
            InstantSource clock) {
        this.bodies = bodies;
        this.groups = new GroupCoordination(node);
        QueueBacklogs queues =
                new QueueBacklogs(node, groups, node.service(QueueService.class).queues());
        this.descriptions = new GroupDescriptions(groups, node::backlogs, queues, clock);
        this.list = new GroupList(node, others, groups, descriptions);
        this.resets = new OffsetReset(groups, finder, new PartitionPlaces(ends));
        this.settings = new GroupSettings(node);
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.of(
                                HttpMethods.GET,
                                ALL,
                                Right.inHandler("lists the groups with DESCRIBE, or all with DESCRIBE on the cluster"),
                                this::list)
                        .with("details", "search", "name", "topic", "after", "limit"),
                Endpoint.of(
                        HttpMethods.GET,
                        ONE,
                        Right.onGroup(Operation.DESCRIBE)
                                .and(Right.inHandler(
                                        "shows the topics with DESCRIBE; DESCRIBE_CONFIGS for its settings")),
                        this::describe),
                Endpoint.of(
                        HttpMethods.PATCH,
                        ONE,
                        Right.onGroup(Operation.ALTER_CONFIGS)
                                .and(Right.inHandler("for dead letters, WRITE on their topic")),
                        this::configure),
                Endpoint.of(HttpMethods.DELETE, ONE, Right.onGroup(Operation.DELETE), this::delete),
                Endpoint.of(
                                HttpMethods.POST,
                                ONE + "/offsets",
                                Right.onGroup(Operation.READ).and(Right.inHandler("READ on the topic")),
                                this::reset)
                        .with("validate"));
    }

    private CompletionStage<HttpResponse> list(Exchange exchange) {
        return list.page(exchange).thenApply(Answers::json);
    }

    private CompletionStage<HttpResponse> describe(Exchange exchange) {
        return descriptions
                .describe(exchange.caller(), exchange.path("group"), topic -> true)
                .thenApply(Answers::json);
    }

    private CompletionStage<HttpResponse> configure(Exchange exchange) {
        String group = exchange.path("group");
        return bodies.whole(
                exchange,
                body -> settings.change(exchange.caller(), group, GroupSettings.changes(exchange, body))
                        .thenApply(stored -> Answers.nothing(NO_CONTENT)));
    }

    private CompletionStage<HttpResponse> delete(Exchange exchange) {
        return groups.change(new DeleteGroup(exchange.path("group"))).thenApply(deleted -> Answers.nothing(NO_CONTENT));
    }

    private CompletionStage<HttpResponse> reset(Exchange exchange) {
        return bodies.whole(exchange, body -> reset(exchange, body));
    }

    private CompletionStage<HttpResponse> reset(Exchange exchange, ByteString bytes) {
        boolean validate = exchange.query("validate", false);
        JsonBody body = JsonBody.parse(exchange, bytes, "topic", "partitions", "to");
        exchange.caller().require(Operation.READ, Resource.topic(body.text("topic")));
        return groups.made()
                .thenCompose(made -> resets.reset(exchange.path("group"), body, validate))
                .thenApply(Answers::json);
    }
}
