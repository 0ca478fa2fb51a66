/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.worker;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.actors.share.ShareAccess;
import io.sluice.actors.share.ShareRequest;
import io.sluice.actors.share.ShareResponse;
import io.sluice.actors.subscription.ReaderMemory;
import io.sluice.actors.subscription.RecordDecoder;
import io.sluice.actors.subscription.SubscriptionException;
import io.sluice.cluster.config.DeadLetterTopics;
import io.sluice.cluster.config.GroupConfig;
import io.sluice.cluster.config.GroupConfigs;
import io.sluice.cluster.metadata.ClusterFeature;
import io.sluice.cluster.metadata.EngineTopics;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.security.access.Access;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.security.identity.UserText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The work queues of a node: one {@link SharedMember} for each share group that has workers here. Callers check the rights. Thread-safe. */
public final class Queues {
    /** For one request to a coordinator or share partition. */
    public static final int TIMEOUT_MS = 10_000;

    public static final int RETRY_MS = 100;

    private static final String MAX_GROUPS = "sluice.queues.max";
    private static final String MAX_WORKERS = "sluice.subscriptions.max";

    final Node node;
    final ShareAccess shares;
    final Timers timers;
    final ReaderMemory memory;
    private final Map<String, SharedMember> members = new ConcurrentHashMap<>();
    private final AtomicInteger workers = new AtomicInteger();
    private final Counter refused;

    public Queues(Node node, ShareAccess shares, MeterRegistry meters, Timers timers) {
        this.memory = node.subscriptions().memory();
        this.node = node;
        this.shares = shares;
        this.timers = timers;
        Gauge.builder("sluice.queue.groups", members, Map::size)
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
    public Worker open(String group, List<String> topics, boolean autoAccept, RecordDecoder decoder) {
        requireAvailable();
        List<TopicInfo> known = topics.stream().distinct().map(this::topic).toList();
        synchronized (this) {
            requireRoom(workers.get(), MAX_WORKERS, "workers");
            if (!members.containsKey(group)) {
                requireRoom(members.size(), MAX_GROUPS, "share groups");
            }
            memory.admit(ReaderMemory.READER_BYTES);
            while (true) {
                SharedMember member = members.computeIfAbsent(group, id -> new SharedMember(this, id));
                SharedMember.Registration registration = member.register(known);
                if (registration != null) {
                    workers.incrementAndGet();
                    return new Worker(this, member, registration, autoAccept, decoder);
                }
            }
        }
    }

    public boolean isAvailable() {
        return ClusterFeature.SHARE.of(node.metadata()) > 0;
    }

    public void requireAvailable() {
        if (!isAvailable()) {
            throw new SubscriptionException(
                    SubscriptionException.Code.GROUP_REFUSED,
                    "queues are not enabled: raise the feature share.version");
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

    public GroupConfig config(String group) {
        return new GroupConfigs(node.settings()).of(node.metadata(), group);
    }

    /** The topic need not exist yet. */
    public String deadLetterTopic(String group) {
        return new DeadLetterTopics(node.settings(), node.metadata()).of(group);
    }

    /** Empty if the client may not know the name. The group's own name tells that of a topic which is still to come. */
    public Optional<String> deadLetterTopic(Access access, String group) {
        MetadataImage image = node.metadata();
        return Optional.of(deadLetterTopic(group))
                .filter(topic -> access.allows(Operation.DESCRIBE, Resource.topic(topic))
                        || (image.topic(topic).isEmpty()
                                && !topic.equals(image.groupConfig(group).get(DeadLetterTopics.NAME))));
    }

    /** An engine may have claimed the name since the client's rights were checked. */
    public TopicInfo topic(String name) {
        return node.metadata()
                .topic(name)
                .filter(topic -> !EngineTopics.isOwned(topic))
                .orElseThrow(() -> new SubscriptionException(
                        SubscriptionException.Code.UNKNOWN_TOPIC,
                        "topic " + UserText.quoted(name) + " does not exist"));
    }

    public <R extends ShareResponse> CompletableFuture<R> ask(ShareRequest<R> request) {
        return shares.ask(request, TIMEOUT_MS);
    }

    /** Repeats a request for up to {@link #TIMEOUT_MS} while its error is temporary. */
    public <R> CompletableFuture<R> repeat(Supplier<? extends CompletionStage<R>> request, Predicate<R> retriable) {
        return repeat(request, retriable, timers.nowMs() + TIMEOUT_MS).toCompletableFuture();
    }

    private <R> CompletionStage<R> repeat(
            Supplier<? extends CompletionStage<R>> request, Predicate<R> retriable, long untilMs) {
        return request.get().thenCompose(response -> {
            if (!retriable.test(response) || timers.nowMs() >= untilMs) {
                return CompletableFuture.completedFuture(response);
            }
            CompletableFuture<Void> pause = new CompletableFuture<>();
            timers.after(RETRY_MS, () -> pause.complete(null));
            return pause.thenCompose(over -> repeat(request, retriable, untilMs));
        });
    }

    /** The threads on which the results of workers complete. */
    public Timers timers() {
        return timers;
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
        memory.leave(ReaderMemory.READER_BYTES);
    }

    void retired(SharedMember member) {
        members.remove(member.group, member);
    }
}
