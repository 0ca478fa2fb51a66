/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.tier;

import io.sluice.actors.partition.FilePartitionStore;
import io.sluice.actors.partition.PartitionStore;
import io.sluice.actors.partition.StoredReplicaLog;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.replication.ReplicaCore;
import io.sluice.actors.replication.ReplicaEffect;
import io.sluice.actors.replication.ReplicaMessage;
import io.sluice.actors.replication.ReplicaOrigin;
import io.sluice.actors.replication.ReplicaSet;
import io.sluice.actors.replication.ReplicaState;
import io.sluice.actors.tier.simulation.SimulatedDisk;
import io.sluice.log.AppendOrigin;
import io.sluice.log.LogConfig;
import io.sluice.log.TierConfig;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.partition.TieredLog;
import io.sluice.log.segment.LogContext;
import io.sluice.log.segment.LogLimits;
import io.sluice.log.tier.ObjectStore;
import io.sluice.log.tier.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.helpers.NOPLogger;

/** One replica of a tiered partition in memory. Everything runs on the test's thread. */
final class TieringRig implements Tiering.Host {
    private static final TopicPartition PARTITION = new TopicPartition(new UUID(1, 2), "t", 0);

    final SimulatedDisk disk;
    final PartitionStore log;
    final Tiering tiering;
    long nowMs = 1_700_000_000_000L;
    boolean epochStands = true;
    ReplicaCore core;
    ReplicaMessage.Fetch lastFetch;

    private final Tier tier;
    private final Queue<TierStep.Completion> mailbox = new ArrayDeque<>();
    private final Queue<TierStep.Completion> paused = new ArrayDeque<>();

    TieringRig(ObjectStore store) throws IOException {
        InstantSource clock = () -> Instant.ofEpochMilli(nowMs);
        disk = new SimulatedDisk(clock);
        LogContext context = LogContext.of(disk, clock, Runnable::run, LogLimits.DEFAULTS);
        tier = new Tier(
                store,
                context,
                new Tier.Settings(Path.of("/cache"), 1 << 20, () -> Long.MAX_VALUE, () -> Long.MAX_VALUE, 400, 100),
                new Tier.Threads(Runnable::run, Runnable::run, Runnable::run));
        log = FilePartitionStore.opener(context).open(Path.of("/t/0"), config(1, false));
        tiering = new Tiering(this, PARTITION, true);
    }

    static LogConfig config(int generation, boolean copyDisabled) {
        return LogConfig.DEFAULTS.withTier(new TierConfig(generation, true, copyDisabled, -1, -1, Long.MAX_VALUE));
    }

    /** Each letter becomes a committed record in a complete segment. */
    void append(int epoch, String letters) throws IOException {
        appendUncommitted(epoch, letters);
        log.advanceHighWatermark(Long.MAX_VALUE);
    }

    void appendUncommitted(int epoch, String letters) throws IOException {
        for (int i = 0; i < letters.length(); i++) {
            byte[] value = {(byte) letters.charAt(i)};
            log.prepare(BatchBuilder.create().add(nowMs, null, value).build(), AppendOrigin.CLIENT, epoch);
            log.write();
            tiering.log().roll();
        }
    }

    /** Begins a term, and does all of its work with the store. */
    void lead(int epoch) throws IOException {
        tiering.endTerm();
        tiering.leads(new Tiering.Leader() {
            @Override
            public int leaderEpoch() {
                return epoch;
            }

            @Override
            public void confirmLeads(Consumer<Boolean> reply) {
                reply.accept(epochStands);
            }
        });
        tiering.maintain();
        drain();
    }

    /** Starts the replication of broker 1, whose log is not trusted. */
    void startAmong(List<Integer> voters) throws IOException {
        tiering.endTerm();
        ReplicaOrigin suspect = new ReplicaOrigin(ReplicaState.NONE, ReplicaState.NONE, false, true);
        core = new ReplicaCore(
                new ReplicaCore.Identity(1, 100, ReplicaSet.first(voters), 1, suspect),
                ReplicaState.BLANK,
                new StoredReplicaLog(log, tiering));
        perform(core.start());
    }

    void campaign(int uncleanFloor) throws IOException {
        perform(core.campaign(uncleanFloor));
        drain();
    }

    void receive(int from, ReplicaMessage message) throws IOException {
        if (!tiering.holdsBack(core, from, message, this::perform)) {
            perform(core.receive(from, message));
        }
        drain();
    }

    void endPause() throws IOException {
        paused.remove().apply();
        drain();
    }

    private void perform(List<ReplicaEffect> effects) throws IOException {
        for (ReplicaEffect effect : effects) {
            if (effect instanceof ReplicaEffect.Persist persist) {
                tell(() -> perform(core.persisted(persist.state())));
            } else if (effect instanceof ReplicaEffect.ConfirmSet confirm) {
                tiering.setConfirmed(core, confirm.epoch(), this::perform);
            } else if (effect instanceof ReplicaEffect.Send send
                    && send.message() instanceof ReplicaMessage.Fetch fetch) {
                lastFetch = fetch;
            }
        }
    }

    private void drain() throws IOException {
        while (!mailbox.isEmpty()) {
            mailbox.remove().apply();
        }
    }

    @Override
    public Tier tier() {
        return tier;
    }

    @Override
    public TieredLog connect() throws IOException {
        return log.tiered(tier, PARTITION);
    }

    @Override
    public void tell(TierStep.Completion completion) {
        mailbox.add(completion);
    }

    @Override
    public void tellLater(long pauseMs, TierStep.Completion completion) {
        paused.add(completion);
    }

    @Override
    public long nowMs() {
        return nowMs;
    }

    @Override
    public Logger logger() {
        return NOPLogger.NOP_LOGGER;
    }
}
