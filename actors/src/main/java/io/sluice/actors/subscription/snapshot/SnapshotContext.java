/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.snapshot;

import akka.actor.typed.ActorSystem;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;

/**
 * What snapshots need from their node.
 *
 * @param system runs the subscriptions that feed the tables
 * @param executor does the work on the tables, with one thread at a time
 * @param deleteRetentionMs by the name of a topic; {@link Long#MAX_VALUE} if it is not compacted
 * @param maxBytes {@code sluice.snapshot.max.bytes}
 */
public record SnapshotContext(
        ActorSystem<?> system,
        Executor executor,
        InstantSource clock,
        ToLongFunction<String> deleteRetentionMs,
        long maxBytes,
        SnapshotMeters meters) {

    /** Tells later whether compaction may have removed a tombstone that a reader needs who starts now. */
    BooleanSupplier tombstoneExpiry(String topic) {
        long startMs = clock.millis();
        long retentionMs = deleteRetentionMs.applyAsLong(topic);
        // The time counts from the start of a compaction, which may be running already. Half of it is the margin.
        return () -> clock.millis() - startMs >= Math.min(retentionMs, deleteRetentionMs.applyAsLong(topic)) / 2;
    }
}
