/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import io.micrometer.core.instrument.MeterRegistry;
import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import io.sluice.actors.replication.RemoteLogs;
import io.sluice.actors.replication.ReplicaFetches;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.actors.replication.ReplicaMessage;
import io.sluice.cluster.relay.RemoteCalls;
import io.sluice.kafka.api.NetworkThread;
import io.sluice.kafka.link.LinkContext;
import io.sluice.kafka.link.LinkTls;
import io.sluice.kafka.link.LinksByBroker;
import io.sluice.kafka.link.ReplicaFetchLimits;
import io.sluice.log.AppendResult;
import io.sluice.node.produce.ProducerLookup;
import io.sluice.node.produce.RemoteAppends;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Fetches records for this broker's replicas from those of others, by their Kafka listeners: {@link LeaderFetches} for each
 * broker that is followed. Reads, appends and calls inside this node take the same way.
 */
public final class ReplicaFetcher implements ReplicaFetches, RemoteAppends, RemoteCalls {
    private static final long CLOSE_TIMEOUT_MS = 5_000;

    private final MultiThreadIoEventLoopGroup group;
    private final ThreadPoolExecutor resolver;
    private final Function<Integer, LeaderFetches> newLeader;
    private final Map<Integer, LeaderFetches> brokers = new ConcurrentHashMap<>();
    private final Map<ReplicaKey, Integer> leaders = new ConcurrentHashMap<>();
    private final LogReader logs;
    private final LinkAppends appends;
    private final LinksByBroker<ForwardedCalls> calls;
    private volatile boolean closed;

    public ReplicaFetcher(Peers peers, Sink sink, ReplicaFetchLimits limits, MeterRegistry meters) {
        group = new MultiThreadIoEventLoopGroup(
                1,
                new NetworkThread.Factory("sluice-replica-io"),
                Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
        for (EventExecutor loop : group) {
            loop.execute(() -> NetworkThread.attach(loop, mailbox -> runLater(loop, mailbox)));
        }
        // Names are looked up here: that may take seconds, and nothing else waits for it.
        resolver = new ThreadPoolExecutor(
                1,
                1,
                10,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                new DefaultThreadFactory("sluice-replica-names", true));
        resolver.allowCoreThreadTimeOut(true);
        LinkContext context =
                new LinkContext(peers, new LinkTls(peers), limits, resolver, () -> (EventLoop) group.next());
        FollowerMetrics metrics = new FollowerMetrics(meters);
        CatchUpThrottle throttle = new CatchUpThrottle(peers::catchUpBytesPerSecond, System::nanoTime);
        newLeader = broker -> new LeaderFetches(broker, context, sink, metrics, throttle);
        logs = new LogReader(context, meters);
        appends = new LinkAppends(context, meters);
        calls = new LinksByBroker<>(context, broker -> new ForwardedCalls(broker, context), ForwardedCalls::close);
    }

    private static boolean runLater(EventExecutor loop, Runnable mailbox) {
        try {
            loop.execute(mailbox);
            return true;
        } catch (RejectedExecutionException closing) {
            return false;
        }
    }

    /** One with these limits and metrics for whatever node asks for it. */
    public static Factory factory(ReplicaFetchLimits limits, MeterRegistry meters) {
        return (peers, sink) -> new ReplicaFetcher(peers, sink, limits, meters);
    }

    @Override
    public void fetch(int broker, ReplicaKey key, ReplicaMessage.Fetch fetch) {
        Integer before = leaders.put(key, broker);
        if (before != null && before != broker) {
            leader(before).cancel(key);
        }
        if (!closed) {
            leader(broker).fetch(key, fetch);
        }
    }

    @Override
    public void cancel(ReplicaKey key) {
        Integer leader = leaders.remove(key);
        if (leader != null) {
            leader(leader).cancel(key);
        }
    }

    @Override
    public void gone(int broker) {
        appends.forget(broker);
        calls.forget(broker);
    }

    private LeaderFetches leader(int broker) {
        LeaderFetches known = brokers.get(broker);
        return known != null ? known : brokers.computeIfAbsent(broker, newLeader);
    }

    @Override
    public RemoteLogs logs() {
        return logs;
    }

    @Override
    public CompletionStage<AppendResult> append(int broker, ReplicaKey key, Append append) {
        return appends.append(broker, key, append);
    }

    @Override
    public CompletionStage<ProducerLookup.Result> lookUp(int broker, ReplicaKey key, ProducerLookup lookup) {
        return appends.lookUp(broker, key, lookup);
    }

    @Override
    public CompletableFuture<Result> call(int broker, String relay, byte[] request) {
        return calls.use(broker, link -> link.call(relay, request))
                .orElseGet(() -> CompletableFuture.completedFuture(ForwardedCalls.NOT_SENT));
    }

    @Override
    public void close() {
        closed = true;
        brokers.values().forEach(LeaderFetches::close);
        logs.close();
        appends.close();
        calls.close();
        resolver.shutdownNow();
        group.shutdownGracefully(0, CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS).awaitUninterruptibly(CLOSE_TIMEOUT_MS);
    }
}
