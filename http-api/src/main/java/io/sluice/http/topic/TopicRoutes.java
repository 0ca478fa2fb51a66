/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.topic;

import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.RawHeader;
import akka.util.ByteString;
import io.sluice.cluster.metadata.Controller.ConfigChange;
import io.sluice.cluster.metadata.Controller.ConfigOp;
import io.sluice.cluster.metadata.Controller.NewPartitions;
import io.sluice.cluster.metadata.Controller.NewTopic;
import io.sluice.cluster.metadata.Controller.ReassignmentChange;
import io.sluice.cluster.metadata.Controller.ResourceType;
import io.sluice.cluster.metadata.Controller.TopicResult;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.http.forward.OtherNodes;
import io.sluice.http.record.PartitionEnds;
import io.sluice.http.record.PartitionPlaces;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Bodies;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.ErrorProblems;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.PathPrefix;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.security.quota.QuotaType;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** {@code /v1/topics}: what the controller decides and the metadata tells. */
public final class TopicRoutes implements Routes {
    private static final String ALL = "/v1/topics";
    private static final String ONE = "/v1/topics/{topic}";
    private static final long TIMEOUT_MS = 30_000;
    private static final long TIMEOUT_MAX_MS = 300_000;
    private static final int CREATED = 201;

    /** How often, and how long apart, it is looked whether the replicas of a new topic are in sync. */
    private static final int IN_SYNC_TRIES = 100;

    private static final int IN_SYNC_MS = 50;
    private static final int NO_CONTENT = 204;

    private final Node node;
    private final Bodies bodies;
    private final TopicRules rules;
    private final TopicDescriptions descriptions;
    private final LeaderDetails leaders;
    private final TopicList topics;
    private final Purge purge;
    private final Executor executor;

