/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.overview;

import akka.actor.Cancellable;
import akka.actor.typed.ActorSystem;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpResponse;
import io.micrometer.core.instrument.Gauge;
import io.sluice.cluster.config.TopicConfigs;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.http.forward.Reports;
import io.sluice.http.overview.History.Figure;
import io.sluice.http.overview.NodeReport.Group;
import io.sluice.http.overview.Snapshots.Latest;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.http.service.HttpServices;
import io.sluice.node.Node;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** {@code /v1/overview} and {@code /v1/history}. */
public final class OverviewRoutes implements Routes {
    private static final String HISTORY = "/v1/history";

    private final Node node;
    private final Executor blocking;
    private final InstantSource clock;
    private final Reporter reporter;
    private final Snapshots snapshots;
    private final History history;
    private Snapshot sampled;

    public OverviewRoutes(HttpServices http) {
        this.node = http.node();
        this.blocking = http.blocking();
        this.clock = http.clock();
        this.reporter = new Reporter(node, blocking, http.clock());
        this.history = new History(node.settings().intValue("sluice.history.series.max"));
        Reports reports = new Reports(node, http.others(), blocking);
        this.snapshots = new Snapshots(
                () -> {
                    long timeMs = http.clock().millis();
                    MetadataImage image = node.metadata();
                    return reports.collect(HISTORY, NodeReport.class, reporter::report)
                            .thenApplyAsync(
                                    all -> Snapshot.of(timeMs, image.topics().values(), all), blocking);
                },
                http.clock());
        Gauge.builder("sluice.history.series", history, History::size)
                .description("figures whose history this node keeps for the console")
                .register(http.meters());
        Gauge.builder("sluice.history.omitted", history, History::omitted)
                .description("figures without a history (sluice.history.series.max)")
                .register(http.meters());
    }

    /** Adds a sample to the history at each interval, until the result is cancelled. */
    public Cancellable keepHistory(ActorSystem<?> system) {
        Duration interval = Duration.ofMillis(node.settings().intValue("sluice.history.interval.ms"));
        return interval.isZero()
                ? Cancellable.alreadyCancelled()
                : system.scheduler()
                        .scheduleWithFixedDelay(interval, interval, this::sample, system.executionContext());
    }

    /** If the node is too busy for a sample, the history has a gap. */
    private void sample() {
        if (node.isReady()) {
            var unused = snapshots.take().thenAcceptAsync(latest -> add(latest), blocking);
        }
    }

    private synchronized void add(Latest latest) {
        Snapshot now = latest.now();
        if (sampled == null || now.timeMs() != sampled.timeMs()) {
            List<TopicInfo> topics = node.metadata().topics().values().stream()
                    .filter(topic -> now.topics().containsKey(topic.id()))
                    .toList();
            history.add(now.timeMs(), Sample.of(now, sampled == null ? latest.earlier() : sampled, topics));
            sampled = now;
        }
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.of(
                                HttpMethods.GET,
                                "/v1/overview/topics",
                                Right.inHandler("lists the topics with DESCRIBE; DESCRIBE_CONFIGS for their retention"),
                                exchange -> list(
                                        exchange,
                                        latest -> new TopicRows(
                                                        exchange,
                                                        node.metadata(),
                                                        node.settings(),
                                                        new TopicConfigs(node.settings()),
                                                        latest,
                                                        history)
                                                .page()))
                        .with("search", "names", "internal", "sort", "order", "offset", "limit"),
                Endpoint.of(
                                HttpMethods.GET,
                                "/v1/overview/groups",
                                Right.inHandler(
                                        "lists the groups with DESCRIBE, or all with DESCRIBE on the cluster; counts the topics with DESCRIBE"),
                                exchange -> list(
                                        exchange,
                                        latest -> new GroupRows(
                                                        exchange, node.metadata(), node.settings(), latest, history)
                                                .page()))
                        .with("search", "name", "topic", "late", "sort", "order", "offset", "limit"),
                Endpoint.of(
                                HttpMethods.GET,
                                HISTORY,
                                Right.inHandler(
                                        "DESCRIBE on the cluster, on the `topic`, or on the `group` and its topics"),
                                this::history)
                        .with("topic", "group"));
    }

    private CompletionStage<HttpResponse> list(Exchange exchange, Function<Latest, Map<String, Object>> rows) {
        return snapshots
                .latest()
                .thenApplyAsync(
                        latest -> {
                            Map<String, Object> page = rows.apply(latest);
                            page.put("time", latest.now().timeMs());
                            page.put("missing", latest.now().missing());
                            return Answers.json(page);
                        },
                        exchange.caller().timed(blocking));
    }

    private CompletionStage<HttpResponse> history(Exchange exchange) {
        if (Reports.isAsked(exchange)) {
            return reporter.report().thenApplyAsync(Answers::json, blocking);
        }
        Caller caller = exchange.caller();
        Optional<String> topic = exchange.query("topic");
        Optional<String> group = exchange.query("group");
        if (topic.isPresent() && group.isPresent()) {
            throw Problem.of(ProblemKind.BAD_PARAMETER, "Give the parameter topic or group, but not both.")
                    .asException();
        }
        caller.require(
                Operation.DESCRIBE,
                topic.map(Resource::topic).or(() -> group.map(Resource::group)).orElse(Resource.CLUSTER));
        return CompletableFuture.supplyAsync(() -> Answers.json(history(caller, topic, group)), caller.timed(blocking));
    }

    private synchronized Map<String, Object> history(Caller caller, Optional<String> topic, Optional<String> group) {
        Map<String, Object> answer = new LinkedHashMap<>();
        answer.put("time", clock.millis());
        answer.put("times", history.times());
        if (group.isPresent()) {
            if (mayDescribeTopics(caller, group.get())) {
                answer.put("lag", history.values(Figure.LAG, group.get()));
                answer.put("lagSeconds", history.values(Figure.LAG_SECONDS, group.get()));
                answer.put("inDelivery", history.values(Figure.IN_DELIVERY, group.get()));
            }
            return answer;
        }
        Optional<String> subject = topic.isEmpty()
                ? Optional.of(Sample.CLUSTER)
                : node.metadata().topic(topic.get()).map(found -> found.id().toString());
        subject.ifPresent(id -> {
            answer.put("rate", history.values(Figure.RATE, id));
            answer.put("bytes", history.values(Figure.BYTES, id));
        });
        if (topic.isEmpty()) {
            Map<Integer, List<Float>> disks = new TreeMap<>();
            node.metadata()
                    .brokers()
                    .keySet()
                    .forEach(id -> disks.put(id, history.values(Figure.DISK_FREE, id.toString())));
            answer.put("diskFree", disks);
        }
        return answer;
    }

    private boolean mayDescribeTopics(Caller caller, String name) {
        Group group = sampled == null ? null : sampled.groups().get(name);
        return group != null
                && group.topics().keySet().stream()
                        .allMatch(topic -> caller.may(Operation.DESCRIBE, Resource.topic(topic)));
    }
}
