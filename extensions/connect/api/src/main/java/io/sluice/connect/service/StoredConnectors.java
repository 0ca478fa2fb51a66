/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.service;

import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.engine.node.TopicFollower;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.node.Node;
import io.sluice.node.Service;
import io.sluice.node.ServiceContext;
import io.sluice.security.access.SinkGroups;
import io.sluice.security.engine.EngineResources;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

/** The connectors of the cluster, by name. The node follows Connect's configuration topic for them. Thread-safe. */
public final class StoredConnectors implements SinkGroups {
    private static final String TOPIC = EngineResources.CONNECT_CONFIGS;
    private static final long CATCH_UP_MS = 5_000;

    private record Waiter(long offset, CompletableFuture<Boolean> reached) {}

    private final Node node;
    private final TopicFollower follower;
    private final ConfigRecords records = new ConfigRecords();
    private final List<Waiter> waiters = new ArrayList<>();
    private final AtomicReference<CompletableFuture<Void>> loading =
            new AtomicReference<>(CompletableFuture.failedFuture(unreadable()));
    private volatile SortedMap<String, StoredConnector> known = Collections.emptySortedMap();
    private volatile Map<String, List<String>> sinksByGroup = Map.of();
    private volatile long nextOffset;

    /** Before the node is ready, its metadata may lack the topic. */
    private volatile boolean isStarted;

    public StoredConnectors(Node node, ServiceContext context) {
        this.node = node;
        this.follower = new TopicFollower(node, context, TOPIC);
    }

    /** What this node has read so far. It may be a moment behind. */
    public SortedMap<String, StoredConnector> known() {
        return known;
    }

    /** The {@linkplain #known known} sinks that keep their positions in this group. */
    @Override
    public List<String> sinksOf(String group) {
        return sinksByGroup.getOrDefault(group, List.of());
    }

    /**
     * Includes every change that a worker has confirmed before this call. While the topic has no leader, or an open
     * transaction, it is what the node has read so far. If that is nothing, the stage fails with {@code no-leader}.
     */
    public CompletionStage<SortedMap<String, StoredConnector>> latest() {
        return catchUp().thenApply(reached -> {
            if (!reached && nextOffset == 0) {
                throw unreadable();
            }
            return known;
        });
    }

    /** Completes once this node has read the topic to its end. All callers share one attempt. */
    @Override
    public CompletionStage<?> loaded() {
        CompletableFuture<Void> last = loading.get();
        if (!isStarted || !last.isCompletedExceptionally()) {
            return last;
        }
        var next = new CompletableFuture<Void>();
        if (loading.compareAndSet(last, next)) {
            // An attempt that throws must end too, or no later one would begin.
            var unused = CompletableFuture.completedFuture(null)
                    .thenCompose(_ -> catchUp())
                    .whenComplete((reached, failure) -> {
                        if (failure == null && reached) {
                            next.complete(null);
                        } else {
                            next.completeExceptionally(unreadable());
                        }
                    });
        }
        return loading.get();
    }

    private CompletionStage<Boolean> catchUp() {
        if (!follower.hasTopic()) {
            return CompletableFuture.completedFuture(true);
        }
        return node.backlogs()
                .from(TOPIC, 0, nextOffset)
                .thenCompose(
                        end -> end == null ? CompletableFuture.completedFuture(false) : reach(end.highWatermark()));
    }

    private static RuntimeException unreadable() {
        return Problem.of(ProblemKind.NO_LEADER, "The topic " + TOPIC + " can't be read at the moment.")
                .asException();
    }

    /** See {@link TopicFollower#start}. */
    public void start(Service.Scheduler scheduler, Runnable check) {
        follower.start(scheduler, this::apply, check);
        isStarted = true;
    }

    public void close() {
        follower.close();
    }

    private synchronized CompletableFuture<Boolean> reach(long offset) {
        if (nextOffset >= offset) {
            return CompletableFuture.completedFuture(true);
        }
        waiters.removeIf(waiter -> waiter.reached().isDone());
        Waiter waiter = new Waiter(offset, new CompletableFuture<>());
        waiters.add(waiter);
        return waiter.reached().completeOnTimeout(false, CATCH_UP_MS, TimeUnit.MILLISECONDS);
    }

    /** A subscription that had to start again repeats what was already applied. */
    private void apply(SubscriptionEvent event) {
        if (event instanceof SubscriptionEvent.Records read) {
            read.records().stream()
                    .filter(record -> record.offset() >= nextOffset)
                    .forEach(records::apply);
            known = records.connectors();
            sinksByGroup = known.values().stream()
                    .filter(StoredConnector::readsTopics)
                    .collect(Collectors.groupingBy(
                            StoredConnector::group, Collectors.mapping(StoredConnector::name, Collectors.toList())));
        }
        advance(event.nextOffset()).forEach(waiter -> waiter.reached().complete(true));
    }

    private synchronized List<Waiter> advance(long offset) {
        nextOffset = Math.max(nextOffset, offset);
        List<Waiter> done =
                waiters.stream().filter(waiter -> waiter.offset() <= nextOffset).toList();
        waiters.removeAll(done);
        return done;
    }
}
