/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.leader;

import io.sluice.actors.share.QueueStart;
import io.sluice.actors.share.ShareConfig;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.ShareMetrics;
import io.sluice.actors.share.dead.DeadLetters;
import io.sluice.actors.share.state.StateAccess;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;

/**
 * What all share partitions of a node have in common.
 *
 * @param configs the current settings of a group
 * @param onMissed is told how many unfinished records the log has deleted
 * @param memoryFull whether groups have reached their memory limit
 * @param background may wait for the disk
 * @param clock never jumps
 * @param timeOfDay is for the due times of records, which other nodes read too
 */
public record ShareContext(
        Limits limits,
        Function<String, ShareConfig> configs,
        Function<ShareKey, QueueStart> starts,
        StateAccess states,
        DeadLetters.Sender deadLetters,
        ObjLongConsumer<ShareKey> onMissed,
        BooleanSupplier memoryFull,
        ShareMetrics metrics,
        Executor background,
        InstantSource clock,
        InstantSource timeOfDay) {
    /**
     * @param windowRecords {@code sluice.share.window.records.max}
     * @param partitions {@code sluice.share.partitions.max}
     * @param waiting {@code sluice.share.waiting.max}
     */
    public record Limits(int windowRecords, int partitions, int waiting, int minLockMs, int maxLockMs) {}
}
