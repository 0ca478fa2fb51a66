/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.worker;

import static io.sluice.testing.Stubs.stub;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.GroupAccess;
import io.sluice.actors.group.GroupResponse;
import io.sluice.actors.share.ShareAccess;
import io.sluice.actors.share.ShareResponse;
import io.sluice.actors.share.Suspect;
import io.sluice.actors.subscription.SubscriptionException;
import io.sluice.actors.subscription.engine.SubscriptionEngine;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SharedMemberTest implements Timers {
    private final Queue<Map.Entry<Long, Runnable>> tasks = new PriorityQueue<>(Map.Entry.comparingByKey());
    private long nowMs;

    @Override
    public long nowMs() {
        return nowMs;
    }

    @Override
    public Runnable after(long ms, Runnable task) {
        var entry = Map.entry(nowMs + ms, task);
        tasks.add(entry);
        return () -> tasks.remove(entry);
    }

    @Override
    public void execute(Runnable task) {
        after(0, task);
    }

    @Test
    void workersAreRefusedIfAPartitionGetsNoStartOffset() {
        var topic = new MetadataImage.TopicInfo(
                new UUID(1, 1), "jobs", false, List.of(new MetadataImage.PartitionInfo(0, 0, List.of(1))), Map.of());
        var assigned = new GroupResponse.Assigned(
                ErrorCode.NONE, null, "member", 1, 5_000, PartitionSet.of(Map.of(topic.id(), List.of(0))));
        Node node = stub(
                Node.class,
                Map.of(
                        "id",
                        1,
                        "metadata",
                        stub(MetadataImage.class, Map.of("topic", Optional.of(topic))),
                        "groupAccess",
                        stub(GroupAccess.class, Map.of("ask", CompletableFuture.completedFuture(assigned))),
                        "subscriptions",
                        SubscriptionEngine.ofNothing()));
        var refused = new ShareResponse.Acquired(
                ErrorCode.KAFKA_STORAGE_ERROR, "a limit is reached", 0, List.of(), Suspect.NONE);
        ShareAccess shares = stub(ShareAccess.class, Map.of("ask", CompletableFuture.completedFuture(refused)));
        SharedMember member = new SharedMember(new Queues(node, shares, new SimpleMeterRegistry(), this), "g");

        var started = member.register(List.of(topic)).topics().get(0).started;
        while (!tasks.isEmpty() && nowMs < 60_000) {
            nowMs = tasks.element().getKey();
            tasks.remove().getValue().run();
        }

        assertThatThrownBy(() -> started.getNow(null))
                .cause()
                .hasMessageEndingWith("a limit is reached")
                .hasFieldOrPropertyWithValue("code", SubscriptionException.Code.COORDINATOR_NOT_AVAILABLE);
        assertThat(tasks).as("the retries have ended").isEmpty();
    }
}
