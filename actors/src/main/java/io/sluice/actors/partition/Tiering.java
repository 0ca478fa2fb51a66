/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import io.sluice.actors.replication.ReplicaCore;
import io.sluice.actors.tier.TierCore;
import io.sluice.actors.tier.TierRestarts;
import io.sluice.actors.tier.TierStep;
import io.sluice.log.LogConfig;
import io.sluice.log.LogCorruptException;
import io.sluice.log.TierConfig;
import io.sluice.log.TierMark;
import io.sluice.log.TieredLog;
import io.sluice.log.file.DiskFullException;
import io.sluice.log.tier.ObjectStore;
import io.sluice.log.tier.PartitionObjects;
import io.sluice.log.tier.Trailer;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Runs a replica's work with the object store on the threads of the transfers, and brings the results back as messages.
 * A log that was never tiered gets no further than the first field checks. Not thread-safe: its partition's actor owns it.
 */
final class Tiering {
    private static final long RETRY_MIN_MS = 200;
    private static final long RETRY_MAX_MS = 5_000;

    private final ActorContext<PartitionCommand> actor;
    private final PartitionContext node;
    private final PartitionSpec spec;
    private final PartitionStore store;

    /** Null until the topic is tiered. */
    private TieredLog log;

    /** Null unless this replica serves as the leader. */
    private PartitionHandle leader;

    private TierCore core;
    private boolean counted;
    private String damage;
    private long retryMs = RETRY_MIN_MS;
    private boolean restarts;
    private Trailer trailer;

    Tiering(ActorContext<PartitionCommand> actor, PartitionContext node, PartitionSpec spec, PartitionStore store)
            throws IOException {
        this.actor = actor;
        this.node = node;
        this.spec = spec;
        this.store = store;
        if (store.isTiered()) {
            log();
        }
    }

    TieredLog log() throws IOException {
        if (log == null) {
            log = store.tiered(node.tier().get(), spec.partition());
        }
        return log;
    }

    /** Comes before the log acts on the new settings. */
    void configure(LogConfig config) throws IOException {
        if (config.tier().enabled()) {
            log();
        }
    }

    // The leader

    /** The leader's log or its high watermark has changed. */
    void leads(PartitionHandle handle) {
        leader = handle;
        if (log != null) {
            proceed(false);
        }
    }

    void maintain() {
        if (log != null && leader != null) {
            proceed(true);
        }
    }

    void endTerm() {
        leader = null;
        dropCore();
    }

    private void dropCore() {
        core = null;
        damage = null;
        countStopped(false);
    }

    private void proceed(boolean maintains) {
        TierConfig config = log.config().tier();
        if (core != null
                && (!config.enabled() || core.generation() != log.mark().generation())) {
            dropCore();
        }
        if (!config.enabled() || config.generation() != log.mark().generation()) {
            return;
        }
        if (core == null) {
            core = new TierCore(log, leader.leaderEpoch());
        }
        long nowMs = node.clock().millis();
        if (maintains) {
            core.maintain(nowMs);
        }
        TierCore planner = core;
        TierStep step = core.next(nowMs);
        if (step == null) {
            return;
        }
        ActorRef<PartitionCommand> self = actor.getSelf();
        if (step.equals(TierCore.CONFIRM)) {
            leader.confirmLeads(stands -> self.tell(new PartitionEvent.TierStepDone(() -> confirmed(planner, stands))));
        } else {
            run(
                    node.tier().get().threads().uploads(),
                    step,
                    done -> succeeded(planner, done),
                    failure -> failed(planner, failure));
        }
    }

    private void confirmed(TierCore planner, boolean stands) {
        if (stands && planner.equals(core)) {
            core.confirmed();
            proceed(false);
        }
    }

    private void succeeded(TierCore planner, TierStep.Completion done) throws IOException {
        if (!planner.equals(core)) {
            return;
        }
        long tieredEnd = log.mark().endOffset();
        try {
            done.apply();
        } catch (DiskFullException full) {
            core.failed();
        }
        if (log.mark().endOffset() > tieredEnd) {
            retryMs = RETRY_MIN_MS;
            damage = null;
        }
        if (core.stopReason() != null) {
            actor.getLog()
                    .error(
                            "{}: uploads and deletions in the store have stopped: {}",
                            spec.partition(),
                            core.stopReason());
        }
        countStopped(core.stopReason() != null || damage != null);
        proceed(false);
    }

