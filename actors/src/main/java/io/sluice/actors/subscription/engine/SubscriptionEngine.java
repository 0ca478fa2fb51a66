/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.engine;

import akka.stream.javadsl.Source;
import io.sluice.actors.group.GroupAccess;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.replication.RemoteLogs;
import io.sluice.actors.subscription.Isolation;
import io.sluice.actors.subscription.PartitionDirectory;
import io.sluice.actors.subscription.PartitionName;
import io.sluice.actors.subscription.PartitionReader;
import io.sluice.actors.subscription.RangeReader;
import io.sluice.actors.subscription.ReaderMemory;
import io.sluice.actors.subscription.ReaderSource;
import io.sluice.actors.subscription.RecentReads;
import io.sluice.actors.subscription.RecordDecoder;
import io.sluice.actors.subscription.StartPosition;
import io.sluice.actors.subscription.SubscribedPartition;
import io.sluice.actors.subscription.SubscriptionControl;
import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.actors.subscription.SubscriptionException;
import io.sluice.actors.subscription.SubscriptionMeters;
import io.sluice.actors.subscription.SubscriptionRequest;
import io.sluice.actors.subscription.SubscriptionSettings;
import io.sluice.actors.subscription.Subscriptions;
import io.sluice.actors.subscription.index.Scanners;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** {@link Subscriptions} of one node: what all of them share. Thread-safe. */
public final class SubscriptionEngine implements Subscriptions, RangeReader.Replicas {
    private final PartitionDirectory directory;
    private final RemoteLogs remote;
    private final GroupAccess groups;
    private final SubscriptionSettings settings;
    private final SubscriptionMeters meters;
    private final Executor blocking;
    private final Executor coldReads;
    private final BatchDecoder decoder;
    private final SharedBatches shared;
    private final RecentReads recent;
    private final ReaderMemory memory;
    private final Scanners scanners;
    private final LeaderEnds ends;
    private final TopicGrowth growth;
    private final RecordDecoder recordDecoder;
    private final boolean counted;

    /**
     * @param remote {@link RemoteLogs#NONE} where a subscriber is sent to the broker that leads
     * @param blocking reads and decodes
     * @param coldReads does so instead if the records may not be in the page cache
     */
    public SubscriptionEngine(
            PartitionDirectory directory,
            RemoteLogs remote,
            GroupAccess groups,
            SubscriptionSettings settings,
            SubscriptionMeters meters,
            Executor blocking,
            Executor coldReads) {
        this.directory = directory;
        this.remote = remote;
        this.groups = groups;
        this.settings = settings;
        this.meters = meters;
        this.blocking = blocking;
        this.coldReads = coldReads;
        this.decoder = new BatchDecoder(settings.maxDecompressedBytes());
        Wakeups.Timing timing = timing(settings, blocking);
        this.memory = new ReaderMemory(settings.memoryBytes(), System::nanoTime, meters);
        this.shared = new SharedBatches(
                () -> Math.min(settings.sharedBytes(), memory.limit(ReaderMemory.Share.HANDED_OVER)), timing, meters);
        this.recent = new RecentReads(() -> memory.limit(ReaderMemory.Share.ANSWERS), meters.recentBytes);
        this.scanners = new Scanners(
                settings.sharedBytes(),
                () -> memory.limit(ReaderMemory.Share.INDEXED),
                new ScanTiming(timing, blocking),
                meters);
        this.ends = new LeaderEnds(directory, remote, blocking);
        this.growth = new TopicGrowth(directory);
        this.recordDecoder = RecordDecoder.NONE;
        this.counted = true;
    }

    private SubscriptionEngine(SubscriptionEngine engine, RecordDecoder recordDecoder, boolean counted) {
        this.directory = engine.directory;
        this.remote = engine.remote;
        this.groups = engine.groups;
        this.settings = engine.settings;
        this.meters = engine.meters;
        this.blocking = engine.blocking;
        this.coldReads = engine.coldReads;
        this.decoder = engine.decoder;
        this.shared = engine.shared;
        this.recent = engine.recent;
        this.memory = engine.memory;
        this.scanners = engine.scanners;
        this.ends = engine.ends;
        this.growth = engine.growth;
        this.recordDecoder = recordDecoder;
        this.counted = counted;
    }