    /** @param executor looks at every partition */
    public TopicRoutes(Node node, OtherNodes others, PartitionEnds ends, Bodies bodies, Executor executor) {
        this.node = node;
        this.executor = executor;
        this.bodies = bodies;
        this.rules = new TopicRules(node.settings(), node.internalTopics());
        this.descriptions = new TopicDescriptions(node);
        this.leaders = new LeaderDetails(others);
        this.topics = new TopicList(node, descriptions, leaders);
        this.purge = new Purge(node, others, new PartitionPlaces(ends));
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.of(HttpMethods.GET, ALL, Right.inHandler("lists the topics with DESCRIBE"), this::list)
                        .with("internal", "details", "offsets", "search", "names", "after", "limit"),
                Endpoint.of(
                                HttpMethods.POST,
                                ALL,
                                Right.inHandler("CREATE on the topic or the cluster"),
                                exchange -> bodies.whole(exchange, body -> create(exchange, body)))
                        .with("validate", "timeout"),
                Endpoint.of(
                                HttpMethods.PATCH,
                                ALL,
                                Right.onCluster(Operation.ALTER)
                                        .and(Right.inHandler("changes the topics with DESCRIBE")),
                                exchange -> bodies.whole(exchange, body -> changeAll(exchange, body)))
                        .with("validate", "timeout"),
                Endpoint.of(
                                HttpMethods.GET,
                                ONE,
                                Right.onTopic(Operation.DESCRIBE)
                                        .and(Right.inHandler("DESCRIBE_CONFIGS for its settings")),
                                this::describe)
                        .with("configs", "offsets"),
                Endpoint.of(
                                HttpMethods.PATCH,
                                ONE,
                                Right.inHandler(
                                        "ALTER on the topic for `partitions`, ALTER_CONFIGS for `configs`; ALTER on the cluster for `replicas`"),
                                exchange -> bodies.whole(exchange, body -> change(exchange, body)))
                        .with("validate", "timeout"),
                Endpoint.of(
                                HttpMethods.DELETE,
                                ONE,
                                Right.inHandler("DELETE on the topic or the cluster"),
                                this::delete)
                        .with("timeout"),
                Endpoint.of(
                                HttpMethods.POST,
                                ONE + "/purge",
                                Right.onTopic(Operation.DELETE),
                                exchange -> bodies.whole(exchange, body -> purge(exchange, body)))
                        .with("validate"));
    }

    private CompletionStage<HttpResponse> list(Exchange exchange) {
        return CompletableFuture.completedFuture(exchange)
                .thenComposeAsync(topics::page, exchange.caller().timed(executor))
                .thenApply(Answers::json);
    }

    private enum Configs {
        SET,
        ALL
    }

    /** On the executor, because the sizes of a tiered log may need an index from disk. */
    private CompletionStage<HttpResponse> describe(Exchange exchange) {
        return CompletableFuture.completedFuture(exchange)
                .thenComposeAsync(this::described, exchange.caller().timed(executor));
    }

    private CompletionStage<HttpResponse> described(Exchange exchange) {
        boolean all = exchange.query("configs", Configs.SET) == Configs.ALL;
        Caller caller = exchange.caller();
        if (all) {
            caller.require(Operation.DESCRIBE_CONFIGS, Resource.topic(exchange.path("topic")));
        }
        MetadataImage image = node.metadata();
        TopicInfo topic = TopicRules.known(image, exchange.path("topic"));
        Map<String, Object> description = descriptions.describe(caller, image, topic, all);
        if (OtherNodes.isForwarded(exchange)) {
            return CompletableFuture.completedFuture(Answers.json(LeaderDetails.onlyKnown(description)));
        }
        return exchange.query("offsets", Offsets.HERE) == Offsets.ALL
                ? leaders.complete(caller, List.of(description), ALL + "/" + topic.name())
                        .thenApply(done -> Answers.json(description))
                : CompletableFuture.completedFuture(Answers.json(description));
    }

    private static int timeoutMs(Exchange exchange) {
        return (int) exchange.query("timeout", TIMEOUT_MS, 0, TIMEOUT_MAX_MS);
    }

    private CompletionStage<HttpResponse> create(Exchange exchange, ByteString bytes) {
        boolean validate = exchange.query("validate", false);
        int timeoutMs = timeoutMs(exchange);
        JsonBody body = JsonBody.parse(exchange, bytes, "name", "partitions", "replicas", "configs");
        Caller caller = exchange.caller();
        caller.requireOrCluster(Operation.CREATE, Resource.topic(body.text("name")));
        caller.requireQuota(QuotaType.MUTATION);
        NewTopic wanted = rules.newTopic(node.metadata(), body);
        return node.controller()
                .createTopics(List.of(wanted), validate, timeoutMs)
                .thenCompose(results -> {
                    TopicResult made = done(results);
                    if (!validate) {
                        caller.charge(QuotaType.MUTATION, made.partitions());
                        caller.changed("created topic " + made.name());
                    }
                    return validate
                            ? CompletableFuture.completedFuture(Answers.json(Map.of(
                                    "name",
                                    made.name(),
                                    "partitions",
                                    made.partitions(),
                                    "replicas",
                                    made.replicationFactor())))
                            : created(caller, made.name(), IN_SYNC_TRIES)
                                    .thenApply(answer -> answer.addHeader(RawHeader.create(
                                            "Location", PathPrefix.of(exchange.request()) + ALL + "/" + made.name())));
                });
    }

    /** Replicas follow a moment after their leader is elected: the answer shows them, unless they take too long. */
    private CompletionStage<HttpResponse> created(Caller caller, String name, int tries) {
        MetadataImage image = node.metadata();
        Map<String, Object> description = descriptions.describe(caller, image, TopicRules.known(image, name), false);
        return leaders.complete(caller, List.of(description), ALL + "/" + name).thenCompose(all -> {
            if (tries > 1 && !TopicDescriptions.isInSync(description)) {
                return CompletableFuture.supplyAsync(
                                () -> created(caller, name, tries - 1),
                                CompletableFuture.delayedExecutor(IN_SYNC_MS, TimeUnit.MILLISECONDS, executor))
                        .thenCompose(later -> later);
            }
            return CompletableFuture.completedFuture(Answers.json(CREATED, description));
        });
    }

    private CompletionStage<HttpResponse> change(Exchange exchange, ByteString bytes) {
        boolean validate = exchange.query("validate", false);
        int timeoutMs = timeoutMs(exchange);
        JsonBody body = JsonBody.parse(exchange, bytes, "partitions", "replicas", "configs");
        Caller caller = exchange.caller();
        Resource resource = Resource.topic(exchange.path("topic"));
        if (body.has("partitions")) {
            caller.require(Operation.ALTER, resource);
            caller.requireQuota(QuotaType.MUTATION);
        }
        if (body.has("replicas")) {
            caller.require(Operation.ALTER, Resource.CLUSTER);
        }
        // An empty body must not reveal whether the topic exists.
        if (body.has("configs") || !(body.has("partitions") || body.has("replicas"))) {
            caller.require(Operation.ALTER_CONFIGS, resource);
        }
        if (node.internalTopics()
                .namesOwner(resource.name(), body.texts("configs").keySet())) {
            caller.require(Operation.ALTER_CONFIGS, Resource.CLUSTER);
        }
        TopicInfo topic = TopicRules.known(node.metadata(), resource.name());
        List<ConfigOp> ops = rules.changes(node.metadata(), topic, body);
        int partitions = rules.partitions(topic, body);
        int replicas = body.number("replicas", -1, 1, Short.MAX_VALUE);
        if (ops.isEmpty() && partitions < 0 && replicas < 0) {
            throw JsonBody.bad("The body must change something: partitions, replicas or configs.");
        }
        List<ReassignmentChange> moves = replicas < 0
                ? List.of()
                : rules.reassignments(node.metadata(), node.liveBrokers(), topic, replicas, ops);
        // All are tried before any is done. Partitions come last, so that they begin with the new number of replicas.
        CompletionStage<Void> changed =
                grow(topic, partitions, true, timeoutMs).thenCompose(fits -> configure(topic, ops, validate));
        if (!validate) {
            changed = changed.thenCompose(
                            set -> ErrorProblems.afterWrite(reassign(moves, timeoutMs), () -> !ops.isEmpty()))
                    .thenCompose(moving -> ErrorProblems.afterWrite(
                            grow(topic, partitions, false, timeoutMs), () -> !ops.isEmpty() || !moves.isEmpty()));
        }
        return changed.thenApply(all -> {
            if (!validate) {
                caller.charge(
                        QuotaType.MUTATION,
                        Math.max(0, partitions - topic.partitions().size()));
                caller.changed("altered topic " + topic.name() + ": settings "
                        + body.texts("configs").keySet() + (partitions < 0 ? "" : ", partitions " + partitions)
                        + (replicas < 0 ? "" : ", replicas " + replicas));
            }
            if (!caller.may(Operation.DESCRIBE, resource)) {
                return Answers.nothing(NO_CONTENT);
            }
            MetadataImage image = node.metadata();
            return Answers.json(descriptions.describe(caller, image, TopicRules.known(image, topic.name()), false));
        });
    }

    private CompletionStage<HttpResponse> changeAll(Exchange exchange, ByteString bytes) {
        boolean validate = exchange.query("validate", false);
        int timeoutMs = timeoutMs(exchange);
        int replicas = JsonBody.parse(exchange, bytes, "replicas").number("replicas", -1, 1, Short.MAX_VALUE);
        if (replicas < 0) {
            throw JsonBody.bad("The body must have replicas.");
        }
        Caller caller = exchange.caller();
        Predicate<String> visible = name -> caller.may(Operation.DESCRIBE, Resource.topic(name));
        return CompletableFuture.supplyAsync(
                        () -> rules.reassignmentsOfAll(node.metadata(), node.liveBrokers(), visible, replicas),
                        caller.timed(executor))
                .thenCompose(moves -> reassign(validate ? List.of() : moves, timeoutMs)
                        .thenApply(started -> {
                            if (!validate) {
                                caller.changed("altered all topics: replicas " + replicas);
                            }
                            return Answers.json(Map.of("partitionsChanged", moves.size()));
                        }));
    }

    private CompletionStage<Void> grow(TopicInfo topic, int partitions, boolean validate, int timeoutMs) {
        return partitions < 0
                ? CompletableFuture.completedFuture(null)
                : node.controller()
                        .createPartitions(
                                List.of(new NewPartitions(topic.name(), partitions, List.of())), validate, timeoutMs)
                        .thenAccept(TopicRoutes::done);
    }

    private CompletionStage<Void> reassign(List<ReassignmentChange> moves, int timeoutMs) {
        return moves.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : node.controller()
                        .alterReassignments(moves, true, timeoutMs)
                        .thenAccept(results -> results.stream()
                                // The topics of live queries come and go.
                                .filter(result -> result.error() != ErrorCode.UNKNOWN_TOPIC_OR_PARTITION)
                                .forEach(result -> check(result.error(), result.message())));
    }

    private CompletionStage<Void> configure(TopicInfo topic, List<ConfigOp> ops, boolean validate) {
        return ops.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : node.controller()
                        .alterConfigs(List.of(new ConfigChange(ResourceType.TOPIC, topic.name(), false, ops)), validate)
                        .thenAccept(results ->
                                check(results.get(0).error(), results.get(0).message()));
    }

    private CompletionStage<HttpResponse> delete(Exchange exchange) {
        Caller caller = exchange.caller();
        caller.requireOrCluster(Operation.DELETE, Resource.topic(exchange.path("topic")));
        caller.requireQuota(QuotaType.MUTATION);
        int timeoutMs = timeoutMs(exchange);
        TopicInfo topic = TopicRules.known(node.metadata(), exchange.path("topic"));
        rules.mayBeDeleted(topic);
        return node.controller().deleteTopics(List.of(topic.id()), timeoutMs).thenApply(results -> {
            done(results);
            caller.charge(QuotaType.MUTATION, topic.partitions().size());
            caller.changed("deleted topic " + topic.name());
            return Answers.nothing(NO_CONTENT);
        });
    }

    private CompletionStage<HttpResponse> purge(Exchange exchange, ByteString bytes) {
        boolean validate = exchange.query("validate", false);
        TopicInfo topic = TopicRules.known(node.metadata(), exchange.path("topic"));
        JsonBody body = JsonBody.parse(exchange, bytes, "partitions", "before");
        return purge.purge(topic, body, validate, exchange).thenApply(Answers::json);
    }

    private static TopicResult done(List<TopicResult> results) {
        TopicResult result = results.get(0);
        check(result.error(), result.message());
        return result;
    }

    private static void check(ErrorCode error, String message) {
        if (error != ErrorCode.NONE) {
            throw ErrorProblems.of(error, message).asException();
        }
    }
}
