/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.tier;

import io.sluice.cluster.controller.ControllerRequest;
import io.sluice.cluster.metadata.TierImage;
import io.sluice.log.tier.ObjectStore;
import io.sluice.log.tier.PartitionObjects;
import io.sluice.node.ServiceContext;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the objects of topics that were deleted or are no longer tiered, on the controller's node. It empties each folder
 * twice, because a leader that has not heard of the end may still upload. It touches only what the metadata lists as ended. Its
 * progress is in memory, so a new controller begins again. Thread-safe.
 */
public final class TierCleanup {
    static final long RETRY_MS = 5_000;

    /** So many objects are deleted before the uploads have their turn. */
    static final int DELETIONS_PER_STEP = 100;

    private static final Logger LOG = LoggerFactory.getLogger(TierCleanup.class);
    private static final int PASSES = 2;

    private static final class Job {
        final TierImage.Ended ended;
        final Deque<String> keys = new ArrayDeque<>();
        String after = "";
        int passes;
        long dueMs;

        Job(TierImage.Ended ended) {
            this.ended = ended;
        }
    }

    private final Supplier<TierImage> image;
    private final BooleanSupplier isController;
    private final ObjectStore store;
    private final Executor threads;
    private final Consumer<TierImage.Ended> forget;
    private final InstantSource clock;
    private final long delayMs;

    /** Whoever sets it owns the jobs. */
    private final AtomicBoolean busy = new AtomicBoolean();

    private final Map<TierImage.Ended, Job> jobs = new HashMap<>();

    /**
     * @param forget asks the controller, and need not succeed
     */
    TierCleanup(
            Supplier<TierImage> image,
            BooleanSupplier isController,
            ObjectStore store,
            Executor threads,
            Consumer<TierImage.Ended> forget,
            InstantSource clock,
            long delayMs) {
        this.image = image;
        this.isController = isController;
        this.store = store;
        this.threads = threads;
        this.forget = forget;
        this.clock = clock;
        this.delayMs = delayMs;
    }

    public static TierCleanup of(ServiceContext node, NodeTier tier, BooleanSupplier isController) {
        return new TierCleanup(
                () -> node.images().image().tier(),
                isController,
                tier.store(),
                step -> tier.get().threads().uploads().execute(step),
                ended -> node.controller().ask(new ControllerRequest.ForgetTiered(ended), (int) RETRY_MS),
                node.steadyClock(),
                node.options().settings().longValue("sluice.tier.cleanup.delay.ms"));
    }

    /** Starts what is due. Does not block. */
    public void proceed() {
        if (!isController.getAsBoolean() || !busy.compareAndSet(false, true)) {
            return;
        }
        Set<TierImage.Ended> ended = image.get().ended();
        jobs.keySet().retainAll(ended);
        long nowMs = clock.millis();
        Optional<Job> due = ended.stream()
                .map(one -> jobs.computeIfAbsent(one, Job::new))
                .filter(job -> job.dueMs <= nowMs)
                .findFirst();
        try {
            due.ifPresentOrElse(job -> threads.execute(() -> run(job)), () -> busy.set(false));
        } catch (RejectedExecutionException stopping) {
            LOG.debug("no more objects are deleted, because the node is stopping");
        }
    }

    private void run(Job job) {
        try {
            step(job);
        } catch (IOException outage) {
            job.dueMs = clock.millis() + RETRY_MS; // The store logs its outages.
        } catch (RuntimeException failure) {
            LOG.warn(
                    "could not delete the objects of topic {}; this is retried: {}",
                    job.ended.topicId(),
                    failure.toString());
            job.dueMs = clock.millis() + RETRY_MS;
        } finally {
            busy.set(false);
        }
        proceed();
    }

    private void step(Job job) throws IOException {
        if (job.passes == PASSES) {
            job.dueMs = clock.millis() + RETRY_MS;
            forget.accept(job.ended);
            return;
        }
        // Nothing is uploaded before the metadata has the store's id.
        if (job.keys.isEmpty() && image.get().storeId() != null) {
            job.keys.addAll(
                    store.list(PartitionObjects.topicPrefix(job.ended.topicId(), job.ended.generation()), job.after));
        }
        if (job.keys.isEmpty()) {
            job.after = "";
            job.passes++;
            job.dueMs = job.passes < PASSES ? clock.millis() + Math.min(delayMs, Long.MAX_VALUE / 2) : 0;
        }
        for (int i = 0; i < DELETIONS_PER_STEP && !job.keys.isEmpty(); i++) {
            store.delete(job.keys.getFirst());
            job.after = job.keys.removeFirst();
        }
    }
}
