/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.queue;

import akka.actor.typed.ActorSystem;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.actors.share.ShareRequest;
import io.sluice.actors.share.ShareResponse;
import io.sluice.actors.subscription.SubscriptionException;
import io.sluice.cluster.Node;
import io.sluice.cluster.config.GroupConfig;
import io.sluice.cluster.config.GroupConfigs;
import io.sluice.cluster.metadata.ClusterFeature;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.cluster.share.ShareGroups;
import io.sluice.http.route.Problem;
import io.sluice.log.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** The work queues of a node: one {@link Desk} for each share group that has workers here. Callers check the rights. Thread-safe. */
public final class Queues {
    /** For one request to a coordinator or share partition. */
    static final int TIMEOUT_MS = 10_000;

    static final int RETRY_MS = 100;

    private static final String MAX_DESKS = "sluice.queues.max";
    private static final String MAX_WORKERS = "sluice.subscriptions.max";

    final Node node;
    final ActorSystem<?> system;
    final Timers timers;
    private final Map<String, Desk> desks = new ConcurrentHashMap<>();
    private final AtomicInteger workers = new AtomicInteger();
    private final Counter refused;

    public Queues(Node node, ActorSystem<?> system, MeterRegistry meters) {
        this(node, system, meters, Timers.of(system));
    }

    Queues(Node node, ActorSystem<?> system, MeterRegistry meters, Timers timers) {
        this.node = node;
        this.system = system;
        this.timers = timers;
        Gauge.builder("sluice.queue.groups", desks, Map::size)
                .description("share groups with WebSocket or HTTP workers")
                .register(meters);
        Gauge.builder("sluice.queue.workers", workers, AtomicInteger::get)
                .description("queue subscriptions, streams and waiting leases")
                .register(meters);
        refused = Counter.builder("sluice.queue.refused")
                .description("workers refused because a limit was reached")
                .register(meters);
    }

    /**
     * Adds a worker to a group.
     *
     * @param autoAccept whether records are accepted before the worker gets them
     * @throws SubscriptionException if a topic is missing or a limit is reached
     */
    public Worker open(String group, List<String> topics, boolean autoAccept) {
        requireAvailable();
        List<TopicInfo> known = topics.stream().distinct().map(this::topic).toList();
        synchronized (this) {
            requireRoom(workers.get(), MAX_WORKERS, "workers");
            while (true) {
                if (!desks.containsKey(group)) {
                    requireRoom(desks.size(), MAX_DESKS, "share groups");
                }
                Desk desk = desks.computeIfAbsent(group, id -> new Desk(this, id));
                Desk.Seat seat = desk.enter(known);
                if (seat != null) {
                    workers.incrementAndGet();
                    return new Worker(this, desk, seat, autoAccept);
                }
            }
        }
    }

    /** Nodes of an older version do not understand the requests of share groups. */
    boolean isAvailable() {
        return ClusterFeature.SHARE.isAvailable(node.metadata()) && ClusterFeature.SHARE.of(node.metadata()) > 0;
    }

    void requireAvailable() {
        if (!isAvailable()) {
            throw new SubscriptionException(
                    SubscriptionException.Code.GROUP_REFUSED,
                    "queues are not enabled: finish the upgrade of the cluster, and raise the feature share.version");
        }
    }

    private void requireRoom(int count, String limit, String what) {
        if (count >= node.settings().intValue(limit)) {
            refused.increment();
            throw new SubscriptionException(
                    SubscriptionException.Code.TOO_MANY_SUBSCRIPTIONS,
                    "the queues of this node already have " + count + " " + what + ", the most allowed (" + limit
                            + ")");
        }
    }

    GroupConfig config(String group) {
        return new GroupConfigs(node.settings()).of(node.metadata(), group);
    }

    TopicInfo topic(String name) {
        return node.metadata()
                .topic(name)
                .orElseThrow(() -> new SubscriptionException(
                        SubscriptionException.Code.UNKNOWN_TOPIC, "topic " + Problem.quoted(name) + " does not exist"));
    }

    <R extends ShareResponse> CompletableFuture<R> ask(ShareRequest<R> request) {
        return node.service(ShareGroups.class).access().ask(request, TIMEOUT_MS);
    }

    /** Explains why an acknowledgement failed. */
    public static String explain(ShareResponse refusal) {
        if (refusal.error() == ErrorCode.INVALID_RECORD_STATE && refusal.message() == null) {
            return "a record is not locked for this worker: it was already settled, or its lock has expired";
        }
        return refusal.message() != null
                ? refusal.message()
                : "the acknowledgement was not confirmed (" + refusal.error() + "); the records may be delivered again";
    }

    void workerLeft() {
        workers.decrementAndGet();
    }

    void retired(Desk desk) {
        desks.remove(desk.group, desk);
    }
}
