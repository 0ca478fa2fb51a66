/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.tier;

import io.sluice.log.segment.LogContext;
import io.sluice.log.tier.ChunkCache;
import io.sluice.log.tier.ObjectStore;
import io.sluice.log.tier.Tier;
import io.sluice.node.NodeOptions;
import io.sluice.node.ServiceContext;
import io.sluice.node.directory.DiskSpace;
import io.sluice.settings.BrokerSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's tiered storage. Until it is used it has no thread and makes no request. Thread-safe. */
public final class NodeTier {
    private static final Logger LOG = LoggerFactory.getLogger(NodeTier.class);

    /** The cache may take this part of {@code sluice.disk.max.bytes}. */
    private static final int CACHE_PARTS = 4;

    /** Reading ahead needs room for several chunks. */
    private static final long CACHE_SHARE_MIN_BYTES = 4L * Tier.Settings.CHUNK_BYTES;

    final DiskRelief relief;

    private final LogContext logs;
    private final Tier.Settings settings;
    private final StoreLocation location;
    private final CheckedStore store;
    private final AtomicBoolean inspecting = new AtomicBoolean();
    private final TierThreads threads = new TierThreads();
    private volatile Tier tier;

    /** @param dynamic gives a setting that may change while the node runs */
    public NodeTier(ServiceContext node, LogContext logs, Function<String, LongSupplier> dynamic) {
        NodeOptions options = node.options();
        this.logs = logs;
        this.settings = new Tier.Settings(
                options.dataDirectory().resolve("tier-cache"),
                cacheBytes(options.settings()),
                dynamic.apply("remote.log.manager.copy.max.bytes.per.second"),
                dynamic.apply("remote.log.manager.fetch.max.bytes.per.second"),
                Tier.Settings.CHUNK_BYTES,
                Tier.Settings.PAGE_ENTRIES);
        this.relief = new DiskRelief(
                node.partitions(), options.settings().intValue("sluice.disk.high.percent"), node.steadyClock());
        this.location = new StoreLocation(options);
        this.store = new CheckedStore(
                location,
                new MetadataIdentity(node.images(), node.controller()),
                options.settings().nodeId(),
                node.steadyClock());
        try {
            ChunkCache.empty(logs.files(), settings.cacheFolder());
        } catch (IOException failure) {
            LOG.warn("could not empty {}: {}", settings.cacheFolder(), failure.toString());
        }
    }

    private static long cacheBytes(BrokerSettings settings) {
        long diskBytes = settings.longValue("sluice.disk.max.bytes");
        long share = diskBytes == 0 ? Long.MAX_VALUE : Math.max(CACHE_SHARE_MIN_BYTES, diskBytes / CACHE_PARTS);
        return Math.min(settings.longValue("sluice.tier.cache.bytes"), share);
    }

    /** Creates it at the first call, without blocking. */
    public Tier get() {
        Tier known = tier;
        return known != null ? known : create();
    }

    private synchronized Tier create() {
        if (tier == null) {
            tier = new Tier(store, logs, settings, threads.executors());
        }
        return tier;
    }

    /** Empty until it is used. */
    public Optional<Tier> ifUsed() {
        return Optional.ofNullable(tier);
    }

    /** The checked store, with keys below the cluster's id. Its calls block, so they belong on the threads of {@link #get}. */
    public ObjectStore store() {
        return store;
    }

    CheckedStore checkedStore() {
        return store;
    }

    /** Bytes of downloaded records on the disk. */
    public long cacheBytes() {
        return ifUsed().map(used -> used.chunks().bytes()).orElse(0L);
    }

    /**
     * Makes room on the disk, as far as the store has the records. Blocks; one thread at a time calls it.
     *
     * @param appendedBytes by producers since the start of the node
     * @return whether the disk may have more room already
     */
    public boolean relieve(DiskSpace disk, long appendedBytes) {
        Tier used = tier;
        // A node that can't read the cluster's store keeps its own copy.
        if (used == null || store.isWrong()) {
            return false;
        }
        long cacheBytes = cacheBytes();
        // Without this, each check would evict the same excess again.
        DiskSpace soon = new DiskSpace(
                disk.total(), disk.free() + logs.meters().evictingBytes.sum());
        relief.relieve(soon, appendedBytes, used.chunks());
        return cacheBytes() < cacheBytes;
    }

    /** To be called every second. A store that is named or in use is checked before a leader or a reader needs it. */
    public void watchStore() {
        if ((tier != null || !location.isDefault())
                && store.needsInspection()
                && inspecting.compareAndSet(false, true)) {
            try {
                get().threads().downloads().execute(this::inspect);
            } catch (RejectedExecutionException stopping) {
                LOG.debug("the store is not checked, because the node is stopping");
            }
        }
    }

    private void inspect() {
        try {
            store.inspect();
        } finally {
            inspecting.set(false);
        }
    }

    /** Blocks until the requests that are under way have ended, or until the limit of their threads is over. */
    public void stop(Duration limit) {
        store.close();
        ifUsed().ifPresent(Tier::close);
        threads.stop(limit);
    }
}