    /** The store itself logs its outages, once for all partitions. */
    private void failed(TierCore planner, Throwable failure) {
        if (!planner.equals(core)) {
            return;
        }
        boolean isOutage = failure instanceof IOException
                && !(failure instanceof LogCorruptException || failure instanceof ObjectStore.NoSuchObjectException);
        if (!isOutage && !Phase.describe(failure).equals(damage)) {
            damage = Phase.describe(failure);
            actor.getLog()
                    .error("{}: uploads or deletions in the store fail, and are retried: {}", spec.partition(), damage);
            countStopped(true);
        }
        later(() -> {
            if (planner.equals(core)) {
                core.failed();
                proceed(false);
            }
        });
    }

    private void countStopped(boolean stopped) {
        if (stopped != counted) {
            counted = stopped;
            node.tier().get().stoppedPartitions().addAndGet(stopped ? 1 : -1);
        }
    }

    // Restarts at the tiered end

    /**
     * Fetches what a follower needs to restart, and then runs {@code obey}, during which {@link #restartAt} works.
     *
     * @param retry has the leader asked again, because its answer may be outdated by then
     */
    void prepareRestart(TierMark mark, TierStep.Completion obey, TierStep.Completion retry) throws IOException {
        PartitionObjects objects = log().objects(mark.generation());
        if (!restarts) {
            restart(
                    () -> {
                        Trailer found = TierRestarts.trailerFor(objects, mark);
                        return () -> {
                            trailer = found;
                            if (!log.config().tier().hasEnded(mark.generation())) {
                                obey.apply();
                            }
                            trailer = null;
                            retry.apply();
                        };
                    },
                    retry);
        }
    }

    void restartAt(long logStart, TierMark mark) throws IOException {
        log.restartAt(logStart, mark, trailer);
        actor.getLog()
                .info(
                        "{}: this replica continues at offset {}; the records before are in the store",
                        spec.partition(),
                        mark.endOffset());
    }

    /** Ends an unclean election. The candidate asks again by itself if this fails. */
    void setConfirmed(ReplicaCore replica, int epoch, TierRestarts.Effects effects) throws IOException {
        if (log == null || !log.mark().isTiered()) {
            effects.perform(replica.setConfirmed(epoch));
        } else if (!restarts && replica.awaitsSetConfirmation(epoch)) {
            restart(TierRestarts.beforeUncleanElection(log, replica, epoch, effects), () -> {});
        }
    }

    /** On the threads of the downloads, so that it does not queue behind uploads. */
    private void restart(TierStep step, TierStep.Completion retry) {
        restarts = true;
        run(
                node.tier().get().threads().downloads(),
                step,
                done -> {
                    restarts = false;
                    damage = null;
                    done.apply();
                },
                failure -> {
                    if (damage == null) {
                        damage = Phase.describe(failure);
                        actor.getLog().warn("{}: this replica waits for the store: {}", spec.partition(), damage);
                    }
                    later(() -> {
                        restarts = false;
                        retry.apply();
                    });
                });
    }

    void freeDisk(PartitionCommand.FreeDisk request) throws IOException {
        try {
            if (log != null && (log.evictBefore(request.beforeOffset()) || request.roll())) {
                log.roll();
                maintain();
            }
        } catch (DiskFullException full) {
            actor.getLog().debug("{}: no space to evict segments", spec.partition());
        }
    }

    @FunctionalInterface
    private interface Outcome<T> {
        void handle(T value) throws IOException;
    }

    private void run(
            Executor threads, TierStep step, Outcome<TierStep.Completion> onDone, Outcome<Throwable> onFailure) {
        ActorRef<PartitionCommand> self = actor.getSelf();
        try {
            threads.execute(() -> {
                try {
                    TierStep.Completion done = step.run();
                    self.tell(new PartitionEvent.TierStepDone(() -> onDone.handle(done)));
                } catch (IOException | RuntimeException | OutOfMemoryError failure) {
                    self.tell(new PartitionEvent.TierStepDone(() -> onFailure.handle(failure)));
                }
            });
        } catch (RejectedExecutionException stopping) {
            actor.getLog().debug("{}: no more transfers, because the node is stopping", spec.partition());
        }
    }

    private void later(TierStep.Completion then) {
        long delayMs = ThreadLocalRandom.current().nextLong(retryMs / 2, retryMs);
        retryMs = Math.min(RETRY_MAX_MS, 2 * retryMs);
        actor.scheduleOnce(Duration.ofMillis(delayMs), actor.getSelf(), new PartitionEvent.TierStepDone(then));
    }
}