    private static Wakeups.Timing timing(SubscriptionSettings settings, Executor on) {
        return new Wakeups.Timing(
                System::nanoTime,
                (nanos, task) -> CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS, on)
                        .execute(task),
                Wakeups.NANOS_PER_SUBSCRIBER,
                settings.linger().toNanos());
    }

    /** Of a node without topics. */
    public static Subscriptions ofNothing() {
        return new SubscriptionEngine(
                PartitionDirectory.EMPTY,
                RemoteLogs.NONE,
                GroupAccess.NONE,
                SubscriptionSettings.DEFAULTS,
                new SubscriptionMeters(),
                Runnable::run,
                Runnable::run);
    }

    @Override
    public Source<SubscriptionEvent, SubscriptionControl> subscribe(SubscriptionRequest request) {
        return request.from() instanceof StartPosition.Group group
                ? GroupMemberSource.of(this, request, group)
                : Source.fromGraph(new SubscriptionSource(this, request));
    }

    @Override
    public RangeReader reader(UUID topicId, PartitionName partition) {
        return new RangeReader(this, new SubscribedPartition(topicId, partition), blocking, recent);
    }

    @Override
    public Subscriptions decoding(RecordDecoder other) {
        return other.equals(recordDecoder) ? this : new SubscriptionEngine(this, other, counted);
    }

    @Override
    public Subscriptions internal() {
        return new SubscriptionEngine(this, recordDecoder, false);
    }

    /** @param replica the handle or the leader, either of which stands for one term */
    private ReaderSource source(
            SubscribedPartition partition,
            Isolation isolation,
            Object replica,
            Supplier<PartitionReader> stored,
            LongSupplier end) {
        record Identity(Object replica, Isolation isolation, RecordDecoder decoder) {}
        String topic = partition.name().topic();
        boolean decoded = decodes();
        return new ReaderSource(
                new TopicPartition(partition.topicId(), topic, partition.name().partition()),
                new Identity(replica, isolation, recordDecoder),
                decoded ? () -> new DecodingReader(stored.get(), recordDecoder, topic, blocking, recent) : stored,
                end,
                decoded);
    }

    /** One subscription more; {@link #left} gives its place back. */
    void enter() {
        if (counted && meters.active.incrementAndGet() > settings.maxSubscriptions()) {
            meters.active.decrementAndGet();
            meters.refused.increment();
            throw new SubscriptionException(
                    SubscriptionException.Code.TOO_MANY_SUBSCRIPTIONS,
                    "this node already runs " + settings.maxSubscriptions()
                            + " subscriptions, the most allowed (sluice.subscriptions.max)");
        }
    }

    void left() {
        if (counted) {
            meters.active.decrementAndGet();
        }
    }

    boolean follows(SubscribedPartition partition) {
        PartitionHandle handle =
                directory.handle(partition.topicId(), partition.name().partition());
        return handle != null && !handle.leads();
    }

    /** A replica of this node; null if there is none now. */
    @Override
    public ReaderSource local(SubscribedPartition partition, Isolation isolation) {
        PartitionHandle handle =
                directory.handle(partition.topicId(), partition.name().partition());
        return handle == null || handle.isClosed()
                ? null
                : source(
                        partition,
                        isolation,
                        handle,
                        () -> new LocalPartitionReader(
                                handle,
                                isolation,
                                decoder,
                                blocking,
                                coldReads,
                                shared,
                                offset -> ends.check(partition, isolation, offset)),
                        () -> handle.view().end(isolation.bound()));
    }

    /**
     * A partition that another broker leads.
     *
     * @throws SubscriptionException if this node can't read from others
     */
    @Override
    public ReaderSource remote(SubscribedPartition partition, Isolation isolation, PartitionDirectory.Leader leader) {
        if (remote == RemoteLogs.NONE) {
            throw SubscriptionException.notServedHere(partition.name(), leader.broker());
        }
        return source(
                partition,
                isolation,
                leader,
                () -> new RemotePartitionReader(partition, isolation, leader, remote, decoder, blocking, shared),
                () -> Long.MAX_VALUE);
    }

    boolean decodes() {
        return !recordDecoder.equals(RecordDecoder.NONE);
    }

    /** False for the node's own readers, which no limit of subscribers may stop. */
    boolean isCounted() {
        return counted;
    }

    @Override
    public ReaderMemory memory() {
        return memory;
    }

    Scanners scanners() {
        return scanners;
    }

    LeaderEnds ends() {
        return ends;
    }

    GroupAccess groups() {
        return groups;
    }

    TopicGrowth growth() {
        return growth;
    }

    @Override
    public PartitionDirectory directory() {
        return directory;
    }

    SubscriptionSettings settings() {
        return settings;
    }

    SubscriptionMeters meters() {
        return meters;
    }
}
