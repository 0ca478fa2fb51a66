/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.store;

import io.sluice.schemas.LimitException;
import io.sluice.schemas.ParsedSchema;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.lookup.Reference;
import io.sluice.schemas.lookup.RegisteredSchema;
import io.sluice.schemas.lookup.SchemaId;
import io.sluice.schemas.lookup.SchemaLookup;
import io.sluice.schemas.lookup.SchemaSource;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;

/** The schemas as this node knows them. Each is parsed when it is first used. Thread-safe. */
public final class NodeSchemas implements SchemaLookup {
    /** Of the texts whose parsed form is kept. That form is about ten times as large. */
    private static final long CACHED_CHARACTERS_MAX = 8 << 20;

    private static final int ENTRY_OVERHEAD = 200;

    /** @param failure why the text is invalid; it holds only for {@code image}, because a missing reference may follow */
    private record Cached(
            UUID guid, RegisteredSchema schema, SchemaException failure, WeakReference<RegistryImage> image) {}

    private final ImageFollower follower;
    private final Supplier<CompletableFuture<Boolean>> leader;
    private final RegistryLimits limits;
    private final ThreadPoolExecutor pool;
    private final Map<Integer, Cached> cache = new ConcurrentHashMap<>();
    private final AtomicLong cachedCharacters = new AtomicLong();

    private CompletableFuture<Boolean> lastCatchUp = CompletableFuture.completedFuture(true);
    private boolean lastHasBegun = true;

    /** @param leader catches up once */
    public NodeSchemas(ImageFollower follower, Supplier<CompletableFuture<Boolean>> leader, RegistryLimits limits) {
        this.follower = follower;
        this.leader = leader;
        this.limits = limits;
        int threads = Math.max(2, Runtime.getRuntime().availableProcessors() / 2);
        this.pool = new ThreadPoolExecutor(
                threads,
                threads,
                10,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(limits.value(RegistryLimits.WAITING)),
                NodeSchemas::thread,
                (task, full) -> {
                    limits.count(RegistryLimits.WAITING);
                    throw new RejectedExecutionException(
                            "Too many requests wait for the registry (" + RegistryLimits.WAITING + "): retry later.");
                });
        pool.allowCoreThreadTimeOut(true);
    }

    private static Thread thread(Runnable work) {
        Thread thread = new Thread(work, "sluice-schemas");
        thread.setDaemon(true);
        return thread;
    }

    /** It may be a moment behind. */
    public RegistryImage image() {
        return follower.image();
    }

    public boolean hasVersions() {
        return follower.versionCount() > 0;
    }

    /**
     * Completes with true when the image has all that was committed before this call, or with false if no leader says
     * how much that is. Calls that arrive while the leader is asked share the next request.
     */
    public synchronized CompletableFuture<Boolean> catchUp() {
        if (lastHasBegun) {
            lastHasBegun = false;
            lastCatchUp = lastCatchUp.thenCompose(earlier -> begin()).exceptionally(failure -> false);
        }
        return lastCatchUp.copy();
    }

    private synchronized CompletableFuture<Boolean> begin() {
        lastHasBegun = true;
        return leader.get().whenComplete((caughtUp, failure) -> {
            if (failure != null || !caughtUp) {
                limits.count(RegistryLimits.TIMEOUT_MS);
            }
        });
    }

    /** For parsing and checks. Throws {@link RejectedExecutionException} if too many wait. */
    public Executor pool() {
        return pool;
    }

    /** Counts the failure if a limit has caused it. */
    public void count(SchemaException failure) {
        if (failure instanceof LimitException above) {
            limits.count(above.setting());
        }
    }

    @Override
    public Optional<RegisteredSchema> find(SchemaId id) {
        List<Version> versions = image().versionsWith(id);
        return versions.isEmpty() ? Optional.empty() : Optional.of(parsed(versions.get(0)));
    }

    @Override
    public Optional<RegisteredSchema> latest(String subject) {
        return image().latest(subject).map(this::parsed);
    }

    /** @throws SchemaException if the stored text is invalid */
    public RegisteredSchema parsed(Version version) {
        Cached cached = cache.get(version.id());
        if (cached == null
                || !cached.guid().equals(version.guid())
                || (cached.failure() != null && !cached.image().refersTo(image()))) {
            cached = parse(version, image());
            if (cachedCharacters.addAndGet(version.source().text().length() + (long) ENTRY_OVERHEAD)
                    > CACHED_CHARACTERS_MAX) {
                cache.clear();
                cachedCharacters.set(0);
            }
            cache.put(version.id(), cached);
        }
        if (cached.failure() != null) {
            throw cached.failure();
        }
        return cached.schema();
    }

    private Cached parse(Version version, RegistryImage image) {
        Function<Reference, SchemaSource> resolver = reference -> {
            SchemaSource imported = image.resolve(reference).source();
            cachedCharacters.addAndGet(imported.text().length());
            return imported;
        };
        try {
            ParsedSchema parsed = version.source().parse(resolver, limits.ofSchemas(), false);
            return new Cached(
                    version.guid(),
                    new RegisteredSchema(version.id(), version.source().type(), parsed),
                    null,
                    null);
        } catch (SchemaException invalid) {
            count(invalid);
            var failure = new SchemaException(
                    "The stored schema " + version.id() + " can't be used. " + invalid.getMessage());
            return new Cached(version.guid(), null, failure, new WeakReference<>(image));
        }
    }
}
