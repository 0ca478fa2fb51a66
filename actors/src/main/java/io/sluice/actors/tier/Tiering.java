/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.tier;

import io.sluice.actors.replication.ReplicaCore;
import io.sluice.actors.replication.ReplicaMessage;
import io.sluice.log.LogConfig;
import io.sluice.log.LogCorruptException;
import io.sluice.log.TierConfig;
import io.sluice.log.TierMark;
import io.sluice.log.file.DiskFullException;
import io.sluice.log.partition.TieredLog;
import io.sluice.log.tier.ObjectStore;
import io.sluice.log.tier.PartitionObjects;
import io.sluice.log.tier.Tier;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Runs a replica's work with the object store on the threads of the transfers, and brings the results back as messages.
 * A log that was never tiered gets no further than the first field checks. Not thread-safe: its partition's actor owns it.
 */
public final class Tiering {
    private static final long RETRY_MIN_MS = 200;
    private static final long RETRY_MAX_MS = 5_000;

    /** The partition's actor, or the simulation. */
    public interface Host {
        Tier tier();

        /** Connects the partition's log to {@link #tier}. */
        TieredLog connect() throws IOException;

        /** Has the owner apply a completion. Any thread may call this. */
        void tell(TierStep.Completion completion);

        /** The same after a pause of at most this length. */
        void tellLater(long pauseMs, TierStep.Completion completion);

        /** An upload could not read the local log at this offset. */
        default void suspect(long offset) {}

        long nowMs();

        Logger logger();
    }

    /** A replica while it serves as the leader. */
    public interface Leader {
        int leaderEpoch();

        /** Asks the replicas whether the epoch still stands. */
        void confirmLeads(Consumer<Boolean> reply);
    }

    private final Host host;
    private final Object name;
    private final TierRules rules;

    /** Null until the topic is tiered. */
    private TieredLog log;

    /** Null unless this replica serves as the leader. */
    private Leader leader;

    private TierCore core;
    private boolean counted;
    private String damage;
    private long retryMs = RETRY_MIN_MS;
    private boolean restarts;

    /** It is kept until the leader sends records. Otherwise a second fetch could make every download come too late. */
    private TierRestarts.Download downloaded;

    /** @param name of the partition, for the log */
    public Tiering(Host host, Object name, boolean isTiered) throws IOException {
        this(host, name, isTiered, new TierRules());
    }

    Tiering(Host host, Object name, boolean isTiered, TierRules rules) throws IOException {
        this.host = host;
        this.name = name;
        this.rules = rules;
        if (isTiered) {
            log();
        }
    }

    public TieredLog log() throws IOException {
        if (log == null) {
            log = host.connect();
        }
        return log;
    }

    /** Comes before the log acts on the new settings. */
    public void configure(LogConfig config) throws IOException {
        if (config.tier().enabled()) {
            log();
        }
    }

    // The leader

    /** The leader's log or its high watermark has changed. */
    public void leads(Leader handle) {
        leader = handle;
        if (log != null) {
            proceed(false);
        }
    }

    public void maintain() {
        if (log != null && leader != null) {
            proceed(true);
        }
    }

    public void endTerm() {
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
            core = new TierCore(log, leader.leaderEpoch(), rules);
        }
        long nowMs = host.nowMs();
        if (maintains) {
            core.maintain(nowMs);
        }
        TierCore planner = core;
        TierStep step = core.next(nowMs);
        if (step == null) {
            return;
        }
        if (step.equals(TierCore.CONFIRM)) {
            leader.confirmLeads(stands -> host.tell(() -> confirmed(planner, stands)));
        } else {
            run(
                    host.tier().threads().uploads(),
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
            later(this::maintain);
            return;
        }
        if (log.mark().endOffset() > tieredEnd) {
            retryMs = RETRY_MIN_MS;
            damage = null;
        }
        if (core.stopReason() != null) {
            host.logger().error("{}: uploads and deletions in the store have stopped: {}", name, core.stopReason());
        }
        countStopped(core.stopReason() != null || damage != null);
        proceed(false);
    }

    /** The store itself logs its outages, once for all partitions. */
    private void failed(TierCore planner, Throwable failure) {
        if (!planner.equals(core)) {
            return;
        }
        if (failure instanceof LogCorruptException corrupt && corrupt.offset() >= 0) {
            host.suspect(corrupt.offset());
        }
        boolean isOutage = failure instanceof IOException
                && !(failure instanceof LogCorruptException || failure instanceof ObjectStore.NoSuchObjectException);
        if (!isOutage && !describe(failure).equals(damage)) {
            damage = describe(failure);
            host.logger().error("{}: uploads or deletions in the store fail, and are retried: {}", name, damage);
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
            host.tier().stoppedPartitions().addAndGet(stopped ? 1 : -1);
        }
    }

