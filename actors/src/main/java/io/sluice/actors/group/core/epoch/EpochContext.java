/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import io.sluice.actors.coordinator.Deadlines;
import io.sluice.actors.coordinator.Outbox;
import io.sluice.actors.group.ClusterView;
import io.sluice.actors.group.EpochSettings;
import io.sluice.actors.group.GroupEnvironment;
import io.sluice.actors.group.GroupMetrics;
import io.sluice.actors.group.GroupSettings;
import io.sluice.actors.group.assignor.TopologyPlan;
import io.sluice.actors.group.record.GroupEvent;
import io.sluice.actors.group.streams.Topology;
import io.sluice.log.ErrorCode;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;

/**
 * What the consumer, share and streams groups of one shard have in common.
 *
 * @param resume runs an action on the shard's thread, later; any thread may call it
 */
public record EpochContext(
        GroupSettings groupSettings,
        GroupEnvironment environment,
        GroupMetrics metrics,
        Outbox<GroupEvent> outbox,
        Deadlines deadlines,
        Supplier<String> uniqueIds,
        Consumer<Deadlines.LongAction> resume) {
    EpochSettings settings() {
        return environment.settings();
    }

    ClusterView cluster() {
        return environment.cluster().get();
    }

    TopologyPlan plan(Topology topology) {
        return TopologyPlan.of(topology, cluster(), settings().maxTasks());
    }

    boolean hasRoomFor(long bytes) {
        return metrics.memoryBytes().sum() + bytes <= groupSettings.maxMemoryBytes();
    }

    void requireMemory() {
        if (metrics.memoryBytes().sum() >= groupSettings.maxMemoryBytes()) {
            metrics.refusedForMemory().increment();
            throw new Refusal(
                    ErrorCode.POLICY_VIOLATION, "The groups of this broker use all of sluice.group.memory.max.bytes.");
        }
    }

    Refusal overLimit(ErrorCode error, String message) {
        metrics.refusedForLimit().increment();
        return new Refusal(error, message);
    }

    /** Continues on the shard's thread when the work has ended, unless the group is gone. An exception of the work fails the coordinator. */
    <T> void after(EpochGroup group, CompletableFuture<T> work, ObjLongConsumer<T> then) {
        CompletableFuture<T> unused = work.whenComplete((result, failure) -> resume.accept(nowMs -> {
            if (!group.isDisposed()) {
                then.accept(work.join(), nowMs);
            }
        }));
    }
}