    // Restarts at the tiered end

    /**
     * A follower restarts at the tiered end only with the producers and epochs that the store has for that offset. So a
     * leader's {@code Restart} reaches the replica when they are here.
     *
     * @return false for all other answers
     */
    public boolean holdsBack(ReplicaCore replica, int from, ReplicaMessage answer, TierRestarts.Effects effects)
            throws IOException {
        if (!(answer instanceof ReplicaMessage.Restart restart)
                || !restart.tier().isTiered()
                || replica.role() != ReplicaCore.Role.FOLLOWER) {
            downloaded = answer instanceof ReplicaMessage.Records ? null : downloaded;
            return false;
        }
        TierMark mark = restart.tier();
        if (log().config().tier().hasEnded(mark.generation())) {
            later(() -> effects.perform(replica.retry())); // The leader's settings are behind.
        } else if (downloaded != null && downloaded.mark().equals(mark)) {
            return false;
        } else if (!restarts) {
            // The leader is asked again in any case, because its answer may be outdated by then.
            TierStep.Completion askAgain = () -> effects.perform(replica.retry());
            PartitionObjects objects = log.objects(mark.generation());
            restart(
                    () -> {
                        TierRestarts.Download found = TierRestarts.download(objects, mark);
                        return () -> {
                            downloaded = found;
                            if (!holdsBack(replica, from, restart, effects)) {
                                effects.perform(replica.receive(from, restart));
                            }
                            askAgain.apply();
                        };
                    },
                    askAgain);
        }
        return true;
    }

    /** For the replica, when it gets a {@code Restart} that {@link #holdsBack} has let through. */
    public void restartAt(long logStart, TierMark mark) throws IOException {
        log.restartAt(Math.max(logStart, downloaded.deletedBelow()), mark, downloaded.trailer());
        host.logger()
                .info(
                        "{}: this replica continues at offset {}; the records before are in the store",
                        name,
                        mark.endOffset());
    }

    /** Ends an unclean election. The candidate asks again by itself if this fails. */
    public void setConfirmed(ReplicaCore replica, int epoch, TierRestarts.Effects effects) throws IOException {
        if (log == null || !log.mark().isTiered()) {
            effects.perform(replica.setConfirmed(epoch, 0, -1));
        } else if (!restarts && replica.awaitsSetConfirmation(epoch)) {
            restart(TierRestarts.beforeUncleanElection(log, replica, epoch, effects), () -> {});
        }
    }

    /** On the threads of the downloads, so that it does not queue behind uploads. */
    private void restart(TierStep step, TierStep.Completion retry) {
        restarts = true;
        run(
                host.tier().threads().downloads(),
                step,
                done -> {
                    restarts = false;
                    damage = null;
                    done.apply();
                },
                failure -> {
                    if (damage == null) {
                        damage = describe(failure);
                        host.logger().warn("{}: this replica waits for the store: {}", name, damage);
                    }
                    later(() -> {
                        restarts = false;
                        retry.apply();
                    });
                });
    }

    /**
     * Evicts the segments below an offset, whatever the local retention.
     *
     * @param roll also complete the active segment, so that it can be uploaded
     */
    public void freeDisk(long beforeOffset, boolean roll) throws IOException {
        try {
            if (log != null && (log.evictBefore(beforeOffset) || roll)) {
                log.roll();
                maintain();
            }
        } catch (DiskFullException full) {
            host.logger().debug("{}: no space to evict segments", name);
        }
    }

    @FunctionalInterface
    private interface Outcome<T> {
        void handle(T value) throws IOException;
    }

    private void run(
            Executor threads, TierStep step, Outcome<TierStep.Completion> onDone, Outcome<Throwable> onFailure) {
        try {
            threads.execute(() -> {
                try {
                    TierStep.Completion done = step.run();
                    host.tell(() -> onDone.handle(done));
                } catch (IOException | RuntimeException | OutOfMemoryError failure) {
                    host.tell(() -> onFailure.handle(failure));
                }
            });
        } catch (RejectedExecutionException stopping) {
            host.logger().debug("{}: no more transfers, because the node is stopping", name);
        }
    }

    private void later(TierStep.Completion then) {
        host.tellLater(retryMs, then);
        retryMs = Math.min(RETRY_MAX_MS, 2 * retryMs);
    }

    private static String describe(Throwable failure) {
        return failure instanceof IOException && failure.getMessage() != null
                ? failure.getMessage()
                : failure.toString();
    }
}
